import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import {
  Environments,
  noEnvironments,
} from '../outbound/environments/Environments';
import * as archive from './history/archive';
import { saveRepeats } from './events/repeats';
import * as reports from './events/reports';
import * as senderPolls from './events/senderPolls';
import * as appliedRules from './administration/appliedRules';
import { recordConfiguration } from './administration/recordConfiguration';
import * as canaryActions from './changeLog/canaryActions';
import { getEntries } from './changeLog/entries';
import { listChangeLog } from './changeLog/releases';
import { recordWork } from './changeLog/work';
import * as changes from './snapshots/changes';
import * as conditions from './conditions/conditions';
import { Database } from './database';
import * as declared from './pipelines/declared';
import * as documents from './pipelines/documents';
import { duePipelines } from './pipelines/duePipelines';
import * as environments from './administration/environments';
import { isLostRace } from './sql/errors';
import * as events from './events/events';
import { freezes, policies } from './administration/rules';
import * as freight from './freight/freight';
import * as jobs from './scheduling/jobs';
import * as passes from './scheduling/passes';
import { readLag } from './lag';
import * as leases from './leases/leases';
import * as resourceLeases from './leases/resourceLeases';
import { readCreatedBySteps } from './steps/createdBySteps';
import * as outbox from './outbox/outbox';
import { getOverride } from './gates/overrides';
import { changePinnedInputs } from './promotions/pinnedInputs';
import {
  wakePipelines,
  wakeReleasesInProgress,
} from './pipelines/pipelineLinks';
import { savePolls } from './pipelines/originNotes';
import * as alarms from './outbox/alarms';
import * as outages from './outages/outages';
import { RuleChange } from './pipelines/pipelineStages';
import * as pipelines from './pipelines/pipelines';
import * as probes from './conditions/probes';
import {
  saveOutsideRevisions,
  readPromotedRevisions,
} from './snapshots/promotedRevisions';
import * as promotionChanges from './promotions/promotionChanges';
import * as promotions from './promotions/promotions';
import {
  readPromotionOutcomes,
  readRolledBackOrigins,
} from './promotions/releases';
import { retryOnConflict } from './sql/retry';
import { inBatches, toMillis } from './sql/rows';
import * as runs from './stageRuns/runs';
import {
  SnapshotOptions,
  readDecisionRows,
  readSnapshot,
} from './snapshots/snapshot';
import { readWatchRevisions } from './conditions/watchRevision';
import { readWatched } from './snapshots/watchedSnapshot';
import { SnapshotCache } from './snapshots/SnapshotCache';
import { listStageNames } from './pipelines/stageNames';
import { listHealthChecks } from './stageRuns/stays';
import * as stepLogs from './steps/stepLogs';
import * as subscriptions from './freight/subscriptions';
import { listFreightByVersion } from './freight/freightVersions';
import * as tasks from './stageRuns/tasks';
import { listTimeline } from './history/timeline';
import { listConditionTransitions } from './conditions/transitions';
import {
  NewLogLine,
  PipelineChanges,
  StoredSnapshot,
  DescribeStage,
  WorkRef,
} from './types';
import { listStoredEntities } from './pipelines/storedEntity';
import * as versionFields from './promotions/versionFields';
import * as writers from './promotions/writers';
import { listAppliedPolicies, readDecisions } from './promotions/decisions';
import { listInvitations } from './gates/invitations';
import { listWaits } from './gates/waits';
import { readWorkFacts } from './promotions/workFacts';
import { listEnvironments } from './tables/environments';
import * as trains from './trains/trains';

export * from './types';

/** Maximum number of pipelines processed per `archiveHistory` call. */
const ARCHIVE_BATCH_SIZE = 100;

export interface StoreLimits extends stepLogs.LogLimits {
  /** Number of freight of each origin in a complete snapshot. */
  freight: number;
  /** Number of freight of each origin in a partial one. Defaults to 50. */
  recentFreight?: number;
}

const RECENT_FREIGHT = 50;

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
 */
export class Store {
  readonly #snapshots = new SnapshotCache();

  private constructor(
    /** For the stores that read across all pipelines. */
    readonly database: Database,
    private readonly limits: StoreLimits,
    private readonly readEnvironments: () => Promise<Environments>,
  ) {}

  /**
   * Connects to the database and runs migrations.
   *
   * @param options - `enqueue` queues the work that a transaction makes due.
   * Without it, that work is found only by polling.
   */
  static async create(
    options: Parameters<typeof Database.connect>[0] & {
      limits?: StoreLimits;
      environments?: () => Promise<Environments>;
    },
  ): Promise<Store> {
    return new Store(
      await Database.connect(options),
      options.limits ?? DEFAULT_LIMITS,
      options.environments ?? noEnvironments,
    );
  }

