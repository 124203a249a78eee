import { Decision, FreightWithStatus, Stage } from '../../model';
import { formatList, personName, sentence } from '../../lib/sentences';
import { reintroductions } from './reintroductions';
import { SnapshotIndex, StageRollback } from './SnapshotIndex';
import { TARGET_ACTOR } from '../rollbackMarks';
import { withdrawalIn } from '../withdrawal';

/** Warns of a withdrawal, and of each rollback from it or its artifacts. */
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
  for (const rollback of reintroductions(index, target, freight)) {
    const { stage, artifacts } = rollback;
    const message = warningText(artifacts, describe(rollback));
    warnings.push({ kind: 'rolledBack', stage, artifacts, message });
  }
  const withdrawal = withdrawalIn(index.snapshot, target, freight);
  if (withdrawal) {
    warnings.unshift({ kind: 'withdrawn', message: withdrawal.reason });
  }
  return warnings.length > 0 ? { warnings } : undefined;
}

/** Introduces a rollback with its artifacts, if it was from other freight. */
export function warningText(artifacts: string[] | undefined, rollback: string) {
  return artifacts
    ? `It contains ${formatList(artifacts)}. ${rollback}`
    : rollback;
}

function describe({ stage, by, reason, ineffective }: StageRollback): string {
  const what = ineffective ? 'Rollback attempted' : 'Rolled back';
  const who = by.startsWith(TARGET_ACTOR) ? 'hand' : personName(by);
  const how = by.startsWith('policy:') ? 'automatically' : `by ${who}`;
  return sentence(`${what} in ${stage} ${how}${reason ? `: ${reason}` : ''}`);
}
