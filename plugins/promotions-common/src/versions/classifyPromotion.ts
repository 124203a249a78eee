import { Freight, FreightWithStatus, Promotion, Rollback } from '../model';
import { compareFreight } from './compare';
import { PromotionGoal } from './goal';
import {
  isReturnFrom,
  MovingStage,
  promotedVersion,
  versionToOverwrite,
} from './move';

/**
 * The versions that a stage has or is receiving. A `BoardStage` has all fields
 * except `proposed` and `unfinished`, which affect only a rollback's `from`.
 */
export interface ReplaceableVersions extends MovingStage {
  /** The running promotion. */
  promotion?: Pick<Promotion, 'freight'>;
  /** IDs of the running promotion's freight, if it is only in an open pull request. */
  proposed?: string[];
  /** IDs of freight that reached git but never became current, as after a failed sync. */
  unfinished?: string[];
}

/** The effect of a promotion on the versions of its stage. */
export interface PromotionClass {
  /**
   * - `forward`: it replaces no newer version.
   * - `downgrade`: it replaces a newer version, but the stage does not return
   *   to one that it ran, so this is not a rollback.
   * - `rollback`: the stage goes back, with every member that changes.
   * - `partialRollback`: only some members of a set go back, or the stage keeps
   *   its version and only the one that is arriving is rolled back.
   * - `keepRevert`: an outside commit has already returned the stage to this
   *   version, and the promotion records that.
   */
  kind: 'forward' | 'downgrade' | 'rollback' | 'partialRollback' | 'keepRevert';
  /** The newer versions that it replaces. */
  newer: Freight[];
  /** IDs of the versions that it rolls back. */
  from: string[];
}

/** The effect of one member of a set on the versions of its origin. */
interface MemberMove {
  /** Whether the member is the promoted version already. */
  isPromoted: boolean;
  /** Whether it is older than the version in git, and the stage ran it before. */
  isReturn: boolean;
  keepsRevert: boolean;
  newer: Freight[];
  rolledBack: Freight[];
}

type FreightById = ReadonlyMap<string, FreightWithStatus>;

/**
 * Decides whether a promotion is a rollback, and what it replaces. The backend,
 * the pages and the command line all use this rule.
 *
 * @param members - the freight to promote, at most one for each origin
 */
export function classifyPromotion(
  stage: ReplaceableVersions,
  members: FreightWithStatus[],
  goal: PromotionGoal,
  freightById: FreightById,
): PromotionClass {
  const moves = members.map(it => describeMove(stage, it, goal, freightById));
  const newer = [...new Set(moves.flatMap(it => it.newer))];
  const rolledBack = moves.flatMap(it => it.rolledBack.map(({ id }) => id));
  if (rolledBack.length > 0) {
    const kind = isWholeRollback(moves, goal) ? 'rollback' : 'partialRollback';
    return { kind, newer, from: omitProposed(stage, rolledBack) };
  }
  if (moves.every(it => it.keepsRevert)) {
    return { kind: 'keepRevert', newer, from: [] };
  }
  return { kind: newer.length > 0 ? 'downgrade' : 'forward', newer, from: [] };
}

/** Returns the `rollback` to store with the promotion, if it is one. */
export function toRollback(
  { kind, from }: PromotionClass,
  goal: PromotionGoal,
): Rollback | undefined {
  if (kind === 'forward' || kind === 'downgrade') {
    return undefined;
  }
  // `keepRevert` marks nothing. It is stored as a rollback all the same, so that
  // its steps render the source of the earlier release and not today's.
  return { from: rulesOutMarks(goal) ? [] : from };
}

/**
 * Whether a request and an open rollback to the same freight disagree on whether the replaced
 * versions are marked as rolled back.
 */
export function differsInMarks(
  { rollback }: Pick<Promotion, 'rollback'>,
  goal: PromotionGoal,
): boolean {
  if (!rollback) {
    return false;
  }
  const isMarking = rollback.undo?.marks ?? rollback.from.length > 0;
  return rulesOutMarks(goal)
    ? isMarking
    : goal.kind === 'rollBack' && !isMarking;
}

