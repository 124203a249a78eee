import { compareInstants, compareText, toMillis } from '../../lib/time/instant';
import {
  Condition,
  CurrentFreight,
  Landing,
  Promotion,
  StageRun,
} from '../../model';
import { isRollbackPromotion } from '../../versions/rollbackPromotion';
import { promotionOfRun } from '../lifecycle';
import {
  findAwaitedPullRequests,
  isOpenPullRequest,
} from '../steps/pullRequests';
import {
  hasApplied,
  hasInitialMismatch,
  isFirstSighting,
  reportAbout,
} from '../../serving';
import { findUnhealthySince } from '../../model/targetHealth';
import { StageRecords } from './stageRecords';
import { MIN_ALERT_DELAY_MS } from './healthFailures';

/** A promotion, and the runs that it started. A set is one release. */
export interface Release extends Pick<StageRun, 'progress' | 'problem'> {
  subject: { freight: string[]; promotionId?: string; runId?: string };
  /** The same for a promotion and the first round of its runs. */
  key: string;
  /**
   * `interrupted`: its steps ended without success, or a change outside Promotions replaced it.
   * `mismatched`: see {@link hasInitialMismatch}.
   */
  state:
    'pending' | 'open' | 'mismatched' | 'succeeded' | 'failed' | 'interrupted';
  since: string;
  isRollback: boolean;
  /** Whether only its tasks run again. */
  isRerun?: boolean;
  /** Whether the stage already ran the freight when Promotions began to watch. */
  isFirstSighting?: boolean;
  /** Absent if a deployment event brought the freight. */
  promotion?: Promotion;
  /** The run that owns the tasks. Absent unless the steps have succeeded. */
  run?: StageRun;
  /** The open pull requests that it waits for. */
  pullRequests: Condition[];
  /** Absent while it has changed nothing. */
  landing?: Landing;
  /** Names of the targets that have applied all its freight. */
  arrived: string[];
}

/** Memoizes the releases, which most checks read in every pass. */
const cache = new WeakMap<StageRecords, Release[]>();

/**
 * Derives the releases that concern a stage now, newest first: the running
 * promotion, interrupted ones that nothing has made up for, and those of the
 * current freight. Requests follow.
 */
export function listReleases(records: StageRecords): Release[] {
  const releases = cache.get(records) ?? deriveReleases(records);
  cache.set(records, releases);
  return releases;
}

/** Returns the releases that have started and not ended, newest first. */
export function listOpenReleases(records: StageRecords): Release[] {
  return listReleases(records).filter(({ state }) => state === 'open');
}

/**
 * Returns the release that has changed the stage last, even if its promotion
 * still runs.
 *
 * @param origin - Defaults to any.
 */
export function findLatestRelease(records: StageRecords, origin?: string) {
  return listReleases(records).find(
    ({ landing, subject }) =>
      landing && (!origin || hasOrigin(records, subject.freight, origin)),
  );
}

/** Returns the release that may be changing what the targets run right now. */
export function findDeployingRelease(
  records: StageRecords,
): Release | undefined {
  return listOpenReleases(records).find(
    ({ run, pullRequests }) =>
      (!run || run.deploy === 'Progressing') && pullRequests.length === 0,
  );
}

/**
 * Whether any of the freight is from the origin. Freight that is not loaded is ignored: a
 * partial snapshot omits only members of sets that no longer matter.
 */
export function hasOrigin(
  { freight }: Pick<StageRecords, 'freight'>,
  ids: string[],
  origin: string,
): boolean {
  return freight.some(it => it.origin === origin && ids.includes(it.id));
}

/** Returns the pull requests that have outlived the promotion of the freight. */
export function findLeftOpen(
  { conditions, promotions }: StageRecords,
  freight: string[],
): Condition[] {
  return promotions.some(({ phase }) => phase === 'Running')
    ? []
    : conditions.filter(
        it =>
          isOpenPullRequest(it) &&
          freight.some(id => id === (it.freight ?? id)),
      );
}

/** Sorts by start, which can differ from the order of creation. */
export function newestStartedFirst(a: Promotion, b: Promotion): number {
  const at = ({ startedAt, createdAt }: Promotion) => startedAt ?? createdAt;
  return compareInstants(at(b), at(a)) || compareText(b.id, a.id);
}

/** Also covers freight that a deployment event brought, without a promotion. */
export function hasEnteredAfter(entry: CurrentFreight, promotion: Promotion) {
  return (
    entry.promotionId !== promotion.id &&
    promotion.finishedAt !== undefined &&
    compareInstants(entry.since, promotion.finishedAt) > 0
  );
}

function deriveReleases(records: StageRecords): Release[] {
  const promotions = [...records.promotions].sort(newestStartedFirst);
  const from = (some: Promotion[]) =>
    some.map(it => fromPromotion(records, it));
  const idOf = (run: StageRun) => promotionOfRun(run) ?? run.id;
  const sets = [...new Set(records.runs.map(idOf))].map(id =>
    records.runs.filter(run => idOf(run) === id),
  );
  return [
    ...from(promotions.filter(({ phase }) => phase === 'Running')),
    ...from(
      promotions.filter((it, n) =>
        isInterrupted(records, it, promotions.slice(0, n)),
      ),
    ),
    ...sets.map(runs => fromRuns(records, runs)),
    ...from(promotions.filter(({ phase }) => phase === 'Pending')),
  ];
}

