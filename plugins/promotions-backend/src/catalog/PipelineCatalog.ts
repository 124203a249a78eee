import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { NotFoundError, ServiceUnavailableError } from '@backstage/errors';
import { PipelineSummary } from '@promotions/backstage-plugin-promotions-common';
import pLimit from 'p-limit';
import { ForgePauses } from '@promotions/backstage-plugin-promotions-node/internal';
import { fileOf, isTemplateRef } from '../database/identityMatching/locations';
import { GeneratedStore } from '../database/generated/GeneratedStore';
import { preferDeclared } from '../database/generated/preferDeclared';
import { PipelineIdentities } from './identity/PipelineIdentities';
import {
  DocumentReading,
  PipelineDocumentUpdate,
  Store,
} from '../database/Store';
import { TemplatedPipelines } from './templates/TemplatedPipelines';
import { assignPipelines, Assignment, ReadFile } from './assignPipelines';
import { DocumentFiles, DocumentFilesOptions } from './DocumentFiles';
import { deferredEntities } from './deferredEntities';
import { HostPauses } from './HostPauses';
import { LocalFiles } from './LocalFiles';
import {
  CatalogReader,
  declaringEntities,
  declaresPipelines,
  findEntity,
} from './entities';
import { displayUrlOf, documentReferences, hostOf } from './references';
import { SyncedEntities } from './SyncedEntities';
import { toStoredEntity } from '../database/pipelines/storedEntity';

export interface PipelineCatalogOptions extends DocumentFilesOptions {
  catalog: CatalogReader;
  auth: AuthService;
  store: Store;
  resolveUrl(options: { url: string; base: string }): string;
  logger: LoggerService;
  now: () => Date;
  forgePauses?: ForgePauses;
  /** Maximum number of entities whose documents are read concurrently. */
  concurrency: number;
  /** Whether a sync rereads only some of each host's documents, in rotation. */
  rotates?: boolean;
  /** Handles entities that have no document of their own. */
  templated?: Pick<TemplatedPipelines, 'entityRefs' | 'sync' | 'release'>;
  /** Lists the entities whose pipelines a separate job generates and archives. */
  generated?: Pick<GeneratedStore, 'listEntities'>;
  identities: PipelineIdentities;
  /** Called after a pipeline is saved. Its active document may have changed. */
  saved(summary: PipelineSummary): Promise<void>;
}

type Saved = Awaited<ReturnType<Store['savePipelineDocument']>>;

/**
 * Syncs the stored pipelines with the catalog and with the documents that its
 * entities reference.
 */
export class PipelineCatalog {
  readonly #files: DocumentFiles;
  readonly #pauses: HostPauses;
  readonly #synced = new SyncedEntities();
  /**
   * Reads in progress by entity ref, so that reads of one entity run in
   * sequence.
   */
  readonly #reading = new Map<string, Promise<void>>();

