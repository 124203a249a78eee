import { requestFor } from '../versions';
import {
  CurrentFreight,
  FreightWithStatus,
  PipelineSnapshot,
  Stage,
} from '../model';
import { own } from '../lib/own';
import { ConditionsContext } from './conditionsContext';
import { freightContext } from './freightContext';
import { markImmutable } from './values';

/**
 * Builds the variables of a gate expression:
 * - `freight`: see `freightContext`
 * - `stage`, `pipeline`: see `stageContext` and `pipelineContext`
 * - `entity`: the catalog entity
 * - `conditions.<stage>.<type>` for all stages, with status, reason, message,
 *   source, url, freight, observedAt and lastTransitionAt. Per-target
 *   conditions are under `targets.<target>`. The stage's own conditions are
 *   also at `conditions.<type>`, unless a stage has that name.
 * - `upstream.<stage>` for each upstream stage: `verified` and `verifiedAt` for
 *   this freight; `since`, when the freight entered the stage if it is still
 *   there; and `current`, the alias and id of the stage's freight from the same
 *   origin. Unknown values are null.
 *
 * The current time is not available, because the engine could not predict when
 * the result changes. Time only affects which conditions have expired.
 *
 * @param input - the snapshot must not be modified afterwards, because derived
 * values are cached per snapshot
 */
export function gateContext(input: {
  snapshot: PipelineSnapshot;
  stage: Stage;
  freight: FreightWithStatus;
  /** Epoch milliseconds, used to expire conditions. */
  now: number;
}): Record<string, unknown> {
  const { snapshot, stage, freight, now } = input;
  const shared = sharedContext(snapshot);
  return {
    freight: shared.freight.get(freight),
    stage: shared.stage.get(stage),
    pipeline: shared.pipeline,
    entity: shared.entity,
    // Computed lazily, because few expressions use them.
    get conditions() {
      return shared.conditions.at(now, stage.name);
    },
    get upstream() {
      return upstreamContext(stage, freight, shared);
    },
  };
}

/**
 * Builds the `stage` variable of expressions: `name`, `description`, `labels`
 * and `targets` (`name`, `labels`).
 */
export function stageContext(
  stage: Pick<Stage, 'name' | 'description' | 'labels' | 'targets'>,
): Record<string, unknown> {
  const { name, targets } = (stage as Stage).plannedAs ?? stage;
  return {
    name,
    description: stage.description ?? '',
    labels: stage.labels,
    targets,
  };
}

/** Builds the `pipeline` variable of expressions: `id`, `name` and `entityRef`. */
export function pipelineContext(pipeline: {
  id: string;
  name: string;
  entityRef: string;
}): Record<string, unknown> {
  const { id, name, entityRef } = pipeline;
  return { id, name, entityRef };
}

/**
 * Caches one variable per object, so that it is built and converted only once.
 */
class VariableCache<T extends object> {
  readonly #make: (key: T) => Record<string, unknown>;
  readonly #cache = new Map<T, Record<string, unknown>>();

  constructor(make: (key: T) => Record<string, unknown>) {
    this.#make = make;
  }

  get(key: T): Record<string, unknown> {
    let variable = this.#cache.get(key);
    if (!variable) {
      variable = markImmutable(this.#make(key));
      this.#cache.set(key, variable);
    }
    return variable;
  }
}

interface SharedContext {
  pipeline: Record<string, unknown>;
  entity: Record<string, unknown>;
  conditions: ConditionsContext;
  freight: VariableCache<FreightWithStatus>;
  stage: VariableCache<Stage>;
  /** Aliases by freight id. */
  aliases: Map<string, string>;
  /** Current freight by stage name. */
  current: Map<string, CurrentFreight[]>;
}

const contexts = new WeakMap<PipelineSnapshot, SharedContext>();

/** Returns the variables that decisions share, cached per snapshot. */
function sharedContext(snapshot: PipelineSnapshot): SharedContext {
  let shared = contexts.get(snapshot);
  if (!shared) {
    shared = {
      pipeline: markImmutable(
        pipelineContext({
          id: snapshot.pipelineId,
          name: snapshot.pipeline.name,
          entityRef: snapshot.entityRef,
        }),
      ),
      entity: markImmutable(snapshot.entity),
      conditions: new ConditionsContext(snapshot),
      freight: new VariableCache(freight => freightContext([freight])),
      stage: new VariableCache<Stage>(stageContext),
      aliases: new Map(snapshot.freight.map(({ id, alias }) => [id, alias])),
      current: new Map(),
    };
    for (const current of snapshot.current) {
      const ofStage = shared.current.get(current.stage) ?? [];
      shared.current.set(current.stage, [...ofStage, current]);
    }
    contexts.set(snapshot, shared);
  }
  return shared;
}

function upstreamContext(
  stage: Stage,
  freight: FreightWithStatus,
  { aliases, current }: SharedContext,
): Record<string, unknown> {
  const names = requestFor(stage, freight)?.sources.stages ?? [];
  const { verifiedIn, currentlyIn } = freight.status;
  return Object.fromEntries(
    names.map(name => {
      const runs = current
        .get(name)
        ?.find(({ origin }) => origin === freight.origin);
      const verifiedAt = own(verifiedIn, name)?.verifiedAt ?? null;
      return [
        name,
        {
          verified: verifiedAt !== null,
          verifiedAt,
          since: own(currentlyIn, name)?.since ?? null,
          current: runs
            ? {
                id: runs.freight,
                alias: aliases.get(runs.freight) ?? runs.freight,
              }
            : null,
        },
      ];
    }),
  );
}
