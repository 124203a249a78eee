import { MockDirectory } from '@backstage/backend-test-utils';
import {
  Promotion,
  Stage,
  TraceContext,
} from '@promotions/backstage-plugin-promotions-common';
import {
  StepContext,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { WorkHost } from '../advance';
import { MemoryHost, promotionOf, runnerOf, StepSpec } from './work';

const notAnError: unknown = { code: 7 };

/** Runs promotions in memory and records which steps ran. */
export class Bench {
  /** IDs of the steps whose runners were called, in order. */
  ran: string[] = [];

  constructor(private readonly directory: MockDirectory) {}

  clear() {
    this.directory.clear();
    this.ran = [];
  }

  /** Creates a runner that records its calls. Succeeds by default. */
  runner(
    uses: string,
    run: (context: StepContext<Record<string, unknown>>) => unknown = () => ({
      status: 'Succeeded',
    }),
    overrides: Partial<StepRunner> = {},
  ): StepRunner {
    return runnerOf(
      uses,
      context => {
        this.ran.push(context.alias);
        return run(context);
      },
      overrides,
    );
  }

  /**
   * Creates a host for a promotion with these steps and the standard test
   * runners.
   */
  host(
    steps: StepSpec[],
    options: {
      runners?: StepRunner[];
      vars?: Record<string, unknown>;
      host?: Partial<WorkHost>;
      promotion?: Partial<Promotion>;
      stage?: Partial<Stage>;
      trace?: TraceContext;
    } = {},
  ): MemoryHost {
    return new MemoryHost(
      promotionOf(steps, options),
      [...(options.runners ?? []), ...this.#standardRunners()],
      { workDirBase: this.directory.resolve('base'), ...options.host },
    );
  }

  #standardRunners(): StepRunner[] {
    return [
      this.runner('succeed'),
      this.runner('fail', () => ({
        status: 'Failed',
        message: 'It did not work.',
      })),
      this.runner('error', () => {
        throw new Error('It broke.');
      }),
      this.runner('terminal', () => {
        throw new Error('outer', { cause: new TerminalError('No use.') });
      }),
      this.runner('terminalFail', () => ({ status: 'Failed', terminal: true })),
      this.runner('panic', () => {
        throw notAnError;
      }),
      this.runner('running', () => ({
        status: 'Running',
        retryAfterMs: 10_000,
      })),
    ];
  }
}
