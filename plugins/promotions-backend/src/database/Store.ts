import { DatabaseService } from '@backstage/backend-plugin-api';
import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  Environments,
  noEnvironments,
} from '../outbound/environments/Environments';
import * as archive from './history/archive';
import * as asked from './events/senderPolls';
import * as changes from './snapshots/changes';
import * as conditions from './conditions/conditions';
import { Database } from './database';
import * as declared from './pipelines/declared';
import * as documents from './pipelines/documents';
import * as environments from './administration/environments';
import { isLostRace, isUniqueViolation } from './sql/errors';
import * as events from './events/events';
import * as freezes from './administration/freezes';
import * as freight from './freight/freight';
import { placeStoredFreight } from './freight/freightOrder';
import * as jobs from './scheduling/jobs';
import { readLag } from './scheduling/lag';
import * as leases from './leases/leases';
import { readMade } from './made';
import * as outbox from './outbox/outbox';
import { getOverride } from './gates/overrides';
import { changePinnedInputs } from './promotions/pinnedInputs';
import { wakePipelines } from './pipelines/pipelineLinks';
import { RuleChange } from './pipelines/pipelineStages';
import * as pipelines from './pipelines/pipelines';
import { listFreightWithoutPlans } from './gates/planParts';
import * as policies from './administration/policies';
import * as probes from './conditions/probes';
import { saveLeftOutside } from './promotions/promotedRevisions';
import * as promotions from './promotions/promotions';
import { readFollowed } from './promotions/releases';
import { inBatches, toMillis } from './sql/rows';
import * as runs from './stageRuns/runs';
import {
  SnapshotOptions,
  readDecidedRow,
  readSnapshot,
  readWatched,
} from './snapshots/snapshot';
import { KeptSnapshots } from './snapshots/SnapshotCache';
import { listStageNames } from './pipelines/stageNames';
import { listHealthChecks } from './stageRuns/stays';
import * as stepLogs from './promotions/stepLogs';
import * as subscriptions from './freight/subscriptions';
import { listPipelinesWithUnboundTasks } from './stageRuns/taskAuthorizations';
import * as tasks from './stageRuns/tasks';
import { listTimeline } from './history/timeline';
import { listConditionTransitions } from './conditions/transitions';
import {
  Enqueue,
  NewLogLine,
  PipelineChanges,
  StoredSnapshot,
  TellStage,
  WorkRef,
} from './types';
import { listWaits } from './gates/waits';
import { readWorkFacts } from './promotions/workFacts';

export * from './types';

/**
 * Of replicas that make the same pipeline at once one makes it and the rest
 * update it; of those that wait in a circle one is sent away to come again.
 */
const MAX_TRIES = 5;

/** Of so many pipelines the history is looked at by one call. */
const PIPELINES_AT_ONCE = 100;

/** How much is read and kept. @internal */
export interface StoreLimits extends stepLogs.LogLimits {
  /** Freight that a snapshot has, where nobody asks for less. */
  freight: number;
}

const DEFAULT_LIMITS: StoreLimits = {
  ...stepLogs.DEFAULT_LOG_LIMITS,
  freight: 5_000,
};

type Query<Args extends unknown[], Result> = (
  tx: Knex,
  ...args: Args
) => Promise<Result>;

/**
 * Binds each query of this folder to the kind of transaction that it needs. The
 * queries define and document their own parameters and results.
 *
 * Timestamps are returned as ISO 8601 in UTC with milliseconds. Cursors are
 * opaque: one from another list throws `InputError`, as does a value that the
 * database cannot store, such as a name with a NUL character.
 *
 * @internal
 */
export class Store {
  readonly #snapshots = new KeptSnapshots();

  private constructor(
    /** For the stores that read across all pipelines. */
    readonly database: Database,
    private readonly limits: StoreLimits,
    private readonly readEnvironments: () => Promise<Environments>,
  ) {}

  /**
   * Connects, and brings the schema up to date.
   *
   * @param options - `enqueue` wakes what a transaction has made due; without
   * it that is found only by whoever looks
   */
  static async create(options: {
    database: DatabaseService;
    enqueue?: Enqueue;
    limits?: StoreLimits;
    environments?: () => Promise<Environments>;
  }): Promise<Store> {
    return new Store(
      await Database.connect(options),
      options.limits ?? DEFAULT_LIMITS,
      options.environments ?? noEnvironments,
    );
  }

  // Pipelines
  savePipelineDocument = this.writeWithRetry(documents.savePipelineDocument);
  listReadings = this.single(documents.listReadings);
  noteRead = this.single(documents.noteRead);
  archivePipelines = this.writeWithRetry(documents.archivePipelines);
  listPipelineEntities = this.single(pipelines.listPipelineEntities);
  getPipeline = this.single(pipelines.getPipeline);
  openPipeline = this.single(pipelines.openPipeline);
  getPipelineDocument = this.single(pipelines.getPipelineDocument);
  listPipelines = this.single(pipelines.listPipelines);
  listStageNames = this.single(listStageNames);
  restPipelines = this.single(conditions.restPipelines);
  duePipelines = this.single(pipelines.duePipelines);
  nextWakeAt = this.single(pipelines.nextWakeAt);
  wakePipelines = this.writeWithRetry(wakePipelines);
  readWatched = this.read(readWatched);
  listFreightWithoutPlans = this.single(listFreightWithoutPlans);
  listPipelinesWithUnboundTasks = this.single(listPipelinesWithUnboundTasks);

