import {
  Deployment,
  compareFreight,
  freightVersion,
  CommitArtifact,
  Freight,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightMadeAt,
  latestTime,
  classifyAttempt,
  hasPassed,
} from '@promotions/backstage-plugin-promotions-common/internal';

/** A stored deployment, which is retained longer than its promotion. */
export interface DeploymentRecord extends Omit<
  Deployment,
  'pipelineId' | 'entityRef' | 'environment' | 'archived' | 'external'
> {
  origin: string;
  /** The environment of the stage at the time, if it had one. */
  environment?: string;
  /**
   * The newest freight from the origin that was previously live in the stage.
   */
  reached?: string;
  /** Whether this is the latest deployment of its origin to the stage. */
  latest: boolean;
  /**
   * Promotion id, for the additional members of a set. A set counts as one
   * deployment; these records only track their origins, and have their own
   * `promotionId`.
   */
  partOf?: string;
  /**
   * When the latest failure started, if that was later than `at`. Without
   * `failure`, the deployment is in its grace period, and may still recover.
   */
  failedAt?: string;
}

/** A failure that is noticed within this time of its deployment counts as having begun with it. */
const MAX_DETECTION_MS = 24 * 3_600_000;

export interface DeploymentProgress {
  live: boolean;
  verified: boolean;
  failure?: 'deployment' | 'verification';
  /** Whether it is unhealthy during its grace period. It fails if it is replaced before it is live. */
  isFailing?: boolean;
  isReplaced?: boolean;
}

/**
 * Derives the progress of a deployment. A failed promotion task or an aborted
 * run does not count as a deployment failure.
 */
export function progressOf(run: StageRun): DeploymentProgress {
  const { what, isAborted } = classifyAttempt({ run }) ?? {};
  // Promotion tasks run after the version is live and verified.
  const isCounted =
    !isAborted && (what === 'deployment' || what === 'verification');
  return {
    live: hasPassed(run.deploy),
    verified: hasPassed(run.verification),
    failure: isCounted ? what : undefined,
    ...(run.state === 'Superseded' &&
      !hasPassed(run.deploy) && { isReplaced: true }),
  };
}

/** Whether later events can still change the record. */
export function mayStillChange(record: DeploymentRecord): boolean {
  return record.latest || isUnrestored(record);
}

function isUnrestored({ failure, restoreTimeMs }: DeploymentRecord): boolean {
  return failure !== undefined && restoreTimeMs === undefined;
}

/**
 * Returns the candidates for the newest freight that has been live in the
 * stage.
 */
export function liveFreight(latest: DeploymentRecord): string[] {
  return [latest.reached ?? [], latest.liveAt ? latest.freight : []].flat();
}

/** Facts that determine the kind of a deployment, besides the records. */
export interface DeploymentContext {
  /** IDs of the freight that the promotion rolls back. */
  rolledBack?: readonly string[];
  /**
   * Set if `rolledBack` may be missing although the promotion went back: it was stored
   * without that information, or was made by a policy that follows the upstream stage.
   */
  unrecorded?: boolean;
  /** The earlier deployments of the freight to the stage. */
  earlier?: ReadonlyArray<Pick<DeploymentRecord, 'liveAt'>>;
}

/**
 * Returns the records of a stage with a new deployment added.
 *
 * @param known - the deployed freight, the freight in the records, all freight
 * in between, and the freight that is rolled back
 */
