import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import {
  Pipeline,
  PipelineSummary,
  TEMPLATE_REF_PREFIX,
} from '@promotions/backstage-plugin-promotions-common';
import {
  CatalogReader,
  declaresPipelines,
  FETCH_BATCH_SIZE,
} from '../entities';
import { PipelineIdentities } from '../identity/PipelineIdentities';
import {
  RenderedPipeline,
  TemplateUse,
  TemplateUses,
} from '../../database/templates/TemplateUses';
import { eachInSlices, runInSlices } from '../../lib/timeSlices';
import { SavedPipeline, saveInBatches } from '../saveInBatches';
import { Plan, Planner } from './Planner';
import { LibraryTemplate, TemplateLibrary } from './TemplateLibrary';
import { WakeThrottle } from './WakeThrottle';

export interface TemplatedPipelinesOptions {
  library: TemplateLibrary;
  planner: Planner;
  uses: TemplateUses;
  identities: Pick<PipelineIdentities, 'resolve' | 'resolveEdits'>;
  catalog: CatalogReader;
  auth: AuthService;
  logger: LoggerService;
  now(): Date;
  /**
   * Called after a pipeline is saved. If it changed, it is due for evaluation.
   */
  saved(summary: PipelineSummary, pipeline?: Pipeline): Promise<void>;
  /** Called with the time at which deferred pipelines become due. */
  dueAt?(at: string): void;
}

/**
 * Syncs pipelines with their templates. A wave has no state other than the
 * difference between the actual and the desired pipelines, so resuming after a
 * restart and rolling back work the same way as starting.
 */
export class TemplatedPipelines {
  #throttle = new WakeThrottle();

  constructor(private readonly options: TemplatedPipelinesOptions) {}

  /** Resolves when all entities match the latest rollouts. */
  async syncAll(signal?: AbortSignal): Promise<void> {
    const { library } = this.options;
    const waves = (all: LibraryTemplate[]) =>
      all.map(({ wave }) => wave).join();
    while (!signal?.aborted) {
      const templates = await library.all();
      const isOutdated = async () =>
        signal?.aborted || waves(await library.all()) !== waves(templates);
      try {
        await this.#wave(templates, isOutdated, signal);
      } finally {
        await this.options.identities.resolve();
      }
      if (!(await isOutdated())) {
        await library.finish(templates);
        return;
      }
    }
  }

  /** Renders or archives the pipeline of an entity that has no document. */
  async sync(entityRef: string, entity: Entity | undefined): Promise<void> {
    const { library, planner, uses, now, saved } = this.options;
    const [plan] = entity
      ? await planner.plan([entity], await library.all())
      : [];
    if (plan) {
      const [{ summary, pipeline }] = await this.#save(
        [plan],
        await uses.list([entityRef]),
      );
      await saved(summary, pipeline);
    } else {
      await uses.archive(entityRef, now());
    }
  }

  /** Returns the entities that use a template. */
  async entityRefs(): Promise<Set<string>> {
    return new Set((await this.options.uses.list()).keys());
  }

  /** Detaches an entity that now has its own document. */
  release(entityRef: string): Promise<void> {
    return this.options.uses.release(entityRef);
  }

  async #wave(
    templates: LibraryTemplate[],
    isOutdated: () => Promise<boolean>,
    signal?: AbortSignal,
  ): Promise<void> {
    const { planner } = this.options;
    this.#throttle = new WakeThrottle();
    const unseen = await this.entityRefs();
    for await (const entities of planner.candidates(templates)) {
      if (await isOutdated()) {
        return;
      }
      const plans = await planner.plan(entities, templates);
      plans.forEach(({ entityRef }) => unseen.delete(entityRef));
      await this.#apply(plans, signal);
      await this.options.identities.resolveEdits();
    }
    const remaining = [...unseen];
    while (remaining.length > 0 && !(await isOutdated())) {
      await this.#archiveRemoved(
        remaining.splice(0, FETCH_BATCH_SIZE),
        templates,
      );
    }
  }

  /**
   * Fetches the entities by ref, because a paged listing can miss concurrent
   * changes.
   */
  async #archiveRemoved(entityRefs: string[], templates: LibraryTemplate[]) {
    const { catalog, auth, planner, uses, now } = this.options;
    const credentials = await auth.getOwnServiceCredentials();
    const { items } = await catalog.getEntitiesByRefs(
      { entityRefs },
      { credentials },
    );
    const plans = await planner.plan(
      items.flatMap(entity => entity ?? []),
      templates,
    );
    await this.#apply(plans);
    const staying = new Set(plans.map(({ entityRef }) => entityRef));
    for (const [index, entityRef] of entityRefs.entries()) {
      const entity = items[index];
      if (!staying.has(entityRef) && !(entity && declaresPipelines(entity))) {
        await uses.archive(entityRef, now());
      }
    }
  }

  async #apply(plans: Plan[], signal?: AbortSignal): Promise<void> {
    const { uses, saved, logger } = this.options;
    const usesByEntity = await uses.list(
      plans.map(({ entityRef }) => entityRef),
    );
    const isDue = (plan: Plan) =>
      usesByEntity.get(plan.entityRef)?.inputs !== plan.inputs;
    const upToDate = plans.filter(
      plan =>
        !isDue(plan) && usesByEntity.get(plan.entityRef)?.wave !== plan.wave,
    );
    for (const wave of new Set(upToDate.map(plan => plan.wave))) {
      await uses.markReached(
        upToDate.flatMap(plan => (plan.wave === wave ? plan.entityRef : [])),
        wave,
      );
    }
    await saveInBatches(
      plans.filter(isDue),
      batch => this.#save(batch, usesByEntity, this.#throttle),
      { saved, logger, signal },
    );
  }

  async #save(
    plans: Plan[],
    usesByEntity: Map<string, TemplateUse>,
    throttle?: WakeThrottle,
  ) {
    const { uses, now, dueAt } = this.options;
    const rendered = await runInSlices(
      eachInSlices(plans, plan =>
        render(plan, usesByEntity.get(plan.entityRef)),
      ),
    );
    const wakeAt = throttle?.reserve(rendered.length, now());
    const saved = await uses.save(rendered, now(), wakeAt);
    if (wakeAt) {
      dueAt?.(wakeAt.toISOString());
    }
    return saved.map((summary, index): SavedPipeline => ({
      summary,
      pipeline: rendered[index].update.pipeline,
    }));
  }
}

function* render(
  plan: Plan,
  use: TemplateUse | undefined,
): Generator<void, RenderedPipeline> {
  const { entityRef, entity, template, wanted, inputs, wave } = plan;
  const { pipeline, source, errors = [] } = yield* plan.fill();
  const inForce = pipeline ? wanted : use?.inForce;
  const ref = `${TEMPLATE_REF_PREFIX}${inForce ?? wanted}`;
  const isRolledOut =
    use?.template === template ? use.inForce !== inForce : plan.isAssigned;
  return {
    template,
    inputs,
    wave,
    inForce,
    update: {
      entityRef,
      entity,
      ref,
      pipeline,
      source,
      actor: isRolledOut ? plan.rolledOutBy : undefined,
      checkIdentity: true,
      status: { ref, state: pipeline ? 'Good' : 'Broken', errors },
    },
  };
}
