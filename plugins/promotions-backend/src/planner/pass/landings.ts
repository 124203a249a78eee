import {
  hasPassed,
  findAlertDelay,
  findLatestRelease,
  hasOrigin,
  listFailures,
  listHealthFailures,
  listReleases,
  readStageRecords,
  trackLanding,
  LandedSteps,
  followsRelease,
  StageFacts,
  PipelineSnapshot,
  Landing,
  isScaledToZero,
  readServing,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import {
  listFailing,
  listFailingAtDeparture,
  withFailures,
  selectEarlier,
} from './unrecoveredFailures';
import { stageFacts } from '../findings/collectFacts';

/**
 * Stores how far a running promotion has landed. When it lands, this records
 * what was already failing, also for the versions that it replaces.
 *
 * @param snapshot - Its conditions must be those from before the change at hand.
 */
export function withLanding<S extends PipelineSnapshot>(
  snapshot: S,
  promotion: Promotion,
  steps: LandedSteps | undefined,
): S {
  const { landing: stored } = promotion;
  const stage = snapshot.pipeline.stages.find(
    it => it.name === promotion.stage,
  );
  if (stored?.at === steps?.at || !steps || !stage) {
    const updated = steps && {
      ...(stored ?? { ...steps, failing: [] }),
      state: steps.state,
      uncertain: steps.uncertain,
      rollout: steps.rollout,
    };
    return replaceLanding(snapshot, promotion.id, updated);
  }
  const others = snapshot.promotions.filter(({ id }) => id !== promotion.id);
  const facts = stageFacts({ ...snapshot, promotions: others }, stage);
  const replaced = listReleases(facts).find(
    ({ landing, subject }) =>
      landing &&
      snapshot.freight.some(
        it =>
          promotion.freight.includes(it.id) &&
          hasOrigin(facts, subject.freight, it.origin),
      ),
  );
  const failing = listFailing(facts, steps.at, findAlertDelay(facts));
  // The failures to record against the replaced version. They can count sooner than `failing`:
  // ruling a version out as a way back needs less evidence than excusing the new release.
  const leftWith = listFailingAtDeparture(facts, steps.at);
  const interrupts =
    promotion.trigger === 'policy' &&
    replaced?.state === 'open' &&
    !hasPassed(replaced.run!.verification);
  const replacesUnready =
    replaced?.run?.deploy === 'Progressing' &&
    failing.length > 0 &&
    listFailures(facts).some(
      it => it.release === replaced && followsRelease(facts, it),
    );
  const landing = {
    ...steps,
    failing,
    ...(replacesUnready && { replacesUnready }),
    ...(hasUnreadySharedTarget(facts, steps.at) && { sharesUnready: true }),
    ...(interrupts && { interrupts }),
  };
  const leaving = facts.current
    .filter(it => hasOrigin(facts, promotion.freight, it.origin))
    .filter(it => !promotion.freight.includes(it.freight))
    // Skip a version that an interrupted promotion has already replaced.
    .filter(it => findLatestRelease(facts, it.origin)?.run)
    .map(({ freight }) => freight)
    // A stage without pods does not show whether its version was healthy.
    .filter(() => leftWith.length > 0 || !isScaledToZero(facts));
  return replaceLanding(
    withFailures(snapshot, stage, leaving, (known = []) =>
      leftWith.length > 0 ? leftWith : selectEarlier(known, steps.at),
    ),
    promotion.id,
    landing,
  );
}

/** Follows the failures that the present releases found when they landed. */
export function trackLandings<S extends PipelineSnapshot>(
  snapshot: S,
  now: Date,
): S {
  const hasFailures = ({ landing }: Promotion) =>
    landing?.failing.some(({ endedAt }) => !endedAt);
  return snapshot.pipeline.stages
    .filter(({ name }) =>
      snapshot.promotions.some(it => it.stage === name && hasFailures(it)),
    )
    .reduce((before, stage) => {
      const records = readStageRecords(before, stage);
      return listReleases(records).reduce(
        (next, { promotion }) =>
          promotion?.landing
            ? replaceLanding(
                next,
                promotion.id,
                trackLanding(records, promotion.landing, now),
              )
            : next,
        before,
      );
    }, snapshot);
}

/** Without the pods, a failure that began before a release may be that of any workload of the target. */
function hasUnreadySharedTarget(facts: StageFacts, at: string): boolean {
  const shared = readServing(facts).facts.filter(
    it => it.hasNeighbors && !it.serving,
  );
  return listHealthFailures(facts).some(
    ({ target, since }) =>
      since <= at && shared.some(it => (target ?? it.target) === it.target),
  );
}

/** Returns the same snapshot if nothing changes. */
function replaceLanding<S extends PipelineSnapshot>(
  snapshot: S,
  id: string,
  landing: Landing | undefined,
): S {
  const isChanged = (it: Promotion) =>
    it.id === id && JSON.stringify(it.landing) !== JSON.stringify(landing);
  return snapshot.promotions.some(isChanged)
    ? {
        ...snapshot,
        promotions: snapshot.promotions.map(it =>
          it.id === id ? { ...it, landing } : it,
        ),
      }
    : snapshot;
}
