import { DEFAULT_ORIGIN, originKey } from '../versions';
import { normalizeGate } from './gates/normalizeGate';
import {
  AvailabilityStrategy,
  ConditionWatch,
  FreightRequest,
  Origin,
  Pipeline,
  Stage,
} from '../model';
import { runToEnd, Work } from '../lib/budget';
import { parseDuration } from '../lib/time';
import { Cursor } from './Cursor';
import { milliseconds } from './durations';
import { expandSteps } from './normalizeSteps';
import { normalizePhases } from './normalizeTasks';
import { PipelineDocument, StageDocument } from './schema/pipeline';
import { expandShorthands } from './shorthands';
import { strategySteps } from './strategies';

/** Default probe interval of a condition, in milliseconds. */
export const DEFAULT_EVERY = 30_000;
/** Default probe timeout, in milliseconds. */
const DEFAULT_TIMEOUT = 10_000;
/** By default, the last result stays valid for this many failed probes. */
const PROBES_IN_TTL = 10;
/** Lower bound of the default TTL, in milliseconds. */
const MIN_DEFAULT_TTL = 10 * 60_000;

type ConditionDocument = NonNullable<StageDocument['conditions']>[number];
type RequestDocument = NonNullable<StageDocument['freight']>[number];

/**
 * Converts a document to a pipeline with all defaults applied. The document
 * must match its schema; the other checks of `parsePipelineDocument` are not
 * run.
 *
 * @throws InputError if a duration is invalid
 */
export function normalizePipeline(document: PipelineDocument): Pipeline {
  return runToEnd(normalizeInSlices(document));
}

/** {@link normalizePipeline}, one stage per slice. */
export function* normalizeInSlices(document: PipelineDocument): Work<Pipeline> {
  const { metadata } = document;
  const spec = expandShorthands(new Cursor(document.spec))
    .value as PipelineDocument['spec'];
  const origins = normalizeOrigins(spec.origins);
  const stages: Stage[] = [];
  for (const [index, stage] of spec.stages.entries()) {
    yield { path: ['spec', 'stages', index] };
    const normalized = normalizeStage(stage, {
      before: spec.stages[index - 1]?.name,
      origins: origins.map(origin => origin.name),
      bundles: spec.tasks,
    });
    stages.push({
      ...normalized,
      freight: normalized.freight.map(request => ({
        ...request,
        ...originKey({ origins }, request.origin),
      })),
    });
  }
  const { name, title, description } = metadata;
  return { name, title, description, origins, stages };
}

/**
 * Converts one stage of a document, with all defaults applied.
 *
 * @param context - the name of the previous stage, all origin names, and the
 * step bundles
 */
export function normalizeStage(
  stage: StageDocument,
  context: {
    before?: string;
    origins: string[];
    bundles?: PipelineDocument['spec']['tasks'];
  },
): Stage {
  const targets = (stage.targets ?? []).map(({ name, labels }) => ({
    name,
    labels: { ...labels },
  }));
  const links = [
    ...(stage.links ?? []),
    ...(stage.targets ?? []).flatMap(({ name, links: own = [] }) =>
      own.map(link => ({ ...link, target: name })),
    ),
  ];
  const { promotion = {} } = stage;
  const steps = expandSteps(
    promotion.steps ?? strategySteps(promotion),
    context.bundles,
  );
  const isExternal = promotion.strategy === 'external';
  return {
    name: stage.name,
    description: stage.description,
    labels: { ...stage.labels },
    ...(links.length > 0 && { links }),
    ...(stage.environment && { environment: stage.environment }),
    freight: normalizeRequests(stage.freight, context),
    targets,
    requiredTargets: requiredTargets(stage.requiredTargets, targets.length),
    healthy: [...(stage.healthy ?? [])],
    conditions: (stage.conditions ?? []).map(normalizeCondition),
    gates: (stage.gates ?? []).map(normalizeGate),
    promotion: {
      vars: { ...promotion.vars },
      steps: isExternal ? [] : steps,
      manual: promotion.manual ?? false,
      ...(promotion.maxAutoChange && {
        maxAutoChange: promotion.maxAutoChange,
      }),
      ...(promotion.forwardOnly && { forwardOnly: true }),
      ...(promotion.forEachTarget && { forEachTarget: true }),
      ...(promotion.together && { together: true }),
    },
    ...(isExternal && { external: { steps } }),
    ...normalizePhases(stage, context.bundles),
    ...(stage.progressDeadline && {
      progressDeadline: parseDuration(stage.progressDeadline),
    }),
    ...(stage.healthGracePeriod && {
      healthGracePeriod: parseDuration(stage.healthGracePeriod),
    }),
  };
}

function normalizeOrigins(
  origins: PipelineDocument['spec']['origins'] = [],
): Origin[] {
  const declared = origins.length ? origins : [{ name: DEFAULT_ORIGIN }];
  return declared.map(
    ({
      name,
      alternativeTo,
      subscriptions = [],
      creation,
      criteria,
      order,
    }) => ({
      name,
      ...(alternativeTo && { alternativeTo }),
      subscriptions: subscriptions.flatMap(subscription =>
        Object.entries(subscription).map(([uses, config]) => ({
          uses,
          config,
        })),
      ),
      creation: creation ?? 'Automatic',
      ...(criteria !== undefined && { criteria }),
      ...(order && { order }),
    }),
  );
}

function normalizeRequests(
  requests: RequestDocument[] | undefined,
  { before, origins }: { before?: string; origins: string[] },
): FreightRequest[] {
  const declared: RequestDocument[] =
    requests ?? origins.map(origin => ({ origin }));
  return declared.map(({ origin, sources }) => {
    const { direct, stages, ...rest } = sources ?? {
      direct: before === undefined,
      stages: before === undefined ? [] : [before],
    };
    return {
      origin,
      sources: {
        direct: direct ?? false,
        stages: [...(stages ?? [])],
        availabilityStrategy: normalizeStrategy(rest.availabilityStrategy),
        requiredSoakTime: milliseconds(rest.requiredSoakTime, 0),
        selection: rest.selection ?? 'NewestFreight',
      },
    };
  });
}

function normalizeStrategy(
  strategy: NonNullable<RequestDocument['sources']>['availabilityStrategy'],
): AvailabilityStrategy {
  return strategy === undefined || strategy === 'OneOf' ? 'Any' : strategy;
}

/**
 * Capped at the number of targets, so a stage without targets requires none.
 */
function requiredTargets(
  required: StageDocument['requiredTargets'] = 'any',
  targets: number,
): number {
  if (required === 'any') {
    return Math.min(1, targets);
  }
  return required === 'all' ? targets : required;
}

function normalizeCondition(watch: ConditionDocument): ConditionWatch {
  const optionalDuration = (text: string | undefined) =>
    text === undefined ? undefined : parseDuration(text);
  return toConditionWatch({
    type: watch.type,
    uses: watch.uses,
    config: { ...watch.with },
    target: watch.target,
    every: optionalDuration(watch.every),
    timeout: optionalDuration(watch.timeout),
    ttl: optionalDuration(watch.ttl),
  });
}

/** Applies the defaults to a watched condition. */
export function toConditionWatch(
  watch: Omit<ConditionWatch, 'every' | 'timeout' | 'ttl'> &
    Partial<ConditionWatch>,
): ConditionWatch {
  const { every = DEFAULT_EVERY } = watch;
  return {
    ...watch,
    every,
    timeout: watch.timeout ?? DEFAULT_TIMEOUT,
    ttl: watch.ttl ?? Math.max(PROBES_IN_TTL * every, MIN_DEFAULT_TTL),
  };
}
