import { LoggerService } from '@backstage/backend-plugin-api';
import { EventsService } from '@backstage/plugin-events-node';
import {
  CheckAnswer,
  FULL_COMMIT_HASH,
  GIT_STEP,
  PipelineSnapshot,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  ForgeEvent,
  ForgeProvider,
} from '@promotions/backstage-plugin-promotions-node';
import { findCheckQuery } from '../../planner/pass/checks';
import { withChecks } from '../../planner/pass/state/facts';
import { changePipeline } from '../../engine/changePipeline';
import { WaitingStore } from '../../database/forges/WaitingStore';
import { Watcher } from '../watcher/Watcher';
import { KeyedThrottle } from './KeyedThrottle';
import { queriesCommit, concernsCommit } from './commitStatus';
import { WatchedRepositories } from './WatchedRepositories';
import { PipelineAccess } from '../../engine/PipelineAccess';

/** A build reports many checks in a row, and each poll costs requests. */
const COOLDOWN_MS = 5_000;

const MERGING = [GIT_STEP.merge];
const WAITING = [GIT_STEP.waitForMerge, ...MERGING];

/**
 * Triggers an immediate poll when a forge sends a webhook. The payload is never
 * trusted, and a lost webhook only causes a delay.
 */
export class ForgeWebhooks {
  readonly #throttle: KeyedThrottle;
  readonly #logFailure = (error: Error) =>
    this.options.logger.warn(
      'Failed to process a forge webhook; the next poll will detect the change',
      error,
    );

  constructor(
    private readonly options: {
      access: PipelineAccess;
      waiting: WaitingStore;
      repositories: WatchedRepositories;
      watcher: Pick<Watcher, 'discover' | 'probeStage'>;
      /** Loads the pipelines that this replica does not watch yet. */
      catchUp?(): Promise<void>;
      logger: LoggerService;
    },
  ) {
    this.#throttle = new KeyedThrottle(COOLDOWN_MS, this.#logFailure);
  }

  /** Subscribes once, because Backstage polls and logs for each subscription. */
  async listen(events: EventsService, forges: readonly ForgeProvider[]) {
    const readers = forges.flatMap(({ webhooks }) => webhooks ?? []);
    if (readers.length > 0) {
      await events.subscribe({
        id: 'promotions-forges',
        topics: [...new Set(readers.flatMap(({ topics }) => topics))],
        onEvent: async params => {
          for (const reader of readers) {
            const event =
              reader.topics.includes(params.topic) && reader.read(params);
            if (event) {
              // Not awaited, because the forge's request waits for this function.
              this.handle(event).catch(this.#logFailure);
            }
          }
        },
      });
    }
  }

  stop() {
    this.#throttle.stop();
  }

  async handle(event: ForgeEvent): Promise<void> {
    const { repository, aliases = [] } = event;
    await this.options.catchUp?.();
    for (const key of new Set([repository, ...aliases].map(repositoryKey))) {
      await this.#wake(key, event);
    }
  }

  async #wake(key: string, event: ForgeEvent) {
    await this.#throttle.run(`${event.kind} ${key}`, () =>
      this.#wakeWatches(key, event),
    );
    if (event.kind === 'request') {
      await this.#throttle.run(`${key} #${event.number}`, () =>
        this.#wakeRequest(key, event.number),
      );
    } else if (event.kind === 'status' && FULL_COMMIT_HASH.test(event.commit)) {
      await this.#throttle.run(`${key} @${event.commit}`, () =>
        this.#wakeCommit(key, event.commit),
      );
    }
  }

  async #wakeWatches(key: string, { kind }: ForgeEvent) {
    const { repositories, watcher } = this.options;
    for (const { pipelineId, stage } of repositories.of(key)) {
      if (stage !== undefined) {
        await watcher.probeStage(pipelineId, stage);
      } else if (kind === 'push') {
        await watcher.discover(pipelineId);
      }
    }
  }

  async #wakeRequest(key: string, number: number) {
    const { waiting, watcher } = this.options;
    for (const { pipelineId, stage, url } of await waiting.openRequests(
      number,
    )) {
      // The URL of a pull request starts with that of its repository.
      if (repositoryKey(url).startsWith(`${key}/`)) {
        await waiting.wakeSteps(pipelineId, WAITING);
        await watcher.probeStage(pipelineId, stage);
      }
    }
  }

  async #wakeCommit(key: string, commit: string) {
    const { waiting, access } = this.options;
    for (const pipelineId of await waiting.waitingAfter(commit, MERGING)) {
      await waiting.wakeSteps(pipelineId, MERGING);
    }
    const isOutdated = ({ answer }: CheckAnswer) =>
      concernsCommit(answer?.response, key, commit);
    // A first response that is still in flight may predate the webhook.
    const isOvertaken = (snapshot: PipelineSnapshot, check: CheckAnswer) => {
      const query = !check.answer && findCheckQuery(snapshot, check);
      return query && queriesCommit(query, commit);
    };
    const affected = (await waiting.scheduledChecks(access.now())).filter(
      check => isOutdated(check) || (!check.answer && check.failures === 0),
    );
    for (const pipelineId of new Set(affected.map(it => it.pipelineId))) {
      await changePipeline(access, pipelineId, (snapshot, now) => ({
        next: withChecks(
          snapshot,
          snapshot.checks
            .filter(check => isOutdated(check) || isOvertaken(snapshot, check))
            .map(check => ({ ...check, askAgainAt: now.toISOString() })),
        ),
        result: undefined,
      }));
    }
  }
}
