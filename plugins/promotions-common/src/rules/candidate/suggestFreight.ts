import { own } from '../../lib/own';
import { describeSplitImages } from '../decision/splitImages';
import { decideTogether } from '../decision/together';
import {
  compareFreight,
  displayVersion,
  mainOrigins,
  requireNewerFreight,
} from '../../versions';
import { memberName, setName } from '../../versions/name';
import {
  Decision,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../../model';
import { findEffect } from '../objections';
import { desiredStatesOf, readServing, readVersionFacts } from '../../serving';
import { canArrive } from './canArrive';
import { stageFailures } from './failures';
import { Selection } from './Selection';
import { nextTogether } from './together';
import { upToDate, whyNot } from './whyNot';

/** The freight that a stage's Promote button suggests. */
export interface Suggestion {
  freight: FreightWithStatus;
  decision: Decision;
  /**
   * True if the freight is already current and nothing newer can be suggested.
   */
  current: boolean;
  /** Human-readable explanation. */
  message: string;
}

/**
 * Suggests the freight that a user most likely wants to promote to a stage.
 * Among freight newer than the current one, it prefers the newest eligible,
 * then the newest that can be requested, then the newest. If nothing is newer,
 * it returns the current freight, or undefined if there is none.
 *
 * Freight that failed in the stage is suggested only if nothing else is newer,
 * and rolled-back freight never is. Neither is freight that already runs without
 * a promotion, or is older than that. A stage with `together` suggests its next
 * set.
 */
export function suggestFreight(options: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  now: Date;
  /** Entity ref of the caller. Optional. */
  actor?: string;
}): Suggestion | undefined {
  const selection = new Selection(options);
  const { stage } = options;
  const members = stage.promotion.together
    ? nextTogether(options.snapshot, stage)
    : [];
  if (members.length > 1) {
    const decision = decideTogether({ ...options, members });
    const [freight] = members.filter(({ id }) => id === decision.freight);
    const message =
      decision.verdict === 'Eligible'
        ? `Ready for ${stage.name}: ${setName(members)}.`
        : whyNot(memberName(freight), decision);
    return { freight, decision, current: false, message };
  }
  const origins = mainOrigins(stage.freight);
  const all = mergeSorted(origins.map(origin => selection.newer(origin)));
  const isSuggestible = suggestible(selection, all);
  const reaching = all
    .filter(selection.index.reaching(stage))
    .filter(isSuggestible);
  for (const freight of reaching) {
    const decision = selection.eligible(freight);
    if (decision) {
      requireNewerFreight(options.snapshot, stage.name, stage.freight, freight);
      const message = `${displayVersion(freight)} is ready for ${stage.name}.`;
      return { freight, decision, current: false, message };
    }
  }
  requireNewerFreight(options.snapshot, stage.name, stage.freight);
  const newest = all.find(isSuggestible);
  if (newest) {
    const older = reaching.filter(freight => freight !== newest);
    const { freight, decision } = requestable(selection, newest, older);
    const message = whyNot(displayVersion(freight), decision);
    return { freight, decision, current: false, message };
  }
  const [freight] = origins
    .flatMap(origin => selection.current(origin) ?? [])
    .sort(compareFreight);
  return (
    freight && {
      freight,
      decision: selection.decide(freight),
      current: true,
      message:
        (all[0] && selection.whySuspect('suggest', all[0])) ??
        upToDate(options.snapshot, stage, freight),
    }
  );
}

function isTrusted(selection: Selection, freight: FreightWithStatus): boolean {
  return (
    !findEffect(selection.objections(freight), 'suggest', 'no') &&
    !wasSkippedByRollback(selection, freight) &&
    !isOvertakenHalf(selection, freight)
  );
}

/**
 * Whether the freight has only some of a release's new images, and newer freight exists. If the
 * complete release is rolled back, this partial one may have the same defect.
 */
