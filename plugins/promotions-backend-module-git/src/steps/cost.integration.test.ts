import { randomBytes } from 'node:crypto';
import { chmod, readdir, rm, truncate } from 'node:fs/promises';
import { join } from 'node:path';
import { BareRemote } from '@promotions/testkit/git';
import {
  ContextOverrides,
  openOutbound,
  runStep,
  setValue,
} from '../__testUtils__/Flow';
import { GitCalls } from '../__testUtils__/GitCalls';
import { sizeOf } from '../git/size';

const VALUES = 'image: none\nreplicas: 1\n';
const SIZE = 400_000;

describe('a promotion with the clone cache', () => {
  let remote: BareRemote;
  let count = 0;

  beforeEach(async () => {
    remote = await BareRemote.start(
      {},
      { 'values.yaml': VALUES, large: randomBytes(SIZE).toString('latin1') },
    );
  });

  afterEach(() => remote.stop());

  function next(extra: Partial<ContextOverrides> = {}): ContextOverrides {
    count += 1;
    return {
      workDir: remote.workDir(`work-${count}`),
      promotion: {
        id: `promotion-${count}`,
        createdAt: new Date().toISOString(),
      },
      ...extra,
    };
  }

  const clone = (parts: ContextOverrides, config = {}) =>
    runStep('git-clone', { url: remote.url, ...config }, parts);

  async function promote(parts = next(), config = {}) {
    await clone(parts, config);
    await setValue(parts.workDir, 'values.yaml', 'image', `1.${count}`);
    await runStep('git-commit', { message: `1.${count}` }, parts);
    return runStep('git-push', {}, parts);
  }

  const copies = () => join(remote.dir, 'git-cache');

  /** Bytes of the last fetch, excluding the packs linked from the cache. */
  async function fetched({ workDir }: ContextOverrides): Promise<number> {
    const packs = join(workDir, '.git/objects/pack');
    const [copy] = await readdir(copies());
    const cached = await readdir(join(copies(), copy));
    for (const name of cached) {
      await rm(join(packs, name), { force: true });
    }
    return sizeOf(packs);
  }

  it.each([{}, { branch: 'main' }])(
    'runs git four times with %j',
    async config => {
      await promote(next(), config);
      const calls = new GitCalls(remote.dir);
      try {
        await promote(next(), config);
        expect(calls.take()).toEqual(['pull', 'status', 'commit', 'push']);
      } finally {
        calls.stop();
      }
      expect(await remote.subjects()).toHaveLength(3);
    },
  );

  it('fetches only new objects', async () => {
    await promote();
    await remote.commit('Somebody else', { other: '1' });
    const parts = next();
    const { output } = await clone(parts);
    expect(output).toMatchObject({
      commit: await remote.served('rev-parse', 'main'),
    });
    expect(await fetched(parts)).toBeLessThan(5_000);
  });

  it('uses the cache to rebuild a lost working directory at an old commit', async () => {
    const first = next();
    const { output } = await clone(first);
    await remote.commit('Somebody else', { other: '1' });
    await rm(first.workDir, { recursive: true });
    const again = { ...first, replay: true, lastOutput: output };
    expect((await clone(again)).output).toEqual(output);
    expect(await fetched(again)).toBeLessThan(5_000);
  });

  it('fetches everything after a history rewrite', async () => {
    await promote();
    const root = await remote.served(
      'commit-tree',
      'main^{tree}',
      '-m',
      'Begin again',
    );
    await remote.served('update-ref', 'refs/heads/main', root);
    const parts = next();
    await promote(parts);
    expect(await remote.subjects()).toEqual([`1.${count}`, 'Begin again']);
    // Neither this clone nor the next contains the old history.
    const later = next();
    await clone(later);
    for (const { workDir } of [parts, later]) {
      const all = await remote.served(
        `--git-dir=${workDir}/.git`,
        'log',
        '--all',
        '--format=%s',
      );
      expect(all).not.toContain('Begin\n');
    }
  });

  it('follows the default branch to its new name', async () => {
    await promote();
    await remote.served('branch', '--move', 'main', 'trunk');
    await remote.served('symbolic-ref', 'HEAD', 'refs/heads/trunk');
    expect((await promote()).output).toMatchObject({ branch: 'trunk' });
    expect(await remote.subjects('trunk')).toHaveLength(3);
  });

  it.each([
    ['is truncated', (file: string) => truncate(file, 1_000)],
    ['is missing', (file: string) => rm(file)],
  ])('succeeds if a cached pack %s', async (_, damage) => {
    await clone(next());
    const [copy] = await readdir(copies());
    const folder = join(copies(), copy);
    const pack = (await readdir(folder)).find(name => name.endsWith('.pack'));
    // git makes its packs read-only.
    await chmod(join(folder, pack!), 0o644);
    await damage(join(folder, pack!));
    await promote();
    await promote();
    expect(await remote.subjects()).toHaveLength(3);
  });

  it('creates one copy for concurrent clones', async () => {
    await Promise.all([1, 2, 3, 4].map(() => clone(next())));
    expect(await readdir(copies())).toHaveLength(1);
  });

  it('does not need the cache after cloning', async () => {
    const parts = next();
    await clone(parts);
    await rm(copies(), { recursive: true });
    await setValue(parts.workDir, 'values.yaml', 'image', '1.0');
    await runStep('git-commit', { message: '1.0' }, parts);
    await runStep('git-push', {}, parts);
    expect(await remote.subjects()).toEqual(['1.0', 'Begin']);
  });
});

it('the clone cache is not available without valid credentials', async () => {
  const credentials = { username: 'bot', password: 'secret' };
  const remote = await BareRemote.start({ credentials });
  try {
    const clone = (workDir: string, outbound = openOutbound()) =>
      runStep('git-clone', { url: remote.url }, { workDir, outbound });
    await clone(remote.workDir('one'), openOutbound(credentials));
    const workDir = remote.workDir('two');
    await expect(clone(workDir)).rejects.toThrow('requires credentials');
    const left = await readdir(workDir, { recursive: true });
    expect(left.filter(name => /README|pack-|objects/.test(name))).toEqual([]);
  } finally {
    await remote.stop();
  }
});
