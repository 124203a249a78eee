import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import {
  resultWithin,
  ResultCache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Store } from '../database/Store';
import { CatalogReader, findEntity } from './entities';
import { GeneratedPipelines } from './generated/GeneratedPipelines';
import { PipelineCatalog } from './PipelineCatalog';
import { digest } from './templates/digest';

/** A slower lookup continues in the background. */
const MAX_WAIT_MS = 5_000;
/** An open tab polls, so the pipelines of an unchanged entity are loaded only this often. */
const REPEAT_MS = 60_000;

/**
 * Loads the pipelines of a new entity on demand. Their automation stays paused until the
 * periodic sync, because only that can tell a new entity from a renamed one.
 */
export class PipelineLookup {
  readonly #recent = new ResultCache<void>({ ttlMs: REPEAT_MS });

  constructor(
    private readonly options: {
      catalog: CatalogReader;
      auth: AuthService;
      store: Pick<Store, 'listPipelines'>;
      pipelines: Pick<PipelineCatalog, 'load'>;
      generated: Pick<GeneratedPipelines, 'load'>;
      logger: LoggerService;
    },
  ) {}

  /** Never rejects, because the periodic sync retries. */
  async lookUp(entityRef: string): Promise<void> {
    const syncing = this.#sync(entityRef).catch(error =>
      this.options.logger.warn(`Failed to look up ${entityRef}`, error),
    );
    await resultWithin(MAX_WAIT_MS, syncing);
  }

  async #sync(entityRef: string): Promise<void> {
    const { catalog, auth, store, pipelines, generated } = this.options;
    // The entity may have pipelines that are hidden from the caller.
    const { items } = await store.listPipelines({ entityRef, limit: 100 });
    if (items.some(it => it.state !== 'Archived')) {
      return;
    }
    const entity = await findEntity(catalog, auth, entityRef);
    if (entity) {
      await this.#recent.get(digest(entity), async () => {
        await pipelines.load(entityRef);
        await generated.load(entity);
      });
    }
  }
}
