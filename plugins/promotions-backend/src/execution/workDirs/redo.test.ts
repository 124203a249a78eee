import { createMockDirectory } from '@backstage/backend-test-utils';
import { appendFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Bench } from '../worker/__testUtils__/bench';
import { StepSpec } from '../worker/__testUtils__/work';

const bench = new Bench(createMockDirectory());
beforeEach(() => bench.clear());

/** A shared branch. A push is rejected if it has moved since the clone. */
class Branch {
  state = 1;
  pushed: string[] = [];
  readonly replayed: string[] = [];

  runners = [
    bench.runner(
      'clone',
      ({ workDir, replay, lastOutput }) => {
        const state = replay ? lastOutput!.state : this.state;
        this.replayed.push(...(replay ? ['clone'] : []));
        appendFileSync(join(workDir, 'file'), `state ${state}\n`);
        return { status: 'Succeeded', output: { state } };
      },
      { buildsWorkDir: true },
    ),
    bench.runner(
      'read',
      ({ workDir }) => ({
        status: 'Succeeded',
        output: { text: readFileSync(join(workDir, 'file'), 'utf8').trim() },
      }),
      { pure: true },
    ),
    bench.runner(
      'edit',
      ({ workDir, config }) => {
        appendFileSync(join(workDir, 'file'), `after ${config.text}\n`);
        return { status: 'Succeeded' };
      },
      { buildsWorkDir: true },
    ),
    bench.runner('push', ({ workDir, state, idempotencyKey }) => {
      const cloned = (state.clone as { state: number }).state;
      if (cloned !== this.state) {
        return {
          status: 'Running',
          message: `The branch is at ${this.state}.`,
          retryAfterMs: 2_000,
          redoFrom: idempotencyKey.replace('push', 'clone'),
        };
      }
      this.pushed.push(readFileSync(join(workDir, 'file'), 'utf8'));
      return { status: 'Succeeded' };
    }),
  ];
}

const STEPS: StepSpec[] = [
  { uses: 'succeed' },
  { uses: 'clone' },
  { uses: 'read' },
  { uses: 'succeed', id: 'tell' },
  { uses: 'edit', with: { text: '${{ outputs.read.text }}' } },
  { uses: 'push' },
];

describe('steps with outdated results', () => {
  function lostTwice(steps = STEPS) {
    const branch = new Branch();
    const host = bench.host(steps, { runners: branch.runners });
    const moves = [2, 3];
    host.onWrite = (_write, when) => {
      // Right before the push is started.
      const push = host.step('push')!;
      if (when === 'after' && push.state === 'Running' && !push.wakeAt) {
        branch.state = moves.shift() ?? branch.state;
      }
    };
    return { branch, host };
  }

  it('are rerun, and later steps see their new outputs', async () => {
    const { branch, host } = lostTwice();
    expect(await host.untilItEnds()).toEqual({ phase: 'Succeeded' });
    expect(branch.pushed).toEqual(['state 3\nafter state 3\n']);
    expect(host.step('clone')).toMatchObject({
      attempts: 3,
      output: { state: 3 },
    });
    // Steps with external side effects run only once.
    expect(bench.ran.filter(id => id === 'tell')).toHaveLength(1);
    expect(bench.ran.filter(id => id === 'succeed')).toHaveLength(1);
  });

  it('log one line for each rerun', async () => {
    const { host } = lostTwice();
    await host.untilItEnds();
    const lines = host.log.map(({ step, message }) => `${step} ${message}`);
    expect(lines.filter(line => line.includes('at 2'))).toEqual([
      '5 The branch is at 2.',
      "1 Rerunning for step 'push': The branch is at 2.",
      "2 Rerunning for step 'push': The branch is at 2.",
      "4 Rerunning for step 'push': The branch is at 2.",
    ]);
  });

  it('are rerun correctly after a crash at any write', async () => {
    const { host: whole } = lostTwice();
    await whole.untilItEnds();
    for (let last = 1; last <= whole.writes; last++) {
      for (const moment of ['before', 'after'] as const) {
        bench.clear();
        const { branch, host } = lostTwice();
        const move = host.onWrite;
        let alive = true;
        host.onWrite = (write, when) => {
          move(write, when);
          if (alive && write === last && when === moment) {
            alive = false;
            throw new Error('kill -9');
          }
        };
        await host.untilItEnds().catch(async () => {
          if (!host.finished) {
            await host.untilItEnds();
          }
        });
        expect(host.finished?.phase).toBe('Succeeded');
        expect(branch.pushed.at(-1)).toBe('state 3\nafter state 3\n');
        expect(host.step('clone')?.output).toEqual({ state: 3 });
      }
    }
  });

  it('do not extend the timeout of the requesting step', async () => {
    const branch = new Branch();
    const steps = STEPS.map(step =>
      step.uses === 'push' ? { ...step, retry: { timeout: 7_000 } } : step,
    );
    const host = bench.host(steps, { runners: branch.runners });
    host.onWrite = () => {
      branch.state += 1;
    };
    expect(await host.untilItEnds()).toEqual({ phase: 'Errored' });
    expect(host.step('push')?.message).toMatch(
      /timed out after 7s.*The branch is at/,
    );
    expect(host.step('push')?.attempts).toBe(4);
  });

  it('skip the requesting step if a rerun fails', async () => {
    const branch = new Branch();
    const edit = bench.runner('edit', ({ attempt }) => {
      branch.state += 1;
      return { status: attempt === 1 ? 'Succeeded' : 'Failed' };
    });
    const host = bench.host(STEPS, {
      runners: [{ ...edit, buildsWorkDir: true }, ...branch.runners],
    });
    expect(await host.untilItEnds()).toEqual({ phase: 'Failed' });
    expect(host.step('push')?.state).toBe('Skipped');
    expect(branch.pushed).toEqual([]);
  });

  it('must exist', async () => {
    const host = bench.host([{ uses: 'ask' }], {
      runners: [
        bench.runner('ask', () => ({
          status: 'Running',
          retryAfterMs: 0,
          redoFrom: 'ask',
        })),
      ],
    });
    expect(await host.untilItEnds()).toEqual({ phase: 'Errored' });
    expect(host.step('ask')?.message).toContain("no step has the key 'ask'");
  });
});
