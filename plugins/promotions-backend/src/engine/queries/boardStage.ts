import {
  AutoPromotionView,
  AutoRollbackView,
  BoardGate,
  BoardStage,
  Decision,
  formatDuration,
  Promotion,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import {
  AUTOMATION_PAUSED,
  changeLimit,
  createDecider,
  describeExternal,
  describeRollbackByHand,
  displayVersion,
  finalStages,
  listRollbackTriggers,
  formatList,
  hasAutoPromotion,
  instantName,
  investigate,
  isControlFlow,
  isOnlyBaseline,
  isOpen,
  isRunOf,
  isStarved,
  localRequirementMessage,
  memberDecisions,
  overridesInForce,
  releaseOutcome,
  releaseRun,
  requestFor,
  requireAllFreight,
  returnsTo,
  RollbackTrigger,
  selectCandidates,
  stageFailures,
  stageGates,
  suggestFreight,
  takesPromotions,
  toServingView,
  findPolicyObstacle,
  withoutFileContents,
  findMembership,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { collectAdviceFacts } from '../../planner/pass/adviceFacts';
import { hasPromotionEnded } from '../../planner/pass/state/work';
import { listBoardCanaries } from '../../planner/pass/canaries';
import { stageFacts } from '../../planner/findings/collectFacts';
import { stageFindings } from '../../planner/findings/stageFindings';
import { withRequestStates } from '../../planner/pass/requests';
import { EngineSnapshot, Contacts } from '../administration/rules';
import { withPlanDigest } from '../approvals/reviewedPlans';
import { BoardPermissions, Viewer } from '../callers';
import { newestFirst } from '../lookup';
import { rerunnablePhases } from './getRun';

/** Builds the board's view of one stage. */
export function buildStage(options: {
  snapshot: EngineSnapshot;
  stage: Stage;
  permissions: BoardPermissions;
  contacts?: Contacts;
  now: Date;
  viewer: Pick<Viewer, 'ref' | 'hidden'>;
  /** The approvals that running steps request, in all stages. */
  asks: Decision[];
}): BoardStage {
  const { snapshot, stage, permissions, now, viewer } = options;
  const { hidden } = viewer;
  const inStage = <T extends { stage: string }>(items: T[]) =>
    items.filter(item => item.stage === stage.name);
  // Adopted freight has no run. Omit the runs of earlier freight, or the board
  // would show one as its run.
  const entries = inStage(snapshot.current);
  const runs = entries.some(it => it.adoptedFrom)
    ? snapshot.runs.filter(it => entries.some(entry => isRunOf(it, entry)))
    : snapshot.runs;
  const run = inStage(runs).sort((a, b) =>
    b.startedAt.localeCompare(a.startedAt),
  )[0];
  const controlFlow = isControlFlow(stage);
  // No later promotion has superseded the last one, so the snapshot determines
  // its outcome.
  const withOutcome = (promotion: Promotion): Promotion => ({
    ...promotion,
    outcome: releaseOutcome({
      promotion,
      run: releaseRun(promotion, snapshot.runs),
      rollback: rollbackByHand(snapshot, promotion),
    }),
  });
  const [last] = inStage(snapshot.promotions)
    .filter(hasPromotionEnded)
    .sort(byEnd);
  const facts = stageFacts(withRequestStates(snapshot, now, stage.name), stage);
  const { current, queue, overwritten, desired, waitingSteps } = facts;
  const asks = inStage(options.asks);
  const allowed = {
    ...permissions.stage(stage),
    retract: permissions.createFreight,
  };
  const suggestion = takesPromotions(stage)
    ? suggestFreight({ snapshot, stage, now, actor: viewer.ref })?.decision
    : undefined;
  const advice = collectAdviceFacts({
    snapshot,
    stage,
    now,
    actor: viewer.ref,
  });
  const { links = [], rollback, noWayBack } = advice;
  const autoPromotion = controlFlow
    ? passingView({ snapshot, stage, now, hidden })
    : autoPromotionView({ snapshot, stage, now, hidden }, suggestion);
  const { environment } = environmentOf(snapshot, stage);
  const contacts =
    options.contacts && findContacts(options.contacts, environment);
  const shown = {
    ...facts,
    ...advice,
    isStarved: isStarved(snapshot, stage),
    suggestion,
    autoPromotion,
    permissions: allowed,
    promoteContacts: contacts?.promote,
  };
  const findings = stageFindings(shown, now);
  const investigation = investigate(shown, findings);
  const canaries = listBoardCanaries({ snapshot, stage, now });
  return {
    name: stage.name,
    ...(stage.formerNames && { formerNames: stage.formerNames }),
    description: stage.description,
    labels: stage.labels,
    ...(links.length > 0 && { links }),
    ...(environment && { environment }),
    ...(contacts && { contacts }),
    controlFlow,
    ...(stage.external && { external: true }),
    findings,
    ...(investigation && { investigation }),
    ...(canaries.length > 0 && { canaries }),
    requests: stage.freight,
    upstreams: [...new Set(stage.freight.flatMap(r => r.sources.stages))],
    targets: facts.targets,
    ...(desired.length > 0 && {
      desired: allowed.promote ? desired : desired.map(withoutFileContents),
    }),
    requiredTargets: stage.requiredTargets,
    gates: gatesOf(snapshot, stage),
    freezes: of(snapshot.freezes, stage) ?? [],
    serving: toServingView(facts),
    current,
    ...(overwritten.length > 0 && { overwritten }),
    ...unverifiedOf(snapshot, stage),
    ...(facts.missingEvidence && { isUnproven: true }),
    run,
    ...(run && { rerunnable: rerunnablePhases(snapshot, run) }),
    tasks: snapshot.tasks.filter(task => task.runId === run?.id),
    conditions: facts.conditions,
    healthy: facts.healthy,
    promotion: facts.promotion && withOutcome(facts.promotion),
    ...(waitingSteps.length > 0 && { waitingSteps }),
    queue: queue.map(withOutcome),
    lastPromotion: last && withOutcome(last),
    ...(asks.length > 0 && { asks }),
    autoPromotion,
    autoRollback: autoRollbackView(snapshot, stage),
    holds: facts.holds,
    ...trainOf(snapshot, stage),
    overrides: overridesInForce(snapshot, stage, now),
    suggestion: suggestion && withPlanDigest(snapshot, suggestion),
    ...(!controlFlow && {
      ...(rollback ? { rollback } : { noWayBack }),
      ...failuresOf(snapshot, stage),
    }),
    final: finalStages(snapshot.pipeline).includes(stage.name) || undefined,
    permissions: allowed,
  };
}

function trainOf(
  snapshot: EngineSnapshot,
  stage: Stage,
): Pick<BoardStage, 'train'> {
  const found = findMembership(snapshot, stage.name);
  return found
    ? {
        train: {
          id: found.trainId,
          title: found.title,
          freight: found.freight,
        },
      }
    : {};
}

/** Maximum number of failures shown per stage. */
const MAX_FAILURES = 20;

function failuresOf(
  snapshot: EngineSnapshot,
  stage: Stage,
): Pick<BoardStage, 'failures'> {
  const failures = stageFailures(snapshot, stage).slice(0, MAX_FAILURES);
  const gap = snapshot.failuresSince?.find(it => it.stage === stage.name);
  if (gap && (failures[MAX_FAILURES - 1]?.at ?? '') <= gap.since) {
    requireAllFreight(snapshot);
  }
  return failures.length > 0 ? { failures } : {};
}

function unverifiedOf(
  snapshot: EngineSnapshot,
  { name }: Stage,
): Pick<BoardStage, 'unverified'> {
  // Unverified freight can only return to a stage that has run it.
  const tried = new Set(
    [...snapshot.runs, ...snapshot.promotions]
      .filter(({ stage }) => stage === name)
      .flatMap(({ freight }) => freight),
  );
  const unverified = (tried.size > 0 ? snapshot.freight : [])
    .filter(
      item =>
        tried.has(item.id) &&
        !Object.hasOwn(item.status.verifiedIn, name) &&
        returnsTo(snapshot, name, item),
    )
    .map(({ id }) => id);
  return unverified.length > 0 ? { unverified } : {};
}

function environmentOf(
  { memberships }: EngineSnapshot,
  stage: Stage,
): Pick<BoardStage, 'environment'> {
  const found = memberships?.get(stage.name);
  if (!found) {
    return {};
  }
  const { name, title, color, entityRef, owners } = found.environment;
  const { reason } = found;
  return { environment: { name, title, color, entityRef, owners, reason } };
}

function findContacts(
  { promote, override, environmentOwnersPromote }: Contacts,
  environment: BoardStage['environment'],
) {
  const owners = environmentOwnersPromote ? environment?.owners : [];
  return { promote: [...new Set([...(owners ?? []), ...promote])], override };
}

function gatesOf(snapshot: EngineSnapshot, stage: Stage): BoardGate[] {
  return stageGates(snapshot, stage).flatMap(({ id, gate, policy }) =>
    gate ? [{ id, gate, policy }] : [],
  );
}

interface AutomaticOptions {
  snapshot: EngineSnapshot;
  stage: Stage;
  now: Date;
  hidden: Viewer['hidden'];
}

/**
 * Describes a control-flow stage: freight passes automatically, or why it waits
 * and until when.
 */
function passingView(options: AutomaticOptions): AutoPromotionView {
  const { snapshot, stage, now, hidden } = options;
  const waiting = newestFirst(snapshot.freight).find(
    freight =>
      requestFor(stage, freight) &&
      !isOnlyBaseline(freight) &&
      !Object.hasOwn(freight.status.verifiedIn, stage.name),
  );
  if (!waiting) {
    return {
      enabled: false,
      message: 'Versions pass through as soon as their requirements are met.',
    };
  }
  const { verdict, requirements, eligibleAt } = createDecider(snapshot, now, {
    hidden,
  })(stage, waiting);
  if (verdict === 'Eligible') {
    return {
      enabled: false,
      message: `${displayVersion(waiting)} passes through automatically.`,
    };
  }
  const open = requirements.find(isOpen);
  return {
    enabled: false,
    candidate: waiting.id,
    reason: 'none',
    message: `${displayVersion(waiting)} cannot pass through yet. ${
      open ? localRequirementMessage(open) : ''
    }${eligibleAt ? ` It passes through at ${instantName(eligibleAt)}.` : ''}`,
  };
}

function autoPromotionView(
  options: AutomaticOptions,
  suggestion: Decision | undefined,
): AutoPromotionView {
  const { snapshot, stage } = options;
  if (stage.external) {
    return { enabled: false, message: describeExternal(stage) };
  }
  const policy = of(snapshot.autoPromotion, stage);
  const candidates = selectCandidates(options);
  const selected = candidates.find(c => c.promote !== null) ?? candidates[0];
  const enabled = hasAutoPromotion(snapshot, stage);
  if (enabled && snapshot.pausedSince) {
    return {
      enabled: false,
      paused: true,
      policy: policy?.policy,
      reason: 'policy',
      message: AUTOMATION_PAUSED,
    };
  }
  const limit = enabled ? changeLimit(snapshot, stage) : undefined;
  const suggested = enabled && suggestion ? memberDecisions(suggestion) : [];
  return {
    enabled,
    maxAutoChange: limit?.max,
    manualReason: suggested
      .flatMap(
        ({ freight }) =>
          snapshot.freight.find(({ id }) => id === freight) ?? [],
      )
      .map(freight => findPolicyObstacle(snapshot, stage, freight))
      .find(it => it && !it.isWait)?.message,
    policy: policy?.policy,
    candidate: selected?.promote ?? undefined,
    reason: selected?.reason,
    message: selected?.message ?? 'The stage takes no versions.',
  };
}

const TRIGGER_SUBJECTS: Record<RollbackTrigger, string> = {
  deployment: 'a deployment',
  verification: 'a verification',
  health: 'a health check',
  steps: 'a step',
};

function autoRollbackView(
  snapshot: EngineSnapshot,
  stage: Stage,
): AutoRollbackView {
  if (!takesPromotions(stage)) {
    return {
      enabled: false,
      message: stage.external
        ? describeExternal(stage)
        : 'There is no version to roll back.',
    };
  }
  const setting = of(snapshot.autoRollback, stage) ?? { enabled: false };
  const { enabled, policy, gracePeriod = 0 } = setting;
  if (enabled && snapshot.pausedSince) {
    return { enabled: false, policy, message: AUTOMATION_PAUSED };
  }
  if (enabled) {
    const duration =
      gracePeriod > 0
        ? ` and the failure lasts ${formatDuration(gracePeriod)}`
        : '';
    const triggers = listRollbackTriggers(setting, stage);
    const subjects = formatList(
      triggers.map(it => TRIGGER_SUBJECTS[it]),
      'or',
    );
    return {
      enabled,
      policy,
      gracePeriod,
      triggers,
      message: `If ${subjects} fails${duration}, the policy ${policy} rolls ${stage.name} back once, to the last good version.`,
    };
  }
  return {
    enabled,
    policy,
    message: policy
      ? `The policy ${policy} disables automatic rollback of ${stage.name}.`
      : `No policy rolls ${stage.name} back automatically.`,
  };
}

function of<T>(record: Record<string, T>, stage: Stage): T | undefined {
  return Object.hasOwn(record, stage.name) ? record[stage.name] : undefined;
}

function byEnd(a: Promotion, b: Promotion): number {
  return (b.finishedAt ?? '').localeCompare(a.finishedAt ?? '');
}

function rollbackByHand(
  snapshot: EngineSnapshot,
  { stage, freight, finishedAt = '' }: Promotion,
) {
  return snapshot.freight
    .filter(({ id }) => freight.includes(id))
    .flatMap(({ status }) => status.rolledBackFrom?.[stage] ?? [])
    .filter(({ at }) => at >= finishedAt)
    .map(mark => ({ reason: describeRollbackByHand(mark) }))
    .find(({ reason }) => reason);
}
