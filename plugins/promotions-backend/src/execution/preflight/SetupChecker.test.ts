import { mockServices } from '@backstage/backend-test-utils';
import {
  createStepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { z } from 'zod';
import { withSetupChecked, withSetupShown } from '../../engine/setup';
import { SetupChecker } from './SetupChecker';
import { EngineSnapshot } from '../../engine/administration/rules';

const PROBLEMS = { dev: [{ message: 'No cluster.', blocks: true }] };

beforeEach(() => jest.useFakeTimers());
afterEach(() => jest.useRealTimers());

function setUp(problems: Array<{ path: string[]; message: string }> = []) {
  const preflight = jest
    .fn()
    .mockRejectedValue(new TerminalError('No cluster.'));
  const runner = createStepRunner({
    uses: 'sync',
    description: 'Syncs',
    schema: { config: z.object({}) },
    preflight,
    problems: () => problems,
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
  const snapshot = {
    pipelineId: 'shop',
    freight: [] as unknown[],
    pipeline: pipeline({ stages: [dev] }),
    summary: { document: {} },
  } as EngineSnapshot;
  const read = async (options?: { again: boolean }) =>
    (await withSetupChecked(checker, snapshot, ['dev'], options)).setupProblems;
  const show = async () =>
    (await withSetupShown(checker, snapshot)).setupProblems;
  const refresh = () => checker.refresh(snapshot, [dev]);
  const stored = () => checker.problemsOf(snapshot);
  return { preflight, wake, read, show, refresh, stored };
}

it('starts no check when a snapshot is read', async () => {
  const { preflight, read, stored } = setUp();
  expect(stored()).toEqual({});
  expect(preflight).not.toHaveBeenCalled();
  await read();
  expect(stored()).toEqual(PROBLEMS);
});

it('neither checks nor wakes an idle pipeline', async () => {
  const { preflight, wake, read } = setUp();
  await read();
  await jest.advanceTimersByTimeAsync(600_000);

  expect(await read()).toEqual(PROBLEMS);
  expect(preflight).toHaveBeenCalledTimes(1);
  expect(wake).not.toHaveBeenCalled();
});

it('shows an expired result without waiting for the next', async () => {
  const { preflight, read, show } = setUp();
  await read();
  preflight.mockReturnValue(new Promise(() => {}));
  await jest.advanceTimersByTimeAsync(60_000);

  expect(await show()).toEqual(PROBLEMS);
  expect(await show()).toEqual(PROBLEMS);
  expect(preflight).toHaveBeenCalledTimes(2);
});

it('waits for one slow check before it refuses a promotion', async () => {
  const { preflight, read } = setUp();
  await read();
  preflight.mockReturnValue(new Promise(done => setTimeout(done, 5_000)));
  const result = read({ again: true });
  await jest.advanceTimersByTimeAsync(5_000);

  expect(await result).toEqual({});
  expect(await read()).toEqual({});
  expect(preflight).toHaveBeenCalledTimes(2);
});

it('keeps a problem through an outage, and wakes the pipeline once it is fixed', async () => {
  const { preflight, wake, read, refresh } = setUp();
  await read();
  preflight.mockRejectedValue(new Error('HTTP 503'));
  await jest.advanceTimersByTimeAsync(45_000);
  refresh();
  await jest.advanceTimersByTimeAsync(45_000);
  expect(await read()).toEqual(PROBLEMS);
  expect(wake).not.toHaveBeenCalled();

  preflight.mockResolvedValue(undefined);
  refresh();
  await jest.advanceTimersByTimeAsync(600_000);
  expect(await read()).toEqual({});
  expect(wake.mock.calls).toEqual([['shop']]);
});

it('blocks a stored step that is no longer valid', async () => {
  const message = 'No provider.';
  const { read } = setUp([{ path: ['repository'], message }]);

  expect(await read()).toEqual({ dev: [{ message, blocks: true }] });
});
