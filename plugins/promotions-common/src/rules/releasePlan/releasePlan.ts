import { mainOrigins } from '../../versions';
import { fingerprint } from '../decision/fingerprint';
import { freightById } from '../lookup/lists';
import { stageContext } from '../../expression';
import { Freight, PipelineSnapshot, PromotionFacts, Stage } from '../../model';
import { promotionVariables } from '../../execution/steps/variables';
import { definitionOf } from './definition';
import { InputPath, inputPathsOf, valuesAt } from './inputs';

/** One half of a plan. */
export type PlanPart = ReleasePlan['definition'];

/**
 * Everything that decides what the release of one freight to one stage writes.
 * Approvals and overrides are bound to its digest.
 */
export interface ReleasePlan {
  /** `<definition digest>.<inputs digest>`. */
  digest: string;
  /**
   * Shared by all freight of the stage: `environment`, `targets`,
   * `forEachTarget`, `vars`, `steps`, `stepOrder`, `verification`,
   * `promotionTasks`, and each value of `stage` that an expression reads.
   */
  definition: { digest: string; content: Record<string, unknown> };
  /** `artifacts`, and in `inputs` each other value that an expression reads. */
  inputs: { digest: string; content: Record<string, unknown> };
}

interface StageCache {
  definition: PlanPart;
  paths: InputPath[];
  plans: WeakMap<Freight, { sources: unknown[]; plan: ReleasePlan }>;
}

/** Stages, freight and entities are immutable, so identity is a safe key. */
const caches = new WeakMap<Stage, StageCache>();

function cacheOf(stage: Stage): StageCache {
  let cache = caches.get(stage);
  if (!cache) {
    const paths = inputPathsOf(stage);
    const definition = partOf({
      ...definitionOf(stage),
      ...valuesAt(paths, { stage: stageContext(stage) }),
    });
    cache = { definition, paths, plans: new WeakMap() };
    caches.set(stage, cache);
  }
  return cache;
}

function partOf(content: Record<string, unknown>): PlanPart {
  return { digest: fingerprint(content), content };
}

/** Returns the half of the plan that comes from the document. */
export function planDefinition(stage: Stage): ReleasePlan['definition'] {
  return cacheOf(stage).definition;
}

/**
 * Computes the plan for the first freight of the facts.
 *
 * @param stage - From a snapshot, or the copy that a promotion stores.
 */
export function releasePlan(stage: Stage, facts: PromotionFacts): ReleasePlan {
  const cache = cacheOf(stage);
  const { pipeline, entity, freight } = facts;
  const sources = [entity, pipeline.name, pipeline.entityRef, ...freight];
  const cached = cache.plans.get(freight[0]);
  if (
    cached?.sources.length === sources.length &&
    cached.sources.every((source, index) => source === sources[index])
  ) {
    return cached.plan;
  }
  const { definition, paths } = cache;
  const { stage: _stage, ...variables } = promotionVariables({
    plan: { stage },
    steps: [],
    facts,
  });
  const inputs = partOf({
    artifacts: freight[0].artifacts,
    inputs: valuesAt(paths, variables),
  });
  const digest = `${definition.digest}.${inputs.digest}`;
  const plan = { digest, definition, inputs };
  cache.plans.set(freight[0], { sources, plan });
  return plan;
}

/**
 * Returns the plan that a promotion of the freight would run now. It does not
 * depend on a set: each member needs its own approvals, which cover what the
 * steps read of that member.
 */
export function currentPlan(
  snapshot: PipelineSnapshot,
  stage: Stage,
  freight: Freight,
): ReleasePlan {
  const plan = releasePlan(stage, currentFacts(snapshot, stage, [freight]));
  const open = snapshot.promotions.filter(it => !it.finishedAt);
  const sourceHead = [snapshot.headRequest, ...open].find(
    it =>
      it?.sourceCommits &&
      it.stage === stage.name &&
      it.freight.includes(freight.id),
  )?.sourceCommits;
  if (!sourceHead) {
    return plan;
  }
  // With `sourceHead`, the promotion renders the head of the source branch, which no stage has
  // tested. Include those commits in the plan, so that it needs its own approvals.
  const { definition } = plan;
  const inputs = partOf({ ...plan.inputs.content, sourceHead });
  return {
    digest: `${definition.digest}.${inputs.digest}`,
    definition,
    inputs,
  };
}

/** Returns what the steps would read if the members were promoted now. */
export function currentFacts(
  snapshot: PipelineSnapshot,
  stage: Stage,
  members: readonly Freight[],
): PromotionFacts {
  const { pipelineId: id, pipeline, entityRef, entity } = snapshot;
  const otherOrigins = mainOrigins(stage.freight)
    .filter(origin => !members.some(member => member.origin === origin))
    .sort()
    .flatMap(origin =>
      snapshot.current.filter(
        item => item.stage === stage.name && item.origin === origin,
      ),
    )
    .flatMap(item => freightById(snapshot.freight).get(item.freight) ?? []);
  return {
    pipeline: { id, name: pipeline.name, entityRef },
    entity,
    freight: [...members, ...otherOrigins],
  };
}