export function withDeployment(
  records: DeploymentRecord[],
  entered: Pick<
    DeploymentRecord,
    'promotionId' | 'stage' | 'environment' | 'final' | 'freight' | 'at'
  >,
  known: Freight[],
  context: DeploymentContext = {},
): DeploymentRecord[] {
  const find = (id?: string) => known.find(item => item.id === id);
  const freight = find(entered.freight);
  if (!freight) {
    return records;
  }
  const { origin } = freight;
  const previous = records.find(item => item.latest && item.origin === origin);
  const reached = (previous ? liveFreight(previous) : [])
    .flatMap(id => find(id) ?? [])
    .sort(compareFreight)
    .at(0);
  const from = rolledBackIn(freight, find(previous?.freight), known, context);
  const kind = from.length > 0 ? 'rollback' : kindOf(freight, reached, context);
  const replaced = (item: DeploymentRecord) => ({
    ...(from.includes(item.freight)
      ? markFailed(item, 'rolledBack')
      : endGracePeriod(item)),
    latest: false,
  });
  const committedAt =
    kind === 'change' ? oldestCommit(freight, known, reached) : undefined;
  const first = records.find(
    item => item.promotionId === entered.promotionId && item.origin !== origin,
  );
  const joined = (item: DeploymentRecord) =>
    item === first && item.kind !== 'rollback' && kind === 'change'
      ? {
          ...item,
          kind,
          committedAt: [item.committedAt, committedAt].sort()[0],
        }
      : item;
  return [
    ...records.map(item => (item === previous ? replaced(item) : joined(item))),
    {
      ...entered,
      ...(first && {
        promotionId: `${first.promotionId}/${origin}`,
        partOf: first.promotionId,
      }),
      origin,
      version: freightVersion(freight),
      kind,
      committedAt,
      reached: reached?.id,
      latest: true,
    },
  ];
}

/**
 * Returns the records of a stage, updated with the progress of a release.
 *
 * @param origins - the origins whose failures its verification ends. Defaults
 * to those of its records.
 */
export function withProgress(
  records: DeploymentRecord[],
  promotionId: string,
  progress: DeploymentProgress,
  now: string,
  origins = recordsOf(records, promotionId).map(({ origin }) => origin),
): DeploymentRecord[] {
  const own = recordsOf(records, promotionId);
  const isRestoring = progress.verified && !progress.failure;
  return records
    .map(it => (own.includes(it) ? advance(it, progress, now) : it))
    .map(it =>
      isRestoring && origins.includes(it.origin) && isUnrestored(it)
        ? { ...it, restoreTimeMs: elapsedMs(it.failedAt ?? it.at, now) }
        : it,
    );
}

function advance(
  record: DeploymentRecord,
  { live, failure, isFailing, isReplaced }: DeploymentProgress,
  now: string,
): DeploymentRecord {
  const next = live ? markLive(record, now) : record;
  if (failure) {
    return markFailed(next, failure);
  }
  if (isReplaced) {
    return endGracePeriod(next);
  }
  return isFailing && !next.failure && !next.failedAt
    ? { ...next, failedAt: now }
    : next;
}

/** Fails a deployment that is replaced before it has recovered. */
function endGracePeriod(record: DeploymentRecord): DeploymentRecord {
  return record.failedAt && !record.failure
    ? markFailed(record, 'deployment')
    : record;
}

/**
 * Finds the deployment that a release only continues: a retry before the version
 * is live, or a promotion of the version that the stage already runs.
 *
 * @param wasRunning - whether all targets had the freight when the release began
 */
export function findContinued(
  latest: DeploymentRecord | undefined,
  freight: string,
  wasRunning: boolean,
): DeploymentRecord | undefined {
  const isUnfinished = !latest?.liveAt && latest?.restoreTimeMs === undefined;
  return latest?.freight === freight && (wasRunning || isUnfinished)
    ? latest
    : undefined;
}

/**
 * Whether a record of a live deployment reports a failure that `before` does
 * not have open.
 */
export function isNewOutage(
  record: DeploymentRecord,
  before: DeploymentRecord[],
): boolean {
  return (
    record.liveAt !== undefined &&
    isUnrestored(record) &&
    !before.some(
      it => it.promotionId === record.promotionId && isUnrestored(it),
    )
  );
}

/**
 * Dates the failure of a live deployment, so that the time in which it worked
 * does not count as time to restore.
 *
 * @param noticedAt - when the rollback was requested or the verification failed
 * @param unhealthySince - when the stage lost its health, if it has
 */
