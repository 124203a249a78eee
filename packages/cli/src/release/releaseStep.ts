import {
  BoardStage,
  Promotion,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  differsInMarks,
  driftedTargets,
  failedPhase,
  findingsOf,
  isArtifactWait,
  isLiveRequest,
  isOpen,
  listUnreachedTargets,
  needsOverride,
  outsideChangeIn,
  setName,
  isMergeAwaitingUpstream,
  toGoal,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { CliError } from '../exitCodes';
import {
  blockingWarnings,
  finalRefusal,
  wasVerifiedInStage,
  refusal,
  supersededIn,
  upstreamDeadEnd,
} from './prospects';
import { explanationText, VersionInStage } from './readStage';
import { goalFields, ReleaseOptions } from './ReleaseOptions';

/** The command's options, and the state of the stage as the backend returned it. */
export interface ReleaseSituation {
  options: ReleaseOptions;
  /** The situation of each member. */
  views: VersionInStage[];
  /** That of the member which is furthest from being released. */
  view: VersionInStage;
  /** ID of a promotion of the version that is still in progress. */
  inProgress?: string;
  /** Whether the version had failed before the command, which then tries it once more. */
  mayRetry: boolean;
}

/** The next step of the command. */
export type ReleaseStep =
  /** Starts a promotion that waits because its version has failed in an earlier stage. */
  | { kind: 'confirm'; promotionId: string }
  /** Reports on a promotion that is in progress. */
  | { kind: 'follow'; promotionId: string }
  /** Sends the request although a promotion is open, so that the backend renews or joins that one, or says why not. */
  | { kind: 'resubmit' }
  | { kind: 'create' }
  /** Repeats failed tasks, which another promotion of the version would not do. */
  | { kind: 'rerun'; run: StageRun; phase: 'verification' | 'promotionTasks' }
  /** Reads the stage again later. */
  | { kind: 'wait'; text: string }
  /** The stage runs the version, and has verified it. */
  | { kind: 'released'; text: string; promotionId?: string }
  /** The stage has verified the version, and has moved on to a newer one. */
  | { kind: 'passed'; text: string }
  | { kind: 'fail'; error: CliError; promotionId?: string };

export function chooseReleaseStep(situation: ReleaseSituation): ReleaseStep {
  const { options, view, inProgress, mayRetry } = situation;
  if (inProgress) {
    return chooseForOpenPromotion(situation, inProgress);
  }
  const settled = needsPromotion(situation) ? undefined : readSettled(view);
  if (settled) {
    return settled;
  }
  if (isPassedStage(situation)) {
    const text = `${setName(options.members)} has passed ${view.stage.name}.`;
    return { kind: 'passed', text };
  }
  const error = findObstacle(situation);
  if (error) {
    return { kind: 'fail', error };
  }
  const run = mayRetry && isForwardOnly(options) && findFailedRun(situation);
  const phase = run && failedPhase(run);
  if (run && phase && phase !== 'deploy') {
    return { kind: 'rerun', run, phase };
  }
  if (options.mode === 'observe' || awaitsUpstream(situation)) {
    return { kind: 'wait', text: view.explanation.summary };
  }
  return { kind: 'create' };
}

function chooseForOpenPromotion(
  situation: ReleaseSituation,
  promotionId: string,
): ReleaseStep {
  const { options, view } = situation;
  const { stage, decision, explanation } = view;
  const pending = stage.queue.find(({ id }) => id === promotionId);
  const open = [stage.promotion, pending].find(it => it?.id === promotionId);
  if (options.sourceHead && !open?.sourceHead) {
    // If the promotion's steps have finished and only its deployment is in progress,
    // `--source-head` needs a new promotion to run them again.
    return { kind: open ? 'resubmit' : 'create' };
  }
  if (open && differsInMarks(open, toGoal(goalFields(options)))) {
    return { kind: 'resubmit' };
  }
  if (options.force && isHeldByUpstream(open)) {
    return { kind: 'confirm', promotionId };
  }
  // Only the backend knows whether the head is still the commit of the open promotion.
  if (options.sourceHead || (pending && mayRenew(situation, pending))) {
    return { kind: 'resubmit' };
  }
  if (pending && wouldOnlyWait(situation, pending)) {
    const isRollback = options.mode === 'rollback';
    const error = refusal(view, decision, explanation.summary, isRollback);
    return { kind: 'fail', error, promotionId };
  }
  return { kind: 'follow', promotionId };
}

/** Whether the promotion cannot start, and the command neither waits for it nor ends its wait. */
function wouldOnlyWait(situation: ReleaseSituation, pending: Promotion) {
  const { options, view } = situation;
  const isWaiting =
    view.decision.verdict !== 'Eligible' && !isObsolete(pending);
  return isWaiting && !options.wait && !options.request && !endsWait(situation);
}

function isHeldByUpstream(open: Promotion | undefined) {
  return (
    open && (open.request?.awaitsUpstream || isMergeAwaitingUpstream(open))
  );
}

/** Whether `--force` ends the wait, because it is only for missing artifacts. */
export function endsWait({ options, views }: ReleaseSituation): boolean {
  const open = views.flatMap(it => it.decision.requirements).filter(isOpen);
  return (
    Boolean(options.force) && open.length > 0 && open.every(isArtifactWait)
  );
}

/** Whether repeating the request could confirm the pending promotion, or take it over. */
function mayRenew({ options }: ReleaseSituation, pending: Promotion) {
  if (options.mode === 'observe') {
    return false;
  }
  const isStuck = !isLiveRequest(pending);
  const wantsIt = options.request || isObsolete(pending);
  return Boolean(options.plan || (isStuck && wantsIt));
}

/** Whether a request cannot start until it is confirmed or made again. */
export function isObsolete({ request }: Pick<Promotion, 'request'>): boolean {
  return request?.state === 'unattainable'
    ? !request.requirements
    : request?.state === 'declined' || request?.state === 'outdated';
}

/** Whether the stage lacks the version, needs a repair, or is to deploy it again. */
function needsPromotion(situation: ReleaseSituation): boolean {
  const { options, view } = situation;
  const { mode, force, members } = options;
  if (mode === 'observe') {
    return false;
  }
  const isCurrent = members.every(({ id }) =>
    view.stage.current.some(entry => entry.freight === id),
  );
  return (
    !isCurrent ||
    (mode === 'promote' && (force || options.sourceHead)) ||
    needsRepair(situation)
  );
}

/** Whether the version is current, but git or the cluster does not reflect that. */
function needsRepair(situation: ReleaseSituation): boolean {
  const { options, view } = situation;
  const outside = outsideChangeIn(view.stage);
  const isReplacedInGit =
    outside && options.members.some(({ id }) => !outside.freight.includes(id));
  const repairs = ['redeploy', 'restore', 'removeOverride', 'verifyAdopted'];
  return Boolean(
    findFailedRun(situation) ||
    isAdvised(options, view.stage, repairs) ||
    driftedTargets(view.stage).length > 0 ||
    view.explanation.status === 'Drifted' ||
    outside?.change.ineffective ||
    isReplacedInGit ||
    undoesLaterPromotion(options, view.stage),
  );
}

/** Returns the step for a version that is in the stage. */
function readSettled(view: VersionInStage): ReleaseStep | undefined {
  const { stage, freight, explanation } = view;
  const text = explanation.summary;
  switch (explanation.status) {
    case 'Unhealthy':
    case 'Drifted':
      return { kind: 'fail', error: toFailure(view) };
    case 'InProgress':
      return { kind: 'wait', text };
    case 'Released': {
      const entry = stage.current.find(it => it.freight === freight.id);
      // The summary names the targets that lack the version. The steps run again only
      // with `--force`. Otherwise, each rerun of a CI job would deploy again while a
      // target is slow.
      const hasUnreached =
        !stage.external && listUnreachedTargets(stage.serving).length > 0;
      return {
        kind: 'released',
        text: hasUnreached
          ? `${text} To run the steps again, use promote --force.`
          : text,
        promotionId: entry?.promotionId,
      };
    }
    default:
      return undefined;
  }
}

/** A newer version is no obstacle in a stage that the version only has to get through. */
function isPassedStage(situation: ReleaseSituation): boolean {
  const { options, views } = situation;
  return (
    (options.isIntermediate || options.mode === 'observe') &&
    findSuperseded(situation) !== undefined &&
    views.every(wasVerifiedInStage)
  );
}

/** Returns the reason why neither waiting nor a request would release the version. */
function findObstacle(situation: ReleaseSituation): CliError | undefined {
  const { options, views, view, mayRetry } = situation;
  if (view.explanation.status === 'Failed' && !mayRetry) {
    return toFailure(view);
  }
  // Another tool ignores the requirements, but its versions must be of an origin of the stage.
  if (view.stage.external) {
    const isForeign = view.decision.requirements.some(
      it => it.kind === 'origin' && isOpen(it),
    );
    return isForeign ? finalRefusal(view) : findSuperseded(situation);
  }
  const deadEnd = () =>
    options.wait && needsUpstream(view)
      ? upstreamDeadEnd(view, options.mode === 'observe')
      : undefined;
  return (
    findSuperseded(situation) ??
    findFinalRefusal(options, views) ??
    deadEnd() ??
    findUnforcedWarning(situation)
  );
}

function findSuperseded({ options, views, view }: ReleaseSituation) {
  return isForwardOnly(options)
    ? views.map(it => supersededIn(it, view.stage)).find(Boolean)
    : undefined;
}

/** Automatic promotion skips a version with such a warning, so a script does too. */
function findUnforcedWarning({ options, views, view }: ReleaseSituation) {
  const isRollback = options.mode === 'rollback';
  const [warning] = views.flatMap(it => blockingWarnings(it, isRollback));
  if (!warning || options.force) {
    return undefined;
  }
  const hint = isRollback
    ? 'To roll back to it anyway, use rollback --force.'
    : 'To release it anyway, use promote --force.';
  const { decision } = view;
  return new CliError('refused', `${warning.message} ${hint}`, { decision });
}

/**
 * Whether the version is still on its way through an upstream stage. The command
 * makes no request yet, because that would stay pending if the version failed there.
 */
function awaitsUpstream({ options, view }: ReleaseSituation): boolean {
  const { explanation, stage } = view;
  return (
    options.wait === true &&
    needsUpstream(view) &&
    explanation.causes.some(it => it.stage !== stage.name)
  );
}

function needsUpstream({ decision }: VersionInStage): boolean {
  return decision.requirements.some(it => it.kind === 'upstream' && isOpen(it));
}

function isForwardOnly(options: ReleaseOptions): boolean {
  return toGoal(goalFields(options)).kind === 'forwardOnly';
}

/** The board has only the stage's newest run, which can be of another origin. */
function findFailedRun({ options, view }: ReleaseSituation) {
  const { run } = view.stage;
  const isOwn = options.members.some(({ id }) => id === run?.freight);
  return isOwn && run?.state === 'Failed' ? run : undefined;
}

function toFailure({ explanation }: VersionInStage): CliError {
  return new CliError('failed', explanationText(explanation), { explanation });
}

/** Returns a refusal that no override which the command requests would lift. */
export function findFinalRefusal(
  options: ReleaseOptions,
  views: VersionInStage[],
) {
  return views
    .filter(view => !requestsOverride(options, view))
    .map(finalRefusal)
    .find(Boolean);
}

/** Whether a rollback or an advised repair with `--request` is blocked until it gets an override. */
export function requestsOverride(
  options: ReleaseOptions,
  { decision, stage }: VersionInStage,
): boolean {
  const isBlocked = decision.verdict === 'Blocked' && needsOverride(decision);
  const isRepair =
    options.mode === 'rollback' ||
    isAdvised(options, stage, ['redeploy', 'restore', 'keep']);
  return isRepair && options.request === true && isBlocked;
}

/** Whether the stage's findings advise one of these actions for the version. */
export function isAdvised(
  { members }: ReleaseOptions,
  stage: BoardStage,
  kinds: string[],
): boolean {
  return findingsOf(stage)
    .flatMap(({ actions }) => actions)
    .some(
      ({ kind, freight }) =>
        kinds.includes(kind) && members.some(({ id }) => freight.includes(id)),
    );
}

/**
 * Whether a rollback returns to the current version from a later promotion, such
 * as one that failed after its push.
 */
export function undoesLaterPromotion(
  { mode, members }: ReleaseOptions,
  { promotion, lastPromotion }: BoardStage,
): boolean {
  const latest = promotion ?? lastPromotion;
  return mode === 'rollback' && !latest?.freight.includes(members[0].id);
}