  // Freight
  getFreight = this.read(freight.getFreight);
  takenFreightNames = this.single(freight.takenNames);
  placeFreight = this.single(placeStoredFreight);
  listFreight = this.read(freight.listFreight);
  listFreightIds = this.single(freight.listFreightIds);
  countFreight = this.single(freight.countFreight);
  readSubscriptions = this.single(subscriptions.readSubscriptions);
  saveSubscription = this.single(subscriptions.saveSubscription);

  // Promotions, runs and tasks
  getPromotion = this.single(promotions.getPromotion);
  findPromotionByIdempotencyKey = this.single(promotions.findByIdempotencyKey);
  listPromotions = this.single(promotions.listPromotions);
  readFollowed = this.single(readFollowed);
  readMade = this.single(readMade);
  countOpenPromotions = this.single(promotions.countOpenPromotions);
  getRun = this.read(runs.getRun);
  listRuns = this.single(runs.listRuns);
  getTask = this.read(tasks.getTask);
  listTasks = this.single(tasks.listTasks);

  // Work and its leases
  claimableWork = this.single(leases.claimableWork);
  nextWorkAt = this.single(leases.nextWorkAt);
  claimWork = this.single(leases.claimWork);
  extendLease = this.single(leases.extendLease);
  releaseWork = this.write(leases.releaseWork);
  readWorkFacts = this.single(readWorkFacts);
  changePinnedInputs = this.write(changePinnedInputs);
  markWroteToEnvironment = this.single(promotions.markWroteToEnvironment);
  saveLeftOutside = this.write(saveLeftOutside);
  listLog = this.single(stepLogs.listLog);

  // Deployment events
  findDeclared = this.single(declared.findDeclared);
  readDeclared = this.single(declared.readDeclared);
  entitiesOfDocuments = this.single(declared.entitiesOfDocuments);
  knownEvents = this.single(events.knownEvents);
  takeEvents = this.writeWithRetry(events.takeEvents);
  readReported = this.single(asked.readReported);
  noteAsked = this.single(asked.noteAsked);
  readAsked = this.single(asked.readAsked);

  // Probes and conditions
  claimProbes = this.single(probes.claimProbes);
  settleProbes = this.single(probes.settleProbes);
  makeProbesDue = this.single(probes.makeProbesDue);
  forgetProbes = this.single(probes.forgetProbes);
  extendConditions = this.single(conditions.extendConditions);
  listHealthChecks = this.single(listHealthChecks);
  listConditionTransitions = this.single(listConditionTransitions);

  // Outbox and history
  claimOutbox = this.write(outbox.claimOutbox);
  noteReached = this.single(outbox.noteReached);
  settleOutbox = this.single(outbox.settleOutbox);
  deferOutbox = this.single(outbox.deferOutbox);
  listTimeline = this.single(listTimeline);
  deleteArchived = this.single(archive.deleteArchived);
  listArchive = this.read(archive.listArchive);
  readLag = this.read(readLag);

  // Scheduled jobs
  noteRunning = this.single(jobs.noteRunning);
  listRunning = this.single(jobs.listRunning);
  forgetRunning = this.single(jobs.forgetRunning);

  // Administration
  getOverride = this.single(getOverride);
  listWaits = this.single(listWaits);
  listPolicies = this.single(policies.listPolicies);
  getPolicy = this.single(policies.getPolicy);
  createPolicy = this.writeRule(policies.createPolicy);
  updatePolicy = this.writeRule(policies.updatePolicy);
  deletePolicy = this.writeRule(policies.deletePolicy);
  listFreezes = this.single(freezes.listFreezes);
  getFreeze = this.single(freezes.getFreeze);
  createFreeze = this.writeRule(freezes.createFreeze);
  updateFreeze = this.writeRule(freezes.updateFreeze);
  deleteFreeze = this.writeRule(freezes.deleteFreeze);
  listEnvironments = this.read(environments.listEnvironments);
  saveEnvironment = this.writeWithRetry(environments.saveEnvironment);
  deleteEnvironment = this.writeWithRetry(environments.deleteEnvironment);

