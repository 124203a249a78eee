import {
  findBlocker,
  listReleases,
  readStageRecords,
  StageRecords,
  toInstant,
  ACTIONS,
  fillIn,
  PipelineSnapshot,
  stallOf,
  isArtifactWait,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Requirement,
  Stage,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { Watched } from '../watched';
import { findLongestGrace, isObservedSince } from './gracePeriod';
import {
  activityOf,
  isDeploying,
  milestoneOf,
  TrackedRelease,
} from './stalled';
import { describeStall } from '../../findings/causes';

/** Requirements that wait for another system, and so notify nobody themselves. */
const EXTERNAL_KINDS = ['check', 'condition', 'expression'];

/** Steps advance without a pass, so a pass must poll for the end of their stall. */
const STALLED_STEP_POLL_MS = 30_000;

const BLOCKED_ROLLBACK_DEADLINE_MS = 60_000;

type Tracked = Pick<StageRun, 'progress' | 'problem'>;

interface Assessment extends Pick<StageRun, 'problem'> {
  /** When the problem may begin or end without any other change. */
  recheckAtMs?: number;
}

/**
 * Records the progress of each release in progress, and whether it is unhealthy
 * or stalled. Findings and the progress rule read the result.
 *
 * @param earlier - `runs` are those at the start of the pass
 */
export function planProblems<S extends PipelineSnapshot>(
  snapshot: S,
  earlier: { runs: readonly StageRun[]; watched: readonly Watched[] },
  now: Date,
): { snapshot: S; recheckAt: string[] } {
  const { releaseDefaults, pipeline } = snapshot;
  if (!releaseDefaults) {
    return { snapshot, recheckAt: [] };
  }
  const tracked = new Map<string, Tracked>();
  const recheckAt: string[] = [];
  for (const stage of pipeline.stages) {
    const deadline = stage.progressDeadline ?? releaseDefaults.progressDeadline;
    const records = readStageRecords(snapshot, stage);
    const releases = selectTracked(records, stage, earlier.watched);
    for (const stored of releases) {
      const progress = progressOf(snapshot, stored, earlier.runs, now);
      const release = { ...stored, progress };
      // A running promotion is about to replace a run, unless it waits for a merge.
      const isReplaced =
        release.run && !releases[0].run && !releases[0].pullRequests.length;
      const results = [
        assessHealth(records, release, now.getTime()),
        isReplaced
          ? {}
          : (assessBlocker(records, release, now) ??
            assessStall(
              snapshot,
              release,
              deadlineOf(release, deadline),
              now.getTime(),
            )),
      ];
      const [unhealthy, stall] = results.map(result => result.problem);
      const problem = unhealthy ? { ...unhealthy, stall } : stall;
      recheckAt.push(
        ...results.flatMap(({ recheckAtMs: at }) => (at ? toInstant(at) : [])),
      );
      const runs = records.runs.filter(it =>
        release.subject.freight.includes(it.freight),
      );
      for (const { id } of release.run ? runs : [release.promotion!]) {
        tracked.set(id, { progress, problem });
      }
    }
  }
  const promotions = withTracked(snapshot.promotions, tracked);
  const runs = withTracked(snapshot.runs, tracked);
  const isSame = promotions === snapshot.promotions && runs === snapshot.runs;
  return {
    snapshot: isSame ? snapshot : { ...snapshot, promotions, runs },
    recheckAt,
  };
}

function selectTracked(
  records: StageRecords,
  stage: Stage,
  watched: readonly Watched[],
): TrackedRelease[] {
  const isBusy = records.promotions.some(({ phase }) => phase === 'Running');
  return listReleases(records).flatMap(release => {
    const obstacle =
      release.state === 'pending' &&
      !isBusy &&
      !release.promotion?.request?.awaitsTurn
        ? findObstacle(stage, release.subject.freight, watched)
        : undefined;
    return release.state === 'open' || obstacle
      ? { ...release, stage, obstacle }
      : [];
  });
}

/** Returns nothing while the request also waits for a person, a time or a stage. */
function findObstacle(
  { name }: Stage,
  freight: string[],
  watched: readonly Watched[],
) {
  const open = watched
    .filter(it => it.stage.name === name && freight.includes(it.freight.id))
    .flatMap(({ decision }) => decision.requirements.filter(isOpen));
  // For a check that has not answered, `until` is only the time at which it gives up.
  const hasKnownEnd = ({ kind, until, details }: Requirement) =>
    until && (kind !== 'check' || details?.answer);
  return open.every(
    it =>
      (EXTERNAL_KINDS.includes(it.kind) || isArtifactWait(it)) &&
      !it.details?.awaitsTrain &&
      !hasKnownEnd(it),
  )
    ? open.at(0)
    : undefined;
}

/**
 * Shortens the deadline of a rollback that waits for another system, because the
 * bad version keeps running in the meantime.
 */
function deadlineOf(release: TrackedRelease, ofStage: number): number {
  return release.isRollback && release.obstacle
    ? Math.min(ofStage, BLOCKED_ROLLBACK_DEADLINE_MS)
    : ofStage;
}

function progressOf(
  snapshot: PipelineSnapshot,
  release: TrackedRelease,
  before: readonly StageRun[],
  now: Date,
): StageRun['progress'] {
  const milestone = milestoneOf(snapshot, release);
  const hasResumed = before.some(
    ({ id, state }) => id === release.run?.id && state !== 'Progressing',
  );
  return hasResumed || milestone !== (release.progress?.milestone ?? '')
    ? { at: now.toISOString(), milestone }
    : release.progress;
}

function assessHealth(
  records: StageRecords,
  release: TrackedRelease,
  nowMs: number,
): Assessment {
  const loss = findLongestGrace(records, release.stage, release);
  const open = release.problem?.kind === 'unhealthy' && release.problem;
  if (!loss) {
    // A check that has become `Unknown` since has not recovered.
    const isUnresolved =
      open &&
      records.health.some(
        it => it.status === 'Unknown' && it.lastTransitionAt >= open.since,
      );
    return isUnresolved ? { problem: open } : {};
  }
  const { type, target, message, reason } = loss.condition;
  const dueAt = loss.sinceMs + (records.gracePeriod ?? 0);
  // The incident continues when another target or phase restarts the period.
  if (!open && (dueAt > nowMs || !isObservedSince(loss.condition, dueAt))) {
    return dueAt > nowMs ? { recheckAtMs: dueAt } : {};
  }
  const detail = message ?? reason ?? `${type} is False`;
  return {
    problem: {
      kind: 'unhealthy',
      since: open ? open.since : toInstant(dueAt),
      message: target ? `${target}: ${detail}` : detail,
    },
  };
}

/** A release that is known to be blocked does not wait for its deadline. */
function assessBlocker(
  records: StageRecords,
  release: TrackedRelease,
  now: Date,
): Assessment | undefined {
  const message = findBlocker(records, release);
  const { since = now.toISOString() } = stallOf(release.problem) ?? {};
  return message
    ? {
        problem: {
          kind: 'stalled',
          since,
          message,
          advice: ACTIONS.fixBlocker,
        },
      }
    : undefined;
}

function assessStall(
  snapshot: PipelineSnapshot,
  release: TrackedRelease,
  deadline: number,
  nowMs: number,
): Assessment {
  const { advancedAtMs, wait } = activityOf(snapshot, release);
  const dueAt = advancedAtMs + deadline;
  if (dueAt > nowMs) {
    return { recheckAtMs: dueAt };
  }
  // Fixed intervals, so that a pass without changes writes nothing.
  const every = wait ? Math.min(deadline, STALLED_STEP_POLL_MS) : deadline;
  const next = nowMs + every - ((nowMs - dueAt) % every);
  return {
    ...(!isDeploying(release) && !release.obstacle && { recheckAtMs: next }),
    problem: wait && {
      kind: 'stalled',
      since: toInstant(dueAt),
      ...describeStall(deadline, wait.message),
      advice: fillIn(ACTIONS[wait.check], {
        stage: release.stage.name,
        who: 'an administrator',
      }),
      check: wait.check,
    },
  };
}

/** Clears the fields of all other records. Returns the same list if none changes. */
function withTracked<T extends Tracked & { id: string }>(
  records: T[],
  tracked: ReadonlyMap<string, Tracked>,
): T[] {
  const updated = records.map(record => {
    if (!record.progress && !record.problem && !tracked.has(record.id)) {
      return record;
    }
    const { progress: oldProgress, problem: oldProblem, ...rest } = record;
    const { progress, problem } = tracked.get(record.id) ?? {};
    return JSON.stringify([oldProgress, oldProblem]) ===
      JSON.stringify([progress, problem])
      ? record
      : ({
          ...rest,
          ...(progress && { progress }),
          ...(problem && { problem }),
        } as T);
  });
  return updated.some((record, n) => record !== records[n]) ? updated : records;
}
