import { Approval, PipelineSnapshot } from '../../model';
import { isStepApprovalId } from '../decision/stepApprovals';

/** Binds the rejections whose stage has joined an environment since they were given. */
export function withRejectionsBound<S extends PipelineSnapshot>(
  snapshot: S,
): S {
  const approvals = snapshot.approvals.map(it => withEnvironment(snapshot, it));
  return approvals.some((it, n) => it !== snapshot.approvals[n])
    ? { ...snapshot, approvals }
    : snapshot;
}

/**
 * Binds a rejection at a mandatory gate to the stage's environment, so that it
 * outlasts a renamed stage. The document's own gates can simply be removed.
 */
export function withEnvironment(
  { pipeline }: PipelineSnapshot,
  approval: Approval,
): Approval {
  const { decision, gate, stage } = approval;
  // The ID of a mandatory gate is `<policy>/<gate>`.
  const environment =
    decision === 'reject' &&
    approval.environment === undefined &&
    gate.includes('/') &&
    !isStepApprovalId(gate) &&
    pipeline.stages.find(({ name }) => name === stage)?.environment;
  return environment ? { ...approval, environment } : approval;
}
