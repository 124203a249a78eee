import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../hooks/useTexts';
import { membersWithWarnings } from '../../lib/freightSets';
import { failedInStage } from '../../lib/rollbackDecision';
import { StatusBadge } from '../common';
import { Verdict } from './Verdict';

/** The verdict of a next version. Never Ready after a failure or a warning. */
export function NextVerdict(props: { stage: BoardStage; decision: Decision }) {
  const t = useTexts();
  const { stage, decision } = props;
  const isReady = decision.verdict === 'Eligible';
  if (isReady && failedInStage(stage, decision.freight)) {
    return (
      <StatusBadge tone="warning">{t('stageCard.failedHere')}</StatusBadge>
    );
  }
  return isReady && membersWithWarnings(decision).length > 0 ? null : (
    <Verdict verdict={decision.verdict} />
  );
}