function isOvertakenHalf(selection: Selection, freight: FreightWithStatus) {
  return (
    selection.newer(freight.origin)[0] !== freight &&
    describeSplitImages(selection.index, freight) !== undefined
  );
}

/** A rollback went back past this unverified or failing version, which may have the same defect. */
function wasSkippedByRollback(
  selection: Selection,
  freight: FreightWithStatus,
): boolean {
  const { name } = selection.stage;
  const verified = own(freight.status.verifiedIn, name);
  return (
    (!verified || Boolean(verified.leftWith?.length)) &&
    selection.index
      .promotions(name)
      .some(
        it => it.phase === 'Succeeded' && it.freight.includes(freight.id),
      ) &&
    selection.newer(freight.origin).some(other => {
      const mark = own(other.status.rolledBackFrom ?? {}, name);
      return (
        mark &&
        mark.at > freight.createdAt &&
        compareFreight(other, freight) < 0
      );
    })
  );
}

/**
 * Returns a filter that drops suspect freight, older freight that earlier stages
 * have passed over, and failed freight unless all the rest has failed or is
 * already in git.
 */
function suggestible(
  selection: Selection,
  newer: readonly FreightWithStatus[],
): (freight: FreightWithStatus) => boolean {
  const { index, stage } = selection;
  const failed = new Set(
    stageFailures(index.snapshot, stage).map(({ freight }) => freight),
  );
  // A version that arrived without a promotion is not suggested: users accept it with *Keep*.
  const isPromoted = ({ id }: FreightWithStatus) =>
    index.promotions(stage.name).some(it => it.freight.includes(id));
  const serving =
    newer.length > 0 &&
    index.snapshot.current.some(it => it.stage === stage.name)
      ? readServing(readVersionFacts(index.snapshot, stage))
      : undefined;
  const running = newer.filter(
    it =>
      serving?.given.freight.includes(it.id) &&
      !serving.targets &&
      !isPromoted(it),
  );
  const isCandidate = (freight: FreightWithStatus) =>
    isTrusted(selection, freight) &&
    !running.some(
      it => it.origin === freight.origin && compareFreight(it, freight) <= 0,
    ) &&
    (freight === newer[0] || canArrive(index, stage, freight));
  const isGood = (freight: FreightWithStatus) =>
    isCandidate(freight) && !failed.has(freight.id);
  const inGit = desiredStatesOf(index.snapshot, stage.name).flatMap(
    state => state.freight,
  );
  if (newer.some(freight => isGood(freight) && !inGit.includes(freight.id))) {
    return isGood;
  }
  requireNewerFreight(index.snapshot, stage.name, stage.freight);
  return isCandidate;
}

/** Maximum number of older freight to evaluate in `requestable`. */
const MAX_EVALUATED = 20;

/**
 * Picks the newest of the ineligible freight. If that is blocked, prefers the
 * newest that only waits for approval.
 */
function requestable(
  selection: Selection,
  newest: FreightWithStatus,
  older: readonly FreightWithStatus[],
): Pick<Suggestion, 'freight' | 'decision'> {
  const decision = selection.decide(newest);
  if (decision.verdict === 'Blocked') {
    for (const freight of older.slice(0, MAX_EVALUATED)) {
      const other = selection.decide(freight);
      if (other.verdict === 'Waiting' && waitsOnlyForApproval(other)) {
        return { freight, decision: other };
      }
    }
  }
  return { freight: newest, decision };
}

function waitsOnlyForApproval({ requirements }: Decision): boolean {
  return requirements.every(
    ({ kind, status }) => status !== 'Waiting' || kind === 'approval',
  );
}

/** Merges lists that are already sorted. */
function mergeSorted(
  lists: ReadonlyArray<readonly FreightWithStatus[]>,
): readonly FreightWithStatus[] {
  return lists.length === 1 ? lists[0] : lists.flat().sort(compareFreight);
}
