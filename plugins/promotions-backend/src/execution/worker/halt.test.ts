import { createMockDirectory } from '@backstage/backend-test-utils';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { LeaseLostError } from '../../database/Store';
import { Bench } from './__testUtils__/bench';
import { MemoryHost, StepSpec } from './__testUtils__/work';
import { Halt } from '../halt';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

describe('aborting', () => {
  const slow =
    (respond: (signal: AbortSignal) => unknown) => (host: () => MemoryHost) =>
      bench.runner('slow', async ({ signal }) => {
        setTimeout(() => host().halt('abort'), 10);
        await new Promise(resolve => signal.addEventListener('abort', resolve));
        return respond(signal);
      });

  it.each<[string, (signal: AbortSignal) => unknown, string]>([
    [
      'a step that throws',
      signal => signal.throwIfAborted(),
      'Aborted Aborted',
    ],
    ['a step that fails', () => ({ status: 'Failed' }), 'Aborted Aborted'],
    [
      'a step that succeeds anyway',
      () => ({ status: 'Succeeded' }),
      'Succeeded Aborted',
    ],
    [
      'a step that does not stop',
      () => new Promise(() => {}),
      'Aborted Aborted',
    ],
  ])('ends %s', async (_name, respond, states) => {
    const host: MemoryHost = bench.host(
      [
        { uses: 'slow', retry: { errorThreshold: 5 } },
        { uses: 'succeed', if: 'always()' },
      ],
      { runners: [slow(respond)(() => host)] },
    );
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.states).toBe(states);
    expect(bench.ran).toEqual(['slow']);
  });

  it('takes effect between steps', async () => {
    const host: MemoryHost = bench.host(
      [{ uses: 'quick' }, { uses: 'succeed' }],
      {
        runners: [
          bench.runner('quick', () => {
            host.halt('abort');
            return { status: 'Succeeded' };
          }),
        ],
      },
    );
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.states).toBe('Succeeded Aborted');
  });

  it('ends a waiting promotion', async () => {
    const host = bench.host([{ uses: 'running' }]);
    await host.advance();
    Object.assign(host.work, {
      abortRequestedBy: 'user:default/ada',
    });
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.finished?.message).toBe('Aborted by ada.');
  });

  it('changes nothing once all steps have ended', async () => {
    const host = bench.host([]);
    host.halt('abort');
    expect(await host.advance()).toEqual({ phase: 'Succeeded' });
  });
});

describe('steps that call aborted()', () => {
  const cleanup = { uses: 'succeed', id: 'cleanup', if: 'aborted()' };

  /** Aborts a promotion while its first step waits. */
  async function abort(steps: StepSpec[], runners: StepRunner[] = []) {
    const host = bench.host([{ uses: 'running' }, ...steps], { runners });
    await host.advance();
    const request = { abortRequestedBy: 'user:default/ada' };
    Object.assign(host.work, request, {
      promotion: { ...host.work.promotion, ...request },
    });
    bench.ran = [];
    return host;
  }

  it.each([
    ['aborted()', 'Succeeded'],
    ['failure() || aborted()', 'Succeeded'],
    ["aborted() && status('running') == 'Failed'", 'Skipped'],
    ['always()', 'Aborted'],
    ['failure()', 'Aborted'],
    ['!aborted()', 'Aborted'],
  ])('with `%s` end as %s', async (condition, state) => {
    const host = await abort([{ ...cleanup, if: condition }, { uses: 'fail' }]);
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.states).toBe(`Aborted ${state} Aborted`);
    expect(host.finished?.message).toBe('Aborted by ada.');
  });

  it('are skipped after a failure', async () => {
    const host = bench.host([{ uses: 'fail' }, cleanup]);
    expect(await host.advance()).toEqual({ phase: 'Failed' });
    expect(host.states).toBe('Failed Skipped');
  });

  it('leave the promotion aborted if they fail, and are named', async () => {
    const host = await abort([{ ...cleanup, uses: 'error' }]);
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.finished?.message).toMatch(
      /^Aborted by ada. Cleanup failed. Step '\w+': It broke.$/,
    );
  });

  it('have five minutes together, across sessions', async () => {
    const host = await abort([
      { ...cleanup, uses: 'running', id: 'slow' },
      cleanup,
    ]);
    const start = host.time;
    expect(await host.untilItEnds()).toEqual({ phase: 'Aborted' });
    expect(host.time - start).toBe(5 * 60_000);
    expect(host.states).toBe('Aborted Errored Errored');
    expect(host.finished?.message).toContain('timed out after 5m');
  });

  it('run after pending effects are withdrawn', async () => {
    const withdraw = async () => {
      bench.ran.push('withdraw');
    };
    const wait = () => ({ status: 'Running', retryAfterMs: 10_000 });
    const host = await abort(
      [cleanup],
      [bench.runner('running', wait, { withdraw })],
    );
    await host.advance();
    expect(bench.ran.slice(0, 2)).toEqual(['withdraw', 'cleanup']);
  });

  it('do not run in work from before a pause', async () => {
    const host = await abort([cleanup]);
    host.work.predatesPause = true;
    await host.advance();
    expect(host.states).toBe('Aborted Aborted');
  });

  it('do not run for a target that has not started', async () => {
    const host = await abort([
      { uses: 'fail', target: 'us' },
      { ...cleanup, target: 'us' },
    ]);
    await host.advance();
    expect(host.states).toBe('Aborted Aborted Aborted');
  });
});

