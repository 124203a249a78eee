import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import timers from 'node:timers/promises';
import { BareRemote } from '@promotions/testkit/git';
import {
  committer,
  ContextOverrides,
  pushWithRestarts,
  runStep,
  setValue,
  openOutbound,
  unwritten,
} from '../__testUtils__/Flow';
import { createGitPushRunner } from './push';

jest.setTimeout(120_000);

const VALUES = 'image: none\nreplicas: 1\n';

describe('concurrent pushes', () => {
  let remote: BareRemote;
  let onPush: (moment: 'before' | 'after') => Promise<void>;

  beforeEach(async () => {
    onPush = async () => {};
    remote = await BareRemote.start(
      { onPush: moment => onPush(moment) },
      { 'a/values.yaml': VALUES },
    );
  });

  afterEach(() => {
    jest.restoreAllMocks();
    return remote.stop();
  });

  async function build(parts: ContextOverrides): Promise<void> {
    await runStep('git-clone', { url: remote.url }, parts);
    await setValue(parts.workDir, 'a/values.yaml', 'image', '1.0');
    await runStep('git-commit', { message: 'a: 1.0' }, parts);
  }

  async function prepare(): Promise<ContextOverrides> {
    const parts = {
      workDir: remote.workDir('a'),
      promotion: { id: 'promotion-a' },
    };
    await build(parts);
    return parts;
  }

  const push = (parts: ContextOverrides, config = {}) =>
    pushWithRestarts(config, parts, build);

  /** Makes a concurrent push win the given number of times. */
  function loseRaces(times: number) {
    let remaining = times;
    onPush = async moment => {
      if (moment === 'before' && remaining > 0) {
        remaining -= 1;
        await remote.commit(`Faster ${remaining}`, {
          'other.txt': String(remaining),
        });
      }
    };
  }

  it('fail after maxAttempts, and can be retried', async () => {
    const parts = await prepare();
    loseRaces(2);
    await expect(push(parts, { maxAttempts: 2 })).resolves.toEqual(
      unwritten('lost to a concurrent push 2 times'),
    );
    const again = await push(parts, { maxAttempts: 2 });
    expect(again.output).toMatchObject({ pushed: true });
    expect(await remote.subjects()).toEqual([
      'a: 1.0',
      'Faster 0',
      'Faster 1',
      'Begin',
    ]);
  });

  it('have no attempt limit by default', async () => {
    const parts = await prepare();
    loseRaces(1);
    // Simulates many lost races.
    const lastOutput = { commit: '', branch: 'main', pushed: false };
    const result = await push({
      ...parts,
      lastOutput: { ...lastOutput, attempts: 1_000 },
    });
    expect(result.output).toMatchObject({ pushed: true, attempts: 1_002 });
  });

  it('to another branch are rebased', async () => {
    const parts = await prepare();
    await remote.commit('Begin next', {}, 'next');
    let remaining = 2;
    onPush = async moment => {
      if (moment === 'before' && remaining > 0) {
        remaining -= 1;
        await remote.commit(
          `Faster ${remaining}`,
          { [`${remaining}`]: '' },
          'next',
        );
      }
    };
    const result = await runStep('git-push', { targetBranch: 'next' }, parts);
    expect(result.output).toMatchObject({ pushed: true, attempts: 3 });
    expect((await remote.subjects('next')).slice(0, 3)).toEqual([
      'a: 1.0',
      'Faster 0',
      'Faster 1',
    ]);
  });

  it('give up on a stale server lock', async () => {
    const parts = await prepare();
    const lock = join(
      remote.server.repositories.directory('deploy'),
      'refs/heads/main.lock',
    );
    await writeFile(lock, '');
    // The backoff between the attempts adds up to about 15 seconds.
    jest.spyOn(timers, 'setTimeout').mockResolvedValue(undefined);
    await expect(runStep('git-push', {}, parts)).resolves.toEqual(
      unwritten(/failed to update ref|cannot lock ref/),
    );
  });

  it('succeed if only the response was lost', async () => {
    const parts = await prepare();
    onPush = async moment => {
      if (moment === 'after') {
        throw new Error('The connection breaks');
      }
    };
    const result = await runStep('git-push', {}, parts);
    expect(result.output).toMatchObject({ pushed: true, attempts: 1 });
    await expect(remote.server.pushes.read()).resolves.toHaveLength(1);
  });

  describe('that the server rejects', () => {
    const rejection = {
      message: expect.stringMatching(
        / rejected the push to branch "main". git push failed: main is protected \(pre-receive hook declined\)$/,
      ),
      terminal: true,
    };

    async function protect() {
      const hooks = join(remote.server.repositories.root, '.hooks');
      await mkdir(hooks, { recursive: true });
      await writeFile(
        join(hooks, 'pre-receive'),
        '#!/bin/sh\nprintf "\\nerror:\\nerror: main is protected\\nerror:\\n" >&2\nexit 1\n',
        { mode: 0o755 },
      );
    }

    beforeEach(protect);

    it("fail with the server's reason, and have written nothing", async () => {
      expect(await runStep('git-push', {}, await prepare())).toEqual({
        ...rejection,
        status: 'Errored',
        left: [],
      });
    });

    it('have written nothing after a wait for the branch', async () => {
      const runner = createGitPushRunner(committer);
      const parts = { ...(await prepare()), runner };
      const busy = { ...parts, acquireLease: async () => undefined };
      expect((await runStep('git-push', {}, busy)).status).toBe('Running');
      const result = await runStep('git-push', {}, { ...parts, attempt: 2 });
      expect(result.left).toEqual([]);
    });

    it('have written nothing after an outage before the push', async () => {
      const runner = createGitPushRunner(committer);
      const parts = { ...(await prepare()), runner };
      const outbound = {
        ...openOutbound(),
        repository: () => Promise.reject(new Error('No token')),
      };
      await expect(
        runStep('git-push', {}, { ...parts, outbound }),
      ).rejects.toThrow('No token');
      expect(await runStep('git-push', {}, { ...parts, attempt: 2 })).toEqual(
        unwritten('main is protected'),
      );
    });

    it('have written nothing if the branch lacks an interrupted attempt', async () => {
      const parts = { ...(await prepare()), attempt: 2 };
      expect(await runStep('git-push', {}, parts)).toEqual(
        unwritten('main is protected'),
      );
    });

    it('may have written in a push without a response', async () => {
      const parts = await prepare();
      onPush = async () => {
        // Curl repeats the request once, on a new connection.
        onPush = async () => {
          onPush = async () => {};
          throw new Error('The connection breaks');
        };
        await rm(join(remote.server.repositories.root, '.hooks/pre-receive'));
        await remote.commit('Faster', { 'other.txt': 'other' });
        await protect();
        throw new Error('The connection breaks');
      };
      const filesUsedSince = async () => [];
      await expect(
        runStep('git-push', {}, { ...parts, filesUsedSince }),
      ).rejects.toMatchObject(rejection);
    });
  });

  it('stop immediately when aborted', async () => {
    const parts = await prepare();
    const abort = new AbortController();
    let arrived = () => {};
    const reached = new Promise<void>(resolve => (arrived = resolve));
    let release = () => {};
    onPush = async () => {
      arrived();
      await new Promise<void>(resolve => (release = resolve));
    };
    const pushed = runStep('git-push', {}, { ...parts, signal: abort.signal });
    await reached;
    abort.abort(new Error('Aborted by Ada'));
    await expect(pushed).rejects.toThrow('Aborted by Ada');
    release();
  });
});
