import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  isUnfinished,
  Wait,
  MissingFreightError,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { setTimeout as sleep } from 'node:timers/promises';
import { Waking } from '../planner/pass/wake';
import {
  PipelineChanges,
  RevisionConflictError,
  StoredSnapshot,
} from '../database/Store';
import { listStagesToProbe } from '../database/conditions/watchRevision';
import {
  administrationGates,
  EngineSnapshot,
  withRules,
  ReadOptions,
} from './administration/rules';
import { MAX_REFRESH_MS } from './InputRefresher';
import { Decide, planChange } from './planChange';
import { listActiveStages, withSetupChecked } from './setup';
import { startedPromotions } from './startedWork';
import { withTraces } from './traces';
import { LeaseRef } from './work/leaseRef';
import { wokenSteps } from './wokenSteps';
import { isEnding } from '../database/tables/promotions';
import { PipelineAccess } from './PipelineAccess';
import { TrainFence } from '../database/types';

/** Maximum number of attempts of a write that hits revision conflicts. */
const MAX_ATTEMPTS = 25;
const RETRY_JITTER_MS = 10;

const NEW_FREIGHT_MS = 2 * MAX_REFRESH_MS;

/** After this many reads of more freight, the next one reads all. */
const MAX_PARTIAL_READS = 5;

/**
 * Reads a pipeline with everything that decisions need. Rules must run on a
 * `partial` snapshot through {@link querySnapshot}.
 *
 * @throws NotFoundError if the pipeline does not exist or never had a valid
 * document
 */
export async function readSnapshot(
  access: PipelineAccess,
  pipelineId: string,
  options?: ReadOptions,
): Promise<EngineSnapshot> {
  const snapshot = await readSnapshotIfDeclared(access, pipelineId, options);
  if (!snapshot) {
    throw new NotFoundError(
      `Pipeline ${pipelineId} not found, or its document has never been valid.`,
    );
  }
  return snapshot;
}

/** Like {@link readSnapshot}, but returns undefined instead of throwing. */
export async function readSnapshotIfDeclared(
  access: PipelineAccess,
  pipelineId: string,
  options?: ReadOptions,
): Promise<EngineSnapshot | undefined> {
  const stored = await access.store.readSnapshot(pipelineId, {
    ...options,
    administrationGates: administrationGates(access),
  });
  return stored && withInputs(access, stored, options);
}

/** Reads partial snapshots in one transaction. Omits pipelines without a valid document. */
export async function readSnapshots(
  access: PipelineAccess,
  pipelineIds: string[],
): Promise<EngineSnapshot[]> {
  const options = { partial: true };
  const all = await access.store.readSnapshots(pipelineIds, {
    ...options,
    administrationGates: administrationGates(access),
  });
  return Promise.all(all.map(stored => withInputs(access, stored, options)));
}

async function withInputs(
  access: PipelineAccess,
  stored: StoredSnapshot,
  options: ReadOptions | undefined,
): Promise<EngineSnapshot> {
  const snapshot = {
    ...(await withRules(access, stored, access.now())),
    readings: access.readings?.(stored.pipelineId),
    readOptions: options,
  };
  const setupProblems = access.setup?.problemsOf(snapshot);
  return setupProblems ? { ...snapshot, setupProblems } : snapshot;
}

/**
 * Runs a query on a snapshot. If the query needs freight that the snapshot
 * omits, it runs again on a new snapshot that has it.
 *
 * @param query - must have no side effects
 */
export async function querySnapshot<T>(
  access: PipelineAccess,
  initial: EngineSnapshot,
  query: (snapshot: EngineSnapshot) => T | Promise<T>,
): Promise<T> {
  let snapshot = initial;
  for (let reads = 1; ; reads++) {
    try {
      return await query(snapshot);
    } catch (error) {
      if (!(error instanceof MissingFreightError) || !snapshot.gaps) {
        throw error;
      }
      const { pipelineId, readOptions, gaps } = snapshot;
      const { recent = 0, freight = [], revisions = [] } = error.need;
      snapshot = await readSnapshot(access, pipelineId, {
        ...readOptions,
        partial: reads < MAX_PARTIAL_READS,
        recent: Math.max(recent, gaps.recent),
        freight: [...(readOptions?.freight ?? []), ...freight],
        revisions: [...(readOptions?.revisions ?? []), ...revisions],
      });
    }
  }
}

