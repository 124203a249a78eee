import { TestDatabases } from '../databases';
import { createTestEngine, TestEngine } from './createTestEngine';
import { singleStagePipeline, SingleStageOptions } from './pipelines';
import { RulesOptions } from './rules';
import { TestWorkerOptions } from './TestWorker';

/** Longer waits are real, so that a step's own polling cannot hide a lost wake-up. */
const MAX_SKIPPED_WAIT_MS = 2_000;

export type StageOptions = SingleStageOptions &
  Pick<RulesOptions, 'people'> &
  Pick<TestWorkerOptions, 'runners' | 'topics'>;

/**
 * Runs the steps of a single stage, with the secret `token`. The worker only
 * polls, which proves that a waiting step is stored as due when it can continue.
 * The clock runs in real time, but skips short waits.
 */
export function startStage(
  databases: TestDatabases,
  { people, runners, topics, ...stage }: StageOptions,
): Promise<TestEngine> {
  let skippedMs = 0;
  const now = () => new Date(Date.now() + skippedMs);
  return createTestEngine(databases, {
    pipeline: singleStagePipeline(stage),
    people,
    now,
    worker: {
      runners,
      topics,
      pollOnly: true,
      scanIntervalMs: 10,
      onNextDue: at => {
        const waitMs = at.getTime() - now().getTime();
        if (waitMs > 0 && waitMs <= MAX_SKIPPED_WAIT_MS) {
          skippedMs += waitMs;
        }
      },
      secretsFor: async () => ({
        values: new Map([['token', 'very-secret-value']]),
        refusal: () => undefined,
      }),
    },
  });
}
