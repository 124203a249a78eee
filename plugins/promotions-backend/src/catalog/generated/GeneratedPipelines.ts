import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { CATALOG_FILTER_EXISTS } from '@backstage/catalog-client';
import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { HumanDuration } from '@backstage/types';
import {
  DocumentRegistry,
  GeneratedDocument,
  GenerationReport,
  Pipeline,
  PipelineSummary,
  TemplateAssignment,
} from '@promotions/backstage-plugin-promotions-common';
import { templateOf } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  GeneratedSpec,
  Generation,
  PipelineGenerator,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { GeneratedStore } from '../../database/generated/GeneratedStore';
import { toStoredEntity } from '../../database/pipelines/storedEntity';
import { inBatches } from '../../database/sql/rows';
import { KeyedBatcher } from '../../lib/KeyedBatcher';
import { eachInSlices, runInSlices } from '../../lib/timeSlices';
import { SharedJobs } from '../../queue/SharedJobs';
import {
  CatalogReader,
  declaresPipelines,
  entitiesOf,
  FETCH_BATCH_SIZE,
} from '../entities';
import { PipelineIdentities } from '../identity/PipelineIdentities';
import { saveInBatches } from '../saveInBatches';
import { digest } from '../templates/digest';
import { WakeThrottle } from '../templates/WakeThrottle';
import {
  createDraftAccess,
  draftDocument,
  DraftReach,
  DraftSnapshot,
} from './draftDocument';
import { renderDocument } from './renderDocument';

const JOB = 'generate-pipelines';
/** Changes often come in bursts, such as when a team creates all its stages. */
const CHANGE_DELAY_MS = 1_000;

export interface GeneratedPipelinesOptions {
  /** Absent while generation is turned off. A sync then archives its pipelines. */
  generator?: PipelineGenerator;
  store: GeneratedStore;
  identities: Pick<PipelineIdentities, 'resolve'>;
  listAssignments(): Promise<TemplateAssignment[]>;
  catalog: CatalogReader;
  auth: AuthService;
  registry: DocumentRegistry;
  reachFor(entity: Record<string, unknown>): DraftReach;
  logger: LoggerService;
  now(): Date;
  saved(summary: PipelineSummary, pipeline?: Pipeline): Promise<void>;
  /** Called with the time at which the saved pipelines become due. */
  dueAt?(at: string): void;
}

interface Plan extends GeneratedSpec {
  entityRef: string;
  entity: Record<string, unknown>;
  inputs: string;
  /** Whether the database has this document, or none if there is no `spec`. */
  isUpToDate: boolean;
}

/** Syncs the pipelines that a module generates from the annotations of components. */
export class GeneratedPipelines {
  readonly store: GeneratedStore;
  /** The annotated components, as this replica has last read them. Absent before its first scan. */
  #candidates?: Map<string, Entity>;
  #lastScan?: Promise<void>;
  #timer?: NodeJS.Timeout;
  readonly #updates = new KeyedBatcher(() => this.#update());
  readonly #stopped = new AbortController();

  constructor(private readonly options: GeneratedPipelinesOptions) {
    this.store = options.store;
  }

