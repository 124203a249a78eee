import { mockServices } from '@backstage/backend-test-utils';
import {
  createStepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { z } from 'zod';
import { EngineSnapshot } from '../../engine/changePipeline';
import { SetupChecker } from './SetupChecker';

const PROBLEMS = { dev: [{ message: 'No cluster.', blocks: true }] };

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

function setUp() {
  const preflight = jest
    .fn()
    .mockRejectedValue(new TerminalError('No cluster.'));
  const runner = createStepRunner({
    uses: 'sync',
    description: 'Syncs',
    schema: { config: z.object({}) },
    preflight,
    run: async () => ({ status: 'Succeeded' }),
  });
  const allow = () => undefined;
  const wake = jest.fn();
  const checker = new SetupChecker({
    steps: new Map([['sync', runner]]),
    outbounds: {
      outboundFor: () => createMockOutbound(),
      reachFor: () => ({ repository: allow, url: allow, secret: allow }),
    },
    now: () => new Date(),
    logger: mockServices.logger.mock(),
    wake,
  });
  const dev = stage('dev');
  dev.promotion.steps = [{ ...dev.promotion.steps[0], uses: 'sync', with: {} }];
  const read = (forDisplay: boolean) =>
    checker.problemsOf({
      pipelineId: 'shop',
      freight: [] as unknown[],
      pipeline: pipeline({ stages: [dev] }),
      summary: { document: {} },
      readOptions: { forDisplay },
    } as EngineSnapshot);
  return { preflight, wake, read };
}

it('shows a cached problem, but checks again before it refuses a promotion', async () => {
  const { preflight, read } = setUp();
  await read(true);
  preflight.mockResolvedValue(undefined);
  await jest.advanceTimersByTimeAsync(5_000);

  expect(await read(true)).toEqual(PROBLEMS);
  expect(await read(false)).toBeUndefined();
});

it('wakes a blocked pipeline until the problem is fixed', async () => {
  const { preflight, wake, read } = setUp();
  await read(false);
  await jest.advanceTimersByTimeAsync(60_000);
  expect(wake).toHaveBeenCalledWith('shop');

  preflight.mockResolvedValue(undefined);
  await read(false);
  await jest.advanceTimersByTimeAsync(1);
  expect(jest.getTimerCount()).toBe(0);
});
