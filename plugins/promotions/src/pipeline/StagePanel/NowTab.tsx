import {
  runningSituation,
  stageActions,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useSituationText } from '../../ui/useSituationText';
import { useTexts } from '../../texts/useTexts';
import { stageChecks } from '../board/stageChecks';
import { Section, Sentence, useVersionIn } from '../../ui';
import { ConditionList } from '../StageGraph/ConditionList';
import { PromotionStatus } from '../StageGraph/PromotionStatus';
import type { StageCardProps } from '../StageGraph/props';
import { SituationActions } from '../StageGraph/SituationActions';
import { AutomationLines } from './AutomationLines';
import { FreezeLines } from './FreezeLines';
import { QueueLines } from './QueueLines';
import { RollbackLines } from './RollbackLines';
import { TargetList } from './TargetList';
import { VersionFacts } from './VersionFacts';
import styles from './Now.module.css';

/** Shows the situation and the actions of the card, and the facts behind them. */
export function NowTab(
  props: Pick<
    StageCardProps,
    'board' | 'stage' | 'live' | 'onDraft' | 'onChanged'
  > & {
    onConditions(): void;
  },
) {
  const t = useTexts();
  const { stage } = props;
  const { freightById } = props.live;
  const nameOf = useVersionIn(stage, freightById);
  const textOf = useSituationText(stage, nameOf);
  const situation = runningSituation(stage, nameOf);
  const checks = stageChecks(stage);
  const part = { ...props, nameOf, isCompact: false };
  return (
    <>
      <p className={styles.situation}>
        <Sentence text={textOf(situation)} />
      </p>
      {checks.length > 0 && (
        <ConditionList {...part} checks={checks} onOpen={props.onConditions} />
      )}
      <PromotionStatus {...part} />
      <SituationActions {...part} actions={stageActions(stage)} />
      <QueueLines stage={stage} nameOf={nameOf} />
      <RollbackLines stage={stage} freightById={freightById} />
      <VersionFacts stage={stage} freightById={freightById} />
      {stage.targets.length > 0 && (
        <Section title={t('graph.targets')} level="h3">
          <TargetList stage={stage} freightById={freightById} />
        </Section>
      )}
      <FreezeLines stage={stage} />
      <AutomationLines stage={stage} />
    </>
  );
}
