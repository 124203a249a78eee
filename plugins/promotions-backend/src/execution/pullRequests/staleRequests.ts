import {
  ConditionWatch,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import { setName } from '@promotions/backstage-plugin-promotions-common/internal';
import { isDeepStrictEqual } from 'node:util';
import { targetsLeftOpen } from '../../planner/steps/openRequests';
import { Store } from '../../database/Store';
import { keyOf } from '../../database/conditions/stageWatches';
import { hasResolved } from '../../engine/healthChecks';
import { createSession, EarlierWork, WorkSession } from '../session/session';
import { promotionUrl, withdraw } from './withdraw';
import { ofPromotion, Work } from '../../engine/work/work';

/** How many of the stage's latest successful promotions are searched. */
const MAX_PROMOTIONS = 20;

export type EarlierWorkStore = Pick<
  Store,
  'getPromotion' | 'listPromotions' | 'readWatched'
>;

/**
 * Closes the pull requests that earlier promotions stopped waiting for. This
 * happens before the first step: a later merge would change the repository
 * after this promotion has read it.
 */
export function closeRequestsLeftOpen(session: WorkSession): Promise<void> {
  return closeStaleRequests(session, {
    isCandidate: ({ target }) => target !== undefined,
    select: ({ work, steps }) =>
      steps.filter(({ target }) =>
        targetsLeftOpen(work.steps).some(name => name === target),
      ),
  });
}

/**
 * Closes the pull requests of earlier promotions for which this one has opened
 * no replacement, for example because it had nothing to change.
 *
 * @param ownChecks - the health checks that this promotion registers
 */
export function closeUnreplacedRequests(
  session: WorkSession,
  ownChecks: ConditionWatch[],
): Promise<void> {
  const replaced = new Set(ownChecks.map(keyOf));
  return closeStaleRequests(session, {
    isCandidate: watch => !replaced.has(keyOf(watch)),
    select: ({ steps }) => steps,
  });
}

async function closeStaleRequests(
  session: WorkSession,
  filter: {
    isCandidate(watch: ConditionWatch): boolean;
    select(earlier: EarlierWork): StepRecord[];
  },
): Promise<void> {
  const { host, ref, facts } = session;
  if (ref.kind !== 'promotion' || !host.earlierWork) {
    return;
  }
  const promoted = facts.freight.filter(({ id }) =>
    session.freight.includes(id),
  );
  const origins = promoted.map(({ origin }) => origin);
  for (const earlier of await host.earlierWork.find(
    origins,
    filter.isCandidate,
  )) {
    const steps = filter.select(earlier);
    const isStale = earlier.work.freight.some(
      id => !session.freight.includes(id),
    );
    if (isStale && steps.length > 0) {
      const earlierHost = host.earlierWork.hostFor(earlier.work);
      await withdraw(await createSession(earlier.work, earlierHost), steps, {
        message: `Superseded by ${setName(promoted)}.`,
        url: promotionUrl(host, ref.id),
      });
    }
  }
}

/** Finds the steps behind the stage's unresolved `until` checks of these origins. */
export async function findEarlierWork(
  store: EarlierWorkStore,
  { pipelineId, plan }: Work,
  origins: string[],
  isCandidate: (watch: ConditionWatch) => boolean,
): Promise<EarlierWork[]> {
  const stage = plan.stage.name;
  const snapshot = await store.readWatched(pipelineId);
  let watches = (snapshot?.current ?? [])
    .filter(entry => entry.stage === stage && origins.includes(entry.origin))
    .flatMap(({ healthChecks = [] }) => healthChecks)
    .filter(watch => watch.until !== undefined && isCandidate(watch))
    .filter(watch => snapshot && !hasResolved(snapshot, { stage, watch }));
  if (watches.length === 0) {
    return [];
  }
  const { items } = await store.listPromotions({
    pipelineId,
    stage,
    phase: 'Succeeded',
    limit: MAX_PROMOTIONS,
  });
  const found: EarlierWork[] = [];
  for (const { id } of items) {
    const stored = watches.length > 0 && (await store.getPromotion(id));
    if (stored) {
      const requested = watches;
      const steps = stored.steps.filter(step =>
        requested.some(watch => hasRegistered(step, watch)),
      );
      found.push({ work: ofPromotion(stored), steps });
      watches = requested.filter(
        watch => !steps.some(step => hasRegistered(step, watch)),
      );
    }
  }
  return found;
}

function hasRegistered(
  { healthChecks = [] }: StepRecord,
  watch: ConditionWatch,
): boolean {
  return healthChecks.some(check => isDeepStrictEqual(check, watch));
}
