import { setTimeout as sleep } from 'node:timers/promises';
import { ADA, TestEngine, until } from '@promotions/testkit/engine';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { startWatchedStage } from '../worker/__testUtils__/watchedStage';
import { statusServer } from '../worker/__testUtils__/statusServer';
import { runnerOf } from '../worker/__testUtils__/work';

let setup: TestEngine;
afterEach(() => setup.stop());
const remote = statusServer();

const post = (path: string) => ({
  uses: 'http',
  with: { url: `${remote.server.url}${path}`, method: 'POST', expect: 200 },
});

describeAnyDatabase('tasks that send HTTP requests', databases => {
  const runOf = async () => (await setup.snapshot()).runs[0];
  const endedRun = (state: 'Succeeded' | 'Failed') =>
    until(async () => {
      const found = await runOf();
      return found?.state === state && found;
    });

  it('verify the promoted freight, then run the promotion tasks', async () => {
    setup = await startWatchedStage(databases, remote.server, {
      promotion: { steps: [post('/promote')] },
      verification: { tasks: [{ id: 'smoke', ...post('/verify') }] },
      promotionTasks: [{ id: 'tell', ...post('/tell') }],
    });
    const promotion = await setup.promote('1.0.0');
    const run = await endedRun('Succeeded');
    expect(run).toMatchObject({
      verification: 'Succeeded',
      promotionTasks: 'Succeeded',
      promotionId: promotion.id,
    });
    const { freight, tasks } = await setup.snapshot();
    expect(freight[0].status.verifiedIn).toHaveProperty('dev');
    expect(remote.server.recorded.map(({ path }) => path)).toEqual([
      '/promote',
      '/verify',
      '/tell',
    ]);
    const [smoke, tell] = tasks;
    expect([smoke.name, tell.name]).toEqual(['smoke', 'tell']);
    const stored = await setup.store.getTask(smoke.id);
    expect(stored).toMatchObject({
      task: { state: 'Succeeded', promotionId: promotion.id },
      steps: [{ state: 'Succeeded', attempts: 1, output: { status: 200 } }],
    });
    const keys = remote.server.recorded.map(
      ({ headers }) => headers['idempotency-key'],
    );
    expect(keys[1]).toBe(`${smoke.id}/${stored!.steps[0].id}`);
    expect(new Set(keys).size).toBe(3);
  });

  it('fail the run on an error response and leave the freight unverified', async () => {
    remote.statuses = { '/verify': 500 };
    setup = await startWatchedStage(databases, remote.server, {
      promotion: { steps: [post('/promote')] },
      verification: { tasks: [{ id: 'smoke', ...post('/verify') }] },
      promotionTasks: [{ id: 'tell', ...post('/tell') }],
    });
    await setup.promote('1.0.0');
    const run = await endedRun('Failed');
    expect(run).toMatchObject({
      verification: 'Failed',
      promotionTasks: 'Deprecated',
    });
    const { freight, tasks } = await setup.snapshot();
    expect(freight[0].status.verifiedIn).toEqual({});
    expect(tasks[0]).toMatchObject({
      state: 'Failed',
      message: expect.stringContaining(
        'returned 500 (Internal Server Error) instead of',
      ),
    });
    expect(remote.server.recorded.map(({ path }) => path)).not.toContain(
      '/tell',
    );
  });

  it('receive an abort signal when their run is aborted', async () => {
    let progress = '';
    setup = await startWatchedStage(
      databases,
      remote.server,
      {
        promotion: { steps: [post('/promote')] },
        verification: { tasks: [{ id: 'slow', uses: 'slow' }] },
      },
      [
        runnerOf('slow', async ({ signal }) => {
          progress = 'started';
          await sleep(600_000, undefined, { signal }).catch(() => {});
          progress = 'stopped';
          return { status: 'Failed' };
        }),
      ],
    );
    await setup.promote('1.0.0');
    await until(async () => progress === 'started');
    const run = await until(() => runOf());
    await setup.engine.abortRun(run.id, ADA);
    await until(async () => progress === 'stopped');
    const [task] = (await setup.store.getRun(run.id))!.tasks;
    expect(task).toMatchObject({ state: 'Deprecated' });
    expect(await runOf()).toMatchObject({
      state: 'Failed',
      abortedBy: ADA.ref,
    });
  });

  it.each([
    ['waits', 0],
    ['runs', 600_000],
  ])(
    'clean up when their run is aborted while a step %s',
    async (_does, ms) => {
      setup = await startWatchedStage(
        databases,
        remote.server,
        {
          promotion: { steps: [post('/promote')] },
          verification: { tasks: [{ uses: 'open' }] },
        },
        [
          runnerOf(
            'open',
            async ({ signal }) => {
              await sleep(ms, undefined, { signal });
              return { status: 'Running', retryAfterMs: 600_000 };
            },
            {
              async withdraw({ outbound, promotion }) {
                await outbound.fetch(`${remote.server.url}/${promotion?.id}`, {
                  method: 'DELETE',
                });
              },
            },
          ),
        ],
      );
      const { id } = await setup.promote('1.0.0');
      const task = await until(async () => (await setup.snapshot()).tasks[0]);
      await until(async () => {
        const [step] = (await setup.store.getTask(task.id))!.steps;
        return ms ? step.startedAt : step.wakeAt;
      });
      await setup.engine.abortRun(task.runId, ADA);
      expect(
        await until(async () =>
          remote.server.recorded.find(({ method }) => method === 'DELETE'),
        ),
      ).toMatchObject({ path: `/${id}` });
    },
  );

  it('write to the task log', async () => {
    setup = await startWatchedStage(
      databases,
      remote.server,
      {
        promotion: { steps: [post('/promote')] },
        verification: { tasks: [{ id: 'chat', uses: 'chat' }] },
      },
      [
        runnerOf('chat', ({ logger: log, task, promotion }) => {
          log.info(`Verifying ${task?.name} of ${promotion?.stage}`);
          return { status: 'Succeeded' };
        }),
      ],
    );
    await setup.promote('1.0.0');
    await endedRun('Succeeded');
    const [task] = (await setup.snapshot()).tasks;
    const log = await setup.store.listLog(
      { kind: 'task', id: task.id },
      { limit: 10 },
    );
    expect(log.items).toMatchObject([
      { step: 0, attempt: 1, level: 'info', message: 'Verifying chat of dev' },
    ]);
  });
});
