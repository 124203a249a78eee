import {
  Entity,
  RELATION_HAS_MEMBER,
  RELATION_PARENT_OF,
} from '@backstage/catalog-model';
import { ServiceUnavailableError } from '@backstage/errors';
import {
  resultWithin,
  Cache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { withTimeoutMessage } from '../lib/timeout';
import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { CatalogReader } from './entities';

/** A user, group or component that exists in the catalog. */
export interface CachedPerson {
  /** Direct members and child groups of a group. */
  members: string[];
}

interface Entry {
  /** When the entry was fetched, in epoch milliseconds. */
  at: number;
  /** Undefined if the catalog has no such entity. */
  person: CachedPerson | undefined;
}

const BATCH_SIZE = 200;
const MAX_STALE_MS = 10 * 60_000;
const TIMEOUT_MS = 5_000;
/** Minimum delay before the catalog is queried again after a failure. */
const RETRY_MS = 5_000;
/** Maximum time that callers wait for a retry after a failure. */
const RETRY_WAIT_MS = 500;

const FIELDS = ['kind', 'metadata.name', 'metadata.namespace', 'relations'];
const CHILD_RELATIONS = [RELATION_HAS_MEMBER, RELATION_PARENT_OF];

/**
 * Caches the entities that gates refer to. While the catalog is unavailable,
 * stale entries are served for some minutes and callers wait only briefly for
 * retries, so that work that needs no group data is not held up.
 */
export class PeopleCache {
  readonly #entries = new Cache<Entry>();
  readonly #loading = new Map<string, Promise<void>>();
  /** When the last request failed, in epoch milliseconds. Unset on success. */
  #failedAt: number | undefined;

  constructor(private readonly options: CatalogPeopleOptions) {}

  /**
   * @param refs - full entity refs, in lower case
   * @throws ServiceUnavailableError if the catalog is unavailable and no usable
   * entry is cached
   */
  lookUp(refs: string[]): Promise<Map<string, CachedPerson | undefined>> {
    return this.#lookUp(refs, entry => this.#isUsable(entry));
  }

  /**
   * Like {@link lookUp}, but serves entries of any age while the catalog is unavailable.
   *
   * @throws ServiceUnavailableError if the catalog has never answered for an entity
   */
  lookUpLastKnown(refs: string[]): ReturnType<PeopleCache['lookUp']> {
    return this.#lookUp(refs, () => true);
  }

  async #lookUp(refs: string[], isUsable: (entry: Entry) => boolean) {
    await this.#refresh(refs);
    return new Map(
      refs.map(ref => {
        const entry = this.#entries.get(ref);
        if (!entry || !isUsable(entry)) {
          throw new ServiceUnavailableError('The catalog is unavailable.');
        }
        return [ref, entry.person];
      }),
    );
  }

  /**
   * Logs failures instead of throwing; the entries then stay stale or missing.
   */
  async #refresh(refs: string[]): Promise<void> {
    const expired = refs.filter(ref =>
      this.#needsRefresh(this.#entries.get(ref)),
    );
    const toLoad = expired.filter(ref => !this.#loading.has(ref));
    for (let start = 0; start < toLoad.length; start += BATCH_SIZE) {
      const batch = toLoad.slice(start, start + BATCH_SIZE);
      const loading = this.#load(batch).finally(() =>
        batch.forEach(ref => this.#loading.delete(ref)),
      );
      batch.forEach(ref => this.#loading.set(ref, loading));
    }
    const loaded = Promise.all(expired.map(ref => this.#loading.get(ref)));
    if (this.#failedAt === undefined) {
      await loaded;
    } else {
      await resultWithin(RETRY_WAIT_MS, loaded).catch(() => {});
    }
  }

  #needsRefresh(entry: Entry | undefined): boolean {
    const { maxAgeMs, now } = this.options;
    const failedRecently =
      this.#failedAt !== undefined &&
      now().getTime() - this.#failedAt <= RETRY_MS;
    return !failedRecently && (!entry || this.#ageOf(entry) > maxAgeMs);
  }

  #isUsable(entry: Entry): boolean {
    const { maxAgeMs, maxStaleMs = MAX_STALE_MS } = this.options;
    return this.#ageOf(entry) <= maxAgeMs + maxStaleMs;
  }

  #ageOf(entry: Entry): number {
    return this.options.now().getTime() - entry.at;
  }

  async #load(refs: string[]): Promise<void> {
    const { auth, catalog, logger, now, timeoutMs = TIMEOUT_MS } = this.options;
    const at = now().getTime();
    try {
      const credentials = await auth.getOwnServiceCredentials();
      const { items } = await withTimeoutMessage(
        timeoutMs,
        `Timed out after ${timeoutMs} ms`,
        () =>
          catalog.getEntitiesByRefs(
            { entityRefs: refs, fields: FIELDS },
            { credentials },
          ),
      );
      refs.forEach((ref, index) => {
        this.#entries.set(ref, { at, person: toPerson(items[index]) });
      });
      this.#failedAt = undefined;
    } catch (error) {
      this.#failedAt = now().getTime();
      logger.warn(
        'Failed to read approvers or dependencies from the catalog',
        error as Error,
      );
    }
  }
}

function toPerson(entity: Entity | undefined): CachedPerson | undefined {
  if (!entity) {
    return undefined;
  }
  const children = (entity.relations ?? []).filter(({ type }) =>
    CHILD_RELATIONS.includes(type),
  );
  return {
    members: [
      ...new Set(
        children.map(({ targetRef }) => targetRef.toLocaleLowerCase('en-US')),
      ),
    ],
  };
}

export interface CatalogPeopleOptions {
  catalog: CatalogReader;
  auth: AuthService;
  logger: LoggerService;
  now: () => Date;
  /** How long a catalog response is cached. */
  maxAgeMs: number;
  /**
   * How much longer an expired response is served while the catalog is
   * unavailable.
   */
  maxStaleMs?: number;
  /** Timeout of a catalog request. */
  timeoutMs?: number;
}
