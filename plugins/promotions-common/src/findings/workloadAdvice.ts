import { listOpenReleases } from '../execution/releases';
import { ActionKind, Condition, FindingKind } from '../model';
import { isInGroup } from '../model/findingKinds';
import { DEPLOYMENT_PAUSED } from '../model/serving';
import { listStuckWorkloads } from '../serving';
import { Draft } from './Draft';
import { Candidates } from './failureAdvice';
import { Advice } from './possibleActions';
import { StageFacts } from './stageFacts';

/** The findings, besides those of the group `down`, that last until the workloads are rolled out. */
const AWAITING_WORKLOADS: FindingKind[] = [
  'promoting',
  'deploying',
  'rollingBack',
  'notHealthyYet',
  'podsFailing',
  'stalled',
  'deployFailed',
];

const WAITS: Candidates = ['wait', 'watch', 'watchRollout', 'waitForRollback'];

const ADVICE = {
  cannotCreatePods: 'allowPods',
  blockingPod: 'deletePod',
  failed: 'checkPods',
  onDelete: 'deletePods',
  partition: 'lowerPartition',
} as const satisfies Record<string, ActionKind>;

/** Returns the action for a workload that keeps the finding from ending by itself. */
export function adviseStuckWorkload(
  finding: Draft,
  facts: StageFacts,
): Advice | undefined {
  const { kind, freight, promotionId, runId, cause } = finding;
  if (!isInGroup(finding, 'down') && !AWAITING_WORKLOADS.includes(kind)) {
    return undefined;
  }
  // A finding that names no check, such as that of a release, depends on all of them.
  const isRelevant = ({ type, target }: Condition) =>
    !cause.conditions?.length ||
    cause.conditions.some(it => it.type === type && it.target === target);
  const [stuck] = listStuckWorkloads(
    facts,
    facts.conditions.filter(isRelevant),
    listOpenReleases(facts).flatMap(it => it.subject.freight),
  );
  const subject = { freight, promotionId, runId };
  if (stuck) {
    const values = { workload: stuck.name };
    return { kind: ADVICE[stuck.cause], ...subject, values };
  }
  return facts.health.filter(isRelevant).some(isPaused)
    ? { kind: 'resumeRollout', ...subject }
    : undefined;
}

export function isPaused({ status, reason }: Condition): boolean {
  return status === 'Unknown' && reason === DEPLOYMENT_PAUSED;
}

/**
 * Replaces the advice to wait. An action that removes a known cause comes first.
 * Checking the pods only finds the cause, so it does not displace a justified rollback.
 */
export function replaceWaiting(all: Advice[], stuck: Advice): Advice[] {
  const others = all.filter(it => !WAITS.includes(it.kind));
  return stuck.kind === 'checkPods' && others.length === all.length
    ? all
    : [stuck, ...others.filter(it => it.kind !== stuck.kind)];
}
