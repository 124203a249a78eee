import { LoggerService } from '@backstage/backend-plugin-api';
import { IncomingDeployment } from '@promotions/backstage-plugin-promotions-common';
import { commitOf } from '@promotions/backstage-plugin-promotions-common/internal';
import DataLoader from 'dataloader';
import pLimit from 'p-limit';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { Resolution, SeenRevisions, StoredReport } from '../../database/Store';
import { Repeat } from '../../database/events/repeats';
import { EventOutcome, EventSender } from '../../engine/callers';
import { queryPipeline } from '../../engine/changePipeline';
import { DesiredStateObserver } from '../../execution/desiredState/DesiredStateObserver';
import { EventIntake, IntakeLimits } from './EventIntake';
import { HistorySearch, HistorySearchOptions } from './HistorySearch';
import { RepeatDetector } from './RepeatDetector';
import {
  isDue,
  readCommits,
  ReadReport,
  resolutionOf,
  selectRevision,
} from './resolutions';
import { settleRepeats } from './settleRepeats';
import { createRevisionMatcher, RevisionMatcher } from './RevisionMatcher';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** How long a response waits for its report to reach the engine. */
const MAX_RESPONSE_WAIT_MS = 5_000;
/** Maximum number of pipelines whose snapshots are in use at a time. */
const MAX_CONCURRENT_PIPELINES = 50;
/**
 * Maximum number of concurrent retries of stored reports. It is low, because under
 * load most of them are only late, and are resolved while their retry is queued.
 */
const MAX_CONCURRENT_RETRIES = 10;

const NO_MATCH: EventOutcome = {
  status: 202,
  message: 'No reported revision matches a promotion.',
};

export interface ReportResolverOptions extends Pick<
  HistorySearchOptions,
  'histories' | 'outboundFor' | 'timeoutMs'
> {
  access: PipelineAccess;
  observer: Pick<DesiredStateObserver, 'reader' | 'readCommits'>;
  intake?: Partial<IntakeLimits>;
  /** Called after the engine has been given an event of the stage. */
  stageTouched(pipelineId: string, stage: string): void;
  /** Requests a pass. */
  wake(pipelineId: string): void;
  logger: LoggerService;
}

/**
 * Stores deployment reports, whether sent, polled or watched, and then resolves
 * them in order of arrival. A report that changes its target becomes an event
 * for the engine, with all that a pass needs from git.
 */
export class ReportResolver {
  readonly commits: HistorySearch;
  readonly matcher: RevisionMatcher;
  readonly repeats: RepeatDetector;
  readonly #intake: EventIntake;
  readonly #repeatWrites: DataLoader<Repeat, boolean>;
  readonly #stored: DataLoader<string, StoredReport[]>;
  readonly #writes: DataLoader<Resolution, void>;
  readonly #limit = pLimit(MAX_CONCURRENT_PIPELINES);
  /** The last run of each pipeline. Callers share one that has not started. */
  readonly #runs = new Map<
    string,
    { done: Promise<Resolution[]>; started?: true }
  >();
  /** The pipelines for which git has responded since their last run. */
  readonly #withResults = new Set<string>();
  #isStopped = false;

