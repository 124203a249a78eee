import { useApi } from '@backstage/core-plugin-api';
import { Button } from '@backstage/ui';
import {
  BoardCanary,
  canaryKey,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { promotionsApiRef } from '../../api';
import { useAction } from '../../data/useAction';
import { isCanaryAdvised, listShownCanaries } from '../../model/canaries';
import { useTexts } from '../../texts/useTexts';
import { ActionError, Countdown } from '../../ui';
import { CardPartProps } from './props';
import styles from './Canaries.module.css';
import cardStyles from './StageCard.module.css';

type Props = Pick<CardPartProps, 'board' | 'stage' | 'onChanged'>;

/** Shows how each unfinished Argo Rollout splits the traffic, with the action that it waits for. */
export function Canaries(
  props: Props & {
    /** Optional. Defaults to all. */
    limit?: number;
  },
) {
  const t = useTexts();
  const { stage, limit = Infinity } = props;
  const all = listShownCanaries(stage);
  if (all.length === 0) {
    return null;
  }
  return (
    <ul
      className={styles.list}
      aria-label={t('canary.list', { stage: stage.name })}
    >
      {all.slice(0, limit).map(canary => (
        <CanaryItem key={canaryKey(canary)} {...props} canary={canary} />
      ))}
      {all.length > limit && (
        <li className={cardStyles.secondary}>
          {t('canary.more', { number: `${all.length - limit}` })}
        </li>
      )}
    </ul>
  );
}

function CanaryItem(props: Props & { canary: BoardCanary }) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { busy, error, run } = useAction();
  const { board, stage, canary } = props;
  const { name = '', application, target, step, steps, state, weight } = canary;
  const hasNamesake = stage.canaries?.some(
    it =>
      it.name === name &&
      it.application !== application &&
      it.target === target,
  );
  const place = hasNamesake ? application : stage.targets.length > 1 && target;
  const title = t(place ? 'canary.nameIn' : 'canary.name', {
    name,
    place: place || '',
  });
  const action = stage.permissions.promote && !canary.blocker && canary.action;
  const act = async () => {
    await api.runCanaryAction?.(board.pipeline.id, stage.name, {
      application,
      target,
      step,
      state,
      rollout: name,
      action: canary.action!,
      freight: canary.freight![0],
      revision: canary.revision || undefined,
    });
  };
  return (
    <li className={cardStyles.part} aria-label={title}>
      <div className={`${styles.row} ${cardStyles.secondary}`}>
        <span>{title}</span>
        {step && (
          <span>
            {t('canary.step', { step: `${step}`, steps: `${steps}` })}
          </span>
        )}
      </div>
      {weight !== undefined && (
        <div
          className={styles.bar}
          role="meter"
          aria-label={t('canary.traffic', { name })}
          aria-valuenow={weight}
        >
          <div style={{ width: `${weight}%` }} />
        </div>
      )}
      <div className={styles.row}>
        <Share name={canary.version ?? t('canary.changed')} percent={weight} />
        <Share
          name={canary.stableVersion ?? t('canary.previous')}
          percent={weight === undefined ? undefined : 100 - weight}
        />
      </div>
      <div className={styles.row}>
        <State canary={canary} />
        {action && (
          <Button
            size="small"
            variant={isCanaryAdvised(stage) ? 'primary' : 'secondary'}
            aria-label={t('canary.actionOn', {
              action: t(`canary.action.${action}`),
              name: title,
            })}
            isPending={busy}
            onPress={() => run(act).then(props.onChanged)}
          >
            {t(`canary.action.${action}`)}
          </Button>
        )}
      </div>
      <ActionError error={error} title={t('stageCard.actionFailed')} />
    </li>
  );
}

function Share({ name, percent }: { name: string; percent?: number }) {
  const t = useTexts();
  return (
    <span className={`${styles.share} ${cardStyles.secondary}`}>
      <span className={cardStyles.headingVersion}>{name}</span>{' '}
      {percent !== undefined &&
        t('canary.share', { percent: `${Number(percent.toFixed(1))}` })}
    </span>
  );
}

/** Renders nothing for an abort, because its finding shows the cause. */
function State({ canary: { state, until } }: { canary: BoardCanary }) {
  const t = useTexts();
  switch (state) {
    case 'analyzing':
    case 'timed':
    case 'paused':
    case 'inconclusive':
      return (
        <span className={cardStyles.secondary}>
          {t(`canary.state.${state}`)} {until && <Countdown at={until} />}
        </span>
      );
    default:
      return null;
  }
}
