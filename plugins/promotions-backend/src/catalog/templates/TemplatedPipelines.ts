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

/** Pipelines of one transaction, which others may have to wait for. */
const TOGETHER = 25;
/**
 * The pause between transactions. SQLite never has the process wait, so without
 * it whatever needs many short turns, such as sending an event, would crawl.
 */
const REST_MS = 25;
/** Entities that the catalog is asked for by name at once. */
const ASKED = 500;

interface Saved {
  summary: PipelineSummary;
  /** Absent where none could be made. */
  pipeline?: Pipeline;
}

/** What {@link TemplatedPipelines} need. */
export interface TemplatedPipelinesOptions {
  library: TemplateLibrary;
  planner: Planner;
  uses: TemplateUses;
  identities: Pick<PipelineIdentities, 'resolve' | 'resolveEdits'>;
  catalog: CatalogService;
  auth: AuthService;
  logger: LoggerService;
  now(): Date;
  /** A pipeline was written, and is due if that changed it. */
  saved(summary: PipelineSummary, pipeline?: Pipeline): Promise<void>;
  /** Pipelines become due then. */
  dueAt?(at: string): void;
}

/**
 * Keeps pipelines in line with their templates. A wave has no state but the
 * difference between what entities have and what they are to get, so going on
 * after a restart and taking it back are the same as starting it.
 */
export class TemplatedPipelines {
  #pace = new WakePace();

  constructor(private readonly options: TemplatedPipelinesOptions) {}

  /** Ends when everybody has what the newest roll-outs say. */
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

  /** Fills in anew, or archives, the pipeline of an entity without a document. */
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

  /** The entities that are looked after here. */
  async entityRefs(): Promise<Set<string>> {
    return new Set((await this.options.uses.list()).keys());
  }

  /** The entity has a document of its own now. */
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

  /** Asks for them by name: a list misses what changes while it is read. */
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
              `What to watch of ${summary.entityRef} could not be read`,
              error,
            ),
          ),
        );
      }
      await sleep(REST_MS);
    }
    await Promise.all(following);
  }

  /** One that fails keeps no other back, and is tried again at the next round. */
  async #saveWhatCan(
    plans: Plan[],
    known: Map<string, TemplateUse>,
  ): Promise<Saved[]> {
    try {
      return await this.#save(plans, known, this.#pace);
    } catch (error) {
      if (plans.length === 1) {
        this.options.logger.error(
          `Applying ${plans[0].wanted} to ${plans[0].entityRef} failed`,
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
