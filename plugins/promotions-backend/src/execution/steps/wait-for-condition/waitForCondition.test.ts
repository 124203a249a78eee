import { describeAnyDatabase } from '@promotions/testkit/databases';
import { startStage, TestEngine } from '@promotions/testkit/engine';
import { waitForConditionRunner } from './waitForCondition';

let setup: TestEngine | undefined;
afterEach(async () => {
  await setup?.stop();
  setup = undefined;
});

describeAnyDatabase('wait-for-condition', databases => {
  async function waitingFor(config: Record<string, unknown>) {
    setup = await startStage(databases, {
      stage: {
        targets: [{ name: 'eu' }, { name: 'us' }],
        promotion: {
          steps: [{ uses: 'wait-for-condition', id: 'wait', with: config }],
        },
      },
    });
    return setup;
  }

  it('succeeds as soon as the condition is reported, without waiting for a poll', async () => {
    const testEngine = await waitingFor({ type: 'Ready', equals: 'True' });
    const promotion = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(
      promotion,
      /Ready has not been reported for dev/,
    );
    await testEngine.reportCondition('Ready', 'False');
    await testEngine.waitForMessage(promotion, /Ready is False in dev/);
    await testEngine.reportCondition('Ready', 'True');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
      steps: [{ message: 'Ready is True in dev.', output: { status: 'True' } }],
    });
  });

  it('fails terminally if any target matches failWhen', async () => {
    const testEngine = await waitingFor({
      type: 'Smoke',
      equals: 'passed',
      failWhen: { in: ['failed', 'cancelled'] },
    });
    const promotion = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(promotion, /Smoke has not been reported/);
    await testEngine.reportCondition('Smoke', 'failed', 'us');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Failed',
      steps: [{ message: 'Smoke is failed in dev/us.' }],
    });
    await testEngine.reportCondition('Smoke', 'passed', 'eu');
    const again = await testEngine.promote('2.0.0');
    expect(await testEngine.waitForEnd(again)).toMatchObject({
      phase: 'Failed',
      steps: [{ message: 'Smoke is failed in dev/us.' }],
    });
  });

  it('requires the status to last for the duration', async () => {
    const testEngine = await waitingFor({
      type: 'Ready',
      matches: 'T.*',
      for: '2s',
    });
    await testEngine.reportCondition('Ready', 'True');
    const promotion = await testEngine.promote('1.0.0');
    const ended = await testEngine.waitForEnd(promotion);
    const { conditions } = (await testEngine.store.readSnapshot(
      testEngine.id,
    ))!;
    const { lastTransitionAt } = conditions.find(c => c.type === 'Ready')!;
    expect(
      Date.parse(ended.finishedAt!) - Date.parse(lastTransitionAt),
    ).toBeGreaterThanOrEqual(2_000);
    expect(ended.steps[0].message).toBe(
      'Ready is True in dev and has been for at least 2s.',
    );
  });

  it('records an expected wait, and when it ended', async () => {
    const testEngine = await waitingFor({
      type: 'Ready',
      equals: 'True',
      for: '1h',
    });
    const promotion = await testEngine.promote('1.0.0');
    const stepAfter = async (reason: string) => {
      const details = { reason, message: reason };
      await testEngine.reportCondition('Ready', 'Unknown', undefined, details);
      return (await testEngine.waitForMessage(promotion, RegExp(reason)))
        .steps[0];
    };
    const closed = await stepAfter('SyncWindowClosed');
    expect([closed.waitingFor, closed.resumedAt]).toEqual([
      'window',
      undefined,
    ]);
    expect((await stepAfter('RolloutPaused')).waitingFor).toBe('person');
    const resumed = await stepAfter('Suspended');
    expect(resumed.waitingFor).toBeUndefined();
    expect(Date.parse(resumed.resumedAt!)).toBeGreaterThan(
      Date.parse(closed.waitingSince!),
    );
    expect(resumed.windowWaitMs).toBeGreaterThan(0);
    await testEngine.reportCondition('Ready', 'True');
    const { steps } = await testEngine.waitForMessage(promotion, /not yet for/);
    expect(steps[0].waitingFor).toBe('time');
  });

  it('ignores earlier reports if fresh is set', async () => {
    const testEngine = await waitingFor({
      type: 'Ready',
      equals: 'True',
      fresh: true,
    });
    await testEngine.reportCondition('Ready', 'True');
    const promotion = await testEngine.promote('1.0.0');
    await testEngine.waitForMessage(promotion, /has not been reported/);
    await testEngine.reportCondition('Ready', 'True');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
  });
});

describe('wait-for-condition', () => {
  const runner = waitForConditionRunner({ access: {} as never });

  it.each<[object, RegExp]>([
    [{ equals: 'True' }, /type/],
    [{ type: 'Ready' }, /No expected status/],
    [{ type: 'Ready', equals: 'True', failWhen: {} }, /No expected status/],
    [{ type: 'Ready', matches: '(' }, /RE2/],
    [{ type: 'Ready', equals: 'True', for: 'long' }, /for/],
    [{ type: 'Ready', equal: 'True' }, /equal/],
  ])('rejects %j', (config, problem) => {
    const { error } = runner.schema.config.safeParse(config);
    expect(JSON.stringify(error?.issues)).toMatch(problem);
  });

  it('reports an unknown stage or target in the document', () => {
    const place = {
      stage: 'dev',
      stages: new Map([['dev', ['eu']]]),
      task: false,
    };
    const problems = (config: object) =>
      runner.problems!(
        runner.schema.config.parse({ type: 'A', equals: 'b', ...config }),
        place,
      );
    expect(problems({})).toEqual([]);
    expect(problems({ target: 'eu' })).toEqual([]);
    expect(problems({ target: 'ap' })).toMatchObject([{ path: ['target'] }]);
    expect(problems({ stage: 'prod' })).toMatchObject([{ path: ['stage'] }]);
  });
});
