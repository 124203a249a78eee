import { Finding } from '@promotions/backstage-plugin-promotions-common';
import { isProblemTone } from '@promotions/backstage-plugin-promotions-common/engine';
import { adviceBesideButtons } from '../../model/findings';
import { rolledBackBy } from '../../model/rollback';
import { useTexts } from '../../texts/useTexts';
import { Sentence, ToneIcon } from '../../ui';
import { useFindingLabel, useFindingSentence } from '../../ui/useFindingTexts';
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

/** The sentence of a finding, and its first action unless a button has it. */
export function FindingMessage(props: Props & { finding: Finding }) {
  const { stage, finding, isCompact } = props;
  const sentenceOf = useFindingSentence(stage, props.nameOf);
  const advice = !isCompact && adviceBesideButtons(finding);
  return (
    <>
      {(!isCompact || isProblemTone(finding.tone)) && (
        <Message text={sentenceOf(finding)} tone={finding.tone} />
      )}
      {advice && <Message text={advice} />}
    </>
  );
}

/** Lists further findings, each with its cause. The tooltip has the full text. */
export function FindingLines(
  props: Props & {
    findings: Finding[];
    /** Whether to show the full texts, with their advice. */
    isExpanded?: boolean;
  },
) {
  const t = useTexts();
  const { stage, findings, isCompact, isExpanded } = props;
  const labelOf = useCardLabel(props);
  const sentenceOf = useFindingSentence(stage, props.nameOf);
  if (findings.length === 0) {
    return null;
  }
  const labeled = isCompact ? [] : stageChecks(stage).map(it => it.finding);
  return (
    <ul
      className={styles.findings}
      aria-label={t('stageCard.findings')}
      data-expanded={isExpanded}
    >
      {findings.map((finding, index) => {
        const { tone, cause, detailOf, freight } = finding;
        const sentence = sentenceOf(finding);
        const advice = !detailOf && adviceBesideButtons(finding);
        const full = advice ? `${sentence} ${advice}` : sentence;
        // Its badge is among the conditions, so the label would be a repetition.
        const hasBadge = labeled.some(it => it === finding);
        const needsSubject =
          hasBadge || cause.system || (freight.length > 0 && !cause.message);
        const text = needsSubject ? sentence : cause.message;
        return (
          <li key={index} title={full} data-detail={Boolean(detailOf)}>
            <ToneIcon tone={tone} />
            <span className={styles.findingText}>
              {!hasBadge && <strong>{labelOf(finding)}</strong>}{' '}
              {!isCompact && (
                <span>
                  <Sentence text={isExpanded ? full : text ?? ''} />
                </span>
              )}
            </span>
          </li>
        );
      })}
    </ul>
  );
}
