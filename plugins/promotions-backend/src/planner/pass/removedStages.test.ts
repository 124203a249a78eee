import { MINUTE } from '@promotions/testkit/snapshots';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';
import { changed, later, pass } from './__testUtils__/line';
import { after, both, runIn, tasksIn, succeeded } from './__testUtils__/tasks';

const withStages = (
  snapshot: PipelineSnapshot,
  stages: Stage[],
): PipelineSnapshot => ({
  ...snapshot,
  pipeline: { ...snapshot.pipeline, stages },
});

const controlFlow = ({ pipeline }: PipelineSnapshot): Stage => ({
  ...pipeline.stages[0],
  targets: [],
  promotion: { ...pipeline.stages[0].promotion, steps: [] },
});

describe('a run in a removed stage', () => {
  it('is superseded, and its tasks are aborted', () => {
    const begun = pass(both()).snapshot;
    const gone = pass(withStages(begun, []), later(MINUTE));
    const message = 'Stage prod no longer exists.';
    expect(runIn(gone.snapshot)).toMatchObject({
      state: 'Superseded',
      deploy: 'Succeeded',
      verification: 'Deprecated',
      promotionTasks: 'Deprecated',
      message,
      finishedAt: later(MINUTE).toISOString(),
    });
    expect(gone.changes.tasksUpdated).toHaveLength(2);
    for (const update of gone.changes.tasksUpdated) {
      expect(update).toMatchObject({
        state: 'Deprecated',
        message,
        abortRequestedBy: expect.any(String),
      });
    }
    expect(changed(pass(gone.snapshot, later(MINUTE)))).toEqual([]);
  });

  it('is also superseded if the stage becomes a control-flow stage', () => {
    const begun = pass(both()).snapshot;
    const { snapshot } = pass(withStages(begun, [controlFlow(begun)]));
    expect(runIn(snapshot)).toMatchObject({
      state: 'Superseded',
      message: 'prod is now a control-flow stage.',
    });
    expect(tasksIn(snapshot)).toEqual({
      smoke: 'Deprecated',
      load: 'Deprecated',
    });
  });

  it('is superseded if other stages remain', () => {
    const begun = pass(both()).snapshot;
    const [prod] = begun.pipeline.stages;
    const { snapshot } = pass(withStages(begun, [{ ...prod, name: 'qa' }]));
    expect(runIn(snapshot)).toMatchObject({
      state: 'Superseded',
      message: 'Stage prod no longer exists.',
    });
  });

  it('is unchanged if it had finished', () => {
    const ended = succeeded();
    expect(changed(pass(withStages(ended, [])))).toEqual([]);
  });

  it('resumes with new tasks when the stage is restored', () => {
    const begun = pass(both()).snapshot;
    const { stages } = begun.pipeline;
    const gone = pass(withStages(begun, []), later(MINUTE)).snapshot;
    const back = pass(withStages(gone, stages), later(2 * MINUTE)).snapshot;
    expect(runIn(back)).toMatchObject({
      id: runIn(begun).id,
      state: 'Progressing',
      round: 2,
      verification: 'Pending',
      promotionTasks: 'Pending',
      verifyingSince: later(2 * MINUTE).toISOString(),
    });
    expect(runIn(back).finishedAt).toBeUndefined();
    expect(tasksIn(back)).toEqual({ smoke: 'Pending', load: 'Pending' });
    const verified = after(
      after(back, 'smoke', 'Succeeded'),
      'load',
      'Succeeded',
    );
    expect(Object.keys(verified.freight[0].status.verifiedIn)).toEqual([
      'prod',
    ]);
  });

  it('keeps passed phases when the stage is restored', () => {
    const verified = after(
      after(pass(both()).snapshot, 'smoke', 'Succeeded'),
      'load',
      'Succeeded',
    );
    const { stages } = verified.pipeline;
    const gone = pass(withStages(verified, [])).snapshot;
    const back = pass(withStages(gone, stages)).snapshot;
    expect(runIn(back)).toMatchObject({
      state: 'Progressing',
      verification: 'Succeeded',
      promotionTasks: 'Pending',
    });
    expect(tasksIn(back)).toEqual({ notify: 'Pending', tag: 'Pending' });
  });
});
