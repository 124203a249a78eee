import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  isCanaryAdvice,
  isProblem,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { adviceBesideButtons, hasKind } from '../../model/findings';
import { rolledBackBy } from '../../model/rollback';
import { isInHeadline } from '../../model/serving';
import { useTexts } from '../../texts/useTexts';
import { Sentence, ToneIcon } from '../../ui';
import {
  useFindingCause,
  useFindingLabel,
  useFindingSentence,
} from '../../ui/useFindingTexts';
import { findRemainingCause, findShownIncoming } from '../board/agreement';
import { stageChecks } from '../board/stageChecks';
import { Message } from './Message';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

type Props = Pick<CardPartProps, 'stage' | 'nameOf' | 'isCompact'>;

/** Like `useFindingLabel`, but a rollback names the versions that it replaced. */
export function useCardLabel({ stage, nameOf }: Omit<Props, 'isCompact'>) {
  const t = useTexts();
  const label = useFindingLabel();
  const last = stage.lastPromotion;
  return (finding: Finding): string =>
    finding.kind === 'rolledBack' && last && last.id === finding.promotionId
      ? t(
          last.trigger === 'policy'
            ? 'stageCard.rolledBackAutomatically'
            : 'rolledBack.done',
          { freight: rolledBackBy(last).map(nameOf).join(', ') },
        )
      : label(finding);
}

/** Like `useCardLabel`, but also names a system, or a version that is not in the headline. */
export function useLabelWithVersion(props: Omit<Props, 'isCompact'>) {
  const { stage, nameOf } = props;
  const label = useCardLabel(props);
  return (finding: Finding): string => {
    const { kind, freight, promotionId, runId, cause } = finding;
    // If a failed version makes the stage unhealthy while another one serves,
    // name the failed version in the label.
    const isCausedByFailure =
      kind === 'unhealthy' &&
      stage.serving?.agreement === 'failed' &&
      freight.includes(findShownIncoming(stage)?.freight ?? '');
    const isAboutOther =
      kind !== 'rolledBack' &&
      ((promotionId ?? runId) !== undefined ||
        isCausedByFailure ||
        hasKind(
          finding,
          'needsApproval',
          'verified',
          'running',
          'committed',
          'adopted',
        )) &&
      freight.some(id => !isInHeadline(stage, id));
    const subject = isAboutOther
      ? freight.map(nameOf).join(', ')
      : kind === 'outage' && cause.system;
    return subject ? `${label(finding)}: ${subject}` : label(finding);
  };
}

/** The sentence of a finding, and its first action unless a button has it. */
export function FindingMessage(
  props: Props & {
    finding: Finding;
    /** Replaces the sentence. */
    text?: string;
  },
) {
  const { stage, finding, isCompact } = props;
  const sentenceOf = useFindingSentence(stage, props.nameOf);
  const { text = findRemainingCause(stage, finding) ?? sentenceOf(finding) } =
    props;
  // Omit the advice if it refers to a queued request, because the card already
  // shows that request and what it waits for.
  const isRequested = stage.queue.some(
    ({ id }) =>
      id !== finding.promotionId && id === finding.actions.at(0)?.promotionId,
  );
  const hasButton =
    stage.permissions.promote && isCanaryAdvice(finding.actions.at(0)?.kind);
  const advice =
    !isCompact && !isRequested && !hasButton && adviceBesideButtons(finding);
  return (
    <>
      {text && (!isCompact || isProblem(finding)) && (
        <Message text={text} tone={finding.tone} />
      )}
      {advice && <Message text={advice} isAdvice />}
    </>
  );
}

/** Lists further findings, each with its cause. The tooltip has the full text. */
export function FindingLines(
  props: Props & {
    findings: Finding[];
  },
) {
  const t = useTexts();
  const { stage, isCompact } = props;
  const labelOf = useCardLabel(props);
  const sentenceOf = useFindingSentence(stage, props.nameOf);
  const checks = isCompact ? [] : stageChecks(stage);
  // A finding that already has a badge among the conditions is listed only if
  // it adds text.
  const hasBadge = (finding: Finding) =>
    checks.some(it => it.finding === finding);
  const causeOf = useFindingCause();
  const hasText = (finding: Finding) =>
    !(isCompact || finding.detailOf) &&
    findRemainingCause(stage, finding) !== '';
  const findings = props.findings.filter(it => hasText(it) || !hasBadge(it));
  if (findings.length === 0) {
    return null;
  }
  return (
    <ul className={styles.findings} aria-label={t('stageCard.findings')}>
      {findings.map((finding, index) => {
        const { tone, cause, detailOf, freight } = finding;
        const sentence = sentenceOf(finding);
        const advice = !detailOf && adviceBesideButtons(finding);
        const full = advice ? `${sentence} ${advice}` : sentence;
        const hasOnlySubject =
          !cause.message && tone !== 'neutral' && freight.length > 0;
        const text =
          findRemainingCause(stage, finding) ??
          (hasBadge(finding) || cause.system || hasOnlySubject
            ? sentence
            : causeOf(cause));
        return (
          <li key={index} title={full}>
            <ToneIcon tone={tone} />
            <span className={styles.findingText}>
              {!hasBadge(finding) && <strong>{labelOf(finding)}</strong>}{' '}
              {hasText(finding) && (
                <span>
                  <Sentence text={text ?? ''} />
                </span>
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
