import { createSqlite } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import {
  startOnBranch,
  values,
  valuesStage,
} from '../__testUtils__/SharedBranch';

let remote: BareRemote;
let knex: ReturnType<Awaited<ReturnType<typeof createSqlite>>['connect']>;
let running: Awaited<ReturnType<typeof startOnBranch>>;
/** The number of unanswered requests, while git hangs. */
let hanging: number | undefined;

async function start() {
  const subscriptions = [{ git: { url: remote.url } }];
  running = await startOnBranch(remote, {
    database: { getClient: async () => knex },
    pipelines: {
      shop: [valuesStage(remote.url, 'dev', { targets: [{ name: 'eu' }] })],
      source: [{ name: 'dev' }],
    },
    origins: { source: [{ name: 'app', subscriptions }] },
    limits: { drain: '1s' },
  });
  return running.pipeline('shop');
}

beforeEach(async () => {
  hanging = undefined;
  remote = await BareRemote.start(
    { forge: async () => hanging !== undefined && ++hanging > 0 },
    { 'shop/dev.yaml': values('1.0.0') },
  );
  knex = (await createSqlite(true)).connect();
});

afterEach(async () => {
  await running.backend.stop();
  await knex.destroy();
  await remote.stop();
});

it('resolves a commit that is reported before the git host has it', async () => {
  const shop = await start();
  const freight = await shop.release('2.0.0');
  await shop.promote('dev', freight);
  const file = join(remote.dir, 'commit');
  const person = 'Dev <dev@example.com> 1700000000 +0000';
  const header = [
    `tree ${await remote.served('rev-parse', 'main^{tree}')}`,
    `parent ${await remote.served('rev-parse', 'main')}`,
    `author ${person}`,
    `committer ${person}`,
  ];
  await writeFile(file, `${header.join('\n')}\n\nUnrelated\n`);
  const commit = await remote.served('hash-object', '-t', 'commit', file);

  await shop.send('dev', commit, 'Succeeded');
  const early = await shop.stageWhen('dev', it => it.targets[0].state);
  expect(early.targets[0].state).toMatchObject({ drift: false });
  expect((await shop.status(freight)).verifiedIn).toEqual({});

  await remote.served('hash-object', '-w', '-t', 'commit', file);
  await remote.served('update-ref', 'refs/heads/main', commit);

  await until(async () => (await shop.status(freight)).verifiedIn.dev);
  const { items } = await shop.client.listTimeline(shop.id, { limit: 100 });
  expect(items.map(it => it.kind)).not.toContain('target.drifted');
});

it('stops quickly while git hangs, and leaves the report to the next start', async () => {
  const shop = await start();
  const freight = await shop.release('2.0.0');
  await shop.promote('dev', freight);
  const commit = await remote.commit('Unrelated', { 'README.md': 'New' });
  hanging = 0;
  // The poll of the origin hangs too.
  await until(() => hanging! > 0);
  await shop.send('dev', commit, 'Failed');

  const stoppingAt = Date.now();
  await running.backend.stop();
  expect(Date.now() - stoppingAt).toBeLessThan(15_000);

  hanging = undefined;
  await start().then(({ stageWhen }) =>
    stageWhen(
      'dev',
      ({ targets: [{ state }] }) =>
        state?.phase === 'Failed' && state.freight === freight,
    ),
  );
});