/**
 * Runs a query on a partial snapshot. Returns undefined if the pipeline does
 * not exist or never had a valid document.
 */
export async function queryPipeline<T>(
  access: PipelineAccess,
  pipelineId: string,
  query: (snapshot: EngineSnapshot) => T | Promise<T>,
  options?: ReadOptions,
): Promise<T | undefined> {
  const snapshot = await readSnapshotIfDeclared(access, pipelineId, {
    partial: true,
    ...options,
  });
  return snapshot && querySnapshot(access, snapshot, query);
}

interface ChangeOptions extends ReadOptions {
  /** The lease of the writing worker. Nothing is written once it is lost. */
  holder?: LeaseRef;
  /** The train that the change is for. Nothing is written once it has another revision. */
  train?: TrainFence;
  /** Returns the result without writing anything. */
  dryRun?: boolean;
  /** A snapshot that the caller has just read, for the first attempt. */
  initial?: EngineSnapshot;
  /** A stage whose setup is checked again before the decision. */
  recheckSetup?: string;
}

/**
 * The only way to change a pipeline: reads a snapshot, computes the desired
 * one, plans the consequences, and writes the difference if the revision is
 * unchanged. On a conflict, it retries from a fresh snapshot.
 *
 * It never waits for git or a registry. If a promotion would start from an
 * outdated document or tag listing, a pass after the refresh starts it.
 *
 * @param decide - must be pure, because it may be called several times
 * @param options - the snapshot is `partial` by default
 * @throws LeaseLostError if the lease is lost
 */
export async function changePipeline<T>(
  access: PipelineAccess,
  pipelineId: string,
  decide: Decide<T>,
  {
    holder,
    train,
    dryRun,
    initial,
    recheckSetup,
    ...options
  }: ChangeOptions = {},
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    let stored =
      (attempt === 1 && initial) ||
      (await readSnapshot(access, pipelineId, { partial: true, ...options }));
    if (attempt === 1 && recheckSetup) {
      stored = await withSetupChecked(access.setup, stored, [recheckSetup], {
        again: true,
      });
    }
    const plan = (deferStarts: boolean) =>
      querySnapshot(access, stored, snapshot =>
        planChange(access, snapshot, decide, { deferStarts }),
      );
    let planned = await plan(false);
    const active = listActiveStages(planned.before, planned.after);
    const checked = await withSetupChecked(access.setup, stored, active);
    if (checked !== stored) {
      stored = checked;
      planned = await plan(false);
    }
    if (dryRun) {
      return planned.result;
    }
    const refreshing = refreshForStarts(access, planned);
    const { before, after, now, isEdited, pass, changes, started, result } =
      refreshing ? await plan(true) : planned;
    access.setup?.refresh(before, pass.awaitingSetup ?? []);
    let waking: Waking = pass;
    if (waitsForOthers(before.waits, changes)) {
      waking = { wakeAt: now.toISOString() };
    } else if (refreshing) {
      // In case this replica stops before the refresh has ended.
      const end = new Date(now.getTime() + MAX_REFRESH_MS).toISOString();
      waking = { wakeAt: [end, waking.wakeAt ?? end].sort()[0] };
    }
    const { wakeAt, restsUntil } = waking;
    // Skip the write if nothing changed. A worker's edit is written all the same,
    // because only the write tells it that it has lost its lease.
    const isUnchanged =
      Object.keys(changes).length === 0 && !(holder && isEdited);
    if (
      isUnchanged &&
      wakeAt === before.wakeAt &&
      restsUntil === before.restsUntil
    ) {
      return result;
    }
    try {
      const traced = await withTraces(access, pipelineId, changes);
      const stepsWoken = wokenSteps(changes);
      const forgeReports = access.forges?.reportsOf(after, changes);
      await access.store.applyChanges(
        pipelineId,
        before.revision,
        {
          ...traced,
          ...started,
          ...(stepsWoken.length > 0 && { stepsWoken }),
          ...(forgeReports && { forgeReports }),
          stagesWithFindings: after.archivedAt
            ? []
            : after.pipeline.stages.map(it => it.name),
          holder,
          train,
          trainsWoken: isUnchanged ? [] : listAffectedTrains(before, changes),
          wakeAt,
          restsUntil,
        },
        now,
      );
      countChanges(access, changes);
      if (forgeReports) {
        access.forges?.wake();
      }
      access.written(pipelineId, {
        wakeAt,
        checks: pass.asks,
        lookups: pass.questions,
        stagesToRead: pass.stagesToRead ?? [],
        snapshot: after,
        stagesToProbe: listStagesToProbe(changes),
        started: startedPromotions(changes).map(change => change.after),
        refreshing,
      });
      return result;
    } catch (error) {
      if (!(error instanceof RevisionConflictError)) {
        throw error;
      }
      access.telemetry?.count('conflicts');
      if (attempt >= MAX_ATTEMPTS) {
        throw new ConflictError(
          'Too many concurrent changes to the pipeline. Try again.',
          error,
        );
      }
      await pauseAfterConflict(attempt);
    }
  }
}

