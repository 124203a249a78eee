import { Deployment } from '../api';
import { compareFreight, freightVersion, latestTime } from '../freight';
import { failedPhase, hasPassed } from '../lifecycle';
import { Freight, StageRun } from '../model';

/**
 * A stored deployment, which is retained longer than its promotion.
 *
 * @public
 */
export interface DeploymentRecord
  extends Omit<
    Deployment,
    'pipelineId' | 'entityRef' | 'environment' | 'archived'
  > {
  origin: string;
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
}

/**
 * The progress of a deployment, derived from its stage run.
 *
 * @public
 */
export interface DeploymentProgress {
  live: boolean;
  verified: boolean;
  failure?: 'deployment' | 'verification';
}

/**
 * Derives the progress of a deployment. A failed promotion task or an aborted
 * run does not count as a deployment failure.
 *
 * @public
 */
export function progressOf(run: StageRun): DeploymentProgress {
  const failures = {
    deploy: 'deployment',
    verification: 'verification',
    promotionTasks: undefined,
  } as const;
  const phase = run.abortedBy === undefined ? failedPhase(run) : undefined;
  return {
    live: hasPassed(run.deploy),
    verified: hasPassed(run.verification),
    failure: phase && failures[phase],
  };
}

/**
 * Whether later events can still change the record.
 *
 * @public
 */
export function mayStillChange(record: DeploymentRecord): boolean {
  return record.latest || isUnrestored(record);
}

function isUnrestored({ failure, restoreTimeMs }: DeploymentRecord): boolean {
  return failure !== undefined && restoreTimeMs === undefined;
}

/**
 * Returns the candidates for the newest freight that has been live in the
 * stage.
 *
 * @public
 */
export function liveFreight(latest: DeploymentRecord): string[] {
  return [latest.reached ?? [], latest.liveAt ? latest.freight : []].flat();
}

/**
 * Returns the records of a stage with a new deployment added.
 *
 * @param known - the deployed freight, the freight in the records, and all
 * freight in between
 *
 * @public
 */
export function withDeployment(
  records: DeploymentRecord[],
  entered: Pick<
    Deployment,
    'promotionId' | 'stage' | 'final' | 'freight' | 'at'
  >,
  known: Freight[],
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
  const kind = kindOf(freight, find(previous?.freight), reached);
  const replaced = (item: DeploymentRecord) => ({
    ...(kind === 'rollback' ? markFailed(item, 'rolledBack') : item),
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
 * Returns the records of a stage, updated with the progress of a run.
 *
 * @public
 */
export function withProgress(
  records: DeploymentRecord[],
  promotionId: string,
  { live, verified, failure }: DeploymentProgress,
  now: string,
): DeploymentRecord[] {
  const own = recordsOf(records, promotionId);
  return records.map(record => {
    const next = own.includes(record) && live ? markLive(record, now) : record;
    if (own.includes(record) && failure) {
      return markFailed(next, failure);
    }
    return verified &&
      own.some(({ origin }) => origin === next.origin) &&
      isUnrestored(next)
      ? { ...next, restoreTimeMs: elapsedMs(next.at, now) }
      : next;
  });
}

/**
 * Returns the records of a promotion, one per freight.
 *
 * @public
 */
export function recordsOf(
  records: DeploymentRecord[],
  promotionId: string,
): DeploymentRecord[] {
  return records.filter(
    item => (item.partOf ?? item.promotionId) === promotionId,
  );
}

function kindOf(
  freight: Freight,
  replaced?: Freight,
  reached?: Freight,
): Deployment['kind'] {
  if (replaced && isNewer(replaced, freight)) {
    return 'rollback';
  }
  return !reached || isNewer(freight, reached) ? 'change' : 'repeat';
}

/**
 * Returns the time of the oldest commit that is new to the stage; a new image
 * can come with a commit that was delivered long ago. Without a previous
 * deployment, only the newest commit is known to be new.
 */
function oldestCommit(freight: Freight, known: Freight[], reached?: Freight) {
  if (!reached) {
    return latestTime(commitsOf(freight));
  }
  const deliveredCommits = commitsOf(reached);
  const deliveredUpTo = (name: string) =>
    latestTime(deliveredCommits.filter(item => item.name === name)) ??
    latestTime(deliveredCommits) ??
    '';
  return known
    .filter(({ origin }) => origin === freight.origin)
    .filter(item => isNewer(item, reached) && !isNewer(item, freight))
    .flatMap(commitsOf)
    .flatMap(commit => {
      const at = latestTime([commit]);
      return at && at > deliveredUpTo(commit.name) ? at : [];
    })
    .sort()
    .at(0);
}

function commitsOf({ artifacts }: Freight) {
  return artifacts.filter(({ kind }) => kind === 'commit');
}

function markLive(record: DeploymentRecord, now: string): DeploymentRecord {
  const { committedAt, liveAt = now } = record;
  return {
    ...record,
    liveAt,
    // A commit time in the future indicates a wrong clock.
    leadTimeMs:
      committedAt && committedAt <= liveAt
        ? elapsedMs(committedAt, liveAt)
        : undefined,
  };
}

function markFailed(
  record: DeploymentRecord,
  failure: Deployment['failure'],
): DeploymentRecord {
  return {
    ...record,
    failure: record.failure ?? failure,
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
