import { ConflictError, NotFoundError } from '@backstage/errors';
import {
  isUnfinished,
  Pass,
  PipelineSnapshot,
  planPass,
  Wait,
  Waking,
  withMissingPlans,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { setTimeout as sleep } from 'node:timers/promises';
import { ulid } from 'ulid';
import { changesBetween, isEnding } from '../database/snapshots/difference';
import {
  PipelineChanges,
  RevisionConflictError,
  Store,
} from '../database/Store';
import { stagesWithVersionChanges } from '../database/conditions/watchRevision';
import { Telemetry } from '../lib/telemetry/Telemetry';
import {
  administrationGates,
  EngineSnapshot,
  RulesAccess,
  withRules,
} from './administration/rules';
import { startedWork } from './startedWork';
import { withTraces } from './traces';
import { Holder } from './work/holder';
import { ForgeReports } from '../database/forges/reports';
import { wokenSteps } from './wokenSteps';

export type { EngineSnapshot } from './administration/rules';

/**
 * What a write has planned, for whoever is to carry it out. What is due now was
 * put into the queue by the write itself.
 */
export interface Planned extends Pick<Pass, 'wakeAt' | 'asks' | 'questions'> {
  /** As the pipeline reads now. */
  snapshot: PipelineSnapshot;
  /** Stages whose conditions may now be about another version. */
  stagesToProbe: string[];
}

/** What the engine needs to read and write one pipeline. */
export interface PipelineAccess extends RulesAccess {
  store: Store;
  /** Absent where no forge is told of deployments. */
  forges?: {
    reportsOf(
      after: PipelineSnapshot,
      changes: PipelineChanges,
    ): ForgeReports | undefined;
    wake(): void;
  };
  now: () => Date;
  /** Told what happens; left out, nobody is. */
  telemetry?: Pick<Telemetry, 'count' | 'timed' | 'traceOf'>;
  /** How many conditions may be reported for one stage; default: 200. */
  conditionsPerStage?: number;
  /** Called after every write. */
  written(pipelineId: string, planned: Planned): void;
  /** What repositories have answered about the pipeline; left out, nothing. */
  histories?(pipelineId: string): PipelineSnapshot['histories'];
}

/** How often a write that lost a race is decided again before giving up. */
const MAX_TRIES = 25;
const RETRY_SPREAD_MS = 10;

/** What of a pipeline is read, however much it has. */
interface ReadOptions {
  freightLimit?: number;
  /** Ids or aliases of freight that is read in any case. */
  freight?: string[];
  /** Nothing is decided from it that is written. */
  toShow?: boolean;
  /** Reads `left` even if no report waits to be matched. */
  withLeft?: boolean;
}

/**
 * Reads the pipeline as decisions need it.
 *
 * @throws NotFoundError when there is no such pipeline, or it never had a good document
 */
export async function readSnapshot(
  access: PipelineAccess,
  pipelineId: string,
  options?: ReadOptions,
): Promise<EngineSnapshot> {
  const snapshot = await readSnapshotIfDeclared(access, pipelineId, options);
  if (!snapshot) {
    throw new NotFoundError(
      `There is no pipeline ${pipelineId}, or its document has never been valid.`,
    );
  }
  return snapshot;
}

/** As {@link readSnapshot}; undefined where that throws. */
export async function readSnapshotIfDeclared(
  access: PipelineAccess,
  pipelineId: string,
  options?: ReadOptions,
): Promise<EngineSnapshot | undefined> {
  const stored = await access.store.readSnapshot(pipelineId, {
    ...options,
    administrationGates: administrationGates(access),
  });
  return (
    stored && {
      ...(await withRules(access, stored, access.now())),
      histories: access.histories?.(pipelineId),
    }
  );
}

/** What a change decides. */
export interface Change<T> {
  /** The pipeline as it is to be; left out: as it is. */
  next?: EngineSnapshot;
  /** What to tell the caller. */
  result: T;
}

/**
 * The one way in which a pipeline changes: read a snapshot, decide purely what
 * it is to be, plan what follows from that, and write the difference, guarded by
 * the revision that was read. A write that lost a race is decided anew from a
 * fresh snapshot.
 *
 * @param decide - must be pure: it may be called several times
 * @param options - `holder` is the worker that writes: nothing is written once
 * somebody else holds its work
 * @throws LeaseLostError see `holder`
 */
export async function changePipeline<T>(
  access: PipelineAccess,
  pipelineId: string,
  decide: (
    snapshot: EngineSnapshot,
    now: Date,
  ) => Change<T> | Promise<Change<T>>,
  { holder, ...options }: ReadOptions & { holder?: Holder } = {},
): Promise<T> {
  for (let attempt = 1; ; attempt++) {
    const before = await readSnapshot(access, pipelineId, options);
    // Reading may have waited for the catalog: what is decided is for when it
    // is known, so that nothing which has expired meanwhile counts.
    const now = access.now();
    // During a rolling upgrade, old replicas store approvals without a plan.
    const bound = withMissingPlans(before);
    const { next = bound, result } = await decide(bound, now);
    const pass =
      before.summary.state === 'Archived'
        ? undefined
        : await planWithFreeAliases(access, next, now);
    const after = pass ? { ...pass.snapshot, waits: pass.waits } : next;
    const changes = changesBetween(before, after);
    const { wakeAt, restsUntil }: Waking = waitsForOthers(before.waits, changes)
      ? { wakeAt: now.toISOString() }
      : pass ?? { wakeAt: null };
    // Who holds no work any more is told so, whatever it wanted to write.
    const isNothing =
      Object.keys(changes).length === 0 && !(holder && next !== before);
    if (
      isNothing &&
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
          ...startedWork(after, changes),
          ...(stepsWoken.length > 0 && { stepsWoken }),
          ...(forgeReports && { forgeReports }),
          holder,
          wakeAt,
          restsUntil,
        },
        now,
      );
      countChanges(access, changes);
      if (forgeReports) {
        access.forges?.wake();
      }
      const { asks = [], questions = [] } = pass ?? {};
      access.written(pipelineId, {
        wakeAt,
        asks,
        questions,
        snapshot: after,
        stagesToProbe: stagesWithVersionChanges(changes),
      });
      return result;
    } catch (error) {
      if (!(error instanceof RevisionConflictError)) {
        throw error;
      }
      access.telemetry?.count('conflicts');
      if (attempt >= MAX_TRIES) {
        throw new ConflictError(
          'The pipeline is being changed by too many requests at once. Try again.',
          error,
        );
      }
      // Those who lost the race to one writer do not all run against each
      // other again at once.
      await sleep(Math.random() * RETRY_SPREAD_MS * attempt);
    }
  }
}

/**
 * The pass, with aliases for freight of events that nothing has: of freight
 * that is too old to be in the snapshot, only the store knows.
 */
async function planWithFreeAliases(
  { store }: PipelineAccess,
  snapshot: EngineSnapshot,
  now: Date,
): Promise<Pass<EngineSnapshot>> {
  const takenAliases = new Set<string>();
  for (;;) {
    const pass = planPass({ snapshot, now, newId: ulid, takenAliases });
    const aliases = pass.changes.freightCreated.map(({ alias }) => alias);
    if (aliases.length === 0) {
      return pass;
    }
    const before = takenAliases.size;
    const { pipelineId } = snapshot;
    const taken = await store.takenFreightNames(pipelineId, aliases);
    taken.forEach(name => takenAliases.add(name));
    if (takenAliases.size === before) {
      return pass;
    }
  }
}

/**
 * Whether it begins to wait for something of others that it has not waited for
 * before. That may have come free between the reading and the writing, when
 * nobody knew whom to tell, so that the pipeline is looked at once more.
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
