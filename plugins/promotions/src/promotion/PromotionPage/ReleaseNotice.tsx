import { Alert } from '@backstage/ui';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { failureCause } from '@promotions/backstage-plugin-promotions-common/engine';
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
import { NextActions, NextActionsProps } from './NextActions';
import { findingOnPage, FindingText, StageNotice } from './StageNotice';
import styles from './PromotionPage.module.css';

type Props = NextActionsProps & { isRollback: boolean };

/** Shows the stage's first finding and how the release stands, with one set of actions. */
export function ReleaseNotice(props: Omit<Props, 'finding'>) {
  const { promotion } = props;
  const { stage } = props.now;
  const { finding, isOwn } = findingOnPage(promotion, stage);
  const { state } = releaseOf(promotion, promotion.run).outcome;
  const hasEndedBadly = state !== 'Succeeded' && !isInProgress(state);
  if (!stage || !finding || (isOwn && hasEndedBadly)) {
    return <Outcome {...props} finding={finding} hasActions />;
  }
  return (
    <>
      <StageNotice {...props} stage={stage} finding={finding} />
      {hasEndedBadly && <Outcome {...props} />}
    </>
  );
}

/** Shows what a release is waiting for, or why it ended. */
function Outcome(props: Props & { hasActions?: boolean }) {
  const t = useTexts();
  const { promotion, finding } = props;
  const { stage } = props.now;
  const actions = props.hasActions && <NextActions {...props} />;
  const findingText = stage && finding && (
    <FindingText {...props} stage={stage} finding={finding} />
  );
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
            {actions}
          </div>
        }
      />
    );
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
            {findingText}
            {!finding && details && (
              <p>
                <Sentence text={details} />
              </p>
            )}
            {(finding || state === 'Aborted') && actions}
          </div>
        }
      />
    );
  }
  const { failedPhaseName, parts: own } = releaseFailure(promotion);
  const parts = failedPhaseName === 'deploy' ? failedTargets(props) : own;
  // The message of a release with one failed part is about that part.
  const isSingle = parts.length === 1;
  const isStepList = failedPhaseName === 'steps' && parts.length > 0;
  const single = isStepList && !finding ? failureCause(promotion) : undefined;
  const summary = isStepList ? undefined : message;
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
          {findingText}
          {!finding && summary && (
            <p>
              <Sentence text={summary} />
            </p>
          )}
          {parts.length > 0 && (
            <ul className={styles.parts} aria-label={t('release.failedParts')}>
              {parts.map(part => (
                <Part
                  key={part.href}
                  part={part}
                  message={isSingle ? single : part.message}
                />
              ))}
            </ul>
          )}
          {desiredState && <p>{desiredState}</p>}
          {actions}
        </div>
      }
    />
  );
}

function Part({ part, message }: { part: FailedPart; message?: string }) {
  const { name, href } = part;
  return (
    <li>
      {/* A router link would not scroll to an anchor. */}
      <a
        href={href}
        {...(!href.startsWith('#') && { target: '_blank', rel: 'noopener' })}
      >
        {name}
      </a>
      {message && (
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
