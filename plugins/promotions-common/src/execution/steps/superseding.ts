import { FLUX_STEP, SYNC_STEPS } from '../../document/controllerSteps';
import { compareFreight } from '../../versions';
import { Freight, PipelineSnapshot, Promotion } from '../../model';
import { compareInstants, compareText } from '../../lib/time/instant';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import {
  findAwaitedPullRequests,
  isInMergeQueue,
  isMerging,
  isOpenPullRequest,
} from './pullRequests';

type SnapshotPart = Pick<PipelineSnapshot, 'conditions'> & {
  /** Absent on a board. */
  activeSteps?: PipelineSnapshot['activeSteps'];
  freight: readonly Freight[];
};

const ACTOR = 'promotion:';

/** The steps that only read the reports and conditions of their stage. */
export const WATCHING_STEPS = ['wait-for-deployment', 'wait-for-condition'];

/** The steps that can wait for a deployment tool. */
export const CONTROLLER_STEPS = [...WATCHING_STEPS, ...SYNC_STEPS];

/** The actor that aborts a superseded promotion. */
export function supersedingActor(newer: Pick<Promotion, 'id'>): string {
  return `${ACTOR}${newer.id}`;
}

/** Returns the ID of the promotion that superseded this one, if any. */
export function supersededBy({
  abortRequestedBy,
}: Pick<Promotion, 'abortRequestedBy'>): string | undefined {
  return abortRequestedBy?.startsWith(ACTOR)
    ? abortRequestedBy.slice(ACTOR.length)
    : undefined;
}

/**
 * Whether a running promotion yields to any other of the same origins and stage.
 * It does not yield while its checks are running: a steady flow of versions
 * would otherwise never get one merged.
 */
export function yieldsTo(
  snapshot: SnapshotPart,
  promotion: Promotion,
  ...newer: Array<Pick<Freight, 'origin'>>
): boolean {
  return (
    yieldsToRollback(snapshot, promotion, ...newer) &&
    !findAwaitedPullRequests(snapshot.conditions, promotion).some(isMerging)
  );
}

/**
 * Whether a running promotion yields to a rollback of the same origins and stage,
 * because it only waits for pull requests that are not in a merge queue.
 */
export function yieldsToRollback(
  snapshot: SnapshotPart,
  promotion: Promotion,
  ...newer: Array<Pick<Freight, 'origin'>>
): boolean {
  const { stage, freight, startedAt = '' } = promotion;
  const awaited = findAwaitedPullRequests(snapshot.conditions, promotion);
  const continuesWithout = snapshot.conditions.some(
    it =>
      it.stage === stage &&
      isOpenPullRequest(it) &&
      freight.some(id => id === it.freight) &&
      it.observedAt >= startedAt &&
      !awaited.includes(it),
  );
  return (
    isCoveredBy(snapshot, promotion, newer) &&
    awaited.length > 0 &&
    !awaited.some(isInMergeQueue) &&
    !continuesWithout
  );
}

/**
 * Returns which requests may supersede a promotion that has landed and only waits for a
 * deployment tool. None may while a hook, such as a migration, is running, because the
 * abort would terminate it.
 */
export function findSuperseders(
  { activeSteps = [] }: Pick<SnapshotPart, 'activeSteps'>,
  promotion: Promotion,
): Array<'rollback' | 'user'> {
  const steps = activeSteps.filter(({ work }) => work.id === promotion.id);
  const onlyWaits =
    promotion.landing !== undefined &&
    steps.length > 0 &&
    steps.every(
      ({ uses, state, output }) =>
        state === 'Running' &&
        CONTROLLER_STEPS.includes(uses) &&
        !output?.isHookRunning,
    );
  if (!onlyWaits || isRollbackPromotion(promotion)) {
    return [];
  }
  // A rollback may always supersede it. A user's promotion may only if this one has a
  // problem, or if aborting it is harmless: an abort terminates an Argo CD sync, but stops
  // nothing in Flux.
  return promotion.problem ||
    steps.every(
      ({ uses, output }) =>
        WATCHING_STEPS.includes(uses) ||
        (uses === FLUX_STEP && output?.rollout),
    )
    ? ['rollback', 'user']
    : ['rollback'];
}

/** Every member of a set must be replaced. */
export function isCoveredBy(
  snapshot: SnapshotPart,
  promotion: Promotion,
  newer: Array<Pick<Freight, 'origin'>>,
): boolean {
  return (
    promotion.phase === 'Running' &&
    promotion.abortRequestedBy === undefined &&
    promotion.freight.every(id =>
      newer.some(
        ({ origin }) =>
          origin === snapshot.freight.find(f => f.id === id)?.origin,
      ),
    )
  );
}

/**
 * Whether a pending promotion supersedes the running one, which must be older.
 */
export function isSuperseding(
  snapshot: SnapshotPart,
  pending: Promotion,
  running: Promotion,
): boolean {
  const later =
    compareInstants(pending.createdAt, running.createdAt) ||
    compareText(pending.id, running.id);
  const members = freightOf(snapshot, pending);
  const mayEndWait = findSuperseders(snapshot, running).some(kind =>
    kind === 'rollback'
      ? // A rollback of an earlier version must not stop that version's fix.
        running.freight.some(id => pending.rollback?.from.includes(id))
      : pending.trigger === 'person',
  );
  const yields = isRollbackPromotion(pending) ? yieldsToRollback : yieldsTo;
  return (
    later > 0 &&
    (yields(snapshot, running, ...members) ||
      (mayEndWait && isCoveredBy(snapshot, running, members)))
  );
}

/** Returns the running promotion whose pull request closes when the freight is promoted. */
export function findSuperseded(
  records: SnapshotPart & { promotion?: Promotion },
  ids: string[],
  request?: Promotion,
): Promotion | undefined {
  const { promotion: running, freight } = records;
  if (!running || ids.every(id => running.freight.includes(id))) {
    return undefined;
  }
  const isSuperseded = request
    ? request.phase === 'Pending' && isSuperseding(records, request, running)
    : yieldsTo(records, running, ...freight.filter(it => ids.includes(it.id)));
  return isSuperseded ? running : undefined;
}

/**
 * Whether a policy may promote newer freight while a promotion is in flight.
 */
export function mayOvertake(
  snapshot: SnapshotPart,
  candidate: Freight | Freight[],
  inFlight: Promotion,
): boolean {
  const before = freightOf(snapshot, inFlight);
  const members = [candidate].flat();
  const order = members.map(member => {
    const other = before.find(({ origin }) => origin === member.origin);
    return other ? compareFreight(member, other) : -1;
  });
  return (
    order.some(n => n < 0) &&
    order.every(n => n <= 0) &&
    yieldsTo(snapshot, inFlight, ...members)
  );
}

function freightOf({ freight }: SnapshotPart, promotion: Promotion): Freight[] {
  return freight.filter(({ id }) => promotion.freight.includes(id));
}
