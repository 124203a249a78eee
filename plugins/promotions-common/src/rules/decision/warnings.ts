import { Decision, FreightWithStatus, Stage } from '../../model';
import { personName, sentence } from '../../lib/sentences';
import { SnapshotIndex, StageRollback } from './SnapshotIndex';
import { TARGET_ACTOR } from '../rollbackMarks';
import { withdrawalIn } from '../withdrawal';

/** Warns of a withdrawal, and of each stage that was rolled back from it. */
export function warningsOf(
  index: SnapshotIndex,
  target: Stage,
  freight: FreightWithStatus,
): Pick<Decision, 'warnings'> | undefined {
  const warnings: NonNullable<Decision['warnings']> = index
    .rollbacks(freight)
    .map(rollback => ({
      kind: 'rolledBack' as const,
      stage: rollback.stage,
      ...(rollback.ineffective && { ineffective: true }),
      message: describe(rollback),
    }));
  const withdrawal = withdrawalIn(index.snapshot, target, freight);
  if (withdrawal) {
    warnings.unshift({ kind: 'withdrawn', message: withdrawal.reason });
  }
  return warnings.length > 0 ? { warnings } : undefined;
}

function describe({ stage, by, reason, ineffective }: StageRollback): string {
  const what = ineffective ? 'Rollback attempted' : 'Rolled back';
  const who = by.startsWith(TARGET_ACTOR) ? 'hand' : personName(by);
  const how = by.startsWith('policy:') ? 'automatically' : `by ${who}`;
  return sentence(`${what} in ${stage} ${how}${reason ? `: ${reason}` : ''}`);
}