  // Pipelines
  savePipelineDocument = this.writeWithRetry(documents.savePipelineDocument);
  listReadings = this.single(documents.listReadings);
  markDocumentsRead = this.single(documents.markDocumentsRead);
  archivePipelines = this.writeWithRetry(documents.archivePipelines);
  listPipelineEntities = this.single(pipelines.listPipelineEntities);
  getPipeline = this.single(pipelines.getPipeline);
  getPipelineWithDocument = this.single(pipelines.getPipelineWithDocument);
  getPipelineDocument = this.single(pipelines.getPipelineDocument);
  listPipelines = this.single(pipelines.listPipelines);
  readDocumentsRevision = this.single(declared.readDocumentsRevision);
  listStageNames = this.single(listStageNames);
  postponeWakeUps = this.single(conditions.postponeWakeUps);
  duePipelines = this.single(duePipelines);
  nextWakeAt = this.single(passes.nextWakeAt);
  recordFailedPass = this.writeWithRetry(passes.recordFailedPass);
  wakePipelines = this.writeWithRetry(wakePipelines);
  wakeReleasesInProgress = this.writeWithRetry(wakeReleasesInProgress);
  readWatchRevisions = this.single(readWatchRevisions);
  readWatched = this.single(readWatched);

  // Freight
  getFreight = this.read(freight.getFreight);
  takenFreightNames = this.single(freight.takenNames);
  listFreight = this.read(freight.listFreight);
  listFreightByVersion = this.single(listFreightByVersion);
  listFreightIds = this.single(freight.listFreightIds);
  countFreight = this.single(freight.countFreight);
  readSubscriptions = this.single(subscriptions.readSubscriptions);
  readSubscriptionNotes = this.single(subscriptions.readSubscriptionNotes);
  saveSubscription = this.single(subscriptions.saveSubscription);
  savePolls = this.writeWithRetry(savePolls);

  // Promotions, runs and tasks
  getPromotion = this.single(promotions.getPromotion);
  findPromotionByIdempotencyKey = this.single(promotions.findByIdempotencyKey);
  findRetry = this.single(promotions.findRetry);
  findLastRelease = this.single(promotions.findLastRelease);
  hasLaterPromotion = this.single(promotions.hasLaterPromotion);
  listPromotions = this.single(promotions.listPromotions);
  readPromotionOutcomes = this.single(readPromotionOutcomes);
  readRolledBackOrigins = this.single(readRolledBackOrigins);
  readCreatedBySteps = this.single(readCreatedBySteps);
  readPromotionChanges = this.single(promotionChanges.readPromotionChanges);
  saveSourceChanges = this.single(promotionChanges.saveSourceChanges);
  saveStepChanges = this.write(promotionChanges.saveStepChanges);
  readWriter = this.single(writers.readWriter);
  findPublishingSteps = this.single(writers.findPublishingSteps);
  listOpenRequestUrls = this.single(writers.listOpenRequestUrls);
  countOpenPromotions = this.single(promotions.countOpenPromotions);
  getRun = this.read(runs.getRun);
  listRuns = this.single(runs.listRuns);
  getTask = this.read(tasks.getTask);
  listTasks = this.single(tasks.listTasks);

  // Trains
  insertTrain = this.writeWithRetry(trains.insertTrain);
  updateTrain = this.writeWithRetry(trains.updateTrain);
  getTrain = this.single(trains.getTrain);
  listTrains = this.single(trains.listTrains);
  listMemberships = this.single(trains.listMemberships);
  listTrainPromotions = this.single(trains.listTrainPromotions);
  readFreightOf = this.single(trains.readFreightOf);
  dueTrains = this.single(trains.dueTrains);
  countWakeups = this.single(trains.countWakeups);
  settleTrain = this.single(trains.settleTrain);

  // Work and leases
  claimableWork = this.single(leases.claimableWork);
  nextWorkAt = this.single(leases.nextWorkAt);
  claimWork = this.single(leases.claimWork);
  extendLease = this.single(leases.extendLease);
  wakeWork = this.write(leases.wakeWork);
  releaseWork = this.write(leases.releaseWork);
  claimResource = this.single(resourceLeases.claimResource);
  releaseResource = this.single(resourceLeases.releaseResource);
  deleteExpiredResourceLeases = this.single(
    resourceLeases.deleteExpiredResourceLeases,
  );
  readWorkFacts = this.single(readWorkFacts);
  changePinnedInputs = this.write(changePinnedInputs);
  markWroteToEnvironment = this.single(promotions.markWroteToEnvironment);
  readPromotedRevisions = this.single(readPromotedRevisions);
  saveOutsideRevisions = this.writeWithRetry(saveOutsideRevisions);
  listLog = this.single(stepLogs.listLog);

