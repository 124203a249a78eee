import { LoggerService } from '@backstage/backend-plugin-api';
import { EventParams, EventsService } from '@backstage/plugin-events-node';
import {
  azureRepository,
  bitbucketServerCloneUrl,
  bitbucketServerPageUrl,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Store } from '../database/Store';
import { KeyedBatcher } from '../lib/KeyedBatcher';

/**
 * Push topics of the events backend modules, and a generic topic whose payload
 * is `{ url }`.
 */
export const PUSH_TOPICS = [
  'github.push',
  'gitlab.push',
  'gitea.push',
  'azureDevOps.git.push',
  'bitbucketCloud.repo:push',
  'bitbucketServer.repo:refs_changed',
  'promotions.push',
];

/** Paths to the repository URL in the payloads of Git hosts. */
const URL_PATHS = [
  ['repository', 'html_url'],
  ['repository', 'links', 'html', 'href'],
  ['repository', 'links', 'self', '0', 'href'],
  ['project', 'web_url'],
  ['url'],
];

export interface RepositoryPushesOptions {
  store: Pick<Store, 'entitiesOfDocuments'>;
  /**
   * Base URLs of Bitbucket Data Center instances, whose payloads may have no
   * URL.
   */
  bitbucketServers?: string[];
  read(entityRef: string): Promise<void>;
  /** Reads the desired states in the repository. Must not throw. */
  pushed?(url: string): Promise<void>;
  logger: LoggerService;
}

/**
 * Rereads a repository's documents and desired states after a push. A publisher
 * can trigger nothing else, and cannot build up a backlog: at most one more
 * read is queued per entity.
 */
export class RepositoryPushes {
  readonly #reads = new KeyedBatcher(entityRef =>
    this.options.read(entityRef).catch(error => {
      this.options.logger.warn(
        `Failed to read the documents of ${entityRef} after a push; retrying at the next interval`,
        error,
      );
    }),
  );

  constructor(private readonly options: RepositoryPushesOptions) {}

  async listen(events: EventsService, topics: string[]): Promise<void> {
    if (topics.length > 0) {
      await events.subscribe({
        id: 'promotions-pushes',
        topics,
        // The forge's webhook request waits for this function, and would time out.
        onEvent: async params => {
          this.onEvent(params).catch(error =>
            this.options.logger.warn(
              'Failed to process a push event; the next poll will detect the change',
              error,
            ),
          );
        },
      });
    }
  }

  async onEvent({ topic, eventPayload }: EventParams): Promise<void> {
    const { store, logger, bitbucketServers = [] } = this.options;
    const url = repositoryUrlOf(eventPayload);
    const urls = url
      ? [url]
      : [
          ...azureUrlsOf(eventPayload),
          ...bitbucketUrlsOf(eventPayload, bitbucketServers),
        ];
    if (urls.length === 0) {
      logger.debug(
        `Ignoring an event on topic ${topic} that has no repository.`,
      );
      return;
    }
    const entityRefs = await Promise.all(
      urls.map(prefix => store.entitiesOfDocuments(prefix)),
    );
    await Promise.all(
      [...new Set(entityRefs.flat())].map(entityRef => this.#read(entityRef)),
    );
    const cloneUrls = topic.startsWith('bitbucketServer.')
      ? urls.map(bitbucketServerCloneUrl)
      : urls;
    // Read the desired states after the documents, because the push may have moved a version field.
    await Promise.all(cloneUrls.map(each => this.options.pushed?.(each)));
  }

  /** Only the event that starts a series of reads waits for them. */
  async #read(entityRef: string): Promise<void> {
    const wasBusy = this.#reads.isBusy(entityRef);
    void this.#reads.add(entityRef);
    while (!wasBusy && this.#reads.isBusy(entityRef)) {
      await this.#reads.idle(entityRef);
    }
  }
}

/** The URL ends with a slash, so that `shop` does not match `shopping`. */
function repositoryUrlOf(payload: unknown): string | undefined {
  for (const path of URL_PATHS) {
    const text = valueAt(payload, path);
    if (typeof text === 'string' && URL.canParse(text)) {
      const { protocol, host, pathname } = new URL(text);
      const repository = pathname
        .replace(/\/+$/, '')
        .replace(/\.git$/, '')
        .replace(/(\/repos\/[^/]+)\/browse$/, '$1');
      if (/^https?:$/.test(protocol) && repository) {
        return `${protocol}//${host}${repository}/`;
      }
    }
  }
  return undefined;
}

/**
 * A Bitbucket Data Center payload without links has only the project and
 * repository, so it is matched against every configured instance.
 */
function bitbucketUrlsOf(payload: unknown, servers: string[]): string[] {
  const slug = valueAt(payload, ['repository', 'slug']);
  const key = valueAt(payload, ['repository', 'project', 'key']);
  if (typeof slug !== 'string' || typeof key !== 'string') {
    return [];
  }
  return servers.map(server => `${bitbucketServerPageUrl(server, key, slug)}/`);
}

/** Azure DevOps puts the path of a file in the query. */
function azureUrlsOf(payload: unknown): string[] {
  const url = valueAt(payload, ['resource', 'repository', 'remoteUrl']);
  const repository = typeof url === 'string' ? azureRepository(url) : undefined;
  return repository?.urls.map(each => `${each}?`) ?? [];
}

function valueAt(payload: unknown, path: string[]): unknown {
  return path.reduce<unknown>(
    (value, key) =>
      typeof value === 'object' && value !== null && Object.hasOwn(value, key)
        ? (value as Record<string, unknown>)[key]
        : undefined,
    payload,
  );
}
