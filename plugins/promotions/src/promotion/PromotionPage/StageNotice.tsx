import { Alert } from '@backstage/ui';
import {
  BoardStage,
  Finding,
  PromotionDetails,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  needsAttention,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { adviceBesideButtons } from '../../model/findings';
import { Sentence, useVersionIn } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { NextActions, NextActionsProps } from './NextActions';
import styles from './PromotionPage.module.css';

type Props = NextActionsProps & { stage: BoardStage; finding: Finding };

/** Returns the stage's first finding, if it needs attention and concerns the promotion. */
export function findingOnPage(
  { id, run, freight }: PromotionDetails,
  stage: BoardStage | undefined,
): { finding?: Finding; isOwn?: boolean } {
  const finding = stage && findingsOf(stage)[0];
  if (!finding || !needsAttention(finding)) {
    return {};
  }
  const isOwn = finding.runId
    ? finding.runId === run?.id
    : finding.promotionId === id;
  const isLatest = (stage.promotion ?? stage.lastPromotion)?.id === id;
  const isAboutItsVersion = stage.current.some(
    it => freight.includes(it.freight) && finding.freight.includes(it.freight),
  );
  return isOwn || isLatest || isAboutItsVersion ? { finding, isOwn } : {};
}

/** The finding that leads the stage's card, with its actions. */
export function StageNotice(props: Props) {
  const { tone } = props.finding;
  return (
    <Alert
      icon
      status={tone === 'danger' || tone === 'warning' ? tone : 'info'}
      title={<FindingSentence {...props} />}
      description={
        <div className={styles.failure}>
          <Advice {...props} />
          <NextActions {...props} />
        </div>
      }
    />
  );
}

/** The same texts, for an alert that has its own title. */
export function FindingText(props: Props) {
  return (
    <>
      <p>
        <FindingSentence {...props} />
      </p>
      <Advice {...props} />
    </>
  );
}

function FindingSentence({ stage, now, finding }: Props) {
  const nameOf = useVersionIn(stage, now.freightById);
  return <Sentence text={useFindingSentence(stage, nameOf)(finding)} />;
}

function Advice({ finding }: Props) {
  const advice = adviceBesideButtons(finding);
  return advice ? (
    <p>
      <Sentence text={advice} />
    </p>
  ) : null;
}
