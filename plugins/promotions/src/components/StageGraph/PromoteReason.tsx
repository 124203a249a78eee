import { Link } from '@backstage/ui';
import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { PromoteState } from '../../lib/promoteState';
import { Actors, Countdown, Sentence } from '../common';
import styles from './PromoteAction.module.css';

export interface PromoteReasonProps {
  id: string;
  state: PromoteState;
  decision: Decision | undefined;
  /** Display name of the freight. */
  freight: string | undefined;
  stage: BoardStage;
  onWhy(): void;
}

/**
 * Short reason why freight cannot be promoted now, with a link to the details.
 */
export function PromoteReason(props: PromoteReasonProps) {
  const t = useTexts();
  const runHref = useRunHref();
  const { id, state, decision, stage } = props;
  const freight = props.freight ?? '';
  const names = { freight, stage: stage.name };
  switch (state.kind) {
    case 'eligible':
      return null;
    case 'passesOn':
      return (
        <p id={id} className={styles.reason}>
          {decision?.verdict === 'Eligible' && freight
            ? t('action.mayPass', { freight })
            : t('action.passesOn')}
        </p>
      );
    case 'underWay':
      return (
        <p id={id} className={styles.reason}>
          {t('action.underWay', { freight })}{' '}
          <Link
            href={runHref(state.promotion.id)}
            variant="body-small"
            aria-label={t('graph.openRunOf', names)}
          >
            {t('graph.openRun')}
          </Link>
        </p>
      );
    case 'requestable':
    case 'refused':
      return (
        <div className={styles.reason}>
          <p id={id}>
            {state.kind === 'refused' && `${t('action.refused', { freight })} `}
            <Sentence
              text={state.requirement?.message ?? t('action.noReason')}
            />
            {state.at && (
              <>
                {' '}
                {t(
                  decision?.eligibleAt ? 'action.eligibleAt' : 'action.until',
                )}{' '}
                <Countdown at={state.at} />.
              </>
            )}
          </p>
          <button
            type="button"
            className={styles.why}
            aria-label={t('action.whyOf', names)}
            aria-describedby={id}
            onClick={props.onWhy}
          >
            {t('action.why')}
          </button>
        </div>
      );
    case 'forbidden':
      return (
        <p id={id} className={styles.reason}>
          {t('action.forbidden', { freight })}
          <EnvironmentOwners stage={stage} />
        </p>
      );
    default:
      return (
        <p id={id} className={styles.reason}>
          {t(`action.${state.kind}`, { freight })}
        </p>
      );
  }
}

/** Lists the environment owners, who are permitted to promote. */
function EnvironmentOwners({ stage }: { stage: BoardStage }) {
  const t = useTexts();
  const { environment } = stage;
  return environment && environment.owners.length > 0 ? (
    <>
      {' '}
      {t('action.environmentOwners', {
        environment: environment.title ?? environment.name,
      })}{' '}
      <Actors actors={environment.owners} />.
    </>
  ) : null;
}
