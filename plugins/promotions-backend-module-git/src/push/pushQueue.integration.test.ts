import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  createStepRunner,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as openpgp from 'openpgp';
import { z } from 'zod';
import gitModule from '..';
import { PushQueue } from './PushQueue';

jest.setTimeout(120_000);

const VERSION = '${{ freight.version }}';
const set = (path: string, key = 'image', value = VERSION) => ({
  uses: 'yaml-update',
  with: { path, set: { [key]: value } },
});

/** The steps of each stage between its clone and its commit. */
const EDITS: Record<string, object[]> = {
  first: [set('first.yaml')],
  a: [set('a.yaml')],
  b: [set('b.yaml')],
  'same-file': [set('a.yaml', 'other')],
  reader: [{ uses: 'copy', with: { from: 'first.yaml', to: 'copy.yaml' } }],
  quoter: [set('quoter.yaml', 'image', '${{ outputs.clone.commit }}')],
  undeclared: [{ uses: 'undeclared' }, set('undeclared.yaml')],
  refused: [set('refused.yaml')],
  alone: [set('alone.yaml')],
};

const documentFor = (url: string) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'app' },
    spec: {
      stages: Object.entries(EDITS).map(([name, edits]) => ({
        name,
        freight: [{ origin: 'default', sources: { direct: true } }],
        promotion: {
          steps: [
            { uses: 'git-clone', id: 'clone', with: { url } },
            ...edits,
            {
              uses: 'git-commit',
              id: 'commit',
              with: { message: `${name} ${VERSION}` },
            },
            { uses: 'git-commit', id: 'empty', with: { message: 'Nothing' } },
            { uses: 'git-push', id: 'push', with: { batch: name !== 'alone' } },
            ...(name === 'b'
              ? [{ uses: 'git-tag', with: { tag: `b-${VERSION}` } }]
              : []),
          ],
        },
      })),
    },
  });

const undeclaredModule = createBackendModule({
  pluginId: 'promotions',
  moduleId: 'undeclared',
  register: reg =>
    reg.registerInit({
      deps: { promotions: promotionsExtensionPoint },
      init: async ({ promotions }) =>
        promotions.addStepRunner(
          createStepRunner({
            uses: 'undeclared',
            description: 'May read any file',
            schema: { config: z.object({}) },
            buildsWorkDir: true,
            run: async () => ({ status: 'Succeeded' }),
          }),
        ),
    }),
});

const REFUSING_HOOK = `#!/bin/sh
read -r old new ref
case $ref in refs/tags/*) exit 0;; esac
git diff --quiet "$old" "$new" -- refused.yaml || { echo "refused.yaml is locked" >&2; exit 1; }
`;

