import {
  ChangeLogEntry,
  Promotion,
  StageTask,
  StepRecord,
} from '@promotions/backstage-plugin-promotions-common';
import {
  freightVersions,
  isUnfinished,
  stepChangeRequests,
  TimelineData,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { toFreight } from '../freight/freight';
import { getPromotion } from '../promotions/promotions';
import { keyIn } from '../sql/dialect';
import { fromJson, toMillis } from '../sql/rows';
import { getTask } from '../stageRuns/tasks';
import { PipelineChanges, WorkRef } from '../types';
import { addEntries, getEntries, updateEntry } from './entries';
import { namesOf } from './pipelines';
import {
  blockedMerges,
  clearanceOf,
  distinct,
  interruptedCommits,
  ownCommits,
  ownWrites,
  stepApprovers,
} from './writes';
import { PipelineRow } from '../tables/pipelines';
import { isEnding } from '../tables/promotions';

/** A promotion or task, with the environment that was recorded for it. */
export type LoggedWork = { steps: StepRecord[]; environment?: string } & (
  { promotion: Promotion } | { task: StageTask }
);

/** Records the promotions and tasks that the changes finish. */
export async function recordFinishedWork(
  tx: Knex,
  pipelineId: string,
  { promotions = [], tasks = [] }: PipelineChanges,
  now: Date,
): Promise<void> {
  for (const { after } of promotions.filter(isEnding)) {
    if (after?.startedAt || after?.phase === 'Succeeded') {
      const ref = { kind: 'promotion', id: after.id } as const;
      await recordWork(tx, pipelineId, ref, now);
    }
  }
  for (const { before, after } of tasks) {
    if (before && after && isUnfinished(before) && !isUnfinished(after)) {
      await recordWork(tx, pipelineId, { kind: 'task', id: after.id }, now);
    }
  }
}

/**
 * Adds or updates the entry of a promotion or task, if it has written.
 *
 * @param hasWritten - set after a write that step records do not show, such as
 * an HTTP request to a host of the environment
 */
export async function recordWork(
  tx: Knex,
  pipelineId: string,
  ref: WorkRef,
  now: Date,
  hasWritten = false,
): Promise<void> {
  const names = namesOf(await lockPipeline(tx, pipelineId));
  const work = await readWork(tx, ref);
  if (work) {
    await saveWork(tx, work, { ...names, at: now.toISOString() }, hasWritten);
  }
}

/** Serializes the updates of a pipeline's entries. */
export async function lockPipeline(tx: Knex, id: string) {
  const [row] = await tx<PipelineRow>('pipelines')
    .where({ id })
    .forUpdate()
    .select('id', 'name', 'entity_ref', 'entity');
  return row;
}

export async function readWork(
  tx: Knex,
  { kind, id }: WorkRef,
): Promise<LoggedWork | undefined> {
  if (kind === 'promotion') {
    const found = await getPromotion(tx, id);
    return found && { ...found, environment: found.promotion.environment };
  }
  const found = await getTask(tx, id);
  if (!found) {
    return undefined;
  }
  const run = await tx('stage_runs')
    .where({ id: found.task.runId })
    .first('environment');
  return { ...found, environment: run?.environment ?? undefined };
}

/** @param initial - the fields of a new entry. An existing entry keeps its own. */
export async function saveWork(
  tx: Knex,
  work: LoggedWork,
  initial: ReturnType<typeof namesOf> & Pick<ChangeLogEntry, 'at' | 'unknown'>,
  hasWritten = false,
): Promise<void> {
  const { steps } = work;
  const { id, stage, freight, message } =
    'task' in work ? work.task : work.promotion;
  const [existing] = await getEntries(tx, [id]);
  const outcome = outcomeOf(work);
  const interrupted = outcome === 'Running' ? [] : interruptedCommits(steps);
  const isCertain = existing !== undefined || hasWritten || showsWrite(work);
  const isPossible =
    interrupted.length > 0 ||
    (!isCertain &&
      'promotion' in work &&
      work.promotion.desiredState === 'Unknown');
  if (!isCertain && !isPossible) {
    return;
  }
  const { pipelineId } = initial;
  const entry: Omit<ChangeLogEntry, 'outcome'> = existing ?? {
    ...initial,
    id,
    kind: 'task' in work ? 'task' : 'promotion',
    environments: [work.environment ?? stage],
    stage,
    versions: await versionsOf(tx, pipelineId, [freight].flat()),
    ...('task' in work
      ? await taskRequest(tx, pipelineId, work.task)
      : promotionRequest(work.promotion)),
  };
  // Earlier results are kept, because a repeated task resets its steps.
  const { commits = [], changeRequests = [], approvals = [] } = entry;
  const merges = blockedMerges(steps);
  const updated: ChangeLogEntry = {
    ...entry,
    ...(merges.length > 0 && { blockedMerges: merges }),
    ...('promotion' in work &&
      stepChangeRequests(steps).length > 0 && {
        overrides: distinct([
          ...(entry.overrides ?? []),
          ...(await overridesSinceStart(tx, work.promotion)),
        ]),
      }),
    commits: distinct(
      [...commits, ...interrupted, ...ownCommits(steps)],
      c => c.commit,
    ),
    changeRequests: distinct([...changeRequests, ...stepChangeRequests(steps)]),
    approvals: distinct([...approvals, ...stepApprovers(steps)]),
    outcome,
    message: message || undefined,
    ...(isPossible && {
      unknown: distinct([...(entry.unknown ?? []), 'write']),
    }),
  };
  await (existing ? updateEntry(tx, updated) : addEntries(tx, [updated]));
}

function showsWrite(work: LoggedWork): boolean {
  const { phase, wroteToEnvironment, retryOf }: Partial<Promotion> =
    'promotion' in work ? work.promotion : {};
  return (
    ownWrites(work.steps).length > 0 ||
    phase === 'Succeeded' ||
    // Ignore the flag on a retry, which inherits it from the promotion whose steps it reuses.
    (wroteToEnvironment === true && retryOf === undefined)
  );
}

function outcomeOf(work: LoggedWork): ChangeLogEntry['outcome'] {
  if ('promotion' in work) {
    const { phase } = work.promotion;
    return phase === 'Pending' ? 'Running' : phase;
  }
  const { state } = work.task;
  if (state === 'Succeeded' || state === 'Failed') {
    return state;
  }
  return isUnfinished(work.task) ? 'Running' : 'Aborted';
}

function promotionRequest(promotion: Promotion) {
  const {
    requestedBy,
    reason,
    decision,
    trainId: id,
    trainTitle: title = '',
  } = promotion;
  return {
    actor: requestedBy,
    reason,
    train: id ? { id, title } : undefined,
    ...clearanceOf(decision),
  };
}

/** Returns the overrides that let a promotion merge, which its decision predates. */
async function overridesSinceStart(tx: Knex, promotion: Promotion) {
  const {
    pipelineId,
    stage,
    freight,
    createdAt,
    startedAt = createdAt,
  } = promotion;
  const rows = await tx('timeline')
    .where({ pipeline_id: pipelineId, stage, kind: 'gate.overridden' })
    .where('at', '>=', toMillis(startedAt))
    .whereIn('freight_id', freight)
    .select('actor', 'data');
  return rows.flatMap(({ actor: by, data }) => {
    const { gates, reason } = fromJson<TimelineData['gate.overridden']>(data);
    return gates.map(gate => ({ gate, by, reason }));
  });
}

/** A task runs on behalf of its promotion, or of the user who reran it. */
async function taskRequest(
  tx: Knex,
  pipelineId: string,
  { name, stage, promotionId, runId, round }: StageTask,
): Promise<Partial<ChangeLogEntry>> {
  const [promotion] = await getEntries(tx, promotionId ? [promotionId] : []);
  const { actor, approvals, overrides } = promotion ?? {};
  if (round === 1) {
    return { name, actor, approvals, overrides };
  }
  const reruns = await tx('timeline')
    .where({ pipeline_id: pipelineId, stage, kind: 'run.rerun' })
    .select('actor', 'data');
  for (const row of reruns) {
    const data = fromJson<TimelineData['run.rerun']>(row.data);
    if (data.run === runId && data.round === round) {
      return {
        name,
        actor: row.actor,
        approvals,
        overrides,
        ...data.allowedBy,
      };
    }
  }
  return { name, approvals, overrides };
}

async function versionsOf(tx: Knex, pipelineId: string, ids: string[]) {
  const rows = await tx('freight')
    .where({ pipeline_id: pipelineId })
    .where(keyIn(tx, 'id', ids))
    .orderBy('origin');
  return freightVersions(rows.map(toFreight));
}
