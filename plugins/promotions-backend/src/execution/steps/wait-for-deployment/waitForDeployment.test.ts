import { describeAnyDatabase } from '@promotions/testkit/databases';
import { startStage, TestEngine, until } from '@promotions/testkit/engine';
import { waitForDeploymentRunner } from './waitForDeployment';

let setup: TestEngine | undefined;
afterEach(async () => {
  await setup?.stop();
  setup = undefined;
});

describeAnyDatabase('wait-for-deployment', databases => {
  async function waiting(
    config: Record<string, unknown> = {},
    forEachTarget = false,
  ) {
    setup = await startStage(databases, {
      stage: {
        targets: [{ name: 'eu' }, { name: 'us' }],
        requiredTargets: 'all',
        promotion: {
          forEachTarget,
          steps: [{ uses: 'wait-for-deployment', id: 'wait', with: config }],
        },
      },
    });
    return setup;
  }

  it('succeeds when the required number of targets report the freight', async () => {
    const testEngine = await waiting();
    const promotion = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(
      promotion,
      /0 of 2 targets ready \(2 required\)/,
    );
    await testEngine.reportDeployment('eu', '1.0.0', 'Succeeded');
    await testEngine.waitForMessage(promotion, /1 of 2 targets ready/);
    await testEngine.reportDeployment('us', '0.9.0', 'Succeeded');
    await testEngine.reportDeployment('us', '1.0.0', 'Succeeded');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
      steps: [
        {
          message: 'Deployed to 2 of 2 targets.',
          output: { targets: expect.arrayContaining(['eu', 'us']) },
        },
      ],
    });
  });

  it('reports the rollout as pending until a target starts it', async () => {
    const testEngine = await waiting();
    const promotion = await testEngine.promote('1.0.0');
    const hasRollout = (state: string) => async () =>
      (await testEngine.details(promotion)).steps[0].output?.rollout === state;
    await until(hasRollout('pending'));
    await testEngine.reportDeployment('eu', '1.0.0', 'Started');
    await until(hasRollout('running'));
    await testEngine.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(hasRollout('pending'));
    await testEngine.reportDeployment('us', '1.0.0', 'Failed');
    const { steps, landing } = await testEngine.waitForEnd(promotion);
    expect(steps[0].output?.rollout).toBe('failed');
    // No step has written anything.
    expect(landing?.state).not.toBe('landed');
  });

  it('waits for a window once it blocks all remaining targets', async () => {
    const testEngine = await waiting();
    await testEngine.reportCondition('Healthy', 'Unknown', 'us', {
      reason: 'SyncWindowClosed',
      message: 'The window is closed.',
    });
    const promotion = await testEngine.promote('1.0.0');
    const { steps } = await testEngine.waitForMessage(promotion, /0 of 2/);
    expect(steps[0].waitingFor).toBeUndefined();
    await testEngine.reportDeployment('eu', '1.0.0', 'Succeeded');
    expect(
      await testEngine.waitForMessage(promotion, /1 of 2.*window is closed/),
    ).toMatchObject({ steps: [{ waitingFor: 'window' }] });
  });

  it('fails terminally when too many targets fail, but ignores earlier failures', async () => {
    const testEngine = await waiting();
    const promotion = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(promotion, /0 of 2/);
    await testEngine.reportDeployment(
      'us',
      '1.0.0',
      'Failed',
      'image not found',
    );
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Failed',
      steps: [{ message: 'Deployment failed in us (image not found).' }],
    });
    const again = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(again, /0 of 2/);
    await testEngine.reportDeployment('us', '1.0.0', 'Succeeded');
    await testEngine.reportDeployment('eu', '1.0.0', 'Succeeded');
    expect(await testEngine.waitForEnd(again)).toMatchObject({
      phase: 'Succeeded',
    });
  });

  it('honors required, and waits only for its own target when run per target', async () => {
    const any = await waiting({ required: 'any' });
    const promotion = await any.promote('1.0.0');
    await any.waitForMessage(promotion, /0 of 2/);
    await any.reportDeployment('us', '1.0.0', 'Succeeded');
    expect(await any.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
    await any.stop();

    const each = await waiting({}, true);
    const ofEach = await each.promote('1.0.0');
    await each.waitForMessage(ofEach, /0 of 1/);
    await each.reportDeployment('eu', '1.0.0', 'Succeeded');
    await until(async () => {
      const { steps } = await each.details(ofEach);
      return (
        steps[0].state === 'Succeeded' && /0 of 1/.test(steps[1].message ?? '')
      );
    });
    await each.reportDeployment('us', '1.0.0', 'Succeeded');
    expect(await each.waitForEnd(ofEach)).toMatchObject({ phase: 'Succeeded' });
  });
});

describe('wait-for-deployment', () => {
  const runner = waitForDeploymentRunner({ access: {} as never });
  const problems = (config: object, targets: string[]) =>
    runner.problems!(runner.schema.config.parse(config), {
      stage: 'dev',
      stages: new Map([['dev', targets]]),
      task: false,
    });

  it('reports unsatisfiable configurations in the document', () => {
    expect(problems({}, ['eu'])).toEqual([]);
    expect(problems({}, [])).toMatchObject([
      { message: expect.stringContaining('dev has no targets') },
    ]);
    expect(problems({ targets: ['eu', 'us'] }, ['eu'])).toMatchObject([
      { path: ['targets', 1] },
    ]);
    expect(problems({ required: 2 }, ['eu'])).toMatchObject([
      { path: ['required'] },
    ]);
  });
});
