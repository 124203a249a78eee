import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  createTestEngine,
  singleStagePipeline,
} from '@promotions/testkit/engine';
import { releaseActions } from '../__testUtils__/releaseActions';

describeAnyDatabase('verification', databases => {
  it('does not pass while the target runs another version', async () => {
    const steps = [{ uses: 'compose-output', with: {} }];
    const setup = await createTestEngine(databases, {
      pipeline: singleStagePipeline({
        stage: {
          targets: [{ name: 'dev' }],
          promotion: { steps },
          verification: { tasks: steps },
        },
      }),
    });
    const dev = releaseActions(setup);
    await dev.freight('9.9.9');
    await dev.release('1.0.0', 'dev');
    await dev.report('9.9.9', 'dev');
    const [task] = (await setup.snapshot()).tasks;
    await setup.finishWork({ kind: 'task', id: task.id });
    expect((await dev.status('1.0.0')).verifiedIn).toEqual({});
    expect((await dev.board('dev')).run?.message).toContain('reports 9.9.9');
  });
});
