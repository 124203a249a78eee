import {
  minutesAgo,
  MINUTE,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  canAbort,
  canRerun,
  PipelineSnapshot,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  changed,
  later,
  pass,
  promotedStage,
  reported,
  runs,
} from './__testUtils__/line';
import {
  abort,
  after,
  both,
  failed,
  prodWith,
  rerun,
  runIn,
  stageWithTasks,
  statusOf,
  tasksIn,
  succeeded,
  withTask,
} from './__testUtils__/tasks';
import { rerunRun } from './reruns';

describe('rerunning', () => {
  it('restarts verification and the later phases', () => {
    const again = rerun(failed(), 'verification');
    expect(runIn(again.snapshot)).toMatchObject({
      state: 'Progressing',
      round: 2,
      deploy: 'Succeeded',
      verification: 'Pending',
      promotionTasks: 'Pending',
      verifyingSince: later(MINUTE).toISOString(),
    });
    expect(runIn(again.snapshot).finishedAt).toBeUndefined();
    expect(again.changes.tasksCreated.map(({ task }) => task)).toEqual([
      expect.objectContaining({ name: 'smoke', round: 2, state: 'Pending' }),
      expect.objectContaining({ name: 'load', round: 2, state: 'Pending' }),
    ]);
    expect(changed(pass(again.snapshot, later(MINUTE)))).toEqual([]);
  });

  it('can verify freight that had failed', () => {
    let { snapshot } = rerun(failed(), 'verification');
    snapshot = after(snapshot, 'smoke', 'Succeeded');
    const done = pass(withTask(snapshot, 'load', 'Succeeded'));
    expect(done.changes.verified).toHaveLength(1);
  });

  it('keeps the first verification', () => {
    let { snapshot } = rerun(succeeded(), 'verification');
    expect(snapshot.freight[0].status.verifiedIn).toHaveProperty('prod');
    snapshot = after(snapshot, 'smoke', 'Succeeded');
    const done = pass(withTask(snapshot, 'load', 'Succeeded'));
    expect(done.changes.verified).toEqual([]);
    expect(done.changes.timeline).toEqual([
      expect.objectContaining({
        kind: 'stage.verified',
        message: 'alias-f1 was verified in prod again.',
      }),
    ]);
  });

  it('can restart only the promotion tasks', () => {
    const again = rerun(succeeded(), 'promotionTasks');
    expect(runIn(again.snapshot)).toMatchObject({
      state: 'Progressing',
      verification: 'Succeeded',
      promotionTasks: 'Pending',
      round: 2,
    });
    expect(again.changes.tasksCreated.map(({ task }) => task.phase)).toEqual([
      'promotionTasks',
      'promotionTasks',
    ]);
  });

  it('uses the tasks of the current document', () => {
    const bad = failed();
    const fixed = {
      ...bad,
      pipeline: { ...bad.pipeline, stages: [stageWithTasks('prod', {})] },
    };
    const { changes, snapshot } = rerun(fixed, 'verification');
    expect(runIn(snapshot).state).toBe('Succeeded');
    expect(changes.verified).toMatchObject([
      { stage: 'prod', freight: 'f1', at: later(MINUTE).toISOString() },
    ]);
  });

  it('adds a timeline entry with the actor', () => {
    const snapshot = failed();
    expect(
      rerunRun({
        snapshot,
        run: runIn(snapshot),
        phase: 'verification',
        actor: 'user:default/rita',
        now: NOW,
      }).timeline,
    ).toEqual([
      expect.objectContaining({
        kind: 'run.rerun',
        actor: 'user:default/rita',
        message: 'Restarted the verification of alias-f1 in prod.',
        data: { run: runIn(snapshot).id, phase: 'verification', round: 2 },
      }),
    ]);
  });

  const reasonAgainst = (
    snapshot: PipelineSnapshot,
    phase: 'verification' | 'promotionTasks' = 'verification',
    run = runIn(snapshot),
  ) => canRerun({ snapshot, run, phase }).reason;

  it('is possible for a finished run', () => {
    expect(reasonAgainst(failed())).toBeUndefined();
    expect(reasonAgainst(succeeded())).toBeUndefined();
    expect(reasonAgainst(succeeded(), 'promotionTasks')).toBeUndefined();
  });

  it('is refused while tasks are running', () => {
    expect(reasonAgainst(pass(both()).snapshot)).toContain('still running');
  });

  it('is refused until the deployment has succeeded', () => {
    const stage = promotedStage('prod');
    const waiting = pass({
      ...both(),
      pipeline: { ...both().pipeline, stages: [stage] },
    }).snapshot;
    expect(reasonAgainst(waiting)).toContain('still being deployed');
    const bad = pass({
      ...waiting,
      targets: [reported('prod', 'f1', 'Failed')],
    }).snapshot;
    expect(reasonAgainst(bad)).toContain('deployment failed');
  });

  it('is refused for freight that is no longer current', () => {
    const bad = failed();
    const run = runIn(bad);
    const onward = pass({
      ...bad,
      freight: [...bad.freight, someFreight('f2')],
      current: [runs('prod', 'f2', minutesAgo(0))],
    }).snapshot;
    expect(reasonAgainst(onward, 'verification', run)).toContain(
      'is no longer current in',
    );
  });

  it('is refused for promotion tasks before verification has passed', () => {
    expect(reasonAgainst(failed(), 'promotionTasks')).toContain(
      'Verification has not succeeded',
    );
  });

  it('is refused if there are no tasks', () => {
    const { snapshot } = pass(prodWith({}));
    expect(reasonAgainst(snapshot)).toBe('prod has no verification.');
    expect(reasonAgainst(snapshot, 'promotionTasks')).toBe(
      'prod has no promotion tasks.',
    );
  });

  it('is refused in a removed stage', () => {
    const bad = failed();
    const gone = { ...bad, pipeline: { ...bad.pipeline, stages: [] } };
    expect(reasonAgainst(gone)).toContain('Stage prod no longer exists');
  });
});

