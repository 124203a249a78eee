import { minutesAgo, NOW, someFreight } from '@promotions/testkit/snapshots';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { automatic, pass, runs } from './__testUtils__/line';
import { abort, after, both, failed } from './__testUtils__/tasks';
import { taskEnded } from './tasks';

describe('after a failed run', () => {
  it('the freight is not promoted again automatically', () => {
    const bad = failed();
    const back = pass({
      ...bad,
      freight: [
        ...bad.freight,
        someFreight('f0', { createdAt: minutesAgo(90) }),
      ],
      current: [runs('prod', 'f0', minutesAgo(0))],
      autoPromotion: automatic('prod'),
    });
    expect(back.changes.promotionsCreated).toEqual([]);
  });

  const rolling = (snapshot: PipelineSnapshot): PipelineSnapshot => ({
    ...snapshot,
    freight: [
      ...snapshot.freight,
      someFreight('f0', {
        createdAt: minutesAgo(90),
        status: {
          verifiedIn: {
            prod: { verifiedAt: minutesAgo(80), longestSoakMs: 0 },
          },
        },
      }),
    ],
    autoRollback: { prod: { enabled: true, policy: 'safe' } },
  });

  it('a policy rolls the stage back', () => {
    const [created] = pass(rolling(failed())).changes.promotionsCreated;
    expect(created.promotion).toMatchObject({
      freight: ['f0'],
      rollbackOf: 'f1',
      reason:
        'alias-f1 failed in prod. The verification task smoke failed. HTTP 500.',
    });
  });

  it('only a blocking promotion task causes a rollback', () => {
    let { snapshot } = pass(both());
    for (const name of ['smoke', 'load']) {
      snapshot = after(snapshot, name, 'Succeeded');
    }
    const warned = after(snapshot, 'notify', 'Failed');
    expect(pass(rolling(warned)).changes.promotionsCreated).toEqual([]);
    const bad = after(warned, 'tag', 'Failed');
    expect(pass(rolling(bad)).changes.promotionsCreated).toHaveLength(1);
  });

  it('an aborted run is not rolled back', () => {
    const ended = abort(pass(both()).snapshot).snapshot;
    expect(pass(rolling(ended)).changes.promotionsCreated).toEqual([]);
  });
});

describe('taskEnded', () => {
  const begun = pass(both()).snapshot;
  const [task] = begun.tasks;
  const endedAs = (phase: 'Succeeded' | 'Failed' | 'Errored' | 'Aborted') =>
    taskEnded({
      snapshot: begun,
      task: { ...task, blocking: phase !== 'Errored' },
      phase,
      message: "Step 'smoke': HTTP 500",
      now: NOW,
    });

  it.each([
    ['Succeeded', 'Succeeded'],
    ['Failed', 'Failed'],
    ['Errored', 'Failed'],
    ['Aborted', 'Deprecated'],
  ] as const)('maps %s steps to %s', (phase, state) => {
    expect(endedAs(phase).tasksUpdated).toEqual([
      {
        id: task.id,
        state,
        message: "Step 'smoke': HTTP 500",
        finishedAt: NOW.toISOString(),
      },
    ]);
  });

  it("keeps the task's message if its steps have none", () => {
    const ended = taskEnded({
      snapshot: begun,
      task: { ...task, phase: 'promotionTasks', message: 'Retrying.' },
      phase: 'Failed',
      now: NOW,
    });
    expect(ended.tasksUpdated[0]).not.toHaveProperty('message');
    expect(ended.timeline[0].message).toBe(
      'The promotion task smoke failed for alias-f1 in prod. Retrying.',
    );
    expect(
      taskEnded({ snapshot: begun, task, phase: 'Failed', now: NOW })
        .timeline[0].message,
    ).toBe('The verification task smoke failed for alias-f1 in prod.');
  });

  it('adds a timeline entry only for a failure', () => {
    expect(endedAs('Succeeded').timeline).toEqual([]);
    expect(endedAs('Aborted').timeline).toEqual([]);
    expect(endedAs('Failed').timeline).toEqual([
      expect.objectContaining({
        kind: 'task.failed',
        message:
          "The verification task smoke failed for alias-f1 in prod. Step 'smoke': HTTP 500.",
        data: expect.objectContaining({ task: task.id, blocking: true }),
      }),
    ]);
    expect(endedAs('Errored').timeline[0].message).toContain(
      'failed for alias-f1 in prod (non-blocking).',
    );
  });
});