/**
 * Returns why a request cannot join an open promotion of the same freight.
 *
 * @param requested - the class of the request, as if it were a new promotion
 */
export function whyNotJoin(
  open: Pick<Promotion, 'stage' | 'rollback' | 'startedAt'>,
  goal: PromotionGoal,
  requested: PromotionClass,
): string | undefined {
  const isPlainDowngrade = !open.rollback && requested.newer.length > 0;
  const wantsMarks = goal.kind === 'rollBack' && goal.marksReplaced;
  if (!differsInMarks(open, goal) && !(isPlainDowngrade && wantsMarks)) {
    return undefined;
  }
  const [state, verb] = open.startedAt
    ? ['in progress', 'abort']
    : ['requested', 'withdraw'];
  if (rulesOutMarks(goal)) {
    return `A rollback of ${open.stage} to this version is already ${state}, and marks the newer one. First ${verb} it.`;
  }
  return requested.from.length > 0
    ? `A promotion of this version to ${open.stage} is already ${state}, without marking the newer one. Reject the newer version, or ${verb} that promotion and roll back.`
    : undefined;
}

function rulesOutMarks(goal: PromotionGoal): boolean {
  return goal.kind !== 'forwardOnly' && !goal.marksReplaced;
}

function describeMove(
  stage: ReplaceableVersions,
  member: FreightWithStatus,
  goal: PromotionGoal,
  freightById: FreightById,
): MemberMove {
  const promoted = promotedVersion(stage, member, freightById);
  const inGit = versionToOverwrite(stage, member, freightById);
  const isPromoted = promoted?.id === member.id;
  const isInGit = inGit?.id === member.id;
  const isReturn = isReturnFrom(stage, member, inGit);
  const keepsRevert = isInGit && isReturnFrom(stage, member, promoted);
  const othersOf = (ids: Array<string | undefined>) =>
    ids
      .flatMap(id => freightById.get(id ?? '') ?? [])
      .filter(it => it.origin === member.origin && it.id !== member.id);
  const isNewer = (other: Freight) => compareFreight(other, member) < 0;
  const { promotion, unfinished = [] } = stage;
  const arriving = promotion?.freight ?? [];
  const move = { isPromoted, isReturn, keepsRevert };

  if (goal.kind === 'rollBack') {
    const all = othersOf([inGit?.id, promoted?.id, ...arriving, ...unfinished]);
    return { ...move, newer: all.filter(isNewer), rolledBack: all };
  }
  if (isReturn) {
    const all = othersOf([inGit?.id, promoted?.id, ...arriving]);
    const newer = all.filter(isNewer);
    return { ...move, newer, rolledBack: newer };
  }
  // A request for the version that the stage has undoes the one that is arriving. If
  // prod runs 3.0.0 and 4.0.0 is being promoted, a request for 3.0.0 rolls 4.0.0 back.
  const newer = othersOf([inGit?.id, ...arriving]).filter(isNewer);
  return { ...move, newer, rolledBack: isPromoted || isInGit ? newer : [] };
}

function isWholeRollback(moves: MemberMove[], goal: PromotionGoal): boolean {
  const changing = moves.filter(it => !it.isPromoted);
  return (
    goal.kind === 'rollBack' ||
    (changing.length > 0 && changing.every(it => it.isReturn))
  );
}

/**
 * A version that is only in an open pull request has not run, so it is rolled
 * back only if nothing else is. If that pull request is merged before the
 * rollback starts, `rollbackAtStart` adds the version.
 */
function omitProposed(
  { current, proposed = [] }: ReplaceableVersions,
  rolledBack: string[],
): string[] {
  const ids = [...new Set(rolledBack)];
  const ran = ids.filter(
    id => !proposed.includes(id) || current.some(it => it.freight === id),
  );
  return ran.length > 0 ? ran : ids;
}
