import { ReactNode } from 'react';
import { Alert } from '@backstage/ui';
import { failureCause } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { adviceBesideButtons, findingAbout } from '../../model/findings';
import {
  isInProgress,
  isWithdrawn,
  releaseOf,
  releaseTone,
  reportsOf,
} from '../../model/release';
import { Tone } from '../../model/tones';
import { FailedPart, releaseFailure } from '../Steps/releaseFailure';
import { Sentence, useVersionIn } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { NextActions, NextActionsProps } from './NextActions';
import styles from './PromotionPage.module.css';

/** Shows the stage's first finding and how the release stands, with one set of actions. */
export function ReleaseNotice(
  props: NextActionsProps & { isRollback: boolean },
) {
  const t = useTexts();
  const { promotion, now } = props;
  const { stage } = promotion;
  const { outcome } = releaseOf(promotion, promotion.run);
  const { state, problem, message } = outcome;
  const nameOf = useVersionIn(
    now.stage,
    new Map([
      ...promotion.freightDetails.map(it => [it.id, it] as const),
      ...now.freightById,
    ]),
  );
  const sentenceOf = useFindingSentence(
    { name: stage, queue: now.stage?.queue ?? [] },
    nameOf,
  );
  const { finding, isOwn } = findingAbout(promotion, now.stage);
  const advice = finding && adviceBesideButtons(finding);
  const actions = <NextActions {...props} hasFinding={Boolean(finding)} />;
  const stageNotice = finding && (
    <Notice tone={finding.tone} title={sentenceOf(finding)} texts={[advice]}>
      {actions}
    </Notice>
  );
  if (state === 'Succeeded' || isInProgress(state)) {
    return (
      stageNotice ??
      (state !== 'Succeeded' && message && (
        <Notice
          tone={releaseTone(problem ?? state)}
          title={problem ? t(`release.problem.${problem}`, { stage }) : message}
          texts={[problem && message]}
        />
      ))
    );
  }

  const { failedPhaseName: phase, parts: own } = releaseFailure(promotion);
  const failed = phase === 'deploy' ? failedTargets(props) : own;
  const parts = state === 'Failed' ? failed : [];
  const isStepList = phase === 'steps' && parts.length > 0;
  // The message of a release with one failed part is about that part.
  const onlyMessage =
    isStepList && !isOwn ? failureCause(promotion) : undefined;
  const failure =
    props.isRollback && phase === 'steps'
      ? 'run.rollback.failed'
      : (`release.failed.${phase}` as const);
  const desiredState =
    promotion.desiredState &&
    t(`release.desiredState.${promotion.desiredState}`, {
      freight: promotion.freight.map(nameOf).join(', '),
    });
  const ended = isWithdrawn(promotion) ? 'Withdrawn' : state;
  const summary =
    finding && isOwn ? [sentenceOf(finding), advice] : [!isStepList && message];
  return (
    <>
      {!isOwn && stageNotice}
      <Notice
        tone={releaseTone(ended)}
        title={t(ended === 'Failed' ? failure : `release.ended.${ended}`, {
          stage,
        })}
        texts={[...summary, desiredState]}
      >
        {parts.length > 0 && (
          <ul className={styles.parts} aria-label={t('release.failedParts')}>
            {parts.map(part => (
              <Part
                key={part.href}
                {...part}
                message={parts.length > 1 ? part.message : onlyMessage}
              />
            ))}
          </ul>
        )}
        {(finding ? isOwn : state === 'Failed' || state === 'Aborted') &&
          actions}
      </Notice>
    </>
  );
}

function Notice(props: {
  tone: Tone;
  title: string;
  texts: Array<string | false | undefined>;
  children?: ReactNode;
}) {
  const { tone, children } = props;
  const text = props.texts.filter(Boolean).join(' ');
  return (
    <Alert
      icon
      role={tone === 'danger' ? undefined : 'status'}
      status={tone === 'danger' || tone === 'warning' ? tone : 'info'}
      title={<Sentence text={props.title} />}
      description={
        (text || children) && (
          <div className={styles.failure}>
            {text && (
              <p>
                <Sentence text={text} />
              </p>
            )}
            {children}
          </div>
        )
      }
    />
  );
}

function Part({ name, href, message }: FailedPart) {
  return (
    <li>
      {/* A router link would not scroll to an anchor. */}
      <a
        href={href}
        {...(!href.startsWith('#') && { target: '_blank', rel: 'noopener' })}
      >
        {name}
      </a>
      {message && <Sentence text={`: ${message}`} />}
    </li>
  );
}

function failedTargets({ promotion, now }: NextActionsProps): FailedPart[] {
  return reportsOf(promotion, now.stage).flatMap(
    ({ name, phase, url, message }) =>
      phase === 'Failed' && url ? { name, href: url, message } : [],
  );
}