/** Whether it may have changed the stage, and no later one has made up for that. */
function isInterrupted(
  records: StageRecords,
  promotion: Promotion,
  later: Promotion[],
): boolean {
  if (promotion.desiredState === undefined) {
    return false;
  }
  const entries = records.current.filter(({ origin }) =>
    hasOrigin(records, promotion.freight, origin),
  );
  const isMadeUpFor = (entry: CurrentFreight) =>
    hasEnteredAfter(entry, promotion) ||
    later.some(
      it =>
        it.phase === 'Succeeded' &&
        hasOrigin(records, it.freight, entry.origin),
    );
  return entries.length === 0 || !entries.every(isMadeUpFor);
}

function fromPromotion(records: StageRecords, promotion: Promotion): Release {
  const { id, freight, phase, progress, problem, startedAt } = promotion;
  const pullRequests =
    phase === 'Running'
      ? findAwaitedPullRequests(records.conditions, promotion)
      : [];
  const open = phase === 'Pending' ? 'pending' : 'open';
  const landing = promotion.desiredState
    ? findLandingAfterEnd(records, promotion)
    : promotion.landing;
  return {
    subject: { freight, promotionId: id },
    key: `${id}/${startedAt ? 1 : 0}`,
    state: promotion.desiredState ? 'interrupted' : open,
    since: startedAt ?? promotion.createdAt,
    isRollback: isRollbackPromotion(promotion),
    promotion,
    progress,
    problem,
    pullRequests,
    // While its pull request is open, the promotion has not landed, even if an
    // earlier step had unknown effects, such as a request to a ticket system.
    landing:
      landing?.uncertain && pullRequests.length > 0 ? undefined : landing,
    arrived: findArrived(records, freight),
  };
}

/** A target's report proves a change that the steps could not confirm. */
function findLandingAfterEnd(
  { targets }: StageRecords,
  { landing, desiredState, freight, createdAt, startedAt }: Promotion,
): Landing {
  const at = startedAt ?? createdAt;
  const isCertain =
    desiredState === 'Changed' ||
    targets.some(
      ({ state }) =>
        state &&
        compareInstants(state.receivedAt, at) >= 0 &&
        freight.some(id => reportAbout(state, id)),
    );
  return {
    at,
    failing: [],
    ...landing,
    state: isCertain ? 'landed' : 'possible',
    uncertain: !isCertain,
  };
}

const STATE_OF_RUN = {
  Progressing: 'open',
  Succeeded: 'succeeded',
  Failed: 'failed',
  Superseded: 'interrupted',
} as const;

function fromRuns(records: StageRecords, runs: StageRun[]): Release {
  const [run] = runs;
  const promotionId = promotionOfRun(run);
  const promotion = records.promotions.find(({ id }) => id === promotionId);
  const freight = runs.map(it => it.freight);
  const isRerun = run.round > 1 && !run.redeployment;
  return {
    subject: { freight, promotionId, runId: run.id },
    key: `${promotionId ?? run.id}/${run.round}`,
    state: hasInitialMismatch(records, run)
      ? 'mismatched'
      : STATE_OF_RUN[run.state],
    since:
      (isRerun ? run.verifyingSince : promotion?.startedAt) ?? run.startedAt,
    isRollback: isRollbackPromotion(promotion),
    isRerun,
    isFirstSighting: !promotionId && isFirstSighting(records, run),
    promotion,
    run,
    progress: run.progress,
    problem: run.problem,
    pullRequests:
      run.deploy === 'Progressing' ? findLeftOpen(records, freight) : [],
    landing: findLandingOfRun(records, run, promotion),
    arrived: findArrived(records, freight),
  };
}

/**
 * Returns the promotion's stored landing, or derives one from the run. Without a promotion,
 * a failing check counts as older than the release only if it was already unhealthy, or had
 * been failing for a while.
 */
function findLandingOfRun(
  { health }: StageRecords,
  run: StageRun,
  promotion: Promotion | undefined,
): Landing {
  const at = promotion?.startedAt ?? run.startedAt;
  return (
    promotion?.landing ?? {
      state: 'landed',
      at,
      failing: health.flatMap(condition => {
        const { type, target, status, downSince = at } = condition;
        // The release's own pods can be seen starting before its version is recognized.
        const wasFailing =
          status === 'False' &&
          (findUnhealthySince(condition)! < at ||
            toMillis(at) - toMillis(downSince) > MIN_ALERT_DELAY_MS);
        return !promotion && wasFailing && downSince < at
          ? { type, target, since: downSince }
          : [];
      }),
    }
  );
}

function findArrived(records: StageRecords, ids: string[]): string[] {
  return records.targets
    .filter(({ state }) => state && ids.every(id => hasApplied(state, id)))
    .map(({ name }) => name);
}
