import { createMockDirectory } from '@backstage/backend-test-utils';
import { z } from 'zod';
import { Bench } from '../worker/__testUtils__/bench';
import { Mask } from '../secrets/Mask';
import { parseStepResult } from './result';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

describe('a step that fails', () => {
  it('is retried with backoff below the error threshold', async () => {
    const host = bench.host([{ uses: 'error', retry: { errorThreshold: 3 } }]);
    expect(await host.advance()).toEqual({
      phase: 'Running',
      wakeAt: '2026-01-10T12:00:01.000Z',
    });
    expect(host.step('error')).toMatchObject({
      state: 'Running',
      attempts: 1,
      consecutiveErrors: 1,
      message: 'It broke.',
    });
    // A pass before the retry is due does nothing.
    await host.advance();
    expect(bench.ran).toHaveLength(1);
    host.time += 1_000;
    expect(await host.advance()).toMatchObject({
      wakeAt: '2026-01-10T12:00:03.000Z',
    });
    host.time += 2_000;
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(host.step('error')).toMatchObject({
      state: 'Errored',
      attempts: 3,
      consecutiveErrors: 3,
    });
  });

  it.each([
    ['fail', 'Failed', 2],
    ['terminal', 'Errored', 1],
    ['terminalFail', 'Failed', 1],
    ['panic', 'Errored', 2],
  ])('%s ends %s after %s attempts of 2', async (uses, state, attempts) => {
    const host = bench.host([{ uses, retry: { errorThreshold: 2 } }]);
    await host.untilItEnds();
    expect(host.step(uses)).toMatchObject({ state, attempts });
  });

  it('reports and logs the error with its cause', async () => {
    const host = bench.host([{ uses: 'lost' }], {
      runners: [
        bench.runner('lost', () => {
          throw new TypeError('fetch failed', {
            cause: new Error('connect ECONNREFUSED 127.0.0.1:9'),
          });
        }),
      ],
    });
    await host.advance();
    const message = 'fetch failed: connect ECONNREFUSED 127.0.0.1:9';
    expect(host.step('lost')?.message).toBe(message);
    expect(host.log).toContainEqual(
      expect.objectContaining({ level: 'error', message }),
    );
  });

  it('resets the error count after a result that is not a failure', async () => {
    const answers = ['error', 'running', 'error', 'succeed'];
    const host = bench.host([{ uses: 'moody', retry: { errorThreshold: 2 } }], {
      runners: [
        bench.runner('moody', () => {
          switch (answers.shift()) {
            case 'error':
              throw new Error('no');
            case 'running':
              return { status: 'Running', retryAfterMs: 1 };
            default:
              return { status: 'Succeeded' };
          }
        }),
      ],
    });
    expect(await host.untilItEnds()).toEqual({ phase: 'Succeeded' });
    expect(host.step('moody')).toMatchObject({ attempts: 4 });
  });

  it("defaults to the runner's error threshold", async () => {
    const runners = [
      bench.runner(
        'patient',
        () => {
          throw new Error('no');
        },
        { defaults: { errorThreshold: 4 } },
      ),
    ];
    const host = bench.host([{ uses: 'patient' }], { runners });
    await host.untilItEnds();
    expect(host.step('patient')).toMatchObject({ attempts: 4 });
  });

  it.each<[string, unknown, string]>([
    ['nothing', undefined, 'did not return a valid result'],
    ['text', 'Succeeded', 'did not return a valid result'],
    ['an unknown status', { status: 'Done' }, 'not return a valid result'],
    [
      'Running without retryAfterMs',
      { status: 'Running' },
      'not return a valid result',
    ],
    [
      'a non-object output',
      { status: 'Succeeded', output: [1] },
      "The output of 'junk' is not an object.",
    ],
    [
      'a non-JSON output',
      { status: 'Succeeded', output: { a: { b: () => 1 } } },
      "The output of 'junk' is not JSON at a.b.",
    ],
    [
      'a non-finite number',
      { status: 'Succeeded', output: { a: NaN } },
      'is not JSON at a',
    ],
    [
      'a date',
      { status: 'Succeeded', output: { at: new Date() } },
      'is not JSON at at',
    ],
    [
      'an oversized output',
      { status: 'Succeeded', output: { a: 'x'.repeat(70_000) } },
      'is larger than 64 KiB',
    ],
  ])('errors when it returns %s', async (_name, junk, message) => {
    const host = bench.host([{ uses: 'junk' }], {
      runners: [bench.runner('junk', () => junk)],
    });
    expect(await host.advance()).toEqual({ phase: 'Errored' });
    expect(host.step('junk')?.message).toContain(message);
    expect(host.step('junk')?.output).toBeUndefined();
  });

  it('errors when its output is circular', async () => {
    const output: Record<string, unknown> = {};
    output.self = output;
    const host = bench.host([{ uses: 'junk' }], {
      runners: [bench.runner('junk', () => ({ status: 'Succeeded', output }))],
    });
    await host.advance();
    expect(host.step('junk')).toMatchObject({
      state: 'Errored',
      message: "The output of 'junk' is nested too deeply.",
    });
  });

  it('errors when its output does not match the schema', async () => {
    const host = bench.host([{ uses: 'typed' }], {
      runners: [
        bench.runner(
          'typed',
          () => ({ status: 'Succeeded', output: { n: 'x' } }),
          {
            schema: {
              config: z.unknown(),
              output: z.object({ n: z.number() }),
            },
          },
        ),
      ],
    });
    await host.advance();
    expect(host.step('typed')?.message).toContain(
      "The output of 'typed' does not match its schema: n:",
    );
  });
});

describe('revisions that a step reports', () => {
  const runner = bench.runner('leave');
  const left = (value: unknown) =>
    parseStepResult(
      { status: 'Succeeded', left: value },
      runner,
      new Mask(['sesame-opens']),
    ).left;

  it('are stripped of secrets and URL credentials', () => {
    expect(
      left([
        {
          revision: 'f00',
          repository: 'https://ada:pass@git.example.com/a@b.git?token=abc',
          branch: 'main',
          unchanged: true,
        },
        { revision: '1.0', repository: 'https://h/sesame-opens/x' },
        { revision: '1.0', repository: 'git@git.example.com:a/b.git' },
      ]),
    ).toEqual([
      {
        revision: 'f00',
        repository: 'https://git.example.com/a@b.git',
        branch: 'main',
        unchanged: true,
      },
      { revision: '1.0', repository: 'https://h/***/x' },
      { revision: '1.0', repository: 'git@git.example.com:a/b.git' },
    ]);
  });

  it.each<[string, unknown, string]>([
    ['without a revision', [{ branch: 'main' }], '0.revision'],
    ['with an empty revision', [{ revision: '' }], '0.revision'],
    ['with an unknown field', [{ revision: 'a', commit: 'a' }], 'commit'],
    ['with too many entries', Array(51).fill({ revision: 'a' }), 'Too big'],
  ])('are rejected %s', (_name, value, message) => {
    expect(() => left(value)).toThrow(/'leave' reported invalid revisions/);
    expect(() => left(value)).toThrow(message);
  });
});
