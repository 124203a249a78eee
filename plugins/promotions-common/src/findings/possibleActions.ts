import { listCanaries, listHealthFailures } from '../execution/releases';
import { STEPS_THAT_WAIT_FOR_MERGE } from '../execution/steps';
import { instantName } from '../lib/sentences';
import { ActionKind, isLiveRequest } from '../model';
import { memberDecisions, needsOverride } from '../rules/decision';
import { driftedTargets, outsideChangeIn } from '../rules/desired';
import { isRollbackPromotion } from '../versions/rollbackPromotion';
import { compareFreight } from '../versions';
import { isUnsynced, readServing } from '../serving';
import { aboutPromotion, currentIds, Draft } from './Draft';
import { StageFacts } from './stageFacts';
import { objectionDuring, objectionIn } from './recordedObjections';

/** An action before it has its text. */
export interface Advice extends Pick<
  Draft,
  'freight' | 'promotionId' | 'runId'
> {
  kind: ActionKind;
  url?: string;
  /** Fills in the action's text. */
  values?: Record<string, string | undefined>;
}

type InGit = Parameters<typeof outsideChangeIn>[0];

/** Returns the action with its subject, unless it is not possible. */
export function possibleAction(
  kind: ActionKind,
  finding: Draft,
  facts: StageFacts,
): Advice | undefined {
  const { freight, promotionId, runId, cause } = finding;
  const inGit = replacementInGit(facts);
  const about = (ids: string[]) =>
    ids.length > 0 ? { kind, freight: ids } : undefined;
  // `evaluateAction` replaces actions for an external stage, but would never get
  // these: such a stage has no way back, so they would be dropped below.
  if (
    facts.external &&
    ['rollBack', 'chooseVersion', 'releaseFixOrRepeat'].includes(kind)
  ) {
    return changeAtSource(facts);
  }
  switch (kind) {
    case 'rollBack': {
      if (facts.noWayBack?.freight && !inGit) {
        return { kind: 'noWayBack', freight: [facts.noWayBack.freight] };
      }
      const decision = wayBack(facts);
      return about(
        decision ? memberDecisions(decision).map(it => it.freight) : [],
      );
    }
    case 'awaitRollback': {
      const until = facts.rollbackDueAt && instantName(facts.rollbackDueAt);
      return until ? { kind, freight, values: { until } } : undefined;
    }
    case 'continueCanary': {
      const { step } =
        listCanaries(facts).find(it => it.action === 'continue') ?? {};
      const values = { step: step ? ` with \`--step ${step}\`` : '' };
      return { kind, freight, promotionId, runId, values };
    }
    case 'leaveCanary': {
      const blocker = facts.dryRun?.findCanaryBlocker(freight);
      return { kind, freight, values: { blocker } };
    }
    case 'endRunning':
      return endRunning(facts);
    case 'keepRunning':
      if (inGit?.value) {
        return { kind, freight: [], values: { value: inGit.value } };
      }
      return outsideChangeIn(facts) || listHealthFailures(facts).length > 0
        ? undefined
        : keepRunning(facts);
    case 'fixOutage':
      return cause.system ? { kind, freight, promotionId, runId } : undefined;
    case 'fixOrigin':
      return cause.system ? undefined : { kind, freight };
    case 'includeTags': {
      const fix = facts.excludedTags?.find(
        ({ origin }) => origin === cause.origin,
      )?.fix;
      return { kind, freight, values: { fix } };
    }
    case 'releaseFixAndResume': {
      const next = facts.isAutomatic
        ? ` Then resume automation in ${facts.name}.`
        : '';
      return finding.needs === 'nobody'
        ? undefined
        : { kind, freight, promotionId, values: { next } };
    }
    case 'promoteServing': {
      const { facts: targets, given } = readServing(facts);
      const others = targets
        .flatMap(it => it.serving ?? [])
        .flatMap(it => it.freight ?? [])
        .filter(id => !given.freight.includes(id));
      return about([...new Set(others)]);
    }
    case 'chooseVersion':
      return about(memberDecisions(facts.rollback!).map(it => it.freight));
    case 'verifyAdopted':
      return objectionIn(facts, freight) ? undefined : about(freight);
    case 'keep':
      return about(inGit && inGit.value === undefined ? inGit.freight : []);
    case 'restore':
      return about(
        freight.filter(
          id =>
            currentIds(facts).includes(id) &&
            !facts.overwritten?.includes(id) &&
            !inGit?.freight.includes(id),
        ),
      );
    case 'promote':
      return about(
        freight.length > 0 ? freight : [facts.suggestion?.freight ?? []].flat(),
      );
    case 'retry':
      // A later promotion has superseded it, or an objection has stopped it.
      return facts.promotion || objectionDuring(facts, promotionId)
        ? undefined
        : { kind, freight, promotionId };
    case 'abort':
      return promotionId === facts.promotion?.id &&
        facts.promotion?.abortRequestedBy === undefined &&
        runId === undefined
        ? {
            kind,
            freight,
            promotionId,
            values: {
              next: isRollbackPromotion(facts.promotion)
                ? ''
                : ' Then roll back, if it has changed the stage.',
            },
          }
        : undefined;
    case 'withdraw':
      return promotionId ? { kind, freight, promotionId } : undefined;
    case 'merge':
    case 'closePullRequest':
    case 'resolveConflict':
      return { kind, freight, url: cause.url };
    default:
      return { kind, freight, promotionId, runId };
  }
}

