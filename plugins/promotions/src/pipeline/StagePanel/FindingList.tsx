import {
  findingsOf,
  isAtRest,
  isProblem,
  omitRepeats,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { adviceBesideButtons } from '../../model/findings';
import { useTexts } from '../../texts/useTexts';
import { Sentence, ToneIcon } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { cardFindings } from '../board/cardFindings';
import { Age } from '../StageGraph/ConditionList';
import { PromotionStatus } from '../StageGraph/PromotionStatus';
import { CardPartProps } from '../StageGraph/props';
import styles from './Now.module.css';

/** Lists the findings of a stage in full, with each cause and advice once. */
export function FindingList(
  props: Pick<CardPartProps, 'stage' | 'live' | 'nameOf'>,
) {
  const t = useTexts();
  const { stage, nameOf } = props;
  const sentenceOf = useFindingSentence(stage, nameOf);
  const all = findingsOf(stage);
  const { promotion } = cardFindings(stage);
  const rows = omitRepeats(all).map((finding, index) => {
    const advice = !finding.detailOf && adviceBesideButtons(finding);
    // The panel lists requests in their own section, so a request's finding is
    // omitted here unless it is a problem or the first finding.
    const isRequest = stage.queue.some(it => it.id === finding.promotionId);
    const isImplied = isRequest
      ? !isProblem(finding)
      : isAtRest(finding) && !finding.cause.message;
    return index > 0 && isImplied ? null : (
      <li key={index}>
        <ToneIcon tone={finding.tone} />
        <div className={styles.lines}>
          <p className={styles.situation}>
            <Sentence text={sentenceOf(finding)} />{' '}
            <span className={styles.secondary}>
              <Age finding={finding} />
            </span>
          </p>
          {advice && (
            <p className={styles.situation}>
              <Sentence text={advice} />
            </p>
          )}
          {all[index] === promotion && (
            <PromotionStatus {...props} isCompact={false} isBrief />
          )}
        </div>
      </li>
    );
  });
  return (
    <ul className={styles.findings} aria-label={t('panel.findings')}>
      {rows}
    </ul>
  );
}
