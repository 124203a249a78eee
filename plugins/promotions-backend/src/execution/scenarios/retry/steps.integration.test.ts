import { RetryStart } from '@promotions/backstage-plugin-promotions-common';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { ADA, RITA } from '@promotions/testkit/engine';
import {
  effect,
  RetryStage,
  retryStage,
  Steps,
  TestStage,
} from './__testUtils__/retryStage';

let running: RetryStage | undefined;
afterEach(() => running?.stop());

const step = (uses: string, id: string) => ({ uses, id });
const PULL_REQUEST = [
  step('build', 'clone'),
  step('git-push', 'push'),
  step('git-open-pr', 'open'),
  step('git-wait-for-pr', 'merged'),
];
const HOUR_MS = 3_600_000;
const ID = { with: { name: '${{ promotion.id }}' } };

describeAnyDatabase('the steps of a retry', databases => {
  async function setUp(steps: Steps, more: Partial<TestStage> = {}) {
    running = await retryStage(databases, {
      ...more,
      promotion: { ...more.promotion, steps },
    });
    return running;
  }

  it('continue at the failed step, with the earlier outputs', async () => {
    const { failAt, retryToEnd, ran, keys, details } = await setUp([
      effect('first', { with: { value: 7 } }),
      effect('second', { with: { got: '${{ outputs.first.value }}' } }),
      effect('third'),
    ]);
    const failed = await failAt('second');
    const retry = await retryToEnd(failed);
    expect(ran).toEqual(['second', 'third']);
    expect(retry).toMatchObject({
      phase: 'Succeeded',
      retryOf: failed.id,
      retryStart: {
        continuesAt: { id: 'second' },
        message: 'Continues at second.',
      },
    });
    expect(retry.steps.map(each => each.reusedFrom)).toEqual([
      failed.id,
      undefined,
      undefined,
    ]);
    expect(retry.steps[1].output).toMatchObject({ got: 7 });
    // With the old key, a server would repeat its failure.
    expect(keys.slice(-2)).toEqual([`${retry.id}/second`, `${retry.id}/third`]);
    expect((await details(failed)).steps).toEqual(failed.steps);
  });

  it('continue at the step that was aborted', async () => {
    const fixture = await setUp([
      effect('a'),
      { uses: 'wait', id: 'soak', with: { duration: '1h' } },
    ]);
    const { engine, waitForMessage, waitForEnd, ran } = fixture;
    const first = await fixture.promote('2.0.0');
    await waitForMessage(first, /until/);
    await engine.abortPromotion(first.id, ADA);
    expect((await waitForEnd(first)).phase).toBe('Aborted');
    const retry = await waitForMessage(await fixture.retry(first), /until/);
    expect(retry.retryStart?.continuesAt?.id).toBe('soak');
    expect(ran).toEqual(['a']);
  });

  it('keep the results of every earlier attempt', async () => {
    const { failAt, retryToEnd, ran, broken } = await setUp(
      ['a', 'b', 'c'].map(id => effect(id)),
    );
    const first = await failAt('b');
    broken.add('c');
    const second = await retryToEnd(first);
    broken.clear();
    const third = await retryToEnd(second);
    expect(ran).toEqual(['b', 'c', 'c']);
    expect(third.steps.map(each => each.reusedFrom)).toEqual([
      first.id,
      second.id,
      undefined,
    ]);
  });

  it('rebuild the working directory as the failed promotion did', async () => {
    const { failAt, retryToEnd, ran, keys } = await setUp([
      step('build', 'clone'),
      effect('push'),
    ]);
    const failed = await failAt('push');
    await retryToEnd(failed);
    expect(ran).toEqual(['replay clone', 'push']);
    expect(keys.at(-2)).toBe(`${failed.id}/clone`);
  });

  it.each<[string, Steps, string | string[], string[]]>([
    [
      'clone again if a file step failed',
      [effect('a'), step('build', 'clone'), step('build', 'update')],
      'update',
      ['clone', 'update'],
    ],
    [
      'keep a Job, and open a new pull request',
      [step('job', 'migrate'), ...PULL_REQUEST],
      'merged',
      ['clone', 'push', 'open', 'merged'],
    ],
    [
      'keep a merged pull request',
      [...PULL_REQUEST, effect('sync')],
      'sync',
      ['replay clone', 'sync'],
    ],
    [
      'keep an ignored failure that later steps built on',
      [effect('a', { continueOnError: true }), effect('b'), effect('c')],
      ['a', 'c'],
      ['c'],
    ],
    [
      'continue after a cleanup step that was skipped or only notified',
      [
        effect('a'),
        effect('b'),
        effect('undo', { if: "failure() && status('a') == 'Failed'" }),
        { uses: 'notify', if: 'failure()', with: { message: 'It failed.' } },
      ],
      'b',
      ['b'],
    ],
    [
      'continue if only one side uses the promotion ID',
      [effect('a', ID), effect('b')],
      'b',
      ['b'],
    ],
    [
      'check a condition again if only file steps followed it',
      [
        effect('a'),
        step('wait-for-condition', 'quiet'),
        step('build', 'clone'),
        effect('push'),
      ],
      'push',
      ['quiet', 'clone', 'push'],
    ],
    [
      'keep a condition that has guarded an effect',
      [step('wait-for-condition', 'quiet'), effect('a'), effect('b')],
      'b',
      ['b'],
    ],
  ])('%s', async (_, steps, failing, expected) => {
    const { failAt, retryToEnd, ran } = await setUp(steps);
    const retry = await retryToEnd(await failAt(failing));
    expect(retry.phase).toBe('Succeeded');
    expect(retry.retryStart?.continuesAt).toBeDefined();
    expect(ran).toEqual(expected);
  });

  it('skip the targets that succeeded, and run those that never began', async () => {
    const { failAt, retryToEnd, ran } = await setUp(
      [effect('a'), effect('b')],
      {
        targets: ['eu', 'us', 'asia'].map(name => ({ name })),
        promotion: { forEachTarget: true, steps: [] },
      },
    );
    const retry = await retryToEnd(await failAt('b@us'));
    expect(retry.retryStart?.message).toBe('Continues at b in us.');
    expect(retry.phase).toBe('Succeeded');
    expect(ran).toEqual(['b@us', 'a@asia', 'b@asia']);
  });

  it('open the pull request of a finished target again, which the failure closed', async () => {
    const { failAt, retryToEnd, ran } = await setUp(PULL_REQUEST.slice(1, 3), {
      targets: [{ name: 'eu' }, { name: 'us' }],
      promotion: { forEachTarget: true, steps: [] },
    });
    await retryToEnd(await failAt('open@us'));
    expect(ran).toEqual(['push@eu', 'open@eu', 'push@us', 'open@us']);
  });

  it('request a step approval again, without repeating later effects', async () => {
    const fixture = await setUp([
      { uses: 'wait-for-approval', id: 'ask' },
      effect('a'),
      effect('b'),
    ]);
    const { engine, id, broken, ran, waitForMessage, waitForEnd } = fixture;
    const decide = async (
      promotion: { id: string },
      decision: 'approve' | 'reject',
    ) => {
      const { asks, freight } = await waitForMessage(promotion, /approval/);
      const gate = asks![0].requirements[0].id;
      await engine.approve(
        id,
        { stage: 'dev', freight: freight[0], gate, decision, comment: 'Seen.' },
        RITA,
      );
      return waitForEnd(promotion);
    };
    broken.add('b');
    const failed = await decide(await fixture.promote('2.0.0'), 'approve');
    broken.clear();
    const rejected = await decide(await fixture.retry(failed), 'reject');
    expect(rejected.phase).toBe('Failed');
    const retry = await fixture.retry(rejected);
    await waitForMessage(retry, /approval/);
    expect(ran).toEqual(['a', 'b']);
    expect((await decide(retry, 'approve')).phase).toBe('Succeeded');
    expect(ran).toEqual(['a', 'b', 'b']);
  });

  const A_B = [effect('a'), effect('b')];
  const LABEL = { with: { risk: "${{ 'risk' in freight.labels }}" } };

  it.each<{
    reason: RetryStart['restartReason'];
    steps?: Steps;
    stage?: Partial<TestStage>;
    change?(fixture: RetryStage, freight: string): Promise<unknown>;
  }>([
    { reason: 'NothingToReuse', steps: [effect('b'), effect('a')] },
    {
      // With the earlier results, `fail` would always run again.
      reason: 'NothingToReuse',
      steps: [
        effect('a'),
        effect('b', { continueOnError: true }),
        effect('undo', { if: "status('b') == 'Failed'" }),
        { uses: 'fail', if: "status('b') == 'Failed'" },
      ],
    },
    {
      reason: 'StepsChanged',
      change: ({ edit }) =>
        edit({ promotion: { steps: [...A_B, effect('c')] } }),
    },
    {
      reason: 'InputsChanged',
      steps: [effect('a', LABEL), effect('b')],
      change: ({ engine, id }, freight) =>
        engine.updateFreight(id, freight, { labels: { risk: 'high' } }, ADA),
    },
    { reason: 'StageChanged', change: ({ failAt }) => failAt('b', '1.0.0') },
    {
      reason: 'Expired',
      change: async ({ knex }) =>
        knex('promotions').update({ finished_at: Date.now() - 25 * HOUR_MS }),
    },
    {
      reason: 'LockReleased',
      stage: { gates: [{ name: 'database', lock: 'database' }] },
    },
    {
      reason: 'CleanupRan',
      steps: [...A_B, effect('undo', { if: 'failure()' })],
    },
    {
      reason: 'CleanupRan',
      steps: [...A_B, effect('undo', { if: 'always()' })],
    },
    {
      reason: 'PullRequestNotMerged',
      steps: [step('git-push', 'a'), step('git-open-pr', 'open'), effect('b')],
    },
    { reason: 'EffectsWithdrawn', steps: [step('pending', 'a'), effect('b')] },
    {
      reason: 'DeploymentFailed',
      steps: [effect('a'), step('wait-for-deployment', 'b')],
    },
    {
      reason: 'SecretOutputs',
      steps: [
        {
          uses: 'compose-output',
          with: { header: 'Bearer ${{ secrets.token }}' },
        },
        ...A_B,
      ],
    },
    {
      reason: 'UsesPromotionId',
      steps: [effect('a', ID), effect('b', { with: { of: '${{ vars.of }}' } })],
      stage: { promotion: { vars: { of: '${{ promotion.id }}' }, steps: [] } },
    },
    {
      // The file step runs again only because the next one failed.
      reason: 'UsesPromotionId',
      steps: [
        effect('a', ID),
        { ...step('build', 'write'), ...ID },
        step('build', 'b'),
      ],
    },
    {
      reason: 'UsesPromotionId',
      steps: [effect('a', ID), effect('b')],
      stage: { verification: { tasks: [effect('test', ID)] } },
    },
  ])('start again: $reason', async ({ reason, steps = A_B, stage, change }) => {
    const fixture = await setUp(steps, stage);
    const failed = await fixture.failAt('b');
    await change?.(fixture, failed.freight[0]);
    const retry = await fixture.retryToEnd(failed);
    expect(retry.retryStart).toEqual({
      restartReason: reason,
      message: expect.stringMatching(/^Starts from the beginning because /),
    });
    expect(retry.phase).toBe('Succeeded');
    expect(retry.steps.filter(each => each.reusedFrom)).toEqual([]);
    expect(fixture.ran).toEqual(expect.arrayContaining(['a', 'b']));
  });

  it('start again a day after the first failure, however often it was retried', async () => {
    const { failAt, retryToEnd, broken, knex, engine, access } =
      await setUp(A_B);
    const first = await failAt('b');
    await knex('promotions').update({ finished_at: Date.now() - 23 * HOUR_MS });
    broken.add('b');
    const second = await retryToEnd(first);
    expect(second.retryStart?.continuesAt).toBeDefined();
    jest
      .spyOn(access, 'now')
      .mockReturnValue(new Date(Date.now() + 2 * HOUR_MS));
    const { start } = await engine.previewRetry(second.id, ADA);
    expect(start?.restartReason).toBe('Expired');
  });

  it('continue after a week, unless git cannot be read', async () => {
    const { failAt, knex, engine } = await setUp(A_B);
    const { id, pipelineId, stage } = await failAt('b');
    await knex('promotions').update({
      finished_at: Date.now() - 168 * HOUR_MS,
    });
    await knex('desired_states').insert({
      pipeline_id: pipelineId,
      stage,
      target: '',
      branch: 'main',
      repository: 'https://git.example.com/shop',
      fields: '[]',
      freight: '[]',
    });
    const start = async () => (await engine.previewRetry(id, ADA)).start;
    expect(await start()).toMatchObject({ continuesAt: { id: 'b' } });
    await knex('desired_states').update({ error: 'Timed out.' });
    expect(await start()).toMatchObject({ restartReason: 'Expired' });
  });

  it('start again after the working directory could not be rebuilt', async () => {
    const { failAt, retryToEnd, broken } = await setUp([
      step('build', 'clone'),
      ...A_B,
    ]);
    const failed = await failAt('b');
    broken.add('replay clone');
    const stuck = await retryToEnd(failed);
    expect(stuck.phase).toBe('Errored');
    expect(await retryToEnd(stuck)).toMatchObject({
      phase: 'Succeeded',
      retryStart: { restartReason: 'WorkDirLost' },
    });
  });
});
