import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  StageOptions,
  startStage,
  TestEngine,
  until,
} from '@promotions/testkit/engine';
import { describeAnyDatabase } from '@promotions/testkit/databases';

const repository = 'https://git.example.com/deployments.git';
const COMMIT = 'a'.repeat(40);

let setup: TestEngine | undefined;
afterEach(async () => {
  await setup?.stop();
  setup = undefined;
});

/** Reports a revision, like git-push. */
const leaves = createStepRunner({
  uses: 'leave',
  description: 'Reports a revision',
  schema: {
    config: z.object({ unchanged: z.boolean().optional() }),
    output: z.object({}),
  },
  run: async ({ config }) => ({
    status: 'Succeeded',
    left: [{ revision: COMMIT, repository, branch: 'main', ...config }],
  }),
});

describeAnyDatabase('revisions that a promotion reports', databases => {
  async function promoted(config: object, steps: object[] = []) {
    setup = await startStage(databases, {
      stage: {
        targets: [{ name: 'eu' }],
        promotion: {
          steps: [{ uses: 'leave', id: 'leave', with: config }, ...steps],
        },
      } as StageOptions['stage'],
      runners: [leaves],
    });
    const promotion = await setup.promote('1.0.0');
    return { setup, promotion };
  }

  const verified = async (run: TestEngine) =>
    until(async () => {
      await run.engine.reconcile(run.id);
      return (await run.timelineEntries('stage.verified')).length > 0;
    });

  it.each([`main@sha1:${COMMIT}`, COMMIT, 'aaaaaaaa'])(
    'verifies the freight when the revision is reported as %s',
    async revision => {
      const run = await promoted({});
      const { steps } = await run.setup.waitForEnd(run.promotion);
      expect(steps[0].left).toEqual([
        { revision: COMMIT, repository, branch: 'main' },
      ]);
      await run.setup.reportDeployment('eu', revision, 'Succeeded');
      await verified(run.setup);
      const [reported] = await run.setup.timelineEntries('target.reported');
      expect(reported.freight).toBe(run.promotion.freight[0]);
    },
  );

  it('resumes a step that waits for the deployment', async () => {
    const run = await promoted({}, [
      { uses: 'wait-for-deployment', id: 'wait' },
    ]);
    await run.setup.waitForMessage(run.promotion, /0 of 1 target ready/);
    await run.setup.reportDeployment('eu', COMMIT, 'Succeeded');
    expect(await run.setup.waitForEnd(run.promotion)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('treats an unchanged revision as deployed', async () => {
    const run = await promoted({ unchanged: true });
    expect(await run.setup.waitForEnd(run.promotion)).toMatchObject({
      phase: 'Succeeded',
    });
    await verified(run.setup);
  });

  it('does not wait for an unchanged revision', async () => {
    const run = await promoted({ unchanged: true }, [
      { uses: 'wait-for-deployment', id: 'wait' },
    ]);
    expect(await run.setup.waitForEnd(run.promotion)).toMatchObject({
      phase: 'Succeeded',
      steps: [{}, { message: 'There was nothing to change.' }],
    });
    await verified(run.setup);
  });
});