  async schedule(jobs: SharedJobs, frequency: HumanDuration): Promise<void> {
    const { generator, logger } = this.options;
    if (!generator && (await this.store.listEntities()).length === 0) {
      return;
    }
    await jobs.schedule({
      id: JOB,
      frequency,
      timeout: { minutes: 30 },
      fn: signal => this.syncAll(signal),
    });
    generator?.onChange(() => {
      this.#timer ??= setTimeout(() => {
        this.#timer = undefined;
        this.#updates.add('').catch(error => {
          logger.warn('Failed to update the generated pipelines', error);
        });
      }, CHANGE_DELAY_MS).unref();
    });
    // The configuration may have changed since the last run.
    await jobs.trigger(JOB);
  }

  async stop(): Promise<void> {
    clearTimeout(this.#timer);
    this.#stopped.abort();
    await this.#updates.idle('');
  }

  /** Scans the catalog, and syncs the pipelines of all components. */
  syncAll(signal?: AbortSignal): Promise<void> {
    const scan = this.#scan(signal);
    this.#lastScan = scan.catch(() => {});
    return scan;
  }

  /** Generates the pipeline of a component that the last scan may have missed. */
  async load(entity: Entity): Promise<void> {
    const { generator } = this.options;
    const { annotations = {} } = entity.metadata;
    if (
      entity.kind.toLowerCase() === 'component' &&
      generator?.annotations.some(name => name in annotations)
    ) {
      await this.#syncByRefs(await generator.read(), [
        stringifyEntityRef(entity),
      ]);
    }
  }

  async #scan(signal?: AbortSignal): Promise<void> {
    const generation = await this.options.generator?.read();
    const unseen = new Set(await this.store.listEntities());
    const throttle = new WakeThrottle();
    const candidates = new Map<string, Entity>();
    for await (const entities of this.#listCandidates()) {
      entities.forEach(it => candidates.set(stringifyEntityRef(it), it));
      const plans = await this.#plan(generation, entities);
      plans.forEach(({ entityRef, spec }) => spec && unseen.delete(entityRef));
      await this.#saveChanged(plans, throttle, signal);
    }
    this.#candidates = candidates;
    // A paged listing can miss an entity that changes meanwhile.
    await this.#syncByRefs(generation, [...unseen], signal);
    await this.options.identities.resolve();
  }

  /** Follows a change in a cluster. The cached entities only show which ones to fetch. */
  async #update(): Promise<void> {
    // A running scan may still save what it has generated before the change.
    await this.#lastScan;
    const { signal } = this.#stopped;
    if (!this.#candidates) {
      // This replica has no cached entities, because other replicas have run all scans so far.
      await this.syncAll(signal);
      return;
    }
    const generation = await this.options.generator?.read();
    const plans = await this.#plan(generation, [...this.#candidates.values()]);
    const changed = plans.flatMap(it => (it.isUpToDate ? [] : it.entityRef));
    if (changed.length > 0) {
      await this.#syncByRefs(generation, changed, signal);
      await this.options.identities.resolve();
    }
  }

  async #syncByRefs(
    generation: Generation | undefined,
    entityRefs: string[],
    signal?: AbortSignal,
  ): Promise<void> {
    const { catalog, auth, now } = this.options;
    const throttle = new WakeThrottle();
    for (const batch of inBatches(entityRefs, FETCH_BATCH_SIZE)) {
      if (signal?.aborted) {
        return;
      }
      const { items } = await catalog.getEntitiesByRefs(
        { entityRefs: batch },
        { credentials: await auth.getOwnServiceCredentials() },
      );
      const entities = items.flatMap(it => it ?? []);
      batch.forEach(it => this.#candidates?.delete(it));
      entities.forEach(it => this.#candidates?.set(stringifyEntityRef(it), it));
      const plans = await this.#plan(generation, entities);
      await this.#saveChanged(plans, throttle, signal);
      // Archive if the entity is gone or generates nothing. Skip an entity without a
      // plan: it has a new document or template, which will continue the pipeline.
      const ended = [
        ...batch.filter((_, n) => !items[n]),
        ...plans.flatMap(it => (it.spec || it.isUpToDate ? [] : it.entityRef)),
      ];
      for (const entityRef of ended) {
        await this.store.archive(entityRef, now());
      }
    }
  }

  #saveChanged(plans: Plan[], throttle: WakeThrottle, signal?: AbortSignal) {
    return saveInBatches(
      plans.filter(({ spec, isUpToDate }) => spec && !isUpToDate),
      batch => this.#save(batch, throttle),
      { ...this.options, signal },
    );
  }

  /** Drafts the team's own document on each call, because grants and tags change. */
  async draft(
    id: string,
    snapshot: DraftSnapshot,
  ): Promise<GeneratedDocument | undefined> {
    const { generator, registry, reachFor } = this.options;
    const stored = await this.store.findDocument(id);
    if (!stored) {
      return undefined;
    }
    const { entity, state, source, unmatched } = stored;
    const access = createDraftAccess(reachFor(entity), registry);
    const draft = generator?.draft(entity, state, access);
    // After a change of the configuration, the next sync archives or replaces the pipeline.
    return draft?.spec.stages.length
      ? { document: draftDocument(entity, draft, snapshot), unmatched }
      : { document: source, unmatched };
  }

  /** Matches all entities again, and stores nothing. */
  async report(): Promise<GenerationReport> {
    const generation = await this.options.generator?.read();
    const annotated: Entity[] = [];
    for await (const entities of this.#listCandidates()) {
      annotated.push(...entities);
    }
    const plans = await this.#plan(generation, annotated);
    return {
      instances: generation?.instances ?? [],
      pipelines: (await this.store.listEntities()).length,
      entities: plans
        .filter(it => it.problems.length > 0 || it.unmatched.length > 0)
        .map(({ entityRef, spec, problems, unmatched }) => ({
          entityRef,
          hasPipeline: spec !== undefined,
          problems,
          unmatched,
        }))
        .sort((a, b) => a.entityRef.localeCompare(b.entityRef)),
      unselected:
        generation?.listUnselected(annotated.map(toStoredEntity)) ?? [],
    };
  }

  async *#listCandidates(): AsyncGenerator<Entity[]> {
    const { generator, catalog, auth } = this.options;
    if (generator) {
      const filter = generator.annotations.map(name => ({
        kind: 'component',
        [`metadata.annotations.${name}`]: CATALOG_FILTER_EXISTS,
      }));
      yield* entitiesOf(catalog, auth, filter);
    }
  }

  /** Returns a plan for each entity that has neither a document nor a template. */
  async #plan(generation: Generation | undefined, entities: Entity[]) {
    const { listAssignments } = this.options;
    const assignments = await listAssignments();
    const records = await this.store.read(entities.map(stringifyEntityRef));
    const plans: Plan[] = [];
    for (const listed of entities.filter(it => !declaresPipelines(it))) {
      const entity = toStoredEntity(listed);
      if (templateOf(entity, assignments) === undefined) {
        const entityRef = stringifyEntityRef(listed);
        const record = records.get(entityRef);
        const { notify, ...result }: GeneratedSpec = generation
          ? await generation.generate(entity, record?.result.state)
          : { problems: [], unmatched: [] };
        const inputs = digest(entity, { ...result, problems: [] }, notify);
        const isUpToDate = result.spec ? record?.inputs === inputs : !record;
        plans.push({
          ...result,
          notify,
          entityRef,
          entity,
          inputs,
          isUpToDate,
        });
      }
    }
    return plans;
  }

  async #save(plans: Plan[], throttle: WakeThrottle) {
    const { registry, now, dueAt } = this.options;
    const updates = await runInSlices(
      eachInSlices(plans, plan =>
        renderDocument(plan, plan.spec!, {
          registry,
          notify: plan.notify ?? false,
          finalStages: plan.finalStages,
        }),
      ),
    );
    const records = plans.map(({ inputs, state, unmatched }, index) => ({
      inputs,
      result: { state, unmatched },
      update: updates[index],
    }));
    const wakeAt = throttle.reserve(plans.length, now()) ?? now();
    const summaries = await this.store.save(records, now(), wakeAt);
    dueAt?.(wakeAt.toISOString());
    return summaries.map(summary => ({
      summary,
      pipeline: updates.find(it => it.entityRef === summary.entityRef)
        ?.pipeline,
    }));
  }
}
