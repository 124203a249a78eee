import {
  AuthService,
  DiscoveryService,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { stringifyEntityRef } from '@backstage/catalog-model';
import { EngineHealth } from '@promotions/backstage-plugin-promotions-common';
import { CatalogUnavailableError } from '../lib/catalogOutage';
import { KeyedBatcher } from '../lib/KeyedBatcher';
import { retryOnLostConnection } from '../lib/lostConnections';
import { messageOf } from '../lib/messageOf';
import { withTimeout } from '../lib/timeout';
import { CatalogReader } from './entities';

const PROBE_TIMEOUT_MS = 10_000;
/** A lookup by key, which succeeds whether or not the entity exists. */
const PROBE = { entityRefs: ['component:default/probe'], fields: ['kind'] };

export interface CatalogMonitorOptions {
  catalog: CatalogReader;
  auth: Pick<AuthService, 'getOwnServiceCredentials'>;
  discovery: Pick<DiscoveryService, 'getBaseUrl'>;
  logger: LoggerService;
  now: () => Date;
}

/**
 * Tracks whether this replica can read the catalog, and logs the start and end
 * of an outage. Only a probe changes the state, because a single request can
 * also fail for its filter or its user.
 */
export class CatalogMonitor {
  readonly #probes = new KeyedBatcher(() => this.#probe());
  #outageStart?: Date;

  /** The catalog. During an outage, it throws {@link CatalogUnavailableError}. */
  readonly reader: CatalogReader = {
    getEntities: (...args) => this.#read(it => it.getEntities(...args)),
    queryEntities: (...args) => this.#read(it => it.queryEntities(...args)),
    getEntitiesByRefs: (...args) =>
      this.#read(it => it.getEntitiesByRefs(...args)),
    getEntityByRef: (ref, options) =>
      this.#read(async catalog => {
        const entity = await catalog.getEntityByRef(ref, options);
        if (entity) {
          return entity;
        }
        // The client takes any 404 for a missing entity, even that of a server
        // without the catalog. This request fails instead, so that the entity's
        // pipelines are not archived.
        const entityRefs = [
          typeof ref === 'string' ? ref : stringifyEntityRef(ref),
        ];
        const found = await catalog.getEntitiesByRefs({ entityRefs }, options);
        return found.items[0];
      }),
  };

  constructor(private readonly options: CatalogMonitorOptions) {}

  /** The result of the last probe. Sends no request. */
  health(): NonNullable<EngineHealth['catalog']> {
    return this.#outageStart
      ? { status: 'unavailable', since: this.#outageStart.toISOString() }
      : { status: 'ok' };
  }

  /** Duration of the current outage, or 0. */
  outageMs(): number {
    const now = this.options.now();
    return now.getTime() - (this.#outageStart ?? now).getTime();
  }

  /** Probes the catalog. Never rejects. */
  check(): Promise<void> {
    return this.#probes.add('');
  }

  /** Probes the catalog after a failure, unless an outage is in progress. */
  async confirmOutage(): Promise<boolean> {
    if (!this.#outageStart) {
      await this.check();
    }
    return this.#outageStart !== undefined;
  }

  async #read<T>(request: (catalog: CatalogReader) => Promise<T>): Promise<T> {
    try {
      const result = await request(this.options.catalog);
      if (this.#outageStart) {
        void this.check();
      }
      return result;
    } catch (error) {
      throw (await this.confirmOutage())
        ? new CatalogUnavailableError()
        : error;
    }
  }

  async #probe(): Promise<void> {
    const { catalog, auth, discovery, logger, now } = this.options;
    let url = 'an unknown URL';
    try {
      await withTimeout(PROBE_TIMEOUT_MS, async () => {
        url = await discovery.getBaseUrl('catalog');
        const credentials = await auth.getOwnServiceCredentials();
        await retryOnLostConnection(() =>
          catalog.getEntitiesByRefs(PROBE, { credentials }),
        );
      });
    } catch (error) {
      if (!this.#outageStart) {
        this.#outageStart = now();
        const cause = messageOf(error).replace(/\.$/, '');
        logger.warn(
          messageOf(
            `The catalog is unavailable at ${url}: ${cause}. ${findFix(error)}`,
          ),
        );
      }
      return;
    }
    if (this.#outageStart) {
      const seconds = Math.round(this.outageMs() / 1_000);
      this.#outageStart = undefined;
      logger.info(`The catalog is available again after ${seconds} s.`);
    }
  }
}

function findFix(error: unknown): string {
  const { statusCode } = Object(error);
  return statusCode === 401 || statusCode === 403
    ? "The catalog's backend must reach this one to verify its token. Check `discovery.endpoints` there."
    : 'Check that the catalog is running. If it runs in another backend, set its URL in `discovery.endpoints`.';
}
