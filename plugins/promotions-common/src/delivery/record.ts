import { Deployment } from '../api';
import { compareFreight, freightVersion, latestTime } from '../freight';
import { failedPhase, hasPassed } from '../lifecycle';
import { Freight, StageRun } from '../model';

/** What is kept of a deployment, for longer than its promotion. @public */
export interface DeploymentRecord
  extends Omit<
    Deployment,
    'pipelineId' | 'entityRef' | 'environment' | 'archived'
  > {
  origin: string;
  /** The newest freight of the origin that was live in the stage before. */
  reached?: string;
  /** Nothing of its origin has been deployed to the stage since. */
  latest: boolean;
  /**
   * Id of the promotion, for the further members of a set. A set counts once;
   * these only keep track of their origins, under a `promotionId` of their own.
   */
  partOf?: string;
}

/** What a stage run says about its deployment. @public */
export interface DeploymentProgress {
  live: boolean;
  verified: boolean;
  failure?: 'deployment' | 'verification';
}

/**
 * Neither a promotion task that fails nor a person who aborts the checks says
 * that something is wrong with what runs.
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

/** Whether anything that happens later can change it. @public */
export function mayStillChange(record: DeploymentRecord): boolean {
  return record.latest || isUnrestored(record);
}

function isUnrestored({ failure, restoreTimeMs }: DeploymentRecord): boolean {
  return failure !== undefined && restoreTimeMs === undefined;
}

/** The newest of this freight is how far the stage has come. @public */
export function liveFreight(latest: DeploymentRecord): string[] {
  return [latest.reached ?? [], latest.liveAt ? latest.freight : []].flat();
}

/**
 * The deployments of a stage once a promotion has brought freight there.
 *
 * @param known - that freight, what the records name, and what lies between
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
  const find = (id?: string) => known.find(one => one.id === id);
  const freight = find(entered.freight);
  if (!freight) {
    return records;
  }
  const { origin } = freight;
  const previous = records.find(one => one.latest && one.origin === origin);
  const reached = (previous ? liveFreight(previous) : [])
    .flatMap(id => find(id) ?? [])
    .sort(compareFreight)
    .at(0);
  const kind = kindOf(freight, find(previous?.freight), reached);
  const replaced = (one: DeploymentRecord) => ({
    ...(kind === 'rollback' ? failed(one, 'rolledBack') : one),
    latest: false,
  });
  const committedAt =
    kind === 'change' ? oldestCommit(freight, known, reached) : undefined;
  const first = records.find(
    one => one.promotionId === entered.promotionId && one.origin !== origin,
  );
  const joined = (one: DeploymentRecord) =>
    one === first && one.kind !== 'rollback' && kind === 'change'
      ? { ...one, kind, committedAt: [one.committedAt, committedAt].sort()[0] }
      : one;
  return [
    ...records.map(one => (one === previous ? replaced(one) : joined(one))),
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

/** The deployments of a stage once the run of one has come so far. @public */
export function withProgress(
  records: DeploymentRecord[],
  promotionId: string,
  { live, verified, failure }: DeploymentProgress,
  now: string,
): DeploymentRecord[] {
  const own = recordsOf(records, promotionId);
  return records.map(record => {
    const next = own.includes(record) && live ? goneLive(record, now) : record;
    if (own.includes(record) && failure) {
      return failed(next, failure);
    }
    return verified &&
      own.some(({ origin }) => origin === next.origin) &&
      isUnrestored(next)
      ? { ...next, restoreTimeMs: between(next.at, now) }
      : next;
  });
}

/** One for each freight that the promotion brought. @public */
export function recordsOf(
  records: DeploymentRecord[],
  promotionId: string,
): DeploymentRecord[] {
  return records.filter(one => (one.partOf ?? one.promotionId) === promotionId);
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
 * Of what the stage has not had: a new image may come with a commit that was
 * delivered long ago. Without anything to compare with, only the newest commit
 * is surely new.
 */
function oldestCommit(freight: Freight, known: Freight[], reached?: Freight) {
  if (!reached) {
    return latestTime(commitsOf(freight));
  }
  const had = commitsOf(reached);
  const deliveredUpTo = (name: string) =>
    latestTime(had.filter(one => one.name === name)) ?? latestTime(had) ?? '';
  return known
    .filter(({ origin }) => origin === freight.origin)
    .filter(one => isNewer(one, reached) && !isNewer(one, freight))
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

function goneLive(record: DeploymentRecord, now: string): DeploymentRecord {
  const { committedAt, liveAt = now } = record;
  return {
    ...record,
    liveAt,
    // A commit from the future tells of a wrong clock, not of a quick delivery.
    leadTimeMs:
      committedAt && committedAt <= liveAt
        ? between(committedAt, liveAt)
        : undefined,
  };
}

function failed(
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

/** The clocks of replicas differ a little. */
function between(from: string, to: string): number {
  return Math.max(0, Date.parse(to) - Date.parse(from));
}
