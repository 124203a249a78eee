import { ConflictError, InputError } from '@backstage/errors';
import { USES_PATTERN } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  CommitHistory,
  ConditionSource,
  ForgeProvider,
  FreightSource,
  PromotionsExtensionPoint,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  GeneratorRegistry,
  PipelineGenerator,
  StreamMonitor,
  StreamRegistry,
} from '@promotions/backstage-plugin-promotions-node/internal';

/**
 * The extensions that pipelines can use, keyed by their names in documents.
 * Built-in ones are registered in the same way as those of modules.
 */
export interface Registry
  extends PromotionsExtensionPoint, GeneratorRegistry, StreamRegistry {
  readonly generator?: PipelineGenerator;
  readonly steps: ReadonlyMap<string, StepRunner>;
  readonly conditionSources: ReadonlyMap<string, ConditionSource>;
  readonly freightSources: ReadonlyMap<string, FreightSource>;
  readonly commitHistories: readonly CommitHistory[];
  readonly forges: readonly ForgeProvider[];
  readonly streamMonitors: readonly StreamMonitor[];
}

/**
 * Creates an empty registry. Registering an invalid name or invalid defaults
 * throws an InputError, and a duplicate name a ConflictError, so that the
 * backend fails to start.
 */
export function createRegistry(
  discoverNow: Registry['discoverNow'] = async () => {},
): Registry {
  const steps = new Map<string, StepRunner>();
  const conditionSources = new Map<string, ConditionSource>();
  const freightSources = new Map<string, FreightSource>();
  const commitHistories: CommitHistory[] = [];
  const forges: ForgeProvider[] = [];
  const streamMonitors: StreamMonitor[] = [];
  let generator: PipelineGenerator | undefined;
  return {
    get generator() {
      return generator;
    },
    setPipelineGenerator: added => {
      generator = added;
    },
    steps,
    conditionSources,
    freightSources,
    commitHistories,
    forges,
    streamMonitors,
    addStreamMonitor: monitor => void streamMonitors.push(monitor),
    addStepRunner: (...runners) => {
      runners.forEach(checkDefaults);
      add(steps, 'step runners', runners);
    },
    addConditionSource: (...sources) =>
      add(conditionSources, 'condition sources', sources),
    discoverNow,
    addFreightSource: (...sources) =>
      add(freightSources, 'version sources', sources),
    addForge: forge => {
      if (forges.some(({ name }) => name === forge.name)) {
        throw new ConflictError(
          `Two forges are named '${forge.name}'. Remove one of the modules that provide them.`,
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
  registered: Map<string, T>,
  kind: string,
  added: T[],
): void {
  for (const item of added) {
    if (!USES_PATTERN.test(item.uses)) {
      throw new InputError(
        `Invalid name '${item.uses}' for one of the ${kind} ("${item.description}"). Use letters, digits, dashes, dots and underscores, and start with a letter.`,
      );
    }
    const other = registered.get(item.uses);
    if (other) {
      throw new ConflictError(
        `Two ${kind} are named '${item.uses}': "${other.description}" and "${item.description}". Remove one of the modules that provide them.`,
      );
    }
    registered.set(item.uses, item);
  }
}

/** Without finite limits, a failing step would be retried forever. */
function checkDefaults({ uses, defaults = {} }: StepRunner): void {
  for (const key of ['errorThreshold', 'timeout'] as const) {
    const value = defaults[key];
    if (value !== undefined && !(Number.isInteger(value) && value > 0)) {
      throw new InputError(
        `Invalid defaults.${key} in step runner '${uses}': ${value} is not a positive integer.`,
      );
    }
  }
}
