import {
  Promotion,
  ConditionWatch,
  PromotionPhase,
  Stage,
  StepDefinition,
  StepRecord,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import { PromotionFacts } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  StepCondition,
  StepContext,
  StepResult,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  createMockOutbound,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { z } from 'zod';
import { LeaseLostError, NewLogLine } from '../../../database/Store';
import { advance, Halt, SessionResult, WorkHost } from '../advance';
import { LogSink } from '../../logs/LogSink';
import { ofPromotion, Work } from '../../../engine/work/work';

const mock = createMockStepContext({ config: {} });

/** A step definition in which only `uses` is required. */
export type StepSpec = Partial<StepDefinition> & Pick<StepDefinition, 'uses'>;

/** A stage with only these steps. */
export function stageWith(
  steps: StepSpec[],
  vars: Record<string, unknown> = {},
): Stage {
  return {
    ...mock.stage,
    promotion: {
      vars,
      manual: false,
      steps: steps.map(step => ({
        id: step.uses,
        with: {},
        continueOnError: false,
        retry: {},
        ...step,
      })),
    },
  };
}

/** A promotion that has just started. */
export function promotionOf(
  steps: StepSpec[],
  options: {
    vars?: Record<string, unknown>;
    promotion?: Partial<Promotion>;
    stage?: Partial<Stage>;
    trace?: TraceContext;
  } = {},
): Work {
  const stage = { ...stageWith(steps, options.vars), ...options.stage };
  return ofPromotion({
    promotion: { ...mock.promotion, freight: ['f1'], ...options.promotion },
    plan: { stage, replaces: [], trace: options.trace },
    steps: stage.promotion.steps.map(({ id, uses, target }, index) => ({
      index,
      id,
      uses,
      state: 'Pending',
      attempts: 0,
      consecutiveErrors: 0,
      ...(target !== undefined && { target }),
    })),
  });
}

/** Creates a runner that accepts any configuration. */
export function runnerOf(
  uses: string,
  run: (context: StepContext<Record<string, unknown>>) => unknown,
  overrides: Partial<StepRunner> = {},
): StepRunner {
  return createStepRunner({
    uses,
    description: `Test runner ${uses}`,
    schema: { config: z.record(z.string(), z.unknown()) },
    run: async context => (await run(context)) as StepResult,
    ...(overrides as {}),
  });
}

const facts: PromotionFacts = {
  pipeline: mock.pipeline,
  entity: mock.entity,
  freight: [
    {
      id: 'f1',
      origin: 'app',
      alias: 'calm-otter',
      artifacts: [
        {
          kind: 'image',
          name: 'podinfo',
          repository: 'ghcr.io/podinfo',
          tag: '6.1.0',
        },
      ],
      metadata: {},
      labels: {},
      createdAt: mock.promotion.createdAt,
      createdBy: 'origin:app',
    },
  ],
};

/**
 * An in-memory host. Stores steps as JSON, so that a later session sees only what
 * was stored.
 */
export class MemoryHost {
  /** The simulated time. Advanced by `untilItEnds`. */
  time = new Date('2026-01-10T12:00:00.000Z').getTime();
  readonly #stop = new AbortController();
  /** Every step that was stored, in order. */
  readonly saved: StepRecord[] = [];
  finished?: { phase: PromotionPhase; message?: string };
  /** The health checks registered on success. */
  watched: ConditionWatch[] = [];
  /** Reported conditions in order, with their step. */
  readonly reported: Array<StepCondition & { step: string }> = [];
  readonly log: NewLogLine[] = [];
  /** Number of writes, including the final one. */
  writes = 0;
  /** Called before and after each write. Throw to simulate a failure. */
  onWrite: (write: number, when: 'before' | 'after') => void = () => {};
  #steps: string;

  constructor(
    readonly work: Work,
    readonly runners: StepRunner[],
    readonly options: Partial<WorkHost> & { workDirBase: string },
  ) {
    this.#steps = JSON.stringify(work.steps);
  }

  get steps(): StepRecord[] {
    return JSON.parse(this.#steps);
  }

  get states(): string {
    return this.steps.map(step => step.state).join(' ');
  }

  step(id: string): StepRecord | undefined {
    return this.steps.find(step => step.id === id);
  }

  halt(kind: Halt['kind']) {
    this.#stop.abort(new Halt(kind));
  }

  /** Runs one session from the stored state. */
  async advance(): Promise<SessionResult> {
    return advance({ ...this.work, steps: this.steps }, this.#host());
  }

  /** Runs sessions until the work ends, advancing the clock to each `wakeAt`. */
  async untilItEnds(): Promise<SessionResult> {
    for (let sessions = 0; sessions < 100; sessions++) {
      const result = await this.advance();
      if (result.phase !== 'Running') {
        return result;
      }
      this.time = Math.max(this.time, Date.parse(result.wakeAt));
    }
    throw new Error('The work did not end within 100 sessions.');
  }

  #host(): WorkHost {
    return {
      watches: () => [],
      report: async (step, conditions) => {
        this.reported.push(
          ...conditions.map(condition => ({ ...condition, step: step.id })),
        );
      },
      beforeEffect: async () => {},
      log: new LogSink({
        append: async lines => {
          this.log.push(...lines);
        },
        now: () => new Date(this.time),
        logger: mock.logger,
      }),
      now: () => new Date(this.time),
      runner: uses => this.runners.find(runner => runner.uses === uses),
      facts: async () => facts,
      outbound: () => createMockOutbound(),
      secrets: async () => ({
        values: new Map(),
        refusal: name => `No grant for ${name}.`,
      }),
      saveSteps: async steps => this.#save(steps),
      finish: async ({ phase, message, healthChecks }) => {
        this.#write(() => {
          this.finished = { phase, message };
          this.watched = healthChecks;
        });
      },
      halt: this.#stop.signal,
      uiBaseUrl: 'http://localhost:3000',
      logger: mock.logger,
      graceMs: 50,
      rebuildDelayMs: 1,
      ...this.options,
    };
  }

  #save(changed: StepRecord[]) {
    this.#write(() => {
      const steps = this.steps;
      changed.forEach(step => {
        steps[step.index] = step;
      });
      this.#steps = JSON.stringify(steps);
      this.saved.push(...changed);
    });
  }

  #write(write: () => void) {
    if (this.finished) {
      throw new LeaseLostError('The promotion has ended.');
    }
    this.writes += 1;
    this.onWrite(this.writes, 'before');
    write();
    this.onWrite(this.writes, 'after');
  }
}
