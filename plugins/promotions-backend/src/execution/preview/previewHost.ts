import { StepRecord } from '@promotions/backstage-plugin-promotions-common';
import {
  isTerminal,
  StepContext,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  findEarlierOutput,
  listUpstreamOutputs,
} from '../stepContext/earlierOutput';
import { LogSink } from '../logs/LogSink';
import { WorkHost } from '../session/session';
import { Work } from '../../engine/work/work';
import { WorkDependencies } from '../worker/workHost';

export type PreviewDependencies = Pick<
  WorkDependencies,
  | 'limits'
  | 'logger'
  | 'now'
  | 'outboundFor'
  | 'secretsFor'
  | 'uiBaseUrl'
  | 'workDirBase'
> & {
  store: Pick<
    WorkDependencies['store'],
    | 'getPromotion'
    | 'listPromotions'
    | 'listRuns'
    | 'readSnapshot'
    | 'readWorkFacts'
  >;
  registry: Pick<WorkDependencies['registry'], 'steps'>;
};

export interface PreviewState {
  steps: StepRecord[];
  /** IDs of the steps that cannot run in a preview and stopped a target. */
  stopped: Set<string>;
  /** IDs of the steps whose last attempt failed for a reason that may pass. */
  transient: Set<string>;
  /**
   * Steps that can report changed files, with their contexts. Keyed by ID,
   * because they run again when the working directory is rebuilt.
   */
  diffSources: Map<
    string,
    { runner: StepRunner; context: StepContext<unknown> }
  >;
}

/** Replaces every secret, so that no diff can show one in any form. */
const SECRET_PLACEHOLDER = 'secret-placeholder';

/** Longer than any preview. */
const NEVER_MS = 60 * 60_000;

/**
 * Creates a host that runs steps like a worker, but without storing anything or
 * causing side effects.
 */
export function previewHost(
  dependencies: PreviewDependencies,
  parts: Pick<WorkHost, 'finish' | 'graceMs' | 'halt' | 'facts'> & {
    work: Work;
  },
): { host: WorkHost; seen: PreviewState } {
  const { store, registry, now } = dependencies;
  const logger = dependencies.logger.child({ preview: true });
  const { work, ...overrides } = parts;
  const seen: PreviewState = {
    steps: [...work.steps],
    stopped: new Set(),
    transient: new Set(),
    diffSources: new Map(),
  };
  const reachedBy = { planned: work.plan.stage };
  const host: WorkHost = {
    ...overrides,
    now,
    runner: uses => {
      const runner = registry.steps.get(uses);
      return (
        runner &&
        (runner.preview
          ? withTracking(runner, seen)
          : blockingRunner(runner, seen))
      );
    },
    outbound: ({ entity, pipeline }, beforeEffect) =>
      dependencies.outboundFor(entity, {
        for: { ...reachedBy, pipeline },
        beforeEffect,
      }),
    secrets: async () => {
      const { entity, pipeline } = await parts.facts();
      const granted = await dependencies.secretsFor(entity, {
        ...reachedBy,
        pipeline,
      });
      const names = [...granted.values.keys()];
      return {
        values: new Map(names.map(name => [name, SECRET_PLACEHOLDER])),
        refusal: name => granted.refusal(name),
      };
    },
    earlierOutput: step => findEarlierOutput(store, work, step),
    upstreamOutputs: step => listUpstreamOutputs(store, work, step),
    watches: () => [],
    saveSteps: async steps => {
      steps.forEach(step => {
        seen.steps[step.index] = step;
      });
    },
    report: async () => {},
    beforeEffect: async () => {
      throw new TerminalError('A preview cannot change external systems.');
    },
    log: new LogSink({ append: async () => {}, now, logger }),
    limits: dependencies.limits,
    workDirBase: dependencies.workDirBase,
    uiBaseUrl: dependencies.uiBaseUrl,
    logger,
  };
  return { host, seen };
}

/** Records which steps can report changed files, and which failures may pass. */
function withTracking(
  runner: StepRunner,
  { diffSources, transient }: PreviewState,
): StepRunner {
  const { uses, description, schema, defaults, buildsWorkDir } = runner;
  return {
    uses,
    description,
    schema,
    defaults,
    buildsWorkDir,
    secretFields: runner.secretFields,
    omitsMissingDigests: runner.omitsMissingDigests,
    files: runner.files?.bind(runner),
    run: async context => {
      transient.add(context.alias);
      const result = await runner.run(context).catch(error => {
        if (isTerminal(error)) {
          transient.delete(context.alias);
        }
        throw error;
      });
      if (result.status !== 'Errored' || result.terminal) {
        transient.delete(context.alias);
      }
      if (runner.changedFiles && result.status === 'Succeeded') {
        diffSources.set(context.alias, { runner, context });
      }
      return result;
    },
  };
}

/**
 * Replaces a step that must not run. It never finishes, so later steps do not
 * run either.
 */
function blockingRunner(
  { uses, description }: StepRunner,
  { stopped }: PreviewState,
): StepRunner {
  return {
    uses,
    description,
    schema: { config: z.unknown() },
    run: async ({ alias }) => {
      stopped.add(alias);
      return { status: 'Running', retryAfterMs: NEVER_MS };
    },
  };
}
