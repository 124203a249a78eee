import {
  createDiscoveryTrigger,
  discoveringDocument,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { BareRemote } from '@promotions/testkit/git';
import gitModule from '..';

const trigger = createDiscoveryTrigger();
let remote: BareRemote;
let backend: RunningBackend;

const short = (commit: string) => commit.slice(0, 8);

beforeAll(async () => {
  remote = await BareRemote.start();
  const git = (name: string, config: object) => ({
    git: { url: remote.url, name, ...config },
  });
  const origins = {
    pushes: {
      subscriptions: [git('pushes', { branch: 'main', paths: ['src/'] })],
    },
    releases: { subscriptions: [git('releases', { tags: { pattern: 'v*' } })] },
    builds: {
      subscriptions: [
        git('builds', {
          tags: { regex: 'ci-[a-z]+-(\\d+)', extract: '$1', select: 'numeric' },
        }),
      ],
    },
    pairs: {
      subscriptions: ['api', 'web'].map(part =>
        git(`pairs_${part}`, { tags: { pattern: `${part}-*` } }),
      ),
      criteria:
        'freight.commits.pairs_api.tag.substring(4) == freight.commits.pairs_web.tag.substring(4)',
    },
  };
  for (const tag of [
    'v0.9.0',
    'v1.0.0',
    'api-1.0.0',
    'api-1.1.0',
    'web-1.0.0',
  ]) {
    await remote.tag(tag);
  }
  backend = await startBackend({
    features: [gitModule, trigger.module],
    documents: Object.fromEntries(
      Object.entries(origins).map(([name, origin]) => [
        name,
        discoveringDocument(name, origin),
      ]),
    ),
    config: {
      promotions: {
        discovery: { interval: '1h' },
        policies: [{ name: 'all', stages: ['dev'], autoPromotion: true }],
        grants: [
          {
            name: 'all',
            entities: { kind: 'Component' },
            repositories: [
              { url: remote.url, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  await remote?.stop();
});

it('withdraws a commit that a force push drops, until it returns', async () => {
  const poll = await trigger.open(backend.client, 'pushes');
  const good = await remote.commit('Good', { 'src/a': '1' });
  await poll(({ dev }) => dev === short(good));
  const docs = await remote.commit('Docs', { 'docs/a': '1' });
  const bad = await remote.commit('Bad', { 'src/a': '2' });
  expect(await poll(({ dev }) => dev === short(bad))).toMatchObject({
    suggested: short(bad),
    excluded: { [short(docs)]: 'No change to src/.' },
  });

  await remote.served('update-ref', 'refs/heads/main', good);
  const reason = `A force push removed commit ${short(bad)} from main.`;
  const { board, ...view } = await poll(({ withdrawn }) => withdrawn.length);
  expect(view).toMatchObject({
    withdrawn: [reason],
    dev: short(bad),
    suggested: short(good),
  });
  expect(board.stages[0].autoPromotion.message).toContain(
    'a policy never downgrades',
  );
  const { id } = board.pipeline;
  const freight = board.stages[0].current[0].freight;
  expect(
    (await backend.client.listTimeline(id, { freight })).items[0],
  ).toMatchObject({
    kind: 'freight.withdrawn',
    message: `${short(bad)} was removed at source. ${reason}`,
  });
  expect(
    JSON.stringify(
      await backend.client.getDecisions(id, { stage: 'prod', freight }),
    ),
  ).toContain(JSON.stringify([{ kind: 'withdrawn', message: reason }]));

  // The replacement has a lower position in the branch, and is followed anyway.
  const fix = await remote.commit('Fix', { 'src/a': '3' });
  await poll(({ dev }) => dev === short(fix));
  await remote.served('update-ref', 'refs/heads/main', bad);
  const back = await poll(({ withdrawn }) => withdrawn[0].includes(short(fix)));
  expect(back).toMatchObject({
    withdrawn: [expect.any(String)],
    excluded: { [short(docs)]: 'No change to src/.' },
  });
});

it('withdraws deleted and moved tags, and explains the others', async () => {
  const poll = await trigger.open(backend.client, 'releases');
  await remote.tag('v1.1.0-rc.1');
  const first = await poll(
    ({ dev, excluded }) => dev && excluded['v1.1.0-rc.1'],
  );
  expect(first.excluded).toMatchObject({
    'v0.9.0': expect.stringContaining('before the first poll'),
    'v1.1.0-rc.1': expect.stringContaining('Pre-releases are included only'),
    'api-1.0.0': expect.stringContaining('Not matched by the pattern'),
  });

  const commit = await remote.served('rev-parse', 'v1.0.0');
  await remote.served('tag', '-d', 'v1.0.0');
  expect(await poll(({ withdrawn }) => withdrawn.length)).toMatchObject({
    versions: ['v1.0.0', 'v0.9.0'],
    withdrawn: ['Tag v1.0.0 was deleted.'],
    // v0.9.0 would reach prod only through a downgrade of dev.
    suggested: undefined,
  });
  await remote.served('tag', 'v1.0.0', commit);
  await poll(
    ({ withdrawn, suggested }) =>
      withdrawn.length === 0 && suggested === 'v1.0.0',
  );

  await remote.commit('Rebuilt', { 'docs/b': '1' }, 'other');
  await remote.tag('v1.0.0', '--force');
  expect(await poll(({ withdrawn }) => withdrawn.length)).toMatchObject({
    versions: ['v1.0.0', 'v1.0.0', 'v0.9.0'],
    withdrawn: ['Tag v1.0.0 was moved to another commit.'],
  });
});

it('orders freight by the part that a regular expression extracts', async () => {
  const poll = await trigger.open(backend.client, 'builds');
  await remote.tag('ci-a-10');
  await poll(({ dev }) => dev === 'ci-a-10');
  await remote.commit('Later', { 'docs/c': '1' }, 'other');
  await remote.tag('ci-z-9');
  await remote.tag('ci-m-11');
  const { versions } = await poll(({ dev }) => dev === 'ci-m-11');
  expect(versions).toEqual(['ci-m-11', 'ci-a-10', 'ci-z-9']);
});

it('pairs tags by criteria, although one was ahead before the first poll', async () => {
  const poll = await trigger.open(backend.client, 'pairs');
  const first = await poll(
    ({ versions, board }) => versions.length && board.originNotes,
  );
  expect(first.versions).toEqual(['api-1.0.0']);
  expect(first.board.originNotes).toMatchObject([
    {
      waiting: true,
      message: expect.stringContaining(
        'pairs_api api-1.1.0 and pairs_web web-1.0.0',
      ),
    },
  ]);
  await remote.tag('web-1.1.0');
  const next = await poll(({ board }) => !board.originNotes);
  expect(next.versions).toEqual(['api-1.1.0', 'api-1.0.0']);
});