export function withOutageStart(
  record: DeploymentRecord,
  noticedAt: string,
  unhealthySince?: string,
): DeploymentRecord {
  if (unhealthySince !== undefined && unhealthySince >= record.at) {
    return { ...record, failedAt: unhealthySince };
  }
  return elapsedMs(record.at, noticedAt) > MAX_DETECTION_MS
    ? { ...record, failedAt: noticedAt }
    : record;
}

/** Returns the records of a promotion, one per freight. */
export function recordsOf(
  records: DeploymentRecord[],
  promotionId: string,
): DeploymentRecord[] {
  return records.filter(
    item => (item.partOf ?? item.promotionId) === promotionId,
  );
}

/** Returns the IDs of the freight of its origin that a deployment rolls back. */
function rolledBackIn(
  freight: Freight,
  replaced: Freight | undefined,
  known: Freight[],
  { rolledBack = [], unrecorded, earlier = [] }: DeploymentContext,
): string[] {
  if (replaced === freight) {
    return [];
  }
  if (unrecorded && replaced && earlier.length > 0) {
    return isNewer(replaced, freight) ? [replaced.id] : [];
  }
  return rolledBack.filter(id =>
    known.some(item => item.id === id && item.origin === freight.origin),
  );
}

function kindOf(
  freight: Freight,
  reached: Freight | undefined,
  { earlier = [] }: DeploymentContext,
): Deployment['kind'] {
  return freight === reached || earlier.some(({ liveAt }) => liveAt)
    ? 'repeat'
    : 'change';
}

/**
 * Returns the time of the oldest commit that is new to the stage; a new image
 * can come with a commit that was delivered long ago. For the first deployment
 * and for a step down, only the newest commit is known to be new.
 */
function oldestCommit(freight: Freight, known: Freight[], reached?: Freight) {
  const delivered = reached ? commitsOf(reached) : [];
  const isUndelivered = ({ commit }: CommitArtifact) =>
    !delivered.some(item => item.commit === commit);
  if (!reached || isNewer(reached, freight)) {
    return latestTime(commitsOf(freight).filter(isUndelivered));
  }
  const deliveredUpTo = (name: string) =>
    latestTime(delivered.filter(item => item.name === name)) ??
    latestTime(delivered) ??
    '';
  // If `reached` is a hotfix that was built after this release, the release's
  // commits can be older than the hotfix and still be new to the stage.
  const isParallel = (item: Freight) =>
    freightMadeAt(item) < freightMadeAt(reached);
  return known
    .filter(({ origin }) => origin === freight.origin)
    .filter(item => isNewer(item, reached) && !isNewer(item, freight))
    .flatMap(item =>
      commitsOf(item).flatMap(commit => {
        const at = latestTime([commit]);
        const isNew =
          at &&
          (isParallel(item)
            ? isUndelivered(commit)
            : at > deliveredUpTo(commit.name));
        return isNew ? at : [];
      }),
    )
    .sort()
    .at(0);
}

function commitsOf({ artifacts }: Freight) {
  return artifacts.flatMap(item => (item.kind === 'commit' ? item : []));
}

function markLive(record: DeploymentRecord, now: string): DeploymentRecord {
  const { committedAt, liveAt = now } = record;
  return {
    ...record,
    liveAt,
    failedAt: record.failure && record.failedAt,
    // A commit time in the future indicates a wrong clock.
    leadTimeMs:
      committedAt && committedAt <= liveAt
        ? elapsedMs(committedAt, liveAt)
        : undefined,
  };
}

export function markFailed(
  record: DeploymentRecord,
  failure: Deployment['failure'],
): DeploymentRecord {
  return {
    ...record,
    failure: record.failure ?? failure,
    failedAt: isUnrestored(record) ? record.failedAt : undefined,
    restoreTimeMs: undefined,
  };
}

function isNewer(a: Freight, b: Freight): boolean {
  return compareFreight(a, b) < 0;
}

/** Clamped to zero because of clock skew between replicas. */
function elapsedMs(from: string, to: string): number {
  return Math.max(0, Date.parse(to) - Date.parse(from));
}
