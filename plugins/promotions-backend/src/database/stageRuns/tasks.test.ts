import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  at,
  freight,
  TestChanges,
  run,
  step,
  storeWithPipeline,
  task,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import {
  LeaseLostError,
  RevisionConflictError,
  Store,
  WakeRef,
} from '../Store';

const LEASE_MS = 20_000;

describeEachDatabase('tasks of stage runs', databases => {
  const inProgress = run('R1', {
    state: 'Progressing',
    verification: 'Pending',
    promotionTasks: 'Pending',
  });

  async function withRun() {
    const all = await storeWithPipeline(databases);
    await all.change({
      freightCreated: [freight(1), freight(2)],
      entered: [
        { stage: 'dev', origin: 'app', freight: freight(1).id, since: at(1) },
      ],
      runs: [inProgress],
    });
    const { store } = all;
    const claim = async (id: string, seconds = 0) => {
      const lease = await store.claimWork(
        { kind: 'task', id },
        'worker',
        when(seconds),
        LEASE_MS,
      );
      return lease?.kind === 'task' ? lease : undefined;
    };
    const tasks = async () => (await store.readSnapshot(all.id))!.tasks;
    return { ...all, claim, tasks };
  }

  it('are read back with their plan and steps', async () => {
    const { store, id, change, tasks } = await withRun();
    const created = task('T1', inProgress, {
      promotionId: 'P1',
      title: 'Smoke tests',
      blocking: false,
    });
    const trace = { traceparent: `00-${'a'.repeat(32)}-${'b'.repeat(16)}-01` };
    await change({
      tasksCreated: [
        { ...created, plan: { ...created.plan, trace } },
        { ...task('T2', inProgress, { position: 1 }), steps: [step(0)] },
      ],
    });
    expect(await store.getTask('T1')).toEqual({
      pipelineId: id,
      task: created.task,
      plan: { ...created.plan, trace },
      steps: created.steps,
    });
    expect((await store.getTask('T2'))!.steps).toEqual([step(0)]);
    expect(await store.getTask('T3')).toBeUndefined();
    expect((await tasks()).map(each => each.id)).toEqual(['T1', 'T2']);
    expect((await tasks())[0]).toEqual(created.task);
  });

  it('fail the whole change if their position is taken', async () => {
    const { store, change } = await withRun();
    await change({ tasksCreated: [task('T1', inProgress)] });
    await expect(
      change({
        runs: [run('R2', { stage: 'prod' })],
        tasksCreated: [task('T2', inProgress)],
      }),
    ).rejects.toThrow(RevisionConflictError);
    expect(await store.getTask('T2')).toBeUndefined();
    expect(await store.getRun('R2')).toBeUndefined();
    await change({
      runs: [{ ...inProgress, round: 2 }],
      tasksCreated: [task('T2', { ...inProgress, round: 2 })],
    });
    expect(await store.getTask('T2')).toBeDefined();
  });

  it('can be created in the same change as their run', async () => {
    const { store, change } = await withRun();
    const other = run('R2', { stage: 'prod', state: 'Progressing' });
    await change({
      runs: [other],
      tasksCreated: [task('T1', other)],
      tasksUpdated: [{ id: 'T1', state: 'Deprecated', finishedAt: at(5) }],
    });
    expect((await store.getTask('T1'))!.task).toMatchObject({
      state: 'Deprecated',
      finishedAt: at(5),
    });
  });

  it('never change once finished', async () => {
    const { store, change } = await withRun();
    await change({ tasksCreated: [task('T1', inProgress)] });
    const end = {
      id: 'T1',
      state: 'Failed',
      message: 'It took longer than 20m.',
      finishedAt: at(9),
    } as const;
    await change({ tasksUpdated: [end] });
    await change({ tasksUpdated: [{ id: 'T1', state: 'Succeeded' }] });
    expect((await store.getTask('T1'))!.task).toMatchObject(end);
  });

  it('can be finished by a worker only while it has the lease', async () => {
    const { store, change, claim } = await withRun();
    await change({
      tasksCreated: [
        task('T1', inProgress),
        task('T2', inProgress, { position: 1 }),
      ],
    });
    const lease = await claim('T1');
    expect(lease!.task).toMatchObject({ state: 'Progressing' });
    const end = { id: 'T1', state: 'Succeeded', finishedAt: at(9) } as const;
    await expect(
      change({ tasksUpdated: [{ ...end, fence: lease!.fence - 1 }] }),
    ).rejects.toThrow(LeaseLostError);
    expect((await store.getTask('T1'))!.task.state).toBe('Progressing');
    await change({ tasksUpdated: [{ ...end, fence: lease!.fence }] });
    expect((await store.getTask('T1'))!.task.state).toBe('Succeeded');

    // Finished externally while leased.
    const late = await claim('T2');
    await change({ tasksUpdated: [{ id: 'T2', state: 'Deprecated' }] });
    await expect(
      change({ tasksUpdated: [{ ...end, id: 'T2', fence: late!.fence }] }),
    ).rejects.toThrow(LeaseLostError);
    expect((await store.getTask('T2'))!.task.state).toBe('Deprecated');
  });

  it('are claimable immediately after an abort request', async () => {
    const { store, change, claim } = await withRun();
    await change({ tasksCreated: [task('T1', inProgress)] });
    const lease = await claim('T1');
    const work = { kind: 'task', id: 'T1' } as const;
    await store.releaseWork(work, lease!.fence, at(3600));
    expect(await store.claimableWork(when(10), 10)).toEqual([]);
    await change({
      tasksUpdated: [{ id: 'T1', abortRequestedBy: 'user:default/ada' }],
    });
    expect(await store.claimableWork(when(10), 10)).toEqual([work]);
  });

  it('become due when created or when an abort is requested', async () => {
    const { id, database, revision } = await withRun();
    const due: WakeRef[] = [];
    const store = await Store.create({
      ...database,
      enqueue: async (_tx, woken) => {
        due.push(...woken.filter(({ kind }) => kind === 'task'));
      },
    });
    const wokenBy = async (changes: TestChanges) => {
      due.length = 0;
      await writeChanges(store, id, await revision(), changes, when(1));
      return due.map(woken => woken.id);
    };
    const by = { abortRequestedBy: 'user:default/ada' };
    expect(
      await wokenBy({
        tasksCreated: [
          task('T1', inProgress),
          task('T2', inProgress, { position: 1 }),
          task('T3', inProgress, { position: 2 }),
        ],
      }),
    ).toEqual(['T1', 'T2', 'T3']);
    expect(await wokenBy({ tasksUpdated: [{ id: 'T1', ...by }] })).toEqual([
      'T1',
    ]);
    expect(
      await wokenBy({
        tasksUpdated: [
          { id: 'T2', state: 'Deprecated', ...by },
          { id: 'T3', state: 'Succeeded' },
        ],
      }),
    ).toEqual(['T2']);
  });

  it('are in snapshots for the current round of current or in-progress runs', async () => {
    const { change, tasks } = await withRun();
    const second = { ...inProgress, round: 2 };
    const ended = run('R0', { startedAt: at(0), freight: freight(2).id });
    const going = { ...ended, id: 'R2', state: 'Progressing' } as const;
    await change({
      runs: [second, ended, going],
      tasksCreated: [
        task('of-round-1', inProgress),
        task('later', second, { phase: 'promotionTasks' }),
        task('second', second, { position: 1 }),
        task('first', second),
        task('of-what-left', ended),
        task('of-what-goes-on', going),
      ],
    });
    expect((await tasks()).map(({ id }) => id)).toEqual([
      'first',
      'second',
      'later',
      'of-what-goes-on',
    ]);
    await change({ runs: [{ ...second, state: 'Failed' }] });
    expect((await tasks()).map(({ id }) => id)).toContain('first');
  });

  it('are listed for all rounds of their run, newest first', async () => {
    const { store, change } = await withRun();
    const second = { ...inProgress, round: 2 };
    await change({
      runs: [second],
      tasksCreated: [
        task('a', inProgress),
        task('b', second, { phase: 'promotionTasks' }),
        task('c', second, { position: 1 }),
        task('d', second),
      ],
    });
    const ids = (of: Array<{ id: string }>) => of.map(({ id }) => id);
    expect(ids((await store.getRun('R1'))!.tasks)).toEqual([
      'd',
      'c',
      'b',
      'a',
    ]);
    expect(ids(await store.listTasks('R1', { round: 1 }))).toEqual(['a']);
    expect(
      ids(await store.listTasks('R1', { phase: 'promotionTasks' })),
    ).toEqual(['b']);
  });

  it('are deleted with their run', async () => {
    const { store, change, database } = await withRun();
    await change({ tasksCreated: [task('T1', inProgress)] });
    await database.knex('stage_runs').where({ id: 'R1' }).delete();
    expect(await store.getTask('T1')).toBeUndefined();
    expect(await database.knex('task_steps').select('*')).toEqual([]);
  });
});
