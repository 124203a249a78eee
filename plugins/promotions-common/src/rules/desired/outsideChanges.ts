import {
  displayVersion,
  heldOrder,
  holdsUnorderedValue,
  requestFor,
  versionsInGit,
} from '../../versions';
import {
  CurrentFreight,
  DesiredState,
  Freight,
  FreightWithStatus,
  OutsideChange,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { own } from '../../lib/own';
import { desiredStatesOf, heldName, isReplacedIn } from '../../serving';

/** Says that a target runs another version than the promoted one. */
export function runningInstead(running: string, expected: string): string {
  return `Running ${running}, expected ${expected}`;
}

/** Describes an outside change by its value, commit and author. */
export function outsideChangeMessage(
  { stage, target }: Pick<DesiredState, 'stage' | 'target'>,
  change: Omit<OutsideChange, 'replaced' | 'committedAt'>,
  value: string,
): string {
  const { author, commit, changeRequest, ineffective } = change;
  const place = target === undefined ? stage : `${stage}/${target}`;
  const hash = commit.slice(0, 8);
  const subject = changeRequest ? `Pull request #${changeRequest}` : author;
  const source = changeRequest ? `${hash} by ${author}` : hash;
  if (change.claimedPromotion) {
    return `Commit ${hash} changed ${place} to ${value}. It claims promotion ${change.claimedPromotion}, which the database has not recorded.`;
  }
  return ineffective
    ? `${subject} changed the tag of ${place} to ${ineffective.tag} (commit ${source}), but the digest still selects ${value}.`
    : `${subject} changed ${place} to ${value} outside Promotions (commit ${source}).`;
}

/**
 * Describes the outside change that promoting the freight would overwrite. Before the first
 * promotion, a version in git counts only if it is newer than the freight, or if it has changed
 * since Promotions took the stage over from another tool.
 */
export function overwrittenChange(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: FreightWithStatus,
): string | undefined {
  // Keeping the version that the change has set overwrites nothing.
  const change = describeOutsideChange(
    snapshot,
    stage,
    (_, state) =>
      Object.hasOwn(freight.status.currentlyIn, stage.name) ||
      !versionsInGit(snapshot, stage, state).freight.includes(freight.id),
  );
  return (
    change ??
    describeNewerInGit(snapshot, stage, freight) ??
    describeChangeSinceTakeover(snapshot, stage, freight)
  );
}

/** Describes a version in git that is neither the freight, nor the one that was taken over. */
function describeChangeSinceTakeover(
  snapshot: PipelineSnapshot,
  stage: Stage,
  { id, origin }: Freight,
): string | undefined {
  const entry = snapshot.current.find(
    it => it.stage === stage.name && it.origin === origin && it.external,
  );
  const held = (
    entry && !stage.external ? desiredStatesOf(snapshot, stage.name) : []
  )
    .map(state => versionsInGit(snapshot, stage, state))
    .filter(it => it.freight.length > 0 || it.value !== undefined)
    .find(
      it => !it.freight.some(other => [id, entry!.freight].includes(other)),
    );
  return (
    held &&
    `${stage.name} has ${heldName(
      snapshot,
      held,
    )} in git, which no promotion wrote.`
  );
}

function describeOutsideChange(
  snapshot: PipelineSnapshot,
  stage: Stage,
  isIncluded: (change: OutsideChange, state: DesiredState) => boolean,
): string | undefined {
  const state = desiredStatesOf(snapshot, stage.name).find(
    each => each.change && isIncluded(each.change, each),
  );
  return (
    state?.change &&
    outsideChangeMessage(
      state,
      state.change,
      heldName(snapshot, versionsInGit(snapshot, stage, state)),
    )
  );
}

function mayOverwrite(snapshot: PipelineSnapshot, stage: Stage): boolean {
  return (
    own(snapshot.autoPromotion, stage.name)?.overwriteOutsideChanges === true
  );
}

/**
 * Explains why no policy may write to the stage: it has an outside change, and
 * automation has not been resumed since.
 */
export function whyProtected(
  snapshot: PipelineSnapshot,
  stage: Stage,
): string | undefined {
  return mayOverwrite(snapshot, stage)
    ? undefined
    : describeOutsideChange(snapshot, stage, ({ accepted }) => !accepted);
}

/**
 * Explains that git has a version which no promotion wrote, and which is or may
 * be newer, so that a policy would take the stage back without knowing it.
 */
export function whyBehindGit(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
): string | undefined {
  if (desiredStatesOf(snapshot, stage.name).length === 0) {
    return undefined;
  }
  const newer = describeNewerInGit(snapshot, stage, freight);
  return newer
    ? `${newer} A policy never downgrades.`
    : describeUnknownOrder(snapshot, stage, freight);
}

/**
 * Explains that git has a value that cannot be ordered against the freight, and so may be
 * newer. Only for the first promotion: later, such a value is an outside change, which pauses
 * automation.
 */
function describeUnknownOrder(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
): string | undefined {
  if (
    !isFirstPromotion(snapshot, stage, freight) ||
    mayOverwrite(snapshot, stage) ||
    requestFor(stage, freight)?.sources.selection === 'MatchUpstream'
  ) {
    return undefined;
  }
  const state = desiredStatesOf(snapshot, stage.name).find(each =>
    holdsUnorderedValue(snapshot, stage, each, freight),
  );
  return (
    state &&
    `${stage.name} has ${heldName(snapshot, versionsInGit(snapshot, stage, state))} in git, which may be newer than ${displayVersion(freight)}. Promote a version manually once, and the policy continues from there.`
  );
}

/** After a takeover, the stage has the version that another tool deployed. */
function isFirstPromotion(
  { current }: PipelineSnapshot,
  stage: Stage,
  { origin }: Freight,
): boolean {
  return !current.some(
    it => it.stage === stage.name && it.origin === origin && !it.external,
  );
}

export function describeNewerInGit(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
): string | undefined {
  const isFirst = isFirstPromotion(snapshot, stage, freight);
  const state = desiredStatesOf(snapshot, stage.name).find(
    each =>
      (each.change ? !mayOverwrite(snapshot, stage) : isFirst) &&
      heldOrder(snapshot, stage, each, freight) === 'newer',
  );
  return (
    state &&
    `${stage.name} has ${heldName(
      snapshot,
      versionsInGit(snapshot, stage, state),
    )} in git, which is newer than ${displayVersion(freight)}.`
  );
}

/** Whether an outside change has replaced the freight in git. */
export function isReplacedOutside(
  snapshot: Pick<PipelineSnapshot, 'desiredStates'>,
  { stage, freight }: Pick<CurrentFreight, 'stage' | 'freight'>,
): boolean {
  return isReplacedIn(desiredStatesOf(snapshot, stage), freight);
}
