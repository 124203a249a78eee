import { useEffect, useRef } from 'react';
import {
  findingsOf,
  isAtRest,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { useTexts } from '../../texts/useTexts';
import { stageChecks } from '../board/stageChecks';
import { Fold, Section, Sentence, useVersionIn } from '../../ui';
import { ConditionList } from '../StageGraph/ConditionList';
import { PromotionStatus } from '../StageGraph/PromotionStatus';
import type { StageCardProps } from '../StageGraph/props';
import { CardActions } from '../StageGraph/CardActions';
import { AutomationLines } from './AutomationLines';
import { Conditions } from './Conditions';
import { Configuration } from './Configuration';
import { FreezeLines } from './FreezeLines';
import { QueueLines } from './QueueLines';
import { TargetList } from './TargetList';
import { VersionFacts } from './VersionFacts';
import { adviceBesideButtons } from '../../model/findings';
import { cardFindings } from '../board/cardFindings';
import { FindingLines } from '../StageGraph/Findings';
import { Message } from '../StageGraph/Message';
import { StageLinks } from '../StageGraph/StageLinks';
import styles from './Now.module.css';

/** Shows the findings and the actions of the card, and the facts behind them. */
export function NowTab(
  props: Pick<
    StageCardProps,
    'board' | 'stage' | 'live' | 'onDraft' | 'onChanged'
  > & {
    /** Expands the section of this name, if there is one. */
    view: string | undefined;
    /** Type of the condition whose history is open at first. */
    condition: string | undefined;
    onCondition(type: string | undefined): void;
  },
) {
  const t = useTexts();
  const { stage, view, condition } = props;
  const linked = useRef<HTMLDivElement>(null);
  useEffect(() => {
    linked.current?.scrollIntoView?.({ block: 'nearest' });
  }, [view, condition]);
  const { freightById } = props.live;
  const nameOf = useVersionIn(stage, freightById);
  const sentenceOf = useFindingSentence(stage, nameOf);
  const { lead, current, promotion, upper, lower } = cardFindings(stage);
  const advice = lead && adviceBesideButtons(lead);
  const isPromotionFirst = promotion === findingsOf(stage)[0];
  const checks = stageChecks(stage);
  const part = { ...props, nameOf, isCompact: false };
  const running = (
    <>
      {(lead || isAtRest(current)) && (
        <p className={styles.situation}>
          <Sentence text={sentenceOf(current)} />
        </p>
      )}
      {advice && <Message text={advice} isAdvice />}
      {checks.length > 0 && (
        <ConditionList
          {...part}
          checks={checks}
          onOpen={({ type }) => props.onCondition(type)}
        />
      )}
      <FindingLines {...part} findings={upper} isExpanded />
    </>
  );
  return (
    <>
      {!isPromotionFirst && running}
      <PromotionStatus {...part} />
      <FindingLines {...part} findings={lower} isExpanded />
      <CardActions {...part} />
      {isPromotionFirst && running}
      <StageLinks stage={stage} />
      <QueueLines stage={stage} nameOf={nameOf} />
      <VersionFacts stage={stage} freightById={freightById} />
      {stage.targets.length > 0 && (
        <Section title={t('graph.targets')} level="h3">
          <TargetList stage={stage} freightById={freightById} />
        </Section>
      )}
      <FreezeLines stage={stage} />
      <AutomationLines stage={stage} />
      {stage.conditions.length > 0 && (
        <div ref={view === 'conditions' ? linked : undefined}>
          <Fold
            key={`${stage.name} ${condition}`}
            title={t('panel.conditions')}
            open={view === 'conditions'}
          >
            <Conditions
              pipelineId={props.board.pipeline.id}
              stage={stage}
              nameOf={nameOf}
              expanded={condition}
            />
          </Fold>
        </div>
      )}
      <div ref={view === 'configuration' ? linked : undefined}>
        <Fold title={t('panel.configuration')} open={view === 'configuration'}>
          <Configuration stage={stage} />
        </Fold>
      </div>
    </>
  );
}