  constructor(private readonly options: ReportResolverOptions) {
    const { access, observer, logger } = options;
    const { store, now } = access;
    this.commits = new HistorySearch({
      ...options,
      store,
      now,
      readCommits: (...args) => observer.readCommits(...args),
      onResult: id => {
        this.#withResults.add(id);
        void this.#resolve(id).then(() => options.wake(id));
      },
    });
    this.matcher = createRevisionMatcher(access, this.commits);
    this.repeats = new RepeatDetector(observer.reader, options.timeoutMs);
    this.#repeatWrites = new DataLoader(
      all => store.saveRepeats([...all], now()),
      { cache: false },
    );
    this.#intake = new EventIntake({
      store,
      now,
      logger,
      environments: access.environments?.current,
      limits: options.intake,
    });
    this.#stored = new DataLoader(ids => store.readReports(ids), {
      cache: false,
    });
    this.#writes = new DataLoader(
      async all => {
        await store.saveResolutions([...all], now());
        return all.map(() => undefined);
      },
      { cache: false },
    );
  }

  /** Returns the pipeline of each event, or its rejection. Stores nothing. */
  validate(events: IncomingDeployment[], sender: EventSender) {
    return this.#intake.validate(events, sender);
  }

  /**
   * Stores a report. A 202 result means that it is committed. It also waits
   * briefly for the resolution, so that the sender's next request sees it.
   *
   * @throws ServiceUnavailableError if the sender should retry
   */
  async accept(
    event: IncomingDeployment,
    sender: EventSender,
    candidates?: SeenRevisions,
  ): Promise<EventOutcome> {
    const { pipelineId, ...outcome } = await this.#intake.accept(
      event,
      sender,
      candidates,
    );
    if (outcome.status === 202) {
      this.options.access.telemetry?.count('events', {
        outcome: pipelineId ? 'accepted' : 'repeated',
      });
    }
    const resolutions = pipelineId
      ? await resultWithin(MAX_RESPONSE_WAIT_MS, this.#resolve(pipelineId))
      : [];
    const own = resolutions?.find(
      ({ report }) =>
        report.event.sender === sender.name && report.event.id === event.id,
    );
    return own?.isUnmatched ? NO_MATCH : outcome;
  }

  /** Retries deferred reports, and takes over those that a replica has abandoned. */
  async resolveDue(): Promise<void> {
    const { store, now } = this.options.access;
    const ids = await store.pipelinesWithDueReports(now());
    const limit = pLimit(MAX_CONCURRENT_RETRIES);
    await Promise.all(ids.map(id => limit(() => this.#resolve(id))));
  }

  /** Ends the reads of git, and waits for the reports in progress. */
  async stop(): Promise<void> {
    this.commits.stop();
    await this.#intake.drain();
    await Promise.all([...this.#runs.values()].map(({ done }) => done));
    this.#isStopped = true;
  }

  /** Never rejects: after an error, the reports stay stored and become due. */
  #resolve(pipelineId: string): Promise<Resolution[]> {
    const last = this.#runs.get(pipelineId);
    if (last && !last.started) {
      return last.done;
    }
    const run: NonNullable<typeof last> = {
      done: Promise.resolve(last?.done)
        .then(() => {
          run.started = true;
          return this.#isStopped ? [] : this.#resolveStored(pipelineId);
        })
        .catch(error => {
          this.options.logger.error(
            `Failed to resolve the deployment reports of pipeline ${pipelineId}; retrying`,
            error,
          );
          return [];
        })
        .finally(() => {
          if (this.#runs.get(pipelineId) === run) {
            this.#runs.delete(pipelineId);
          }
        }),
    };
    this.#runs.set(pipelineId, run);
    return run.done;
  }

  async #resolveStored(pipelineId: string): Promise<Resolution[]> {
    const hasResults = this.#withResults.delete(pipelineId);
    const stored = await this.#stored.load(pipelineId);
    const now = this.options.access.now();
    const due = stored.filter(it => hasResults || isDue(it, now));
    const repeats = await settleRepeats(due, {
      ...this.options,
      detector: this.repeats,
      save: repeat => this.#repeatWrites.load(repeat),
    });
    if (repeats.length === due.length) {
      return [];
    }
    // Include stored failures that are not due yet. Their commit may have been read
    // by now, and they must be applied before a later report replaces them.
    const reports = stored.filter(it =>
      due.includes(it) ? !repeats.includes(it) : it.event.phase === 'Failed',
    );
    const resolutions = await this.#limit(() =>
      this.#resolutions(pipelineId, reports),
    );
    await Promise.all(resolutions.map(it => this.#writes.load(it)));
    new Set(resolutions.flatMap(({ event }) => event?.stage ?? [])).forEach(
      stage => this.options.stageTouched(pipelineId, stage),
    );
    return resolutions;
  }

  async #resolutions(
    pipelineId: string,
    reports: StoredReport[],
  ): Promise<Resolution[]> {
    const { access, logger } = this.options;
    const selected = await Promise.all(
      reports.map(report =>
        // Defer the report, so that it does not block the later ones.
        selectRevision(this.matcher, report).catch((error): ReadReport => {
          logger.warn(`Failed to resolve report ${report.event.id}`, error);
          return { report, isPending: true };
        }),
      ),
    );
    const resolved = await this.#withCommits(pipelineId, selected).catch(
      error => {
        // Defer them, because a new failure blocks the pipeline's promotions.
        logger.warn(`Failed to resolve the reports of ${pipelineId}`, error);
        return selected.flatMap(it =>
          resolutionOf({ ...it, isPending: true }, access.now()),
        );
      },
    );
    return resolved ?? selected.flatMap(it => resolutionOf(it, access.now()));
  }

  /** Returns undefined if the engine can resolve all reports from its own records. */
  async #withCommits(
    pipelineId: string,
    selected: ReadReport[],
  ): Promise<Resolution[] | undefined> {
    const { access } = this.options;
    const revisions = selected.flatMap(({ event }) => event?.revision ?? []);
    if (!revisions.some(commitOf) && !selected.some(it => it.report.retryAt)) {
      return undefined;
    }
    return queryPipeline(
      access,
      pipelineId,
      async snapshot => {
        const read = await readCommits(
          this.commits,
          snapshot,
          selected,
          access.now(),
        );
        return read.flatMap(it => resolutionOf(it, access.now(), snapshot));
      },
      { withPublished: true, revisions },
    );
  }
}
