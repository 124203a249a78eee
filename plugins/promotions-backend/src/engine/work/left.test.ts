import { createMockDirectory } from '@backstage/backend-test-utils';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { EngineWorld, until } from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';

jest.setTimeout(60_000);

const directory = createMockDirectory();
const repository = 'https://git.example.com/deployments.git';
const COMMIT = 'a'.repeat(40);

let world: EngineWorld | undefined;
afterEach(async () => {
  await world?.stop();
  world = undefined;
});

/** Leaves outside what its configuration says, as git-push does. */
const leaves = createStepRunner({
  uses: 'leave',
  description: 'Leaves something outside',
  schema: {
    config: z.object({ unchanged: z.boolean().optional() }),
    output: z.object({}),
  },
  run: async ({ config }) => ({
    status: 'Succeeded',
    left: [{ revision: COMMIT, repository, branch: 'main', ...config }],
  }),
});

describeEachDatabase('what a promotion has left outside', databases => {
  async function promoted(config: object, steps: object[] = []) {
    directory.clear();
    world = await EngineWorld.create(databases, {
      stage: {
        targets: [{ name: 'eu' }],
        promotion: {
          steps: [{ uses: 'leave', id: 'leave', with: config }, ...steps],
        },
      } as Parameters<typeof EngineWorld.create>[1]['stage'],
      runners: [leaves],
      workDirBase: directory.resolve('work'),
    });
    const promotion = await world.promote('1.0.0');
    return { world, promotion };
  }

  const verified = async (here: EngineWorld) =>
    until(async () => {
      await here.engine.reconcile(here.id);
      return (await here.timeline('stage.verified')).length > 0;
    });

  it.each([`main@sha1:${COMMIT}`, COMMIT, 'aaaaaaaa'])(
    'verifies it when it is reported as %s',
    async revision => {
      const here = await promoted({});
      const { steps } = await here.world.ended(here.promotion);
      expect(steps[0].left).toEqual([
        { revision: COMMIT, repository, branch: 'main' },
      ]);
      await here.world.report('eu', revision, 'Succeeded');
      await verified(here.world);
      const [reported] = await here.world.timeline('target.reported');
      expect(reported.freight).toBe(here.promotion.freight[0]);
    },
  );

  it('lets a step go on that waits for it', async () => {
    const here = await promoted({}, [
      { uses: 'wait-for-deployment', id: 'wait' },
    ]);
    await here.world.saying(here.promotion, /Deployed to 0 of 1/);
    await here.world.report('eu', COMMIT, 'Succeeded');
    expect(await here.world.ended(here.promotion)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('has arrived where it was there before', async () => {
    const here = await promoted({ unchanged: true });
    expect(await here.world.ended(here.promotion)).toMatchObject({
      phase: 'Succeeded',
    });
    await verified(here.world);
  });

  it('needs no waiting for where it was there before', async () => {
    const here = await promoted({ unchanged: true }, [
      { uses: 'wait-for-deployment', id: 'wait' },
    ]);
    expect(await here.world.ended(here.promotion)).toMatchObject({
      phase: 'Succeeded',
      steps: [{}, { message: 'There was nothing to change.' }],
    });
    await verified(here.world);
  });
});
