import { createMockDirectory } from '@backstage/backend-test-utils';
import { toConditionWatch } from '@promotions/backstage-plugin-promotions-common/internal';
import { StepResult } from '@promotions/backstage-plugin-promotions-node';
import { Bench } from '../worker/__testUtils__/bench';
import { StepSpec } from '../worker/__testUtils__/work';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

const OPEN = { uses: 'open' };
const WAIT = { uses: 'git-wait-for-pr' };
const MERGED: StepResult = { status: 'Succeeded', left: [{ revision: 'a' }] };
const CLOSED: StepResult = { status: 'Failed', message: 'It was closed.' };

/** Runs the steps for each target, with simulated pull request steps. */
async function start(
  specs: StepSpec[],
  { targets = ['eu', 'us'], requiredTargets = 1 } = {},
) {
  const answers: Record<string, StepResult> = {};
  const closed: string[] = [];
  const waiting = ['git-wait-for-pr', 'git-merge-pr'].map(uses =>
    bench.runner(
      uses,
      ({ target }) =>
        answers[target!.name] ?? {
          status: 'Running',
          message: 'Open.',
          retryAfterMs: target!.name === 'eu' ? 1_000 : 60_000,
        },
    ),
  );
  const open = bench.runner(
    'open',
    ({ target, alias }) => ({
      status: 'Succeeded',
      healthChecks: [
        {
          type: 'PullRequestOpen',
          uses: 'pull-request',
          target: target!.name,
          until: 'False',
          about: alias,
        },
      ],
    }),
    { withdraw: async ({ target }) => void closed.push(target!.name) },
  );
  const host = bench.host(
    targets.flatMap(target =>
      specs.map(step => ({
        ...step,
        id: `${step.id ?? step.uses}@${target}`,
        target,
      })),
    ),
    {
      runners: [open, ...waiting, bench.runner('wait-for-deployment')],
      stage: {
        targets: targets.map(name => ({ name, labels: {} })),
        requiredTargets,
      },
      host: {
        watches: (_, checks) =>
          checks.map(check => toConditionWatch({ ...check, config: {} })),
      },
    },
  );
  await host.advance();
  /** Sets the state of pull requests, lets time pass, and returns the phase. */
  const after = async (news: typeof answers, elapsedMs = 60_000) => {
    Object.assign(answers, news);
    host.time += elapsedMs;
    return (await host.advance()).phase;
  };
  return { host, closed, after };
}

describe('a promotion with a pull request for each target', () => {
  it('succeeds once the required number is merged, and keeps tracking the rest', async () => {
    const { host, closed, after } = await start([OPEN, WAIT], {
      targets: ['eu', 'us', 'ap'],
      requiredTargets: 2,
    });
    expect(await after({ us: MERGED })).toBe('Running');
    expect(await after({ ap: MERGED })).toBe('Succeeded');
    expect(host.finished?.message).toBe(
      'us, ap succeeded. Did not wait for the merge in eu.',
    );
    expect(host.step('git-wait-for-pr@eu')?.state).toBe('Skipped');
    expect(host.watched.map(({ about }) => about)).toContain('open@eu');
    expect(closed).toEqual([]);
  });

  it('fails if the required number is not reached', async () => {
    const { after } = await start([OPEN, WAIT], { requiredTargets: 2 });
    expect(await after({ eu: MERGED })).toBe('Running');
    expect(await after({ us: CLOSED })).toBe('Failed');
  });

  it('polls a request once more before it leaves it open', async () => {
    const { host, after } = await start([OPEN, WAIT]);
    expect(await after({ eu: MERGED, us: MERGED }, 1_000)).toBe('Succeeded');
    expect(host.finished?.message).toBeUndefined();
  });

  it('keeps waiting if the successful target had nothing to change', async () => {
    const { after } = await start([OPEN, WAIT]);
    const left = [{ revision: 'a', unchanged: true }];
    expect(await after({ eu: { status: 'Succeeded', left } })).toBe('Running');
  });

  it('skips a plain wait-for-deployment of the open request', async () => {
    const steps = [OPEN, WAIT, { uses: 'wait-for-deployment' }];
    const { host, after } = await start(steps);
    expect(await after({ eu: MERGED })).toBe('Succeeded');
    expect(host.step('wait-for-deployment@us')?.state).toBe('Skipped');
  });

  it.each<[string, StepSpec[]]>([
    ['us still has to run succeed', [OPEN, WAIT, { uses: 'succeed' }]],
    ['us still has to run git-merge-pr', [OPEN, { uses: 'git-merge-pr' }]],
    [
      'us still has to run wait-for-deployment',
      [OPEN, WAIT, { uses: 'wait-for-deployment', with: { targets: ['us'] } }],
    ],
    ['this pull request cannot be tracked', [WAIT]],
    ['this pull request cannot be tracked', [OPEN, { ...OPEN, id: 'b' }, WAIT]],
  ])('keeps waiting, and says that %s', async (cause, steps) => {
    const { host, after } = await start(steps);
    expect(await after({ eu: MERGED })).toBe('Running');
    expect(await after({})).toBe('Running');
    expect(
      host.steps.find(({ state }) => state === 'Running')?.message,
    ).toMatch(
      `Open. Enough targets succeeded, but the promotion waits because ${cause}`,
    );
    const logged = host.log.filter(({ message }) => message.includes(cause));
    expect(logged).toHaveLength(1);
    expect(await after({ us: MERGED })).toBe('Succeeded');
    expect(host.states).not.toContain('Skipped');
  });

  it('fails at once and closes the open request when a step of the merged target fails', async () => {
    const { host, closed, after } = await start([OPEN, WAIT, { uses: 'fail' }]);
    expect(await after({ eu: MERGED })).toBe('Failed');
    expect(host.finished?.message).toBe(
      "Step 'fail' in eu: It did not work. Step 'git-wait-for-pr' in us: Stopped waiting because eu failed.",
    );
    expect(closed).toContain('us');
  });

  it('closes the open request if it is aborted before it finishes', async () => {
    const { host, closed, after } = await start([OPEN, WAIT]);
    host.work.abortRequestedBy = 'user:default/ada';
    expect(await after({ eu: MERGED })).toBe('Aborted');
    expect(closed).toContain('us');
  });

  it('has the same result wherever the worker crashes', async () => {
    const steps = [OPEN, WAIT, { uses: 'wait-for-deployment' }];
    for (let crashAt = 1; ; crashAt++) {
      const { host, closed, after } = await start(steps);
      const fatal = host.writes + crashAt;
      host.onWrite = (write, when) => {
        if (write === fatal && when === 'before') {
          throw new Error('Crash');
        }
      };
      const crashed = await after({ eu: MERGED }).then(
        () => false,
        () => host.advance().then(() => true),
      );
      expect({ ...host.finished, closed }).toEqual({
        phase: 'Succeeded',
        message: 'eu succeeded. Did not wait for the merge in us.',
        closed: [],
      });
      if (!crashed) {
        return;
      }
    }
  });
});
