import { compareFreight } from '../freight';
import { Freight, PipelineSnapshot, Promotion } from '../model';
import { compareInstants, compareText } from '../time/instant';
import { STEPS_THAT_WAIT_FOR_MERGE } from './phase';

type Known = Pick<PipelineSnapshot, 'conditions' | 'freight'>;

const ACTOR = 'promotion:';

/** Who reports the condition while a step waits for the merge. */
const WAITING = STEPS_THAT_WAIT_FOR_MERGE.map(uses => `${ACTOR}${uses}`);

/**
 * Who ends a promotion that a newer one supersedes, in place of a person.
 *
 * @internal
 */
export function supersedingActor(newer: Pick<Promotion, 'id'>): string {
  return `${ACTOR}${newer.id}`;
}

/**
 * The id of the promotion by which one was superseded; undefined where nothing
 * or a person has ended it.
 *
 * @public
 */
export function supersededBy({
  abortRequestedBy,
}: Pick<Promotion, 'abortRequestedBy'>): string | undefined {
  return abortRequestedBy?.startsWith(ACTOR)
    ? abortRequestedBy.slice(ACTOR.length)
    : undefined;
}

/**
 * Whether a promotion gives way to another one of the same origin and stage: it
 * has proposed its change, and waits for people to merge that. One that goes on
 * while its request is open is let through, and what is merged without people,
 * once checks have passed: a flow of new versions would else never have one of
 * them merged.
 *
 * @internal
 */
export function givesWay(
  snapshot: Known,
  promotion: Promotion,
  ...newer: Array<Pick<Freight, 'origin'>>
): boolean {
  const { stage, phase, freight, startedAt = '' } = promotion;
  const open = snapshot.conditions.filter(
    condition =>
      condition.stage === stage &&
      condition.type === 'PullRequestOpen' &&
      condition.status === 'True' &&
      condition.freight !== undefined &&
      freight.includes(condition.freight) &&
      condition.observedAt >= startedAt,
  );
  return (
    phase === 'Running' &&
    promotion.abortRequestedBy === undefined &&
    // Nothing of a set is left behind.
    freight.every(id =>
      newer.some(
        ({ origin }) =>
          origin === snapshot.freight.find(f => f.id === id)?.origin,
      ),
    ) &&
    open.length > 0 &&
    open.every(
      ({ source, reason }) => WAITING.includes(source) && reason !== 'Merging',
    )
  );
}

/**
 * Whether a promotion that is pending takes the place of the one that runs in
 * its stage, which gives way to what was asked for later.
 *
 * @internal
 */
export function isSuperseding(
  snapshot: Known,
  pending: Promotion,
  running: Promotion,
): boolean {
  const later =
    compareInstants(pending.createdAt, running.createdAt) ||
    compareText(pending.id, running.id);
  return (
    later > 0 && givesWay(snapshot, running, ...freightOf(snapshot, pending))
  );
}

/**
 * Whether a policy may promote freight although a promotion is in flight, which
 * gives way to what is newer.
 *
 * @internal
 */
export function mayOvertake(
  snapshot: Known,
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
    givesWay(snapshot, inFlight, ...members)
  );
}

function freightOf(
  { freight }: Pick<PipelineSnapshot, 'freight'>,
  promotion: Promotion,
): Freight[] {
  return freight.filter(({ id }) => promotion.freight.includes(id));
}
