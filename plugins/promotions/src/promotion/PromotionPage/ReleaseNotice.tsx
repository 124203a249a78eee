import { Alert } from '@backstage/ui';
import {
  PromotionDetails,
  StageRunDetails,
} from '@promotions/backstage-plugin-promotions-common';
import {
  failureCause,
  stageActions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { CurrentStage } from './useCurrentStage';
import { useTexts } from '../../texts/useTexts';
import {
  isInProgress,
  releaseOf,
  releaseTone,
  reportsOf,
} from '../../model/release';
import { FailedPart, releaseFailure } from '../Steps/releaseFailure';
import { Sentence, useVersion } from '../../ui';
import { NextActions } from './NextActions';
import { StageNotice } from './StageNotice';
import styles from './PromotionPage.module.css';

/**
 * Shows what a release is waiting for, or its failure and the recovery actions.
 */
export function ReleaseNotice(props: {
  promotion: PromotionDetails;
  /** The stage run that the promotion started, with its permissions. */
  run: StageRunDetails | undefined;
  now: CurrentStage;
  isRollback: boolean;
  onChanged(): void;
}) {
  const t = useTexts();
  const { promotion } = props;
  const { stage } = props.now;
  const { state, message, problem } = releaseOf(
    promotion,
    promotion.run,
  ).outcome;
  const version = useVersion();
  const tone = releaseTone(state);
  const desiredState =
    promotion.desiredState &&
    t(`release.desiredState.${promotion.desiredState}`, {
      freight: promotion.freightDetails
        .map(item => version(item, item.id))
        .join(', '),
    });
  const details = [message, desiredState].filter(Boolean).join(' ');
  if (problem) {
    const advice = (promotion.run ?? promotion).problem?.advice;
    return (
      <Alert
        icon
        status={problem === 'unhealthy' ? 'danger' : 'warning'}
        title={t(`release.problem.${problem}`, { stage: promotion.stage })}
        description={
          <div className={styles.failure}>
            <p>
              <Sentence text={[message, advice].filter(Boolean).join(' ')} />
            </p>
            <NextActions {...props} />
          </div>
        }
      />
    );
  }
  // The stage can break after the release, or before that counts as its problem.
  if (
    (state === 'Succeeded' || isInProgress(state)) &&
    stage?.lastPromotion?.id === promotion.id &&
    stageActions(stage).some(({ kind }) => kind === 'rollBack')
  ) {
    return <StageNotice {...props} stage={stage} />;
  }
  if (state === 'Succeeded') {
    return null;
  }
  if (isInProgress(state)) {
    return message ? (
      <Alert
        role="status"
        icon
        status="info"
        title={<Sentence text={message} />}
      />
    ) : null;
  }
  if (state !== 'Failed') {
    return (
      <Alert
        role="status"
        icon
        status={tone === 'warning' ? 'warning' : 'info'}
        title={t(`release.ended.${state}`, { stage: promotion.stage })}
        description={
          <div className={styles.failure}>
            {details && (
              <p>
                <Sentence text={details} />
              </p>
            )}
            {state === 'Aborted' && <NextActions {...props} />}
          </div>
        }
      />
    );
  }
  const { failedPhaseName, parts: own } = releaseFailure(promotion);
  const parts = failedPhaseName === 'deploy' ? failedTargets(props) : own;
  // Show a single failed step once, under its name in the list.
  const isStepMessage =
    parts.length === 1 &&
    parts[0].cause !== undefined &&
    parts[0].cause === failureCause(promotion);
  const summary = isStepMessage ? undefined : message;
  return (
    <Alert
      icon
      status="danger"
      title={t(
        props.isRollback && failedPhaseName === 'steps'
          ? 'run.rollback.failed'
          : `release.failed.${failedPhaseName}`,
        { stage: promotion.stage },
      )}
      description={
        <div className={styles.failure}>
          {summary && (
            <p>
              <Sentence text={summary} />
            </p>
          )}
          {parts.length > 0 && (
            <ul className={styles.parts} aria-label={t('release.failedParts')}>
              {parts.map(part => (
                <Part key={part.href} part={part} parentMessage={summary} />
              ))}
            </ul>
          )}
          {desiredState && <p>{desiredState}</p>}
          <NextActions {...props} />
        </div>
      }
    />
  );
}

function Part(props: {
  part: FailedPart;
  /** The message shown above, which is not repeated. */
  parentMessage: string | undefined;
}) {
  const { name, href, message } = props.part;
  return (
    <li>
      {/* A router link would not scroll to an anchor. */}
      <a
        href={href}
        {...(!href.startsWith('#') && { target: '_blank', rel: 'noopener' })}
      >
        {name}
      </a>
      {message && !props.parentMessage?.includes(message) && (
        <>
          {': '}
          <Sentence text={message} />
        </>
      )}
    </li>
  );
}

function failedTargets(props: {
  promotion: PromotionDetails;
  now: CurrentStage;
}): FailedPart[] {
  return reportsOf(props.promotion, props.now.stage).flatMap(
    ({ name, phase, url, message }) =>
      phase === 'Failed' && url ? { name, href: url, message } : [],
  );
}
