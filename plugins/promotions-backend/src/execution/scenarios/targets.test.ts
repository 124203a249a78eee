import { createMockDirectory } from '@backstage/backend-test-utils';
import { Target } from '@promotions/backstage-plugin-promotions-common';
import { StepResult } from '@promotions/backstage-plugin-promotions-node';
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { Bench } from '../worker/__testUtils__/bench';
import { StepSpec } from '../worker/__testUtils__/work';

const directory = createMockDirectory();
const bench = new Bench(directory);
beforeEach(() => bench.clear());

const TARGETS: Target[] = [
  { name: 'eu', labels: { region: 'europe' } },
  { name: 'us', labels: {} },
];

/** Repeats the steps for each target, as a promotion stores them. */
const forEachTarget = (steps: StepSpec[]): StepSpec[] =>
  TARGETS.flatMap(({ name: target }) =>
    steps.map(step => ({
      ...step,
      id: `${step.id ?? step.uses}@${target}`,
      target,
    })),
  );

const targetsOf = (host: ReturnType<Bench['host']>) =>
  Object.fromEntries(host.steps.map(step => [step.id, step.state]));

describe('steps that run per target', () => {
  const write = bench.runner(
    'write',
    ({ workDir, target, config }) => {
      appendFileSync(join(workDir, 'file'), `${target?.name} ${config.text}\n`);
      return { status: 'Succeeded', output: { of: target?.name } };
    },
    { buildsWorkDir: true },
  );

  it('get the target and a separate working directory', async () => {
    const seen: Array<Record<string, unknown>> = [];
    const read = bench.runner('read', ({ workDir, target, state, config }) => {
      seen.push({
        target,
        config,
        state,
        workDir: basename(workDir),
        files: readdirSync(workDir),
        content: readFileSync(join(workDir, 'file'), 'utf8'),
      });
      return { status: 'Succeeded' };
    });
    const host = bench.host(
      forEachTarget([
        {
          uses: 'write',
          with: { text: '${{ target.labels.region }}' },
          if: 'target.name != ""',
        },
        { uses: 'read', with: { region: '${{ outputs.write.of }}' } },
      ]).map(step =>
        step.target === 'us' && step.uses === 'write'
          ? { ...step, with: { text: 'america' } }
          : step,
      ),
      { runners: [write, read], stage: { targets: TARGETS } },
    );
    expect(await host.untilItEnds()).toEqual({ phase: 'Succeeded' });
    const { id } = host.work.ref;
    expect(seen).toEqual([
      {
        target: TARGETS[0],
        config: { region: 'eu' },
        state: { write: { of: 'eu' } },
        workDir: `${id}.1`,
        files: ['file'],
        content: 'eu europe\n',
      },
      {
        target: TARGETS[1],
        config: { region: 'us' },
        state: { write: { of: 'us' } },
        workDir: `${id}.2`,
        files: ['file'],
        content: 'us america\n',
      },
    ]);
    expect(readdirSync(directory.resolve('base'))).toEqual([]);
  });

  it('rebuild only the directory of their own target', async () => {
    const base = directory.resolve('base');
    const contents: string[] = [];
    const wait = bench.runner('wait', ({ workDir, attempt }) => {
      contents.push(readFileSync(join(workDir, 'file'), 'utf8'));
      return attempt === 1
        ? { status: 'Running', retryAfterMs: 1_000 }
        : { status: 'Succeeded' };
    });
    const host = bench.host(
      forEachTarget([{ uses: 'write', with: { text: 'x' } }, { uses: 'wait' }]),
      { runners: [write, wait], stage: { targets: TARGETS } },
    );
    // The first target waits, and another replica continues.
    await host.advance();
    rmSync(base, { recursive: true });
    host.time += 1_000;
    await host.advance();
    rmSync(base, { recursive: true });
    expect(await host.untilItEnds()).toEqual({ phase: 'Succeeded' });
    expect(contents).toEqual(['eu x\n', 'eu x\n', 'us x\n', 'us x\n']);
    expect(bench.ran.filter(id => id.startsWith('write'))).toEqual([
      'write@eu',
      'write@eu',
      'write@us',
      'write@us',
    ]);
  });

  it('are skipped for later targets after a failure', async () => {
    const host = bench.host(
      forEachTarget([{ uses: 'fail' }, { uses: 'succeed' }]),
      { stage: { targets: TARGETS, requiredTargets: 1 } },
    );
    expect(await host.advance()).toEqual({ phase: 'Failed' });
    expect(targetsOf(host)).toEqual({
      'fail@eu': 'Failed',
      'succeed@eu': 'Skipped',
      'fail@us': 'Skipped',
      'succeed@us': 'Skipped',
    });
    expect(existsSync(directory.resolve('base/x'))).toBe(false);
  });

  it.each([
    [2, 'Failed'],
    [1, 'Succeeded'],
  ])(
    'wait for merges in parallel; with %s of two required, the phase is %s',
    async (requiredTargets, phase) => {
      const answers: Record<string, StepResult> = {};
      const merged = bench.runner(
        'git-wait-for-pr',
        ({ target }) =>
          answers[target!.name] ?? { status: 'Running', retryAfterMs: 60_000 },
      );
      const specs = [{ uses: 'propose' }, { uses: merged.uses }];
      const host = bench.host(forEachTarget([...specs, { uses: 'tell' }]), {
        runners: [merged, bench.runner('propose'), bench.runner('tell')],
        stage: { targets: TARGETS, requiredTargets },
      });
      expect(await host.advance()).toEqual({
        phase: 'Running',
        wakeAt: '2026-01-10T12:01:00.000Z',
      });
      expect(bench.ran).toEqual(
        ['eu', 'us'].flatMap(to => specs.map(({ uses }) => `${uses}@${to}`)),
      );

      answers.eu = { status: 'Failed', message: 'It was closed.' };
      host.time += 60_000;
      await host.advance();
      answers.us = { status: 'Succeeded' };
      host.time += 60_000;
      await host.advance();
      expect(targetsOf(host)).toMatchObject({
        'tell@eu': 'Skipped',
        'tell@us': 'Succeeded',
      });
      expect(host.finished).toEqual({
        phase,
        message: "Step 'git-wait-for-pr' in eu: It was closed. us succeeded.",
      });
    },
  );

  it('all end when the promotion is aborted', async () => {
    const host = bench.host(forEachTarget([{ uses: 'running' }]), {
      stage: { targets: TARGETS },
      promotion: { abortRequestedBy: 'user:default/ada' },
    });
    expect(await host.advance()).toEqual({ phase: 'Aborted' });
    expect(host.states).toBe('Aborted Aborted');
  });

  it('have separate idempotency keys', async () => {
    const keys: string[] = [];
    const note = bench.runner('note', ({ idempotencyKey }) => {
      keys.push(idempotencyKey);
      return { status: 'Succeeded' };
    });
    const host = bench.host(forEachTarget([{ uses: 'note' }]), {
      runners: [note],
      stage: { targets: TARGETS },
    });
    await host.advance();
    const { id } = host.work.ref;
    expect(keys).toEqual([`${id}/note@eu`, `${id}/note@us`]);
  });
});
