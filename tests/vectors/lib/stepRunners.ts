import {
  createStepRunner,
  StepResult,
  StepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';

type Behaviour = (config: Record<string, unknown>) => StepResult;

/** The step kind whose behavior differs per attempt. */
export const IN_TURN = 'in-turn';

/** The behavior of each step kind. */
const behaviours: Record<string, Behaviour> = {
  tell: config => ({ status: 'Succeeded', output: config }),
  succeed: () => ({ status: 'Succeeded' }),
  fail: () => ({ status: 'Failed', message: 'It failed.' }),
  error: () => {
    throw new Error('It is in error.');
  },
  terminal: () => {
    throw new TerminalError('Trying again cannot help.');
  },
  terminalFail: () => ({ status: 'Failed', terminal: true }),
  running: () => ({ status: 'Running', retryAfterMs: 60_000 }),
  panic: () => {
    throw new TypeError('It is in a panic.');
  },
};

/**
 * The step kinds that cases can use. Each records that it ran.
 *
 * @param recordAttempt - receives the step ID and returns the attempt number
 */
export function stepRunners(
  recordAttempt: (step: string) => number,
): Map<string, StepRunner> {
  const runners = Object.entries(behaviours).map(([uses, behave]) =>
    createStepRunner({
      uses,
      description: `A step of the vectors: ${uses}`,
      schema: {
        config:
          uses === 'tell'
            ? z.record(z.string(), z.unknown())
            : z.strictObject({}),
      },
      async run({ alias, config }) {
        recordAttempt(alias);
        return behave(config);
      },
    }),
  );
  const inTurn = createStepRunner({
    uses: IN_TURN,
    description: 'A step of the vectors that does one thing after another',
    schema: {
      config: z.strictObject({
        does: z.array(z.enum(Object.keys(behaviours))).min(1),
      }),
    },
    async run({ alias, config: { does } }) {
      const attempt = recordAttempt(alias);
      return behaviours[does[Math.min(attempt, does.length) - 1]]({});
    },
  });
  return new Map([...runners, inTurn].map(runner => [runner.uses, runner]));
}
