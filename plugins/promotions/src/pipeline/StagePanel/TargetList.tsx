import {
  BoardStage,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  hasPassed,
  mergeHeld,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { heldText } from '../../model/heldVersions';
import { targetTone } from '../../model/tones';
import { StatusBadge, useVersionIn } from '../../ui';
import shared from '../../ui/shared.module.css';
import styles from './Now.module.css';

const MAX_TARGETS = 6;
const SHORT_REVISION_LENGTH = 12;

/** Lists the deployment targets of a stage and their reported state. */
export function TargetList(props: {
  stage: BoardStage;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const nameOf = useVersionIn(props.stage, props.freightById);
  const { targets, requiredTargets, current, run } = props.stage;
  const { facts = [] } = props.stage.serving ?? {};
  if (targets.length === 0) {
    return null;
  }
  return (
    <div className={styles.lines}>
      <ul className={shared.plainList} aria-label={t('graph.targets')}>
        {targets.slice(0, MAX_TARGETS).map(({ name, state }) => {
          const freight =
            state?.freight && !state.drift
              ? props.freightById.get(state.freight)
              : undefined;
          const asStage = current.some(item => item.freight === freight?.id);
          const drift =
            state?.drift &&
            state.phase === 'Succeeded' &&
            mergeHeld(
              facts.flatMap(it => (it.target === name && it.given) || []),
            );
          // The target has the version, but the deployment has not passed,
          // because it also needs the target to be healthy. Show that as
          // `updated` instead of `Succeeded`.
          const isUpdated =
            state?.phase === 'Succeeded' &&
            !state.drift &&
            run &&
            state.freight === run.freight &&
            !hasPassed(run.deploy);
          const phase = isUpdated ? 'updated' : (state?.phase ?? 'none');
          return (
            <li key={name} className={styles.target} title={state?.message}>
              <StatusBadge
                tone={isUpdated ? 'waiting' : targetTone(state)}
                plain
              >
                {name}{' '}
                <span className={styles.secondary}>
                  {t(`graph.target.${phase}`)}
                  {state?.drift && `, ${t('graph.target.drift')}`}
                </span>
              </StatusBadge>
              {state && (!asStage || targets.length > 1 || state.running) && (
                <span className={styles.revision} title={state.revision}>
                  {(drift && heldText(drift, nameOf)) ||
                    (freight
                      ? nameOf(freight.id)
                      : state.revision.slice(0, SHORT_REVISION_LENGTH))}
                  {state.running &&
                    state.running !== state.freight &&
                    ` (${t('graph.target.running', {
                      freight: nameOf(state.running),
                    })})`}
                </span>
              )}
            </li>
          );
        })}
      </ul>
      {targets.length > MAX_TARGETS && (
        <p className={styles.secondary}>
          {t('freight.more', {
            number: String(targets.length - MAX_TARGETS),
          })}
        </p>
      )}
      {targets.length > 1 && (
        <p className={styles.secondary}>
          {t('graph.targetsRequired', {
            required: String(requiredTargets),
            number: String(targets.length),
          })}
        </p>
      )}
    </div>
  );
}