describe('aborting', () => {
  it('cancels running tasks and fails the phase and the run', () => {
    const begun = after(pass(both()).snapshot, 'smoke', 'Succeeded');
    const { changes, snapshot } = abort(begun);
    expect(tasksIn(snapshot)).toEqual({
      smoke: 'Succeeded',
      load: 'Deprecated',
    });
    expect(runIn(snapshot)).toMatchObject({
      state: 'Failed',
      verification: 'Failed',
      promotionTasks: 'Deprecated',
      message: 'Aborted by rita.',
      abortedBy: 'user:default/rita',
      finishedAt: NOW.toISOString(),
    });
    expect(changes.tasksUpdated).toEqual([
      expect.objectContaining({
        state: 'Deprecated',
        abortRequestedBy: 'user:default/rita',
      }),
    ]);
    expect(changes.timeline.map(({ kind }) => kind)).toEqual(['run.aborted']);
    expect(statusOf(snapshot, 'Verified')).toEqual([
      'False',
      'Aborted by rita.',
    ]);
    expect(changed(pass(snapshot))).toEqual([]);
  });

  it('promotion tasks leaves the freight verified', () => {
    let { snapshot } = pass(both());
    for (const name of ['smoke', 'load']) {
      snapshot = after(snapshot, name, 'Succeeded');
    }
    const ended = abort(snapshot).snapshot;
    expect(runIn(ended)).toMatchObject({
      state: 'Failed',
      verification: 'Succeeded',
      promotionTasks: 'Failed',
    });
    expect(ended.freight[0].status.verifiedIn).toHaveProperty('prod');
  });

  it('can be followed by a rerun', () => {
    const again = rerun(abort(pass(both()).snapshot).snapshot, 'verification');
    expect(runIn(again.snapshot)).toMatchObject({ state: 'Progressing' });
    expect(runIn(again.snapshot).abortedBy).toBeUndefined();
  });

  it('is possible only while tasks are running', () => {
    const reason = (snapshot: PipelineSnapshot) =>
      canAbort({ snapshot, run: runIn(snapshot) }).reason;
    expect(reason(pass(both()).snapshot)).toBeUndefined();
    expect(reason(failed())).toContain('ended as Failed');
    expect(
      reason(
        pass({
          ...both(),
          pipeline: { ...both().pipeline, stages: [promotedStage('prod')] },
        }).snapshot,
      ),
    ).toContain('still being deployed');
  });
});
