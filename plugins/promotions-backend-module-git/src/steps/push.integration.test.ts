import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { BareRemote } from '@promotions/testkit/git';
import {
  openOutbound,
  ContextOverrides,
  pushWithRestarts,
  runStep,
  setValue,
  unwritten,
} from '../__testUtils__/Flow';

const VALUES = 'image: none\nreplicas: 1\n';

describe('git-push', () => {
  let remote: BareRemote;

  beforeEach(async () => {
    remote = await BareRemote.start({}, { 'dev/values.yaml': VALUES });
  });

  afterEach(() => remote.stop());

  async function clone(workDir = remote.workDir(), config = {}) {
    return runStep('git-clone', { url: remote.url, ...config }, { workDir });
  }

  async function change(image: string, parts: Partial<ContextOverrides> = {}) {
    const workDir = parts.workDir ?? remote.workDir();
    await clone(workDir);
    await setValue(workDir, 'dev/values.yaml', 'image', image);
    return runStep(
      'git-commit',
      { message: `dev: ${image}` },
      { ...parts, workDir },
    );
  }

  const push = (config = {}, parts: Partial<ContextOverrides> = {}) =>
    runStep('git-push', config, { workDir: remote.workDir(), ...parts });

  /**
   * Pushes and restarts from the clone if the branch has moved, as the engine
   * does.
   */
  const pushWithRestart = (image: string, config = {}) =>
    pushWithRestarts({}, { workDir: remote.workDir() }, async parts => {
      await clone(parts.workDir, config);
      await setValue(parts.workDir, 'dev/values.yaml', 'image', image);
      await runStep('git-commit', { message: `dev: ${image}` }, parts);
    });

  it('pushes the commit to the branch', async () => {
    const committed = await change('1.0');
    const result = await push();
    expect(result.output).toEqual({
      commit: committed.output!.commit,
      branch: 'main',
      pushed: true,
      attempts: 1,
    });
    expect(await remote.subjects()).toEqual(['dev: 1.0', 'Begin']);
    expect(await remote.file('dev/values.yaml')).toContain('image: 1.0');
  });

  it('rejects a change to files of another environment', async () => {
    const calls: unknown[] = [];
    const outbound = {
      ...openOutbound(),
      repository: async (url: string) => ({
        url,
        refusal: (checked: { branch: string; paths?: readonly string[] }) => {
          calls.push(checked);
          return checked.paths?.includes('dev/values.yaml') === false
            ? undefined
            : 'It belongs to production.';
        },
      }),
    };
    await change('1.0');
    await expect(push({}, { outbound })).resolves.toEqual(
      unwritten('It belongs to production.'),
    );
    expect(calls).toEqual([
      { branch: 'main' },
      { branch: 'main', paths: ['dev/values.yaml'] },
    ]);
    expect(await remote.subjects()).toEqual(['Begin']);
  });

  it('reports the pushed revision, also on a retry', async () => {
    const committed = await change('1.0');
    const left = [
      {
        revision: committed.output!.commit,
        repository: remote.url,
        branch: 'main',
      },
    ];
    expect((await push()).left).toEqual(left);
    expect((await push()).left).toEqual(left);
  });

  it('reports an unchanged revision if the branch was up to date', async () => {
    await change('none');
    expect((await push()).left).toEqual([
      {
        revision: await remote.served('rev-parse', 'main'),
        repository: remote.url,
        branch: 'main',
        unchanged: true,
      },
    ]);
  });

  it('reports no change for a new branch without commits', async () => {
    await change('none');
    expect((await push({ targetBranch: 'proposal' })).left).toMatchObject([
      { branch: 'main', unchanged: true },
    ]);
  });

  it("works in a task and finds the task's commits", async () => {
    const task = { id: 'task', promotionId: 'promotion', freight: 'f1' };
    await change('1.0', { task });
    expect((await push({}, { task })).output).toMatchObject({
      pushed: true,
      attempts: 1,
    });
    expect(await remote.served('log', '-1', '--format=%B', 'main')).toBe(
      [
        'dev: 1.0',
        '',
        'Promotion: promotion',
        'Promotion-Task: task',
        'Promotion-Step: task/git-commit',
        'Promotion-Freight: f1',
        'Promotion-Written-By: component:default/example/example pipeline dev/task-1',
      ].join('\n'),
    );
    // Another worker retries from an empty directory.
    const workDir = remote.workDir('two');
    await change('1.0', { task, workDir });
    expect((await push({}, { task, workDir })).output).toMatchObject({
      attempts: 0,
    });
    await expect(remote.server.pushes.read()).resolves.toHaveLength(1);
  });

  it('pushes nothing after the worker lost its lease', async () => {
    await change('1.0');
    const calls: string[][] = [];
    const lost = push(
      {},
      {
        beforeEffect: async () => {
          calls.push(await remote.subjects());
          throw new Error('Lease lost.');
        },
      },
    );
    await expect(lost).resolves.toEqual(unwritten('Lease lost.'));
    expect(calls).toEqual([['Begin']]);
    expect(await remote.subjects()).toEqual(['Begin']);
    await expect(remote.server.pushes.read()).resolves.toEqual([]);
  });

  it('reports a push that is refused after a restart as no change', async () => {
    await change('1.0');
    const beforeEffect = () => Promise.reject(new Error('Frozen.'));
    await expect(push({}, { attempt: 2, beforeEffect })).resolves.toEqual(
      unwritten('Frozen.'),
    );
  });

  it('does nothing if the commit is already pushed', async () => {
    const committed = await change('1.0');
    await push();
    const again = await push();
    expect(again.output).toEqual({
      commit: committed.output!.commit,
      branch: 'main',
      pushed: true,
      attempts: 0,
    });
    await expect(remote.server.pushes.read()).resolves.toHaveLength(1);
  });

  it('removes the locks of a killed process', async () => {
    await change('1.0');
    const git = join(remote.workDir(), '.git');
    await Promise.all(
      ['index.lock', 'HEAD.lock', 'refs/promotions/remote.lock'].map(
        async lock => {
          await mkdir(dirname(join(git, lock)), { recursive: true });
          await writeFile(join(git, lock), '');
        },
      ),
    );
    expect((await push()).output).toMatchObject({ pushed: true });
  });

  it('does nothing when nothing was committed', async () => {
    await change('none');
    expect((await push()).output).toMatchObject({
      pushed: false,
      attempts: 0,
    });
    await expect(remote.server.pushes.read()).resolves.toEqual([]);
  });

  it('requests a restart from the clone when the branch has moved', async () => {
    await change('1.0');
    const hash = await remote.commit('Somebody else', { 'other.txt': '1' });
    expect(await push()).toMatchObject({
      status: 'Running',
      message: `Branch "main" of ${repositoryName(
        remote.url,
      )} has moved to ${hash.slice(
        0,
        12,
      )} since it was cloned. Restarting from the clone step.`,
      redoFrom: 'promotion/git-clone',
    });
    await expect(remote.server.pushes.read()).resolves.toEqual([]);
    const result = await pushWithRestart('1.0');
    expect(result.output).toMatchObject({ pushed: true, attempts: 1 });
    expect(await remote.subjects()).toEqual([
      'dev: 1.0',
      'Somebody else',
      'Begin',
    ]);
    expect(result.output!.commit).toBe(
      await remote.served('rev-parse', 'main'),
    );
  });

  it('leaves the clone at the branch head for later steps', async () => {
    await change('1.0');
    await remote.commit('Somebody else', { 'other.txt': '1' });
    await pushWithRestart('1.0');
    await setValue(remote.workDir(), 'dev/values.yaml', 'image', '1.1');
    const parts = { workDir: remote.workDir(), idempotencyKey: 'second' };
    await runStep('git-commit', { message: 'dev: 1.1' }, parts);
    await push();
    expect(await remote.subjects()).toEqual([
      'dev: 1.1',
      'dev: 1.0',
      'Somebody else',
      'Begin',
    ]);
  });

  it('preserves concurrent changes', async () => {
    await change('1.0');
    await remote.commit('Somebody else', {
      'dev/values.yaml': 'image: 0.9\nreplicas: 3\n',
    });
    await pushWithRestart('1.0');
    expect(await remote.file('dev/values.yaml')).toBe(
      'image: 1.0\nreplicas: 3',
    );
  });

  it('makes a change that became necessary after the branch moved', async () => {
    await change('none');
    await remote.commit('Somebody else', {
      'dev/values.yaml': 'image: 0.9\nreplicas: 1\n',
    });
    expect((await pushWithRestart('none')).output).toMatchObject({
      pushed: true,
    });
    expect(await remote.file('dev/values.yaml')).toContain('image: none');
  });

  it('pushes nothing if the same change was made concurrently', async () => {
    await change('1.0');
    const commit = await remote.commit('Somebody else', {
      'dev/values.yaml': 'image: 1.0\nreplicas: 1\n',
    });
    expect(await pushWithRestart('1.0')).toMatchObject({
      message: `Branch "main" already has ${commit.slice(0, 12)}.`,
      output: { commit, pushed: false, attempts: 0 },
      left: [{ revision: commit, unchanged: true }],
    });
  });

  it('pushes from a shallow clone', async () => {
    const workDir = remote.workDir();
    await clone(workDir, { depth: 1 });
    await setValue(workDir, 'dev/values.yaml', 'image', '1.0');
    await runStep('git-commit', { message: 'dev: 1.0' }, { workDir });
    await remote.commit('Somebody else', { 'other.txt': '1' });
    await remote.commit('Another one', { 'other.txt': '2' });
    await pushWithRestart('1.0', { depth: 1 });
    expect(await remote.subjects()).toEqual([
      'dev: 1.0',
      'Another one',
      'Somebody else',
      'Begin',
    ]);
  });

  it('creates another branch and rebases onto it', async () => {
    await change('1.0');
    expect((await push({ targetBranch: 'next' })).output).toMatchObject({
      branch: 'next',
      pushed: true,
    });
    await change('1.1', {
      workDir: remote.workDir('two'),
      promotion: { id: 'second' },
    });
    await remote.commit('On next', { 'next.txt': '1' }, 'next');
    await expect(
      push(
        { targetBranch: 'next' },
        { workDir: remote.workDir('two'), promotion: { id: 'second' } },
      ),
    ).resolves.toEqual(
      unwritten(
        /branch "next" .* has conflicting changes in "dev\/values.yaml".*`force: true`/,
      ),
    );
    const forced = await push(
      { targetBranch: 'next', force: true },
      { workDir: remote.workDir('two'), promotion: { id: 'second' } },
    );
    expect(forced.output).toMatchObject({ pushed: true });
    expect(await remote.subjects()).toEqual(['Begin']);
  });

  it('reports a deleted branch', async () => {
    await remote.commit('On next', {}, 'next');
    await clone(undefined, { branch: 'next' });
    await remote.served('update-ref', '-d', 'refs/heads/next');
    await expect(push()).resolves.toEqual(
      unwritten(`Branch "next" of ${repositoryName(remote.url)} was deleted`),
    );
  });

  it('pushes an unpublished commit from a recreated clone', async () => {
    await change('1.0');
    await remote.commit('Somebody else', { 'other.txt': '1' });
    const workDir = remote.workDir('rebuilt');
    await runStep(
      'git-clone',
      { url: remote.url, depth: 1 },
      { workDir, replay: true },
    );
    await setValue(workDir, 'dev/values.yaml', 'image', '1.0');
    await runStep(
      'git-commit',
      { message: 'dev: 1.0' },
      { workDir, replay: true },
    );
    expect((await push({}, { workDir })).output).toMatchObject({
      pushed: true,
      attempts: 1,
    });
  });

  it('finds its commit from a clone recreated at the original base', async () => {
    const workDir = remote.workDir('rebuilt');
    const { output } = await clone(undefined, { depth: 1 });
    await setValue(remote.workDir(), 'dev/values.yaml', 'image', '1.0');
    const parts = { workDir, replay: true, lastOutput: output };
    const commit = (more: ContextOverrides) =>
      runStep('git-commit', { message: 'dev: 1.0' }, more);
    const committed = await commit({ workDir: remote.workDir() });
    await push();
    await remote.commit('Somebody else', { 'other.txt': '1' });
    await remote.commit('Another one', { 'other.txt': '2' });

    const again = await runStep(
      'git-clone',
      { url: remote.url, depth: 1 },
      parts,
    );
    expect(again.output).toEqual(output);
    await setValue(workDir, 'dev/values.yaml', 'image', '1.0');
    expect((await commit(parts)).output).toEqual(committed.output);
    const pushed = await push({}, { workDir });
    expect(pushed.output).toMatchObject({ pushed: true, attempts: 0 });
    expect(pushed.left).toEqual([
      {
        revision: committed.output!.commit,
        repository: remote.url,
        branch: 'main',
      },
    ]);
  });

  it('finds its commit from a clone recreated at a later base', async () => {
    const committed = await change('1.0');
    await push();
    await remote.commit('Somebody else', {
      'dev/values.yaml': 'image: 2.0\nreplicas: 1\n',
    });
    await remote.commit('Another one', { 'other.txt': '2' });

    const workDir = remote.workDir('rebuilt');
    await runStep(
      'git-clone',
      { url: remote.url, depth: 1 },
      { workDir, replay: true },
    );
    await setValue(workDir, 'dev/values.yaml', 'image', '1.0');
    await runStep(
      'git-commit',
      { message: 'dev: 1.0' },
      { workDir, replay: true },
    );
    expect((await push({}, { workDir })).output).toEqual({
      commit: committed.output!.commit,
      branch: 'main',
      pushed: true,
      attempts: 0,
    });
    expect(await remote.file('dev/values.yaml')).toContain('2.0');
    await expect(remote.server.pushes.read()).resolves.toHaveLength(1);
  });
});