  constructor(private readonly options: PipelineCatalogOptions) {
    this.#pauses = new HostPauses(options);
    this.#files = new DocumentFiles(
      {
        ...options,
        reader: new LocalFiles(options.reader),
      },
      this.#pauses,
    );
  }

  /**
   * Reads the documents that are due and those of new or changed entities, and
   * archives the pipelines of removed entities. Archives nothing if the catalog
   * is unavailable.
   */
  async syncAll(signal?: AbortSignal): Promise<void> {
    try {
      await this.#readAll(signal);
    } finally {
      await this.options.identities.resolve();
    }
  }

  async #readAll(signal?: AbortSignal): Promise<void> {
    const { catalog, auth, store, logger, concurrency, now } = this.options;
    const limit = pLimit(concurrency);
    const declared = new Set<string>();
    const deferred = this.options.rotates
      ? deferredEntities(await store.listReadings(), now())
      : undefined;
    for await (const entities of declaringEntities(catalog, auth)) {
      const refs = entities.map(stringifyEntityRef);
      refs.forEach(entityRef => declared.add(entityRef));
      const readings = new Map<string, DocumentReading[]>(
        refs.map(entityRef => [entityRef, []]),
      );
      for (const reading of await store.listReadings(refs)) {
        readings.get(reading.entityRef)?.push(reading);
      }
      const unchanged: string[] = [];
      const read = async (entity: Entity, entityRef: string) => {
        const stored = readings.get(entityRef) ?? [];
        const isSynced = this.#synced.has(entity, stored);
        const isPaused = () =>
          stored.some(({ url }) => this.#pauses.isPaused(url));
        if (isSynced && (deferred?.has(entityRef) || isPaused())) {
          return;
        }
        if (isSynced && (await this.#isUnchanged(entity, stored))) {
          unchanged.push(...(isPaused() ? [] : stored.map(({ id }) => id)));
        } else {
          await this.#syncEntity(entity);
        }
      };
      await Promise.all(
        entities.map((entity, index) =>
          limit(async () => {
            if (signal?.aborted) {
              return;
            }
            try {
              await read(entity, refs[index]);
            } catch (error) {
              logger.error(
                `Failed to read the pipelines of ${refs[index]}`,
                error as Error,
              );
            }
          }),
        ),
      );
      await store.markDocumentsRead(unchanged, now());
      await this.options.identities.resolveEdits();
    }
    const { templated, generated } = this.options;
    const managed = new Set([
      ...declared,
      ...((await templated?.entityRefs()) ?? []),
      ...((await generated?.listEntities()) ?? []),
    ]);
    for (const entityRef of await store.listPipelineEntities()) {
      if (signal?.aborted) {
        return;
      }
      if (!managed.has(entityRef)) {
        await this.load(entityRef);
      }
    }
  }

  /**
   * Rereads the documents of the pipeline's entity, bypassing the cache and a
   * pause of the host.
   */
  async refresh(pipelineId: string): Promise<void> {
    const summary = await this.options.store.getPipeline(pipelineId);
    if (!summary) {
      throw new NotFoundError(`Pipeline ${pipelineId} not found.`);
    }
    this.#files.evict(summary.entityRef);
    const { url = '' } = summary.document;
    this.#pauses.resume(url);
    await this.sync(summary.entityRef);
    if (this.#pauses.isPaused(url)) {
      throw new ServiceUnavailableError(
        `Rate limit exceeded on ${hostOf(
          url,
        )}. The last valid document stays in use. Try again later.`,
      );
    }
  }

  /** Reads the entity's documents that have changed. */
  async sync(entityRef: string): Promise<void> {
    try {
      await this.load(entityRef);
    } finally {
      await this.options.identities.resolve();
    }
  }

  async #isUnchanged(
    entity: Entity,
    stored: DocumentReading[],
  ): Promise<boolean> {
    return (
      stored.every(({ hasErrors }) => !hasErrors) &&
      this.#files.areUnchanged(
        stringifyEntityRef(entity),
        documentReferences(entity, this.options.resolveUrl),
      )
    );
  }

  /**
   * Reads the documents of one entity and archives the pipelines that it no
   * longer declares.
   */
  async #syncEntity(entity: Entity): Promise<void> {
    const entityRef = stringifyEntityRef(entity);
    const before = this.#reading.get(entityRef) ?? Promise.resolve();
    const reading = before
      .catch(() => {})
      .then(() => this.#readEntity(entityRef, entity));
    this.#reading.set(entityRef, reading);
    try {
      await reading;
    } finally {
      if (this.#reading.get(entityRef) === reading) {
        this.#reading.delete(entityRef);
      }
    }
  }

  /**
   * Like `sync`, but leaves a new pipeline to be compared with the others later.
   * Fetches the entity by ref, because a paged listing can miss an entity that
   * is added or changed meanwhile.
   */
  async load(entityRef: string): Promise<void> {
    const { catalog, auth, store, now, templated } = this.options;
    const entity = await findEntity(catalog, auth, entityRef);
    if (entity && declaresPipelines(entity)) {
      await this.#syncEntity(entity);
    } else {
      await (templated
        ? templated.sync(entityRef, entity)
        : store.archivePipelines(entityRef, [], now()));
      this.#files.evict(entityRef);
      this.#synced.delete(entityRef);
    }
  }

  async #readEntity(entityRef: string, entity: Entity): Promise<void> {
    const { store, now, resolveUrl, identities, templated } = this.options;
    const stored = toStoredEntity(entity);
    const references = documentReferences(entity, resolveUrl);
    const pipelines = preferDeclared(
      await identities.store.ofEntity(entityRef, entity),
      it => it.hasDocument,
    );
    const active = pipelines.filter(({ state }) => state !== 'Archived');
    if (pipelines.some(({ ref }) => isTemplateRef(ref))) {
      await templated?.release(entityRef);
    }
    const files: ReadFile[] = [];
    const takenNames = new Map<string, string>();
    for (const reference of references) {
      const existing = active.filter(
        ({ ref }) => fileOf(ref) === reference.ref,
      );
      const content = await this.#files.read({
        entityRef,
        entity: stored,
        reference,
        takenNames,
        stored:
          existing.length > 0 &&
          existing.every(({ state }) => state === 'Active'),
      });
      files.push({ reference, content, existing });
      for (const { name } of content.kind === 'good'
        ? content.pipelines
        : existing) {
        takenNames.set(name, `in ${reference.ref}`);
      }
    }
    const savedPipelines: Saved[] = [];
    for (const assignment of assignPipelines(files, pipelines)) {
      const update = await this.#updateOf(assignment);
      const summary = await store.savePipelineDocument(
        { ...update, entityRef, entity: stored },
        now(),
      );
      await this.options.saved(summary);
      savedPipelines.push(summary);
    }
    const refs = savedPipelines.map(({ document }) => document.ref);
    await store.archivePipelines(entityRef, refs, now());
    this.#files.evict(entityRef, references);
    this.#synced.add(
      entity,
      savedPipelines.map(({ id, declared, document: { state } }) => ({
        id,
        declared,
        state,
      })),
    );
  }

  async #updateOf({
    file: { reference, content },
    id,
    ref,
    pipeline,
  }: Assignment): Promise<
    Omit<PipelineDocumentUpdate, 'entityRef' | 'entity'>
  > {
    const { store, now } = this.options;
    // A file that a rate limit kept from being read stays due.
    const unread =
      content.kind === 'unchanged' &&
      id !== undefined &&
      this.#pauses.isPaused(reference.url)
        ? await store.getPipeline(id)
        : undefined;
    return {
      ...(content.kind === 'good' && {
        pipeline,
        source: content.text,
        etag: content.etag,
      }),
      ...(content.kind === 'unchanged' &&
        id !== undefined &&
        (await store.getPipelineDocument(id))),
      id,
      ref,
      checkIdentity: true,
      status: {
        ref,
        url: displayUrlOf(reference),
        state: content.kind === 'broken' ? 'Broken' : 'Good',
        errors:
          content.kind === 'good'
            ? []
            : (content.errors ?? unread?.document.errors ?? []),
        readAt: unread?.document.readAt ?? now().toISOString(),
      },
    };
  }
}
