import { ConflictError, InputError } from '@backstage/errors';
import {
  CommitHistory,
  ConditionSource,
  ForgeProvider,
  FreightSource,
  PromotionsExtensionPoint,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';

/**
 * Everything that pipelines can use, by the names that documents use. Built-in
 * ones are registered like those of any module.
 */
export interface Registry extends PromotionsExtensionPoint {
  readonly steps: ReadonlyMap<string, StepRunner>;
  readonly conditionSources: ReadonlyMap<string, ConditionSource>;
  readonly freightSources: ReadonlyMap<string, FreightSource>;
  readonly commitHistories: readonly CommitHistory[];
  readonly forges: readonly ForgeProvider[];
}

/** As documents write it; what begins with `task:` is a bundle. */
const NAME = /^[A-Za-z][\w.-]{0,99}$/;

/**
 * An empty registry. What no document could use, or would never end, throws
 * an InputError, and a second one of a name a ConflictError that names both, so
 * that the backend does not start.
 */
export function createRegistry(
  discoverNow: Registry['discoverNow'] = async () => {},
): Registry {
  const steps = new Map<string, StepRunner>();
  const conditionSources = new Map<string, ConditionSource>();
  const freightSources = new Map<string, FreightSource>();
  const commitHistories: CommitHistory[] = [];
  const forges: ForgeProvider[] = [];
  return {
    steps,
    conditionSources,
    freightSources,
    commitHistories,
    forges,
    addStepRunner: (...runners) => {
      runners.forEach(checkDefaults);
      add(steps, 'step runners', runners);
    },
    addConditionSource: (...sources) =>
      add(conditionSources, 'condition sources', sources),
    discoverNow,
    addFreightSource: (...sources) =>
      add(freightSources, 'freight sources', sources),
    addForge: forge => {
      if (forges.some(({ name }) => name === forge.name)) {
        throw new ConflictError(
          `Two forges are called '${forge.name}'. Remove one of the modules that provide them.`,
        );
      }
      forges.push(forge);
    },
    addCommitHistory: history => {
      commitHistories.push(history);
    },
  };
}

function add<T extends { uses: string; description: string }>(
  known: Map<string, T>,
  kind: string,
  added: T[],
): void {
  for (const one of added) {
    if (!NAME.test(one.uses)) {
      throw new InputError(
        `One of the ${kind} is called '${one.uses}' ("${one.description}"), which is not a valid name. Use letters, digits, dashes, dots and underscores, and start with a letter.`,
      );
    }
    const other = known.get(one.uses);
    if (other) {
      throw new ConflictError(
        `Two ${kind} are called '${one.uses}': "${other.description}" and "${one.description}". Remove one of the modules that provide them.`,
      );
    }
    known.set(one.uses, one);
  }
}

/** Without a bound a step that fails would be tried for ever. */
function checkDefaults({ uses, defaults = {} }: StepRunner): void {
  for (const key of ['errorThreshold', 'timeout'] as const) {
    const value = defaults[key];
    if (value !== undefined && !(Number.isInteger(value) && value > 0)) {
      throw new InputError(
        `The step runner '${uses}' has ${value} for defaults.${key}, which must be a whole number above 0.`,
      );
    }
  }
}
