import { minutesAgo, NOW, someFreight } from '@promotions/testkit/snapshots';
import { hasRunFailed } from '@promotions/backstage-plugin-promotions-common/internal';
import { changed, pass, runs } from './__testUtils__/line';
import {
  after,
  aTask,
  both,
  kinds,
  prodWith,
  runIn,
  statusOf,
  tasksIn,
  withTask,
} from './__testUtils__/tasks';

describe('the promotion tasks phase', () => {
  it('passes when its tasks finish, even with warnings', () => {
    let { snapshot } = pass(both());
    for (const name of ['smoke', 'load', 'tag']) {
      snapshot = after(snapshot, name, 'Succeeded');
    }
    expect(runIn(snapshot)).toMatchObject({
      state: 'Progressing',
      verification: 'Succeeded',
      promotionTasks: 'Pending',
    });
    const done = pass(withTask(snapshot, 'notify', 'Failed', 'HTTP 503'));
    expect(runIn(done.snapshot)).toMatchObject({
      state: 'Succeeded',
      promotionTasks: 'Warning',
      finishedAt: NOW.toISOString(),
    });
    expect(kinds(done)).toEqual(['stage.warned']);
    expect(statusOf(done.snapshot, 'PromotionTasks')).toEqual([
      'True',
      'The promotion task notify (HTTP 503) failed (non-blocking).',
    ]);
    expect(statusOf(done.snapshot, 'Verified')).toEqual([
      'True',
      'All 2 verification tasks succeeded.',
    ]);
  });

  it('fails the run but leaves the freight verified', () => {
    let { snapshot } = pass(both());
    for (const name of ['smoke', 'load']) {
      snapshot = after(snapshot, name, 'Succeeded');
    }
    snapshot = after(snapshot, 'tag', 'Failed');
    expect(runIn(snapshot)).toMatchObject({
      state: 'Progressing',
      message: 'The promotion task tag failed; waiting for notify.',
    });
    const bad = pass(withTask(snapshot, 'notify', 'Succeeded'));
    expect(runIn(bad.snapshot)).toMatchObject({
      state: 'Failed',
      deploy: 'Succeeded',
      verification: 'Succeeded',
      promotionTasks: 'Failed',
      message: 'The promotion task tag failed.',
    });
    expect(tasksIn(bad.snapshot, 'promotionTasks')).toEqual({
      notify: 'Succeeded',
      tag: 'Failed',
    });
    expect(bad.snapshot.freight[0].status.verifiedIn).toHaveProperty('prod');
    expect(statusOf(bad.snapshot, 'Verified')?.[0]).toBe('True');
    expect(statusOf(bad.snapshot, 'PromotionTasks')?.[0]).toBe('False');
  });

  it('starts immediately in a stage without verification', () => {
    const { changes, snapshot } = pass(
      prodWith({ promotionTasks: [aTask('tag')] }),
    );
    expect(changes.verified).toMatchObject([
      { stage: 'prod', freight: 'f1', at: minutesAgo(5) },
    ]);
    expect(tasksIn(snapshot)).toEqual({ tag: 'Pending' });
    expect(runIn(snapshot).verifyingSince).toBeUndefined();
  });

  it('reports no condition in a stage without such tasks', () => {
    const { snapshot } = pass(
      prodWith({ verification: { tasks: [aTask('smoke')] } }),
    );
    expect(statusOf(snapshot, 'PromotionTasks')).toBeUndefined();
  });
});

describe('newer freight in the stage', () => {
  it('preserves a failure while other tasks were running', () => {
    const begun = after(pass(both()).snapshot, 'smoke', 'Failed');
    const onward = pass({
      ...begun,
      freight: [...begun.freight, someFreight('f2')],
      current: [runs('prod', 'f2', minutesAgo(0))],
    }).snapshot;
    const old = onward.runs.find(({ freight }) => freight === 'f1')!;
    expect(old).toMatchObject({
      state: 'Superseded',
      verification: 'Failed',
      promotionTasks: 'Deprecated',
    });
    expect(hasRunFailed(old, begun.freight[0].status)).toBe(true);
  });

  it('supersedes the run and cancels its tasks', () => {
    const begun = after(pass(both()).snapshot, 'smoke', 'Succeeded');
    const old = runIn(begun);
    const onward = pass({
      ...begun,
      freight: [...begun.freight, someFreight('f2')],
      current: [runs('prod', 'f2', minutesAgo(0))],
    });
    expect(onward.snapshot.runs.find(({ id }) => id === old.id)).toMatchObject({
      state: 'Superseded',
      deploy: 'Succeeded',
      verification: 'Deprecated',
      promotionTasks: 'Deprecated',
      finishedAt: NOW.toISOString(),
    });
    expect(
      onward.snapshot.tasks
        .filter(({ runId }) => runId === old.id)
        .map(({ name, state, abortRequestedBy }) => [
          name,
          state,
          abortRequestedBy,
        ]),
    ).toEqual([
      ['smoke', 'Succeeded', undefined],
      ['load', 'Deprecated', 'promotions'],
    ]);
    expect(runIn(onward.snapshot)).toMatchObject({
      freight: 'f2',
      state: 'Progressing',
    });
    expect(tasksIn(onward.snapshot)).toEqual({
      smoke: 'Pending',
      load: 'Pending',
    });
    expect(changed(pass(onward.snapshot))).toEqual([]);
  });
});
