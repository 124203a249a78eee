import { LoggerService } from '@backstage/backend-plugin-api';
import { EventsService } from '@backstage/plugin-events-node';
import {
  CheckAnswer,
  findQuestion,
  PipelineSnapshot,
  repositoryKey,
  withChecks,
} from '@promotions/backstage-plugin-promotions-common/engine';
import {
  ForgeNews,
  ForgeProvider,
} from '@promotions/backstage-plugin-promotions-node';
import { changePipeline, PipelineAccess } from '../../engine/changePipeline';
import { WaitingStore } from '../../database/forges/WaitingStore';
import { Watcher } from '../watcher/Watcher';
import { Bursts } from '../forges/Bursts';
import { asksAbout, isAbout } from '../forges/commitStatus';
import { HASH } from '../forges/repositories';
import { WatchedRepositories } from '../forges/WatchedRepositories';

/** A build reports many checks in a row, and each poll costs requests. */
const REST_MS = 5_000;

const MERGING = ['git-merge-pr'];
const WAITING = ['git-wait-for-pr', ...MERGING];

/**
 * Triggers an immediate poll when a forge sends a webhook. The payload is never
 * trusted, and a lost webhook only causes a delay.
 */
export class ForgeWebhooks {
  readonly #bursts: Bursts;

  constructor(
    private readonly options: {
      access: PipelineAccess;
      waiting: WaitingStore;
      repositories: WatchedRepositories;
      watcher: Pick<Watcher, 'discover' | 'probeStage'>;
      logger: LoggerService;
    },
  ) {
    this.#bursts = new Bursts(REST_MS, error =>
      options.logger.warn(
        'Failed to process a forge webhook; the next poll will detect the change',
        error,
      ),
    );
  }

  async listen(events: EventsService, forges: readonly ForgeProvider[]) {
    for (const { name, webhooks } of forges) {
      if (webhooks) {
        await events.subscribe({
          id: `promotions-forge-${name}`,
          topics: webhooks.topics,
          onEvent: async params => {
            const news = webhooks.read(params);
            await (news && this.hear(news));
          },
        });
      }
    }
  }

  stop() {
    this.#bursts.stop();
  }

  async hear(news: ForgeNews): Promise<void> {
    const key = repositoryKey(news.repository);
    await this.#bursts.run(`${news.kind} ${key}`, () =>
      this.#wakeWatches(key, news),
    );
    if (news.kind === 'request') {
      await this.#bursts.run(`${key} #${news.number}`, () =>
        this.#wakeRequest(key, news.number),
      );
    } else if (news.kind === 'status' && HASH.test(news.commit)) {
      await this.#bursts.run(`${key} @${news.commit}`, () =>
        this.#wakeCommit(key, news.commit),
      );
    }
  }

  async #wakeWatches(key: string, { kind }: ForgeNews) {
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
      isAbout(answer?.response, key, commit);
    // A first response that is still in flight may predate the webhook.
    const isOvertaken = (snapshot: PipelineSnapshot, check: CheckAnswer) => {
      const question = !check.answer && findQuestion(snapshot, check);
      return question && asksAbout(question, commit);
    };
    // Query in this order to also find a response that arrives in between.
    const asking = await waiting.askingFirst(access.now());
    const answers = await waiting.answersWith(key, access.now());
    for (const pipelineId of new Set([
      ...asking,
      ...answers.filter(isOutdated).map(one => one.pipelineId),
    ])) {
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