describe('a worker that has to stop', () => {
  const waiting = (host: () => MemoryHost, kind: 'stop' | 'lost') =>
    bench.runner('slow', async ({ signal, attempt }) => {
      if (attempt > 1) {
        return { status: 'Succeeded' };
      }
      setTimeout(() => host().halt(kind), 10);
      await sleep(10_000, undefined, { signal });
      return { status: 'Succeeded' };
    });

  it('leaves the step to the next worker without counting a failure', async () => {
    const host: MemoryHost = bench.host(
      [{ uses: 'slow' }, { uses: 'succeed' }],
      {
        runners: [waiting(() => host, 'stop')],
      },
    );
    expect(await host.advance()).toEqual({
      phase: 'Running',
      wakeAt: '2026-01-10T12:00:00.000Z',
    });
    expect(host.states).toBe('Running Pending');
    const next = new MemoryHost(
      { ...host.work, steps: host.steps },
      host.runners,
      host.options,
    );
    expect(await next.advance()).toEqual({ phase: 'Succeeded' });
    expect(next.step('slow')).toMatchObject({
      attempts: 2,
      consecutiveErrors: 0,
    });
  });

  it('starts no further step while it drains', async () => {
    let draining = false;
    const host = bench.host([{ uses: 'quick' }, { uses: 'succeed' }], {
      host: { draining: () => draining },
      runners: [
        bench.runner('quick', () => {
          draining = true;
          return { status: 'Succeeded' };
        }),
      ],
    });
    expect(await host.advance()).toMatchObject({ phase: 'Running' });
    expect(host.states).toBe('Succeeded Pending');
  });

  it('does not release a step that keeps running', async () => {
    const host: MemoryHost = bench.host([{ uses: 'deaf' }], {
      runners: [
        bench.runner('deaf', () => {
          setTimeout(() => host.halt('stop'), 10);
          return new Promise(() => {});
        }),
      ],
    });
    await expect(host.advance()).rejects.toThrow("Step 'deaf' did not stop");
  });

  it('leaves a step that keeps running to the new lease owner', async () => {
    const host: MemoryHost = bench.host([{ uses: 'deaf' }], {
      runners: [
        bench.runner('deaf', () => {
          setTimeout(() => host.halt('lost'), 10);
          return new Promise(() => {});
        }),
      ],
    });
    await expect(host.advance()).rejects.toThrow(LeaseLostError);
  });

  it('writes nothing more once its lease is lost', async () => {
    const host: MemoryHost = bench.host(
      [{ uses: 'slow' }, { uses: 'succeed' }],
      {
        runners: [waiting(() => host, 'lost')],
      },
    );
    await expect(host.advance()).rejects.toThrow(LeaseLostError);
    expect(host.saved).toHaveLength(1);
    expect(bench.ran).toEqual(['slow']);
  });

  it('does not call a runner if storing its start fails', async () => {
    const host = bench.host([
      { uses: 'succeed' },
      { uses: 'succeed', id: 'b' },
    ]);
    host.onWrite = write => {
      if (write === 3) {
        throw new LeaseLostError('Another worker owns it.');
      }
    };
    await expect(host.advance()).rejects.toThrow(LeaseLostError);
    expect(bench.ran).toEqual(['succeed']);
  });
});

it('masks secrets in the cause of an interruption', async () => {
  const halt = new AbortController();
  const query = bench.runner('query', () => {
    halt.abort(new Halt('lost', new Error('Rejected very-secret-value.')));
  });
  const secrets = async () => ({
    values: new Map([['token', 'very-secret-value']]),
    refusal: () => undefined,
  });
  const host = bench.host(
    [{ uses: 'query', with: { token: '${{ secrets.token }}' } }],
    { runners: [query], host: { halt: halt.signal, secrets } },
  );
  await expect(host.advance()).rejects.toThrow(LeaseLostError);
  expect(host.steps[0]).toMatchObject({
    state: 'Running',
    message: 'Interrupted by a failed backend query: Rejected ***.',
  });
});
