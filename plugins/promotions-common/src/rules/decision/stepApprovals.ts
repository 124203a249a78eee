import { approvalRule } from '../gates/approval/rule';
import {
  ApprovalGate,
  ApprovalStep,
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Requirement,
  Stage,
  StageTask,
} from '../../model';
import { parenthetical, formatList, personName } from '../../lib/sentences';
import { toMillis } from '../../lib/time/instant';
import { fingerprint } from './fingerprint';
import { verdictOf } from './instants';
import { SnapshotIndex } from '../lookup/SnapshotIndex';

/** The kind of the step that requests approval. */
export const APPROVAL_STEP = 'wait-for-approval';

/**
 * Stored in the step's output while it waits, so that readers of the pipeline
 * can see whose approval it needs.
 */
export interface StepApprovalSpec {
  gate: Omit<ApprovalGate, 'kind' | 'name'>;
  /** Message for the approvers. */
  message?: string;
  /** Entity ref of the user who requested the promotion. */
  requestedBy?: string;
}

/** An approval that a step of a promotion or task is waiting for. */
export interface StepApproval extends Pick<StepApprovalSpec, 'message'> {
  work: ApprovalStep['work'];
  step: string;
  stage: string;
  /** ID of the freight. */
  freight: string;
  /** Its name is the ID to approve. See `stepApprovalId`. */
  gate: ApprovalGate;
  since: string;
  requestedBy?: string;
}

/**
 * Returns the ID under which users approve a step. It cannot collide with a
 * gate or freeze, whose names have no colon.
 *
 * @param task - The task that contains the step. Omit for a promotion step.
 */
export function stepApprovalId(
  step: string,
  task?: Pick<StageTask, 'phase' | 'name'>,
): string {
  return task ? `task:${task.phase}/${task.name}/${step}` : `step:${step}`;
}

/** Returns whether the ID refers to a step rather than a gate. */
export function isStepApprovalId(id: string): boolean {
  return /^(step|task):/.test(id);
}

/** Returns the approvals that running steps are waiting for. */
export function stepApprovals(
  snapshot: Pick<PipelineSnapshot, 'asking' | 'promotions' | 'tasks'>,
): StepApproval[] {
  return snapshot.asking.flatMap(waitingStep => {
    const { work, step, since } = waitingStep;
    const approvalSpec = requestOf(waitingStep);
    const place = locate(snapshot, waitingStep);
    if (!approvalSpec || !place) {
      return [];
    }
    const { task, ...at } = place;
    return [
      {
        work,
        step,
        since,
        ...at,
        gate: {
          ...approvalSpec.gate,
          kind: 'approval' as const,
          name: stepApprovalId(step, task),
        },
        message: approvalSpec.message,
        requestedBy: approvalSpec.requestedBy,
      },
    ];
  });
}

/** Finds a step approval by stage, freight ID and approval ID. */
export function findStepApproval(
  snapshot: PipelineSnapshot,
  at: { stage: string; freight: string; gate: string },
): StepApproval | undefined {
  return stepApprovals(snapshot).find(
    ({ stage, freight, gate }) =>
      stage === at.stage && freight === at.freight && gate.name === at.gate,
  );
}

/**
 * Evaluates a step approval like an approval gate, counting only decisions made
 * since the step started.
 */
export function evaluateStepApproval(
  snapshot: PipelineSnapshot,
  approvalSpec: StepApproval,
  now: Date,
): Requirement {
  const { gate, since, requestedBy } = approvalSpec;
  const approvals = snapshot.approvals.filter(
    ({ at }) => toMillis(at) >= toMillis(since),
  );
  const result = approvalRule.evaluate(gate, {
    index: new SnapshotIndex({ ...snapshot, approvals }),
    // The rule reads only the stage name and the freight ID.
    stage: { name: approvalSpec.stage } as Stage,
    freight: { id: approvalSpec.freight } as FreightWithStatus,
    now: now.getTime(),
    id: gate.name,
    availableFrom: toMillis(since),
    requestedBy,
  });
  const rejections = result.approval?.rejections ?? [];
  return {
    id: gate.name,
    kind: 'approval',
    ...result,
    ...(rejections.length > 0 && {
      message: `Rejected by ${formatList(
        rejections.map(
          ({ by, comment }) => `${personName(by)}${parenthetical(comment)}`,
        ),
      )}.`,
    }),
    ...(approvalSpec.message !== undefined && {
      details: { step: approvalSpec.step, message: approvalSpec.message },
    }),
  };
}

/** Evaluates a step approval and wraps the result in a decision. */
export function decideStepApproval(
  snapshot: PipelineSnapshot,
  approvalSpec: StepApproval,
  now: Date,
): Decision {
  const requirement = evaluateStepApproval(snapshot, approvalSpec, now);
  return {
    stage: approvalSpec.stage,
    freight: approvalSpec.freight,
    at: now.toISOString(),
    // The plan of running work cannot change, so the step's attempt stands in for its digest.
    plan: fingerprint([
      approvalSpec.work.id,
      approvalSpec.step,
      approvalSpec.since,
    ]),
    verdict: verdictOf([requirement]),
    requirements: [requirement],
    nextChangeAt: requirement.until ?? null,
    eligibleAt: null,
  };
}

function locate(
  { promotions, tasks }: Pick<PipelineSnapshot, 'promotions' | 'tasks'>,
  { work }: ApprovalStep,
): { stage: string; freight: string; task?: StageTask } | undefined {
  if (work.kind === 'task') {
    const task = tasks.find(({ id }) => id === work.id);
    return task && { stage: task.stage, freight: task.freight, task };
  }
  const promotion = promotions.find(({ id }) => id === work.id);
  return promotion && { stage: promotion.stage, freight: promotion.freight[0] };
}

/** Undefined until the step has written its approvers to its output. */
function requestOf({ output }: ApprovalStep): StepApprovalSpec | undefined {
  const approvalSpec = output?.asked as Partial<StepApprovalSpec> | undefined;
  return approvalSpec?.gate && Array.isArray(approvalSpec.gate.from)
    ? (approvalSpec as StepApprovalSpec)
    : undefined;
}
