import { createMockDirectory } from '@backstage/backend-test-utils';
import { PromotionPhase } from '@promotions/backstage-plugin-promotions-common';
import { Bench } from './__testUtils__/bench';
import { StepSpec } from './__testUtils__/work';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

describe('a promotion', () => {
  it.each<[string, StepSpec[], PromotionPhase, string, string[]]>([
    ['without steps succeeds', [], 'Succeeded', '', []],
    [
      'runs its steps in order',
      [
        { uses: 'succeed', id: 'a' },
        { uses: 'succeed', id: 'b' },
      ],
      'Succeeded',
      'Succeeded Succeeded',
      ['a', 'b'],
    ],
    [
      'skips a step whose condition is false',
      [{ uses: 'error', if: 'false' }, { uses: 'succeed' }],
      'Succeeded',
      'Skipped Succeeded',
      ['succeed'],
    ],
    [
      'skips the steps after a failure',
      [{ uses: 'fail' }, { uses: 'succeed' }],
      'Failed',
      'Failed Skipped',
      ['fail'],
    ],
    [
      'runs always() steps after an error, and still errors',
      [{ uses: 'panic' }, { uses: 'succeed', if: 'always()' }],
      'Errored',
      'Errored Succeeded',
      ['panic', 'succeed'],
    ],
    [
      'continues after an error with continueOnError',
      [{ uses: 'error', continueOnError: true }, { uses: 'succeed' }],
      'Succeeded',
      'Errored Succeeded',
      ['error', 'succeed'],
    ],
    [
      'errors on an unknown step',
      [{ uses: 'no-such-kind' }],
      'Errored',
      'Errored',
      [],
    ],
    [
      'errors if a condition is not a boolean',
      [{ uses: 'succeed', if: '"yes"' }],
      'Errored',
      'Errored',
      [],
    ],
  ])('%s', async (_name, steps, phase, states, expectedRuns) => {
    const host = bench.host(steps);
    expect(await host.advance()).toEqual({ phase });
    expect(host.finished?.phase).toBe(phase);
    expect(host.states).toBe(states);
    expect(bench.ran).toEqual(expectedRuns);
  });

  it('reports the step that failed', async () => {
    const host = bench.host([
      { uses: 'error', continueOnError: true },
      { uses: 'fail', id: 'check' },
      { uses: 'succeed' },
    ]);
    await host.advance();
    expect(host.finished).toEqual({
      phase: 'Failed',
      message: "Step 'check': It did not work.",
    });
  });

  it('omits the step name for a task with one step', async () => {
    const host = bench.host([{ uses: 'fail' }]);
    host.work.ref = { kind: 'task', id: 'smoke' };
    await host.advance();
    expect(host.finished?.message).toBe('It did not work.');
  });

  it('stores the start of an attempt before calling its runner', async () => {
    let stored = '';
    const host = bench.host([{ uses: 'look' }], {
      runners: [
        bench.runner('look', () => {
          stored = JSON.stringify(host.step('look'));
          return { status: 'Succeeded' };
        }),
      ],
    });
    await host.advance();
    expect(JSON.parse(stored)).toMatchObject({
      state: 'Running',
      attempts: 1,
      startedAt: '2026-01-10T12:00:00.000Z',
    });
  });

  it('stores the end of a step before the next one starts', async () => {
    let before = '';
    const host = bench.host([{ uses: 'succeed' }, { uses: 'look' }], {
      runners: [
        bench.runner('look', () => {
          before = host.states;
          return { status: 'Succeeded' };
        }),
      ],
    });
    await host.advance();
    expect(before).toBe('Succeeded Running');
  });
});

describe('a step that waits', () => {
  it('is polled again after retryAfterMs', async () => {
    const host = bench.host([{ uses: 'running' }]);
    expect(await host.advance()).toEqual({
      phase: 'Running',
      wakeAt: '2026-01-10T12:00:10.000Z',
    });
    host.time += 10_000;
    await host.advance();
    expect(host.step('running')).toMatchObject({
      state: 'Running',
      attempts: 2,
    });
  });

  it('errors on timeout without another poll', async () => {
    const host = bench.host([{ uses: 'running', retry: { timeout: 60_000 } }]);
    await host.advance();
    host.time += 60_000;
    bench.ran = [];
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(bench.ran).toEqual([]);
    expect(host.step('running')?.message).toContain('timed out after 1m');
  });
});