/**
 * Lists the trains to wake after a change. Includes the trains of changed promotions,
 * because an undo has no membership in a stage that belongs to another train.
 */
function listAffectedTrains(
  before: EngineSnapshot,
  { promotions = [], trainMembers = [] }: PipelineChanges,
): string[] {
  const records = [
    ...(before.trainMembers ?? []),
    ...[...trainMembers, ...promotions].map(it => it.after),
  ];
  return [...new Set(records.flatMap(it => it?.trainId ?? []))];
}

/** Starts to reread the outdated inputs of the promotions that would start. */
function refreshForStarts(
  { refresher }: PipelineAccess,
  { before, changes, now }: Awaited<ReturnType<typeof planChange>>,
) {
  const ids = startedPromotions(changes).flatMap(({ after }) => after.freight);
  // Reread the registries in case a tag has been moved or deleted. That is not needed
  // for freight that was found there a moment ago.
  const registries = before.freight.some(
    ({ id, createdAt }) =>
      ids.includes(id) &&
      now.getTime() - Date.parse(createdAt) > NEW_FREIGHT_MS,
  );
  return ids.length > 0
    ? refresher?.refresh(before.summary, { registries })
    : undefined;
}

/** Adds jitter, so that the writers that lost do not collide again. */
export function pauseAfterConflict(attempt: number): Promise<void> {
  return sleep(Math.random() * RETRY_JITTER_MS * attempt);
}

/**
 * Whether the pipeline starts a new wait on another pipeline. That wait may
 * have been satisfied between the read and the write, when there was no waiter
 * to wake, so the pipeline is evaluated once more.
 */
function waitsForOthers(
  before: readonly Wait[],
  { waits = [] }: PipelineChanges,
): boolean {
  return waits.some(
    ({ after }) =>
      after !== undefined &&
      after.kind !== 'approval' &&
      !before.some(({ kind, key }) => kind === after.kind && key === after.key),
  );
}

function countChanges(
  { telemetry }: PipelineAccess,
  { promotions = [], tasks = [], appended }: PipelineChanges,
): void {
  for (const { after } of promotions.filter(isEnding)) {
    if (after) {
      telemetry?.count('ended', { phase: after.phase });
    }
  }
  for (const { before, after } of tasks) {
    if (after && !isUnfinished(after) && before && isUnfinished(before)) {
      telemetry?.count('tasks', { state: after.state });
    }
  }
  const settled = appended?.events.length ?? 0;
  telemetry?.count('events', { outcome: 'settled' }, settled);
}