  // Desired state
  savePushRecord = this.single(versionFields.savePushRecord);
  readDecisions = this.single(readDecisions);
  listAppliedPolicies = this.single(listAppliedPolicies);
  readWritingSteps = this.single(versionFields.readWritingSteps);
  readDesiredStates = this.single(versionFields.readDesiredStates);
  listEnvironmentPushes = this.single(versionFields.listEnvironmentPushes);
  listDesiredStates = this.single(versionFields.listDesiredStates);
  listStoredEntities = this.single(listStoredEntities);

  // Deployment events
  findDeclared = this.single(declared.findDeclared);
  readDeclared = this.single(declared.readDeclared);
  entitiesOfDocuments = this.single(declared.entitiesOfDocuments);
  findDuplicateEvents = this.single(events.findDuplicateEvents);
  insertReports = this.writeWithRetry(reports.insertReports);
  readReports = this.single(reports.readReports);
  pipelinesWithDueReports = this.single(reports.pipelinesWithDueReports);
  saveResolutions = this.writeWithRetry(reports.saveResolutions);
  saveRepeats = this.writeWithRetry(saveRepeats);
  readTargetReports = this.single(senderPolls.readTargetReports);
  saveSenderPoll = this.single(senderPolls.saveSenderPoll);
  readSenderPolls = this.single(senderPolls.readSenderPolls);

  // Probes and conditions
  claimProbes = this.single(probes.claimProbes);
  settleProbes = this.single(probes.settleProbes);
  makeProbesDue = this.single(probes.makeProbesDue);
  deleteStaleProbes = this.single(probes.deleteStaleProbes);
  extendConditions = this.single(conditions.extendConditions);
  listHealthChecks = this.single(listHealthChecks);
  listConditionTransitions = this.single(listConditionTransitions);

  // Outbox and history
  hasOutboxEntries = this.single(outbox.hasOutboxEntries);
  claimOutbox = this.write(outbox.claimOutbox);
  saveReachedAudiences = this.single(outbox.saveReachedAudiences);
  settleOutbox = this.single(outbox.settleOutbox);
  deferOutbox = this.single(outbox.deferOutbox);
  listTimeline = this.single(listTimeline);
  deleteArchived = this.single(archive.deleteArchived);
  listArchive = this.read(archive.listArchive);
  readLag = this.read(readLag);

  // Alarms
  saveAlarm = this.single(alarms.saveAlarm);
  listAlarms = this.single(alarms.listAlarms);
  deleteAlarm = this.single(alarms.deleteAlarm);
  listUnsent = this.single(alarms.listUnsent);

  // Outages
  listOutageFacts = this.read(outages.listOutageFacts);
  syncOutages = this.write(outages.syncOutages);
  saveOutageAlert = this.write(outages.saveOutageAlert);

  // Change log
  listChangeLog = this.read(listChangeLog);
  getChangeLogEntries = this.read(getEntries);
  claimCanaryAction = this.writeWithRetry(canaryActions.claimCanaryAction);
  finishCanaryAction = this.writeWithRetry(canaryActions.finishCanaryAction);
  recordWork = this.writeWithRetry(recordWork);
  wakeIfRulesChanged = this.writeWithRetry(appliedRules.wakeIfRulesChanged);
  wakeIfRulesReplaced = this.writeWithRetry(appliedRules.wakeIfRulesReplaced);
  recordConfiguration = this.writeWithRetry(recordConfiguration);

  // Scheduled jobs
  saveRunningJob = this.single(jobs.saveRunningJob);
  listRunningJobs = this.single(jobs.listRunningJobs);
  deleteRunningJob = this.single(jobs.deleteRunningJob);

  // Administration
  getOverride = this.single(getOverride);
  listWaits = this.single(listWaits);
  listInvitations = this.single(listInvitations);
  allPolicies = this.single(policies.all);
  allFreezes = this.single(freezes.all);
  listPolicies = this.single(policies.list);
  getPolicy = this.single(policies.get);
  createPolicy = this.writeRule(policies.create);
  updatePolicy = this.writeRule(policies.update);
  deletePolicy = this.writeRule(policies.delete);
  listFreezes = this.single(freezes.list);
  getFreeze = this.single(freezes.get);
  createFreeze = this.writeRule(freezes.create);
  updateFreeze = this.writeRule(freezes.update);
  deleteFreeze = this.writeRule(freezes.delete);
  listEnvironments = this.read(listEnvironments);
  saveEnvironment = this.writeWithRetry(environments.saveEnvironment);
  deleteEnvironment = this.writeWithRetry(environments.deleteEnvironment);

