import {
  findDeployingRelease,
  listOpenReleases,
  toMillis,
  FINDINGS,
  Incident,
  isProblem,
  ProblemEnd,
  targetHealth,
  Draft,
  StageFacts,
} from '@promotions/backstage-plugin-promotions-common/internal';

/*
 * An alarm is a problem that has been notified, and whose end has not been notified yet. It is
 * stored as an incident, whose `endedAt` is the time since which the problem has been absent.
 */

const MINUTE_MS = 60_000;
/** How long a problem must stay away before it counts as over. */
const QUIET_MS = { first: MINUTE_MS, afterRelapse: 30 * MINUTE_MS };
const RELAPSE_WITHIN_MS = 60 * MINUTE_MS;

/** A problem that has turned into one of these is not over. */
const SUCCESSORS: Record<ProblemEnd, ProblemEnd[]> = {
  recovery: [],
  probe: ['recovery'],
  release: ['recovery'],
  progress: ['release', 'recovery'],
  match: [],
  poll: [],
  resume: [],
};

const ENDS = Object.keys(SUCCESSORS) as ProblemEnd[];

/** A finding to notify, with the key of its incident. */
export type Occurrence = { finding: Draft; key: string };

/** Returns what ends the problem of a notification, unless it is news or a request. */
export function findProblemEnd(
  finding: Pick<Draft, 'kind' | 'tone'>,
): ProblemEnd | undefined {
  return (isProblem(finding) && FINDINGS[finding.kind].endsWith) || undefined;
}

export function listOpenAlarms(incidents: Incident[]): ProblemEnd[] {
  return ENDS.filter(end =>
    incidents.some(({ key }) => key === `alarm/${end}`),
  );
}

/** Opens the alarms of a stage, and resolves those whose problem is over. */
export function nextAlarms(
  {
    facts,
    findings,
    incidents: stored,
    now,
  }: { facts: StageFacts; findings: Draft[]; incidents: Incident[]; now: Date },
  occurrences: Occurrence[],
) {
  const at = now.toISOString();
  const find = (key: string) => stored.find(it => it.key === key);
  const create = (key: string): Incident => ({
    stage: facts.name,
    key,
    freight: [],
    startedAt: at,
  });
  // Do not notify a problem again while its alarm is open. The exception is unknown health:
  // it keeps an alarm open although the problem may have ended, so this may be a new one.
  const isUnsure = facts.health.some(
    it => it.downSince && targetHealth(it) === 'unknown',
  );
  const notify = occurrences.filter(
    ({ finding, key }) =>
      isUnsure ||
      !find(`alarm/${findProblemEnd(finding)}`)?.notified?.includes(key),
  );
  // Ignore a release that has only just started in this pass, so that it does not
  // hide the success of the previous one.
  const isSettled = listOpenReleases(facts).every(
    it => !it.run && it.since === at && !it.promotion?.retryOf,
  );

  const incidents: Incident[] = [];
  const resolved: Array<{ end: ProblemEnd; keys: string[] }> = [];
  const dueTimes: number[] = [];
  for (const end of ENDS) {
    const {
      endedAt = at,
      notified = [],
      ...alarm
    } = find(`alarm/${end}`) ?? create(`alarm/${end}`);
    const added = notify.filter(it => findProblemEnd(it.finding) === end);
    const keys = [...new Set([...notified, ...added.map(it => it.key)])];
    const last = find(`resolved/${end}`);
    const isRelapse =
      last &&
      toMillis(alarm.startedAt) - toMillis(last.startedAt) < RELAPSE_WITHIN_MS;
    const dueAt =
      toMillis(endedAt) + QUIET_MS[isRelapse ? 'afterRelapse' : 'first'];
    const isReleased =
      isSettled &&
      facts.runs.some(
        it => it.state === 'Succeeded' && it.finishedAt! > alarm.startedAt,
      );
    const isAway =
      keys.length > 0 &&
      !isPresent(end, facts, findings) &&
      (isReleased || !isHiddenByRelease(end, facts));
    if (isAway && (isReleased || dueAt <= now.getTime())) {
      resolved.push({ end, keys });
      incidents.push(create(`resolved/${end}`));
      continue;
    }
    if (keys.length > 0) {
      incidents.push({ ...alarm, notified: keys, ...(isAway && { endedAt }) });
    }
    incidents.push(...(last ? [last] : []));
    dueTimes.push(...(isAway ? [dueAt] : []));
  }
  return { notify, incidents, resolved, dueTimes };
}

function isPresent(
  end: ProblemEnd,
  facts: StageFacts,
  findings: Draft[],
): boolean {
  const { health, healthy } = facts;
  const ends = [end, ...SUCCESSORS[end]];
  return (
    findings.some(it => ends.some(each => each === findProblemEnd(it))) ||
    // Neither a rollout nor unknown health is a recovery.
    (ends.includes('recovery') &&
      (health.some(it => it.downSince && targetHealth(it) !== 'healthy') ||
        health.some(
          ({ diagnosis }) => diagnosis?.notApplied || diagnosis?.sourceError,
        ) ||
        healthy.some(type => !health.some(it => it.type === type))))
  );
}

/**
 * Whether a release in progress hides the problem's finding. The finding's absence
 * then does not mean that the problem is over, because the release may still fail.
 */
function isHiddenByRelease(end: ProblemEnd, facts: StageFacts): boolean {
  return end === 'release'
    ? listOpenReleases(facts).length > 0
    : (end === 'match' || end === 'probe') &&
        findDeployingRelease(facts) !== undefined;
}
