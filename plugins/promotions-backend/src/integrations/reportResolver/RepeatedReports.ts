import { LoggerService } from '@backstage/backend-plugin-api';
import { commitOf } from '@promotions/backstage-plugin-promotions-common/engine';
import { LRUCache } from 'lru-cache';
import { repeatedState } from '../../database/events/repeats';
import { EventOutcome, EventSender } from '../../engine/callers';
import { PipelineAccess } from '../../engine/changePipeline';
import { Engine } from '../../engine/createEngine';
import { pendingEvent } from '../../engine/events/EventIntake';
import { StageReader } from '../../execution/desiredState/StageReader';
import { HistorySearch } from './HistorySearch';
import { CommitFiles } from './CommitFiles';
import { ReadEvent, SentEvent } from '../events/formats';
import { PlannedRepeat, planRepeat } from './planRepeat';

/** Each entry takes about two kilobytes. */
const MAX_TARGETS = 30_000;
/** Further reports are queued for a pass, so that their senders do not wait. */
const MAX_CONCURRENT_PLANS = 50;

type Report = ReadEvent<SentEvent>;

/** Returns the event with the revision to report, if there is one. */
type Resolve = () => Promise<SentEvent | undefined>;

interface CachedRepeat extends PlannedRepeat {
  /** See `contentOf`. */
  content: string;
}

export interface RepeatedReportsOptions {
  access: PipelineAccess;
  engine: Pick<Engine, 'acceptEvent' | 'acceptRepeat' | 'validateEvents'>;
  histories: Pick<HistorySearch, 'read'>;
  reader: Pick<StageReader, 'files' | 'query'>;
  logger: LoggerService;
}

/**
 * Stores reports that repeat a deployment without an engine pass. On a shared
 * branch, that is nearly every report.
 *
 * The engine still decides: a pass is planned for the first such report. Its
 * result holds for the next ones while the pipeline's revision, the target's
 * version files and the rest of the report stay the same.
 */
export class RepeatedReports {
  /** Both are keyed by target, as its sender names it. */
  readonly #cache = new LRUCache<string, CachedRepeat>({ max: MAX_TARGETS });
  readonly #lastInProgress = new Map<string, Promise<unknown>>();
  readonly #files: CommitFiles;
  #plans = 0;

  constructor(private readonly options: RepeatedReportsOptions) {
    this.#files = new CommitFiles(options.access.store, options.reader, () =>
      [...this.#cache.values()].flatMap(({ files }) => files ?? []),
    );
  }

  /**
   * Stores a report, as a repeat or for a pass. A possible repeat can wait for
   * git, so later reports of its target wait for it.
   *
   * @returns undefined if the report resolves to no event
   */
  async accept(sender: EventSender, report: Report, resolve: Resolve) {
    const { phase, revision = '' } = report.event;
    const key = keyOf(sender, report);
    const commit = phase === 'Succeeded' ? commitOf(revision) : undefined;
    const outcome = Promise.allSettled([this.#lastInProgress.get(key)]).then(
      () => this.#accept(sender, report, resolve, commit),
    );
    if (commit) {
      this.#lastInProgress.set(key, outcome);
    }
    try {
      return await outcome;
    } finally {
      if (this.#lastInProgress.get(key) === outcome) {
        this.#lastInProgress.delete(key);
      }
    }
  }

  /** @param commit - undefined if the report cannot be a repeat */
  async #accept(
    sender: EventSender,
    report: Report,
    resolve: Resolve,
    commit: string | undefined,
  ): Promise<EventOutcome | undefined> {
    const cached = commit && (await this.#find(sender, report, commit));
    const repeated = cached && (await this.#save(sender, report, cached));
    if (repeated) {
      return repeated;
    }
    this.#cache.delete(keyOf(sender, report));
    const event = await resolve();
    if (!event) {
      return undefined;
    }
    const planned =
      commit &&
      event.revision === report.event.revision &&
      (await this.#plan(sender, event));
    return (
      (planned &&
        (await this.#save(sender, report, {
          ...planned,
          content: contentOf(report, commit),
        }))) ||
      this.options.engine.acceptEvent(event, sender)
    );
  }

  async #find(sender: EventSender, report: Report, commit: string) {
    const cached = this.#cache.get(keyOf(sender, report));
    const applies =
      cached?.content === contentOf(report, commit) &&
      (commit === commitOf(cached.state.revision) ||
        (cached.files &&
          (await this.#files.areUnchanged(cached.files, commit))));
    return applies ? cached : undefined;
  }

  /** Never throws, because a pass can process the event instead. */
  async #plan(sender: EventSender, event: SentEvent) {
    const { access, engine, histories, logger } = this.options;
    if (this.#plans >= MAX_CONCURRENT_PLANS) {
      return undefined;
    }
    this.#plans += 1;
    try {
      const [validation] = await engine.validateEvents([event], sender);
      const pending = pendingEvent({ event, sender, receivedAt: access.now() });
      return validation.refused
        ? undefined
        : await planRepeat(access, histories, validation.pipelineId, pending);
    } catch (error) {
      logger.debug('Failed to plan a repeated report', error as Error);
      return undefined;
    } finally {
      this.#plans -= 1;
    }
  }

  /** Returns undefined if the pipeline has changed. */
  async #save(sender: EventSender, report: Report, repeat: CachedRepeat) {
    const { access, engine } = this.options;
    const { event } = report;
    const pending = pendingEvent({ event, sender, receivedAt: access.now() });
    const next = { ...repeat, state: repeatedState(repeat.state, pending) };
    const outcome = await engine.acceptRepeat(event, sender, next);
    if (outcome) {
      this.#cache.set(keyOf(sender, report), next);
    }
    return outcome;
  }
}

function keyOf(sender: EventSender, { event }: Report): string {
  const { entityRef, pipeline, stage, target } = event;
  return JSON.stringify([sender.name, entityRef, pipeline, stage, target]);
}

/** Serializes all of a report that can affect a decision, except its commit. */
function contentOf({ event, candidates }: Report, commit: string): string {
  const { revision, expected, imageMatch, url } = event;
  const content = [revision, expected, imageMatch, url, candidates];
  return JSON.stringify(content).split(commit).join();
}