  /**
   * Everything is of one instant, read with a bounded number of queries,
   * whatever the size of the pipeline. Undefined where there is no such
   * pipeline, or it never had a good document.
   *
   * @param options - `freightLimit` (5,000) cuts the freight, newest first;
   * what is current, pending or running somewhere, and what `freight` names by
   * id or alias, is always included, after the newest. The promotions are all that are in flight, the newest that
   * ended of each stage and included freight, and the newest that ended of each stage.
   *
   * `administrationGates` are gates that the configuration adds: locks and
   * dependencies that they ask for are read as well, as are those of the
   * document and of the policies of the database.
   *
   * `toShow` is for who only looks: of what has not changed since, the store
   * may give what it gave before, and nobody may change that. Events, and what
   * promotions left outside, may be those of then.
   */
  async readSnapshot(
    id: string,
    options?: Partial<SnapshotOptions>,
  ): Promise<StoredSnapshot | undefined> {
    const { freightLimit = this.limits.freight } = options ?? {};
    const wanted = { ...options, freightLimit };
    if (wanted.toShow) {
      const kept = await this.database.single(knex =>
        this.#snapshots.find(knex, id, wanted),
      );
      return (
        kept ?? this.database.read(tx => this.#snapshots.read(tx, id, wanted))
      );
    }
    return this.database.read(async tx => {
      const row = await readDecidedRow(tx, id);
      return row && readSnapshot(tx, row, wanted);
    });
  }

  /**
   * Writes all changes if the pipeline still has the revision, and raises it;
   * else nothing. Answers of checks and overrides that have not counted for
   * long are forgotten with it.
   *
   * @throws RevisionConflictError when somebody was faster: decide again
   * @throws LeaseLostError see `promotionsUpdated`
   * @throws ConflictError when an alias is taken
   */
  async applyChanges(
    id: string,
    revision: number,
    changed: PipelineChanges,
    now: Date,
  ) {
    try {
      await this.database.write(tx =>
        changes.applyChanges(tx, id, revision, changed, now),
      );
    } catch (error) {
      throw isLostRace(error) ? changes.conflict(id, error) : error;
    }
  }

  saveSteps(work: WorkRef, fence: number, steps: StepRecord[]) {
    const batches = inBatches(steps);
    const save = async (tx: Knex) => {
      for (const batch of batches) {
        await leases.saveSteps(tx, work, fence, batch);
      }
    };
    return batches.length > 1
      ? this.database.write(save)
      : this.database.single(save);
  }

  appendLog(work: WorkRef, lines: NewLogLine[]) {
    return this.database.write(tx =>
      stepLogs.appendLog(tx, work, lines, this.limits),
    );
  }

  /**
   * Moves what is older than `before`, and not among the newest `keep` of its
   * pipeline (and stage, where it has one), into the archive: never what is
   * current, pending or running, what decisions look at, or what something else
   * names. Goes through the pipelines by their ids, from the one that comes
   * after `after`, until it has moved `limit` records or looked at a hundred
   * pipelines; `next` is where to go on, and none where it has been through.
   *
   * Uses one transaction per pipeline, to keep locks short.
   */
  async archiveHistory(options: {
    before: string;
    keep: number;
    limit: number;
    after?: string;
    now: Date;
  }): Promise<{ moved: number; next?: string }> {
    const { after = '', limit } = options;
    const before = toMillis(options.before);
    const ids = await this.database.single(tx =>
      archive.pipelinesAfter(tx, after, PIPELINES_AT_ONCE),
    );
    const archivePipeline = this.writeWithRetry(archive.archivePipeline);
    let moved = 0;
    for (const [index, id] of ids.entries()) {
      const left = limit - moved;
      moved += await archivePipeline(id, { ...options, before, limit: left });
      if (moved >= limit) {
        // There may be more of this one.
        return { moved, next: index > 0 ? ids[index - 1] : after };
      }
    }
    const through = ids.length < PIPELINES_AT_ONCE;
    return { moved, ...(!through && { next: ids[ids.length - 1] }) };
  }

  private single<Args extends unknown[], Result>(query: Query<Args, Result>) {
    return (...args: Args) => this.database.single(tx => query(tx, ...args));
  }

  private read<Args extends unknown[], Result>(query: Query<Args, Result>) {
    return (...args: Args) => this.database.read(tx => query(tx, ...args));
  }

  private write<Args extends unknown[], Result>(query: Query<Args, Result>) {
    return (...args: Args) => this.database.write(tx => query(tx, ...args));
  }

  /** Retries after a lost race. Only for writes that depend on no earlier read. */
  private writeWithRetry<Args extends unknown[], Result>(
    query: Query<Args, Result>,
  ) {
    const write = this.write(query);
    return async (...args: Args) => {
      for (let attempt = 1; ; attempt++) {
        try {
          return await write(...args);
        } catch (error) {
          const lost = isUniqueViolation(error) || isLostRace(error);
          if (!lost || attempt >= MAX_TRIES) {
            throw error;
          }
        }
      }
    };
  }

  /**
   * Changes a policy or freeze. The same transaction wakes the pipelines that the
   * rule applies or applied to, so that no earlier decision is written after it.
   */
  private writeRule<Rule, Result>(query: Query<[Rule, RuleChange], Result>) {
    const write = this.writeWithRetry(query);
    return async (rule: Rule, now: Date, tell?: TellStage) =>
      write(rule, { now, tell, environments: await this.readEnvironments() });
  }
}
