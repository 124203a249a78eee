import { createMockDirectory } from '@backstage/backend-test-utils';
import { setTimeout as sleep } from 'node:timers/promises';
import { LeaseLostError } from '../../database/Store';
import { Bench } from './__testUtils__/bench';
import { MemoryHost } from './__testUtils__/work';
import { Halt } from './halt';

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
