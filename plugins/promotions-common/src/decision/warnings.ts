import { Decision, FreightWithStatus } from '../model';
import { personName, sentence } from '../support/sentences';
import { SnapshotIndex, StageRollback } from './SnapshotIndex';

/** Returns one warning for each stage that was rolled back from the freight. */
export function warningsOf(
  index: SnapshotIndex,
  freight: FreightWithStatus,
): Pick<Decision, 'warnings'> | undefined {
  const warnings = index.rollbacks(freight).map(rollback => ({
    kind: 'rolledBack' as const,
    stage: rollback.stage,
    message: describe(rollback),
  }));
  return warnings.length > 0 ? { warnings } : undefined;
}

function describe({ stage, by, reason }: StageRollback): string {
  const how = by.startsWith('policy:')
    ? 'automatically'
    : `by ${personName(by)}`;
  return sentence(
    `Rolled back in ${stage} ${how}${reason ? `: ${reason}` : ''}`,
  );
}