/** The advice where another tool deploys. If git already has a version without a known fault, only its sync is missing. */
export function changeAtSource(facts: StageFacts): Advice {
  const freight = readServing(facts)
    .facts.filter(isUnsynced)
    .flatMap(it => it.inGit?.freight ?? []);
  const isFaulty =
    objectionIn(facts, freight) ||
    freight.some(id => facts.failedFreight?.includes(id));
  return freight.length > 0 && !isFaulty
    ? { kind: 'syncGit', freight: [...new Set(freight)] }
    : { kind: 'changeAtSource', freight: [] };
}

/** Whether a step of the running promotion waits for a person, other than for a merge. */
export function awaitsUser({
  waitingSteps,
}: Pick<StageFacts, 'waitingSteps'>): boolean {
  return waitingSteps.some(
    ({ waitingFor, uses = '' }) =>
      waitingFor === 'person' && !STEPS_THAT_WAIT_FOR_MERGE.includes(uses),
  );
}

/** Whether the running promotion may never end by itself. A rollback must be left to finish. */
export function mayBeStuck(facts: StageFacts): boolean {
  const { promotion, yieldsToRollback } = facts;
  return (
    promotion !== undefined &&
    !promotion.abortRequestedBy &&
    !isRollbackPromotion(promotion) &&
    Boolean(promotion.problem || yieldsToRollback || awaitsUser(facts))
  );
}

export function endRunning(facts: StageFacts): Advice {
  const subject = aboutPromotion(facts.promotion!);
  const verb = subject.freight.some(id => facts.awaitingApproval.includes(id))
    ? 'Approve'
    : 'Resume';
  return awaitsUser(facts)
    ? { kind: 'endRunning', ...subject, values: { verb } }
    : { kind: 'awaitRunning', ...subject };
}

/** Keeps a version that was set in the cluster, unless the stage has had it before. */
function keepRunning(facts: StageFacts): Advice | undefined {
  const { report } =
    driftedTargets(facts).find(it => it.report.phase === 'Succeeded') ?? {};
  if (!report?.freight) {
    return report?.value
      ? { kind: 'keepRunning', freight: [], values: { value: report.value } }
      : undefined;
  }
  const running = facts.freight.find(({ id }) => id === report.freight);
  const isNewer = facts.freight.some(
    it =>
      it.origin === running?.origin &&
      currentIds(facts).includes(it.id) &&
      compareFreight(running, it) < 0,
  );
  const isNew =
    isNewer &&
    !facts.promotions.some(
      it => it.startedAt && it.freight.includes(report.freight!),
    );
  return isNew ? { kind: 'keep', freight: [report.freight] } : undefined;
}

const REPEATS: ActionKind[] = [
  'verifyAgain',
  'rerunTasks',
  'keep',
  'restore',
  'redeploy',
  'verifyAdopted',
  'promoteAgain',
  'retry',
];

/**
 * Whether a pending request makes the action pointless: it already asks for the same
 * freight, or it is a rollback, whose removed version the action could bring back.
 */
export function isRequested({ kind, freight }: Advice, { queue }: StageFacts) {
  return (
    REPEATS.includes(kind) &&
    queue
      .filter(isLiveRequest)
      .some(
        request =>
          isRollbackPromotion(request) ||
          request.freight.some(id => freight.includes(id)),
      )
  );
}

/**
 * The decision for the version that Roll back returns to. There is none after
 * an outside change, which Restore undoes, or while that version is on its way.
 * A request is not on its way if it needs an override, or is not live.
 */
export function wayBack(
  stage: Pick<StageFacts, 'rollback' | 'promotion' | 'queue'> & InGit,
) {
  const { rollback, promotion, queue } = stage;
  const pending =
    rollback && needsOverride(rollback) ? [] : queue.filter(isLiveRequest);
  return rollback &&
    !replacementInGit(stage) &&
    ![promotion, ...pending].some(it => it?.freight.includes(rollback.freight))
    ? rollback
    : undefined;
}

/**
 * Returns the outside change in git, unless it has no effect. For example, editing only the
 * tag next to a pinned digest leaves the promoted version in place.
 */
function replacementInGit(stage: InGit) {
  const outside = outsideChangeIn(stage);
  return outside?.change.ineffective ? undefined : outside;
}