  /**
   * Reads a consistent snapshot with a bounded number of queries, regardless of
   * pipeline size. Returns undefined if the pipeline does not exist or never
   * had a valid document.
   *
   * The snapshot includes all in-flight promotions, the latest finished
   * promotion of each stage, and the latest finished promotion of each stage
   * and included freight.
   */
  async readSnapshot(
    id: string,
    options?: Partial<SnapshotOptions>,
  ): Promise<StoredSnapshot | undefined> {
    if (!options?.forDisplay) {
      const [snapshot] = await this.readSnapshots([id], options);
      return snapshot;
    }
    const resolved = this.withLimits(options);
    const cached = await this.database.single(knex =>
      this.#snapshots.find(knex, id, resolved),
    );
    return (
      cached ?? this.database.read(tx => this.#snapshots.read(tx, id, resolved))
    );
  }

  /** Like `readSnapshot`, for several pipelines in one transaction. Unordered. */
  readSnapshots(ids: string[], options: Partial<SnapshotOptions> = {}) {
    const resolved = this.withLimits(options);
    return this.database.read(async tx => {
      const snapshots: StoredSnapshot[] = [];
      for (const row of await readDecisionRows(tx, ids)) {
        snapshots.push(await readSnapshot(tx, row, resolved));
      }
      return snapshots;
    });
  }

  /**
   * Writes all changes and increments the revision, or writes nothing if the
   * pipeline no longer has the given revision. Also prunes long-expired check
   * results and overrides.
   *
   * @throws RevisionConflictError if another write came first; the caller
   * should re-evaluate
   * @throws LeaseLostError see `promotionsUpdated`
   * @throws ConflictError if an alias is taken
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
    const append = (tx: Knex) =>
      stepLogs.appendLog(tx, work, lines, this.limits);
    return lines.length > stepLogs.LINES_PER_INSERT
      ? this.database.write(append)
      : this.database.single(append);
  }

  /**
   * Archives records that are older than `before` and not among the newest
   * `keep` of their pipeline (and stage, if they have one). Never archives
   * records that are current, pending, running, needed for decisions or
   * referenced by other records.
   *
   * Processes pipelines in ID order, starting after `after`, until it has moved
   * `limit` records or processed 100 pipelines. `next` is the cursor to resume
   * from, and is absent after the last pipeline.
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
      archive.pipelinesAfter(tx, after, ARCHIVE_BATCH_SIZE),
    );
    const archivePipeline = this.writeWithRetry(archive.archivePipeline);
    let moved = 0;
    for (const [index, id] of ids.entries()) {
      const remaining = limit - moved;
      moved += await archivePipeline(id, {
        ...options,
        before,
        limit: remaining,
      });
      if (moved >= limit) {
        // This pipeline may have more to archive.
        return { moved, next: index > 0 ? ids[index - 1] : after };
      }
    }
    const isLastBatch = ids.length < ARCHIVE_BATCH_SIZE;
    return { moved, ...(!isLastBatch && { next: ids[ids.length - 1] }) };
  }

  private withLimits(options: Partial<SnapshotOptions>): SnapshotOptions {
    const { freightLimit = this.limits.freight } = options;
    const { recentFreight = RECENT_FREIGHT } = this.limits;
    // Round the size up to `recentFreight` times a power of two. With few
    // distinct sizes, a cached snapshot serves most reads.
    const doublings = Math.log2((options.recent ?? 0) / recentFreight);
    const recent = recentFreight * 2 ** Math.max(0, Math.ceil(doublings));
    return { ...options, freightLimit, recent };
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
    return (...args: Args) => retryOnConflict(() => write(...args));
  }

  /**
   * Changes a policy or freeze. The same transaction wakes the pipelines that the
   * rule applies or applied to, so that no earlier decision is written after it.
   */
  private writeRule<Rule, Result>(query: Query<[Rule, RuleChange], Result>) {
    const write = this.writeWithRetry(query);
    return async (
      rule: Rule,
      now: Date,
      describeStage?: DescribeStage,
      actor?: string,
    ) =>
      write(rule, {
        now,
        actor,
        describeStage,
        environments: await this.readEnvironments(),
      });
  }
}
