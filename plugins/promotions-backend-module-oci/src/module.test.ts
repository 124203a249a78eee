import { Board } from '@promotions/backstage-plugin-promotions-common';
import { git } from '@promotions/testkit/git';
import { createHmac } from 'node:crypto';
import { createWorld, SECRET, until } from './__testUtils__/World';

jest.setTimeout(120_000);
const world = createWorld();

async function commit(repository: string, subject: string, at: string) {
  await world.git.repositories.create(repository);
  world.directory.addContent({
    [repository]: { 'values.yaml': `tag: ''\ndigest: ''\n` },
  });
  const run = (...args: string[]) =>
    git(['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', ...args], {
      cwd: world.directory.resolve(repository),
      env: { GIT_COMMITTER_DATE: at },
    });
  await run('init');
  await run('add', '.');
  await run('commit', '--allow-empty', '-m', subject);
  await run('push', world.git.cloneUrl(repository), 'HEAD:refs/heads/main');
  return (await run('rev-parse', 'HEAD')).trim();
}

it('the example of the manual: a push becomes a version with its commits and a lead time', async () => {
  const { items } = await world.call(
    '/pipelines?entityRef=component:default/shop',
  );
  const pipeline = `/pipelines/${items[0].id}`;
  async function push(tag: string, revision: string) {
    const { digest } = await world.repository('acme/shop').image(tag, {
      labels: {
        'org.opencontainers.image.source': world.git.cloneUrl('shop'),
        'org.opencontainers.image.revision': revision,
      },
    });
    return until(async () => {
      const {
        freight: [newest],
      }: Board = await world.call(`${pipeline}/board`);
      return (
        JSON.stringify(newest ?? '').includes(digest) && { ...newest, digest }
      );
    });
  }
  const at = '2020-01-01T00:00:00.000Z';
  await commit('deploy', 'Begin', at);
  const first = await push('1.0.0', await commit('shop', 'Begin', at));
  expect(first.artifacts).toMatchObject([
    { kind: 'image', name: 'shop', tag: '1.0.0' },
    {
      kind: 'commit',
      name: 'shop',
      subject: 'Begin',
      author: 'Ada',
      createdAt: at,
    },
  ]);

  await world.call(`${pipeline}/promotions`, {
    stage: 'prod',
    freight: first.id,
  });
  const leadTimeMs = await until(
    async () =>
      (
        await world.call('/fleet/deployments?final=true')
      ).items[0]?.leadTimeMs,
  );
  expect(leadTimeMs).toBeGreaterThanOrEqual(
    Date.parse(first.createdAt) - Date.parse(at),
  );
  const values = await fetch(
    `${world.git.baseUrl}/raw/deploy/main/values.yaml`,
  );
  expect(await values.text()).toContain(first.digest);

  await commit('shop', 'Add a basket', at);
  const second = await push('1.1.0', await commit('shop', 'Empty it', at));
  const { repositories } = await until(async () => {
    const changes = await world.call(
      `${pipeline}/changes?stage=prod&freight=${second.id}`,
    );
    return !changes.unfinished && changes;
  });
  expect(repositories[1].commits).toMatchObject([
    { subject: 'Empty it' },
    { subject: 'Add a basket' },
  ]);

  const moved = await push('1.1.0', 'a'.repeat(40));
  expect(moved.id).not.toBe(second.id);
  const timeline = JSON.stringify(await world.call(`${pipeline}/timeline`));
  expect(timeline).toContain('The tag 1.1.0 was moved');
  expect(timeline).toContain('The commit aaaaaaaa could not be read');
});

describe('a webhook', () => {
  const body = '{ "repository": "acme/other" }';
  const signed = (text: string) =>
    createHmac('sha256', SECRET).update(text).digest('hex');
  const send = async (headers: object, query = '', sent = body) =>
    (
      await fetch(`${world.api}/registries/webhook${query}`, {
        method: 'POST',
        headers: { 'content-type': 'application/json', ...headers },
        body: sent,
      })
    ).status;

  it.each([
    [{ authorization: SECRET }, '', 200],
    [{ authorization: `Basic ${btoa(`any:${SECRET}`)}` }, '', 200],
    [{ 'x-hub-signature-256': `sha256=${signed(body)}` }, '', 200],
    [{ 'x-jfrog-event-auth': signed(body) }, '', 200],
    [{ 'x-jfrog-event-auth': SECRET }, '', 200],
    [{ authorization: 'Bearer of-google' }, `?token=${SECRET}`, 200],
    [{}, '', 401],
    [{ authorization: 'Bearer wrong' }, '?token[a]=b', 401],
    [{ 'x-hub-signature-256': `sha256=${signed('{}')}` }, '', 401],
  ])('with %j%s gets %d', async (headers, query, status) => {
    expect(await send(headers, query)).toBe(status);
  });

  it('has to be JSON', async () => {
    expect(await send({ authorization: SECRET }, '', 'payload=1')).toBe(400);
  });
});
