/**
 * Test utilities for modules of Promotions for Backstage.
 *
 * @packageDocumentation
 */
import { LoggerService } from '@backstage/backend-plugin-api';
import {
  Promotion,
  Stage,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import { TerminalError } from './errors';
import { Outbound, OutboundResponse } from './outbound';
import { SourceContext } from './sources';
import { StepContext } from './steps';

export type {
  GrantedRepository,
  Outbound,
  OutboundRequest,
  OutboundResponse,
} from './outbound';
export type { HistoryQuery } from './histories';
export type { SourceContext, WatchedCondition } from './sources';
export type { ResourceLease, StepContext } from './steps';
export type {
  AttributeRevisions,
  Attribution,
  FoundRevision,
} from './attribution';

const silentLogger: LoggerService = {
  error() {},
  warn() {},
  info() {},
  debug() {},
  child: () => silentLogger,
};

const mockStage: Stage = {
  name: 'dev',
  labels: {},
  freight: [],
  targets: [],
  requiredTargets: 1,
  healthy: [],
  conditions: [],
  gates: [],
  promotion: { vars: {}, steps: [], manual: false },
};

const createdAt = '2026-01-10T12:00:00.000Z';

const mockPromotion: Promotion = {
  id: '01JH8QZ0000000000000000000',
  pipelineId: 'pipeline',
  stage: 'dev',
  freight: [],
  phase: 'Running',
  priority: 0,
  trigger: 'person',
  requestedBy: 'user:default/guest',
  createdAt,
  startedAt: createdAt,
  decision: {
    stage: 'dev',
    freight: 'freight',
    at: createdAt,
    verdict: 'Eligible',
    requirements: [],
    nextChangeAt: null,
    eligibleAt: null,
  },
};

const mockTask: StageTask = {
  id: '01JH8QZ0000000000000000001',
  runId: '01JH8QZ0000000000000000002',
  stage: 'dev',
  freight: 'freight',
  phase: 'verification',
  round: 1,
  position: 0,
  name: 'task-1',
  uses: [],
  blocking: true,
  state: 'Progressing',
  createdAt,
  startedAt: createdAt,
};

/**
 * Overrides for a mock `StepContext`. Only `config` is required.
 *
 * @public
 */
export interface MockStepContextOptions<TConfig> extends Partial<
  Omit<StepContext<TConfig>, 'promotion' | 'stage' | 'task'>
> {
  config: TConfig;
  stage?: Partial<Stage>;
  promotion?: Partial<Promotion>;
}

/**
 * The context of a step of a promotion.
 *
 * @public
 */
export type MockStepContext<TConfig> = StepContext<TConfig> & {
  promotion: Promotion;
};

/**
 * Overrides for the mock context of a task's step.
 *
 * @public
 */
export interface MockTaskContextOptions<TConfig> extends Omit<
  MockStepContextOptions<TConfig>,
  'promotion'
> {
  task?: Partial<StageTask>;
  /** The promotion that delivered the freight. Defaults to none. */
  promotion?: Partial<Promotion>;
}

/**
 * Creates a context for testing a step runner. The configuration is not
 * validated: parse it with the runner's schema if needed. Nothing is granted
 * by default; see `createMockOutbound`.
 *
 * @example
 * ```ts
 * const context = createMockStepContext({
 *   config: runner.schema.config.parse({ path: 'values.yaml' }),
 *   workDir: directory.path,
 * });
 * expect(await runner.run(context)).toMatchObject({ status: 'Succeeded' });
 * ```
 * @public
 */
export function createMockStepContext<TConfig>(
  options: MockStepContextOptions<TConfig>,
): MockStepContext<TConfig> {
  const promotion: Promotion = { ...mockPromotion, ...options.promotion };
  const alias = options.alias ?? 'step-1';
  return {
    state: {},
    pipeline: {
      id: promotion.pipelineId,
      name: 'example',
      entityRef: 'component:default/example',
    },
    entity: {
      apiVersion: 'backstage.io/v1alpha1',
      kind: 'Component',
      metadata: { name: 'example', namespace: 'default' },
    },
    freightRequests: [],
    freight: [],
    workDir: '/nonexistent',
    uiBaseUrl: 'http://localhost:3000',
    logger: silentLogger,
    signal: new AbortController().signal,
    idempotencyKey: `${promotion.id}/${alias}`,
    attempt: 1,
    startedAt: createdAt,
    now: () => new Date(createdAt),
    withoutSecrets: value => value,
    replay: false,
    beforeEffect: async () => {},
    outbound: createMockOutbound(),
    ...options,
    alias,
    promotion,
    stage: { ...structuredClone(mockStage), ...options.stage },
  };
}

/**
 * Creates a context for testing a step runner in a verification or
 * promotion-phase task.
 *
 * @public
 */
export function createMockTaskContext<TConfig>(
  options: MockTaskContextOptions<TConfig>,
): StepContext<TConfig> & { task: StageTask } {
  const { promotion, ...rest } = options;
  const task: StageTask = { ...mockTask, ...options.task };
  const alias = options.alias ?? 'step-1';
  return {
    ...createMockStepContext<TConfig>({
      idempotencyKey: `${task.id}/${alias}`,
      ...rest,
      promotion,
    }),
    promotion: promotion && { ...mockPromotion, ...promotion },
    task,
  };
}

/**
 * Creates a context for testing `discover` or `probe`. Nothing is granted by
 * default; see `createMockOutbound`. The stage defaults to an empty `dev`.
 *
 * @throws if the configuration does not match the source's schema
 *
 * @public
 */
export function createMockSourceContext<TConfig>(
  source: { schema: { parse(config: unknown): TConfig } },
  options: Partial<SourceContext<unknown>> & {
    config: unknown;
    cursor?: unknown;
  },
): SourceContext<TConfig> & { cursor?: unknown } {
  const config = source.schema.parse(options.config);
  const { pipeline, entity, stage, freight, logger, signal, outbound } =
    createMockStepContext({ config });
  return {
    pipeline,
    entity,
    stage,
    logger,
    signal,
    outbound,
    freight: options.candidate ? [options.candidate] : freight,
    ...options,
    config,
  };
}

/**
 * Creates an `Outbound` that grants only the listed repositories, URLs and
 * namespaces.
 *
 * @public
 */
export function createMockOutbound(
  granted: {
    /** Credentials, or undefined, by repository URL. */
    repositories?: Record<
      string,
      { username: string; password: string } | undefined
    >;
    /** Responses by URL. */
    responses?: Record<string, Partial<OutboundResponse>>;
    /** Namespaces of Kubernetes clusters. */
    clusters?: Array<{ cluster: string; namespace: string }>;
  } = {},
): Outbound {
  const refuse = (url: string) =>
    new TerminalError(`No grant lets the pipeline reach ${url}.`);
  return {
    async repository(url) {
      if (!Object.hasOwn(granted.repositories ?? {}, url)) {
        throw refuse(url);
      }
      return { url, credentials: granted.repositories?.[url] };
    },
    async cluster({ cluster, namespace }) {
      if (
        !granted.clusters?.some(
          each => each.cluster === cluster && each.namespace === namespace,
        )
      ) {
        throw refuse(`${namespace} of ${cluster}`);
      }
    },
    async fetch(url) {
      if (!Object.hasOwn(granted.responses ?? {}, url)) {
        throw refuse(url);
      }
      return {
        status: 200,
        headers: {},
        body: '',
        ...granted.responses?.[url],
      };
    },
  };
}
