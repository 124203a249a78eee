import { hasPassed } from '../execution/lifecycle';
import {
  findAlertDelay,
  findAtLanding,
  findLatestRelease,
  hasOrigin,
  isApplyFailure,
  listFailures,
  listHealthFailures,
  listReleases,
  readStageRecords,
  StageRecords,
  trackLanding,
} from '../execution/releases';
import { LandedSteps } from '../execution/steps/landing';
import { followsRelease } from '../findings/assessment/assess';
import { StageFacts, stageFacts } from '../findings/stageFacts';
import { own } from '../lib/own';
import { toMillis } from '../lib/time/instant';
import {
  CompleteSnapshot,
  HealthFailure,
  Landing,
  PipelineSnapshot,
  Promotion,
  Stage,
} from '../model';
import { snapshotIndex } from '../rules/lookup/SnapshotIndex';
import {
  findUnhealthyStages,
  isScaledToZero,
  wantsPodsOf,
} from '../rules/objections/upstreamHealth';
import { hasFailingPods, readServing } from '../serving';

/**
 * Stores how far a running promotion has landed. When it lands, this records
 * what was already failing, also for the versions that it replaces.
 *
 * @param snapshot - Its conditions must be those from before the change at hand.
 */
export function withLanding<S extends CompleteSnapshot>(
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
  // A way back needs less evidence against it than it takes to excuse a release.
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
    // After an interrupted promotion, the version has already left.
    .filter(it => findLatestRelease(facts, it.origin)?.run)
    .map(({ freight }) => freight)
    // A stage without pods shows no failure, which must not erase that of its last ones.
    .filter(() => leftWith.length > 0 || !isScaledToZero(facts));
  return replaceLanding(
    withLeftWith(snapshot, stage, leaving, leftWith),
    promotion.id,
    landing,
  );
}

/** Records what was failing when another tool, or a commit by hand, replaced a version. */
export function withExternalDeparture<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  { freight, at }: { freight: string; at: string },
): S {
  const records = readStageRecords(snapshot, stage);
  // The conditions already describe the new release, so only earlier failures count.
  const leftWith = listFailingAtDeparture(records, at).filter(
    ({ since }) => toMillis(since) < toMillis(at),
  );
  return leftWith.length > 0
    ? withLeftWith(snapshot, stage, [freight], leftWith)
    : snapshot;
}

/** Pods that crash need no grace period to count against the version that is replaced. */
function listFailingAtDeparture(records: StageRecords, at: string) {
  const delay = hasFailingPods(records) ? 0 : (records.gracePeriod ?? 0);
  return listFailing(records, at, delay);
}

function withLeftWith<S extends PipelineSnapshot>(
  snapshot: S,
  stage: Stage,
  leaving: string[],
  leftWith: HealthFailure[],
): S {
  const freight = snapshot.freight.map(item => {
    const verified = own(item.status.verifiedIn, stage.name);
    if (!verified || !leaving.includes(item.id)) {
      return item;
    }
    const left = { [stage.name]: { ...verified, leftWith } };
    const verifiedIn = { ...item.status.verifiedIn, ...left };
    return { ...item, status: { ...item.status, verifiedIn } };
  });
  return { ...snapshot, freight };
}

/**
 * Records in its verification that the pods of a stage's version fail, until pods of
 * it are healthy again. Scaling them to zero ends the failure, but repairs nothing.
 */
export function trackFailingPods<S extends CompleteSnapshot>(snapshot: S): S {
  const index = snapshotIndex(snapshot);
  return snapshot.current.reduce((next, { stage: name, freight: id }) => {
    const [stage, freight] = [index.stage(name), index.freight(id)];
    const verified = freight && own(freight.status.verifiedIn, name);
    if (!stage || !freight || !verified) {
      return next;
    }
    const records = readStageRecords(snapshot, stage);
    const isHealthy = records.health.every(it => it.status === 'True');
    if (verified.leftWith?.length) {
      return isHealthy && wantsPodsOf(index, name, id)
        ? withLeftWith(next, stage, [id], [])
        : next;
    }
    return !isHealthy &&
      hasFailingPods(records) &&
      findUnhealthyStages(index, freight).includes(name)
      ? withLeftWith(
          next,
          stage,
          [id],
          listHealthFailures(records).map(toStored),
        )
      : next;
  }, snapshot);
}

/** Follows the failures that the present releases found when they landed. */
export function trackLandings<S extends CompleteSnapshot>(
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

/**
 * Lists the failures at a time.
 *
 * @param minDuration - applies to the checks that are only slow or silent
 */
function listFailing(
  records: StageRecords,
  at: string,
  minDuration: number,
): HealthFailure[] {
  const { run, landing } = findLatestRelease(records) ?? {};
  const lasting = listHealthFailures(records).filter(failure => {
    // For a release whose pods never became ready, the grace period is enough.
    const delay =
      run?.deploy === 'Progressing' && !findAtLanding(landing, failure)
        ? (records.gracePeriod ?? 0)
        : minDuration;
    const from = toMillis(failure.since) + (failure.unhealthySince ? 0 : delay);
    return from <= toMillis(at);
  });
  const unapplied = listFailures(records).filter(isApplyFailure);
  return [...lasting, ...unapplied.flatMap(it => it.checks)].map(toStored);
}

function toStored({
  type,
  target,
  resource,
  message,
  since,
}: HealthFailure): HealthFailure {
  return { type, target, resource, message, since };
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
function replaceLanding<S extends CompleteSnapshot>(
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
