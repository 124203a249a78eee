import { AuthService, LoggerService } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import { CatalogService } from '@backstage/plugin-catalog-node';
import {
  Pipeline,
  PipelineSummary,
  TEMPLATE_REF_PREFIX,
} from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import { declaresPipelines } from '../entities';
import { PipelineIdentities } from '../identity/PipelineIdentities';
import {
  MadePipeline,
  TemplateUse,
  TemplateUses,
} from '../../database/templates/TemplateUses';
import { eachInSlices, inTurns } from '../../lib/inTurns';
import { Plan, Planner } from './Planner';
import { KnownTemplate, TemplateLibrary } from './TemplateLibrary';
import { WakePace } from './WakePace';

/**
 * Pipelines saved per transaction. Kept small, because it can block other
 * writers.
 */
const TOGETHER = 25;
/**
 * Pause between transactions. SQLite is synchronous, so without it, work that
 * needs many event loop turns, such as sending an event, would starve.
 */
const REST_MS = 25;
/** Entities fetched by ref per catalog request. */
const ASKED = 500;

interface Saved {
  summary: PipelineSummary;
  /** Absent if the template could not be rendered. */
  pipeline?: Pipeline;
}

export interface TemplatedPipelinesOptions {
  library: TemplateLibrary;
  planner: Planner;
  uses: TemplateUses;
  identities: Pick<PipelineIdentities, 'resolve' | 'resolveEdits'>;
  catalog: CatalogService;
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
  #pace = new WakePace();

  constructor(private readonly options: TemplatedPipelinesOptions) {}

  /** Resolves when all entities match the latest rollouts. */
  async syncAll(signal?: AbortSignal): Promise<void> {
    const { library } = this.options;
    const waves = (all: KnownTemplate[]) => all.map(({ wave }) => wave).join();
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
    templates: KnownTemplate[],
    isOutdated: () => Promise<boolean>,
    signal?: AbortSignal,
  ): Promise<void> {
    const { planner } = this.options;
    this.#pace = new WakePace();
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
    const left = [...unseen];
    while (left.length > 0 && !(await isOutdated())) {
      await this.#archiveGone(left.splice(0, ASKED), templates);
    }
  }

  /**
   * Fetches the entities by ref, because a paged listing can miss concurrent
   * changes.
   */
  async #archiveGone(entityRefs: string[], templates: KnownTemplate[]) {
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
    const known = await uses.list(plans.map(({ entityRef }) => entityRef));
    const isDue = (plan: Plan) =>
      known.get(plan.entityRef)?.inputs !== plan.inputs;
    const passed = plans.filter(
      plan => !isDue(plan) && known.get(plan.entityRef)?.wave !== plan.wave,
    );
    for (const wave of new Set(passed.map(plan => plan.wave))) {
      await uses.reached(
        passed.flatMap(plan => (plan.wave === wave ? plan.entityRef : [])),
        wave,
      );
    }
    const due = plans.filter(isDue);
    const following: Promise<void>[] = [];
    while (due.length > 0 && !signal?.aborted) {
      for (const { summary, pipeline } of await this.#saveWhatCan(
        due.splice(0, TOGETHER),
        known,
      )) {
        following.push(
          saved(summary, pipeline).catch(error =>
            logger.warn(
              `Failed to read the subscriptions of ${summary.entityRef}`,
              error,
            ),
          ),
        );
      }
      await sleep(REST_MS);
    }
    await Promise.all(following);
  }

  /**
   * Retries a failed batch one by one, so that one failure does not block the
   * rest. The next sync retries those that fail.
   */
  async #saveWhatCan(
    plans: Plan[],
    known: Map<string, TemplateUse>,
  ): Promise<Saved[]> {
    try {
      return await this.#save(plans, known, this.#pace);
    } catch (error) {
      if (plans.length === 1) {
        this.options.logger.error(
          `Failed to apply ${plans[0].wanted} to ${plans[0].entityRef}`,
          error as Error,
        );
        return [];
      }
      const saved: Saved[] = [];
      for (const plan of plans) {
        saved.push(...(await this.#saveWhatCan([plan], known)));
      }
      return saved;
    }
  }

  async #save(plans: Plan[], known: Map<string, TemplateUse>, pace?: WakePace) {
    const { uses, now, dueAt } = this.options;
    const made = await inTurns(
      eachInSlices(plans, plan => make(plan, known.get(plan.entityRef))),
    );
    const wakeAt = pace?.book(made.length, now());
    const saved = await uses.save(made, now(), wakeAt);
    if (wakeAt) {
      dueAt?.(wakeAt.toISOString());
    }
    return saved.map(
      (summary, index): Saved => ({
        summary,
        pipeline: made[index].update.pipeline,
      }),
    );
  }
}

function* make(
  plan: Plan,
  use: TemplateUse | undefined,
): Generator<void, MadePipeline> {
  const { entityRef, entity, template, wanted, inputs, wave } = plan;
  const { pipeline, source, errors = [] } = yield* plan.fill();
  const inForce = pipeline ? wanted : use?.inForce;
  const ref = `${TEMPLATE_REF_PREFIX}${inForce ?? wanted}`;
  return {
    ...{ template, inputs, wave, inForce },
    update: {
      ...{ entityRef, entity, ref, pipeline, source },
      checkIdentity: true,
      status: { ref, state: pipeline ? 'Good' : 'Broken', errors },
    },
  };
}
