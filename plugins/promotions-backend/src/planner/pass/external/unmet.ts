import {
  personName,
  withCause,
  PipelineSnapshot,
  FreightEvaluator,
  stageEvaluators,
  snapshotIndex,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FreightWithStatus,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { ExternalRelease } from './releaseCommits';

/**
 * Lists the rejection, freezes and mandatory approvals that would have stopped a
 * promotion. A decision would skip them for a version that has skipped a stage.
 */
export function listUnmet(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
  now: Date,
): NonNullable<ExternalRelease['unmet']> {
  const index = snapshotIndex(snapshot);
  const rejection = index.rejections().find(stage, freight);
  const evaluators = stageEvaluators(index, stage, freight);
  const requirements = new FreightEvaluator(evaluators, freight, undefined)
    .requirementsOfKinds(['freeze', 'approval'], now.getTime())
    .filter(it => isOpen(it) && (it.kind === 'freeze' || it.policy))
    .map(({ id, kind, policy, message }) => ({
      gate: id,
      kind,
      message:
        kind === 'freeze'
          ? message
          : `It did not have the approval that the policy ${policy} requires.`,
    }));
  if (!rejection) {
    return requirements;
  }
  const { by, reason } = rejection;
  const message = withCause(`It was rejected by ${personName(by)}`, reason);
  return [{ gate: 'rejected', kind: 'rejected', message }, ...requirements];
}