describe('concurrent promotions to one branch', () => {
  let remote: BareRemote;
  let backend: RunningBackend;
  let pipeline: string;
  let versions = 0;
  let keys: { privateKey: openpgp.PrivateKey; publicKey: openpgp.PublicKey };
  let onPush: (moment: 'before' | 'after') => Promise<void> = async () => {};

  beforeAll(async () => {
    const files = Object.keys(EDITS).map(name => [
      `${name}.yaml`,
      'image: none\nother: none\n',
    ]);
    remote = await BareRemote.start(
      { onPush: moment => onPush(moment) },
      Object.fromEntries(files),
    );
    const hook = join(remote.server.repositories.root, '.hooks/pre-receive');
    await writeFile(hook, REFUSING_HOOK, { mode: 0o755 });
    keys = await openpgp.generateKey({
      userIDs: { name: 'Bot', email: 'bot@example.com' },
      date: new Date('2020-01-01'),
      format: 'object',
    });
    const repositories = [
      { url: remote.url, paths: ['**'], allowLoopback: true },
    ];
    backend = await startBackend({
      features: [gitModule, undeclaredModule],
      documents: { app: documentFor(remote.url) },
      config: {
        promotions: {
          grants: [{ name: 'deploy', repositories }],
          git: { signing: [{ key: keys.privateKey.armor() }] },
          limits: { promotions: 8, lease: '10m' },
        },
      },
    });
    pipeline = (await backend.pipeline()).id;
  });

  afterAll(async () => {
    await backend.stop();
    await remote.stop();
  });

  afterEach(() => jest.restoreAllMocks());

  /**
   * Holds the push of the stage `first` until the other stages wait for the
   * branch, in the given order.
   */
  async function promoteBehindFirst(
    stages: string[],
    meanwhile?: (ids: Record<string, string>) => Promise<unknown>,
  ) {
    const { client } = backend;
    const version = `1.0.${++versions}`;
    const { alias: freight } = await client.createFreight(pipeline, {
      artifacts: [{ kind: 'generic', name: 'app', version }],
    });
    const base = await remote.served('rev-parse', 'main');
    const pushesBefore = (await remote.server.pushes.read()).length;
    const wait = jest.spyOn(PushQueue.prototype, 'wait');
    let release = () => {};
    const held = new Promise<void>(resolve => (release = resolve));
    const first = { isHeld: false };
    onPush = () => {
      first.isHeld = true;
      return held;
    };
    const ids: Record<string, string> = {};
    for (const stage of ['first', ...stages]) {
      const request = { stage, freight };
      const { promotion } = await client.createPromotion(pipeline, request);
      ids[stage] = promotion!.id;
      await until(
        async () =>
          first.isHeld &&
          wait.mock.calls.some(([{ context }]) => context.stage.name === stage),
      );
    }
    await meanwhile?.(ids);
    release();
    const results = Object.fromEntries(
      await Promise.all(
        Object.entries(ids).map(async ([stage, id]) => {
          await until(async () => !!(await client.getPromotion(id)).finishedAt);
          const { phase, message, steps } = await client.getPromotion(id);
          const step = (name: string) => steps.find(s => s.id === name)!;
          const clones = step('clone').attempts;
          return [stage, { phase, message, step, clones }] as const;
        }),
      ),
    );
    const log = await remote.served('log', '--format=%s', `${base}..main`);
    const pushes = (await remote.server.pushes.read())
      .slice(pushesBefore)
      .filter(({ ref }) => ref === 'refs/heads/main');
    const committed = log.split('\n').map(line => line.split(' ')[0]);
    return { version, results, pushes, committed: committed.sort() };
  }

  /** @throws Error unless the commit has a valid signature */
  async function verify(commit: string) {
    const text = `${await remote.served('cat-file', 'commit', commit)}\n`;
    const [header, signature] = /^gpgsig (.*\n(?: .*\n)+)/m.exec(text)!;
    await openpgp.verify({
      message: await openpgp.createMessage({
        binary: new TextEncoder().encode(text.replace(header, '')),
      }),
      signature: await openpgp.readSignature({
        armoredSignature: signature.replaceAll('\n ', '\n'),
      }),
      verificationKeys: keys.publicKey,
      expectSigned: true,
    });
  }

  it('share one push, with a signed commit each and without a rerun', async () => {
    const { version, results, pushes, committed } = await promoteBehindFirst([
      'a',
      'b',
    ]);
    expect(committed).toEqual(['a', 'b', 'first']);
    expect(pushes).toHaveLength(2);
    for (const stage of ['a', 'b']) {
      const { phase, step, clones } = results[stage];
      expect({ phase, clones }).toEqual({ phase: 'Succeeded', clones: 1 });
      const commit = String(step('push').output?.commit);
      expect(
        await remote.served('show', '--format=%s', '--name-only', commit),
      ).toBe(`${stage} ${version}\n\n${stage}.yaml`);
      await verify(commit);
      // Later steps see what a rerun would have produced.
      expect(step('commit').output?.commit).toBe(commit);
      expect(step('empty').output).toEqual({ commit, changed: false });
      expect(step('clone').output?.commit).toBe(
        await remote.served('rev-parse', `${commit}^`),
      );
    }
    expect(await remote.served('rev-parse', `b-${version}^{commit}`)).toBe(
      results.b.step('push').output?.commit,
    );
    await remote.served('fsck', '--strict');
  });

  it('rerun once if they depend on what changed', async () => {
    const rerun = ['same-file', 'reader', 'quoter', 'undeclared'];
    const { version, results, committed } = await promoteBehindFirst([
      'a',
      ...rerun,
    ]);
    expect(committed).toEqual(['a', 'first', ...rerun].sort());
    expect(results.reader.clones).toBe(2);
    expect(results.quoter.clones).toBe(2);
    expect(results.undeclared.clones).toBe(2);
    expect(results.a.clones + results['same-file'].clones).toBe(3);
    expect(await remote.file('a.yaml')).toBe(
      `image: ${version}\nother: ${version}`,
    );
    expect(await remote.file('copy.yaml')).toContain(version);
    expect(await remote.file('quoter.yaml')).toContain(
      await remote.served(
        'rev-parse',
        `${results.quoter.step('push').output?.commit}^`,
      ),
    );
  });

  it('succeed although the server refuses one commit of their batch', async () => {
    const { results, committed } = await promoteBehindFirst(['a', 'refused']);
    expect(committed).toEqual(['a', 'first']);
    expect(results.a.phase).toBe('Succeeded');
    expect(results.refused.message).toContain('refused.yaml is locked');
  });

  it('leave out one that was aborted, and one that opts out', async () => {
    const { results, committed, pushes } = await promoteBehindFirst(
      ['a', 'alone', 'b'],
      async ({ b }) => {
        await backend.client.abortPromotion(b);
        await until(
          async () => (await backend.client.getPromotion(b)).finishedAt,
        );
      },
    );
    expect(results.b.phase).toBe('Aborted');
    expect(committed).toEqual(['a', 'alone', 'first']);
    expect(pushes).toHaveLength(3);
  });

  // Only `b` uses its clone after the push.
  it.each([
    ['a', 'b'],
    ['b', 'a'],
  ])(
    'do not push again if the response to the batch of %s and %s was lost',
    async (leader, follower) => {
      const { results, committed, pushes } = await promoteBehindFirst(
        [leader, follower],
        async () => {
          let responses = 0;
          onPush = async moment => {
            if (moment === 'after' && ++responses === 2) {
              throw new Error('The connection breaks');
            }
          };
        },
      );
      expect(committed).toEqual(['a', 'b', 'first']);
      expect(pushes).toHaveLength(2);
      for (const { phase, step } of Object.values(results)) {
        expect(phase).toBe('Succeeded');
        expect(step('commit').output?.commit).toBe(step('push').output?.commit);
        expect(step('empty').output?.commit).toBe(step('push').output?.commit);
      }
    },
  );
});
