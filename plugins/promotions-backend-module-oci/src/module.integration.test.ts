import { Board } from '@promotions/backstage-plugin-promotions-common';
import { until } from '@promotions/testkit/engine';
import { git } from '@promotions/testkit/git';
import { createRegistryFixture } from './__testUtils__/RegistryFixture';

const fixture = createRegistryFixture();

async function commit(repository: string, subject: string, at: string) {
  await fixture.git.repositories.create(repository);
  fixture.directory.addContent({
    [repository]: { 'values.yaml': `tag: ''\ndigest: ''\n` },
  });
  const run = (...args: string[]) =>
    git(['-c', 'user.name=Ada', '-c', 'user.email=ada@example.com', ...args], {
      cwd: fixture.directory.resolve(repository),
      env: { GIT_COMMITTER_DATE: at },
    });
  await run('init');
  await run('add', '.');
  await run('commit', '--allow-empty', '-m', subject);
  await run('push', fixture.git.cloneUrl(repository), 'HEAD:refs/heads/main');
  return (await run('rev-parse', 'HEAD')).trim();
}

it("the manual's example: a push becomes a version with its commits and a lead time", async () => {
  const { items } = await fixture.call(
    '/pipelines?entityRef=component:default/shop',
  );
  const pipeline = `/pipelines/${items[0].id}`;
  async function push(tag: string, revision: string) {
    const { digest } = await fixture.repository('acme/shop').image(tag, {
      labels: {
        'org.opencontainers.image.source': fixture.git.cloneUrl('shop'),
        'org.opencontainers.image.revision': revision,
      },
    });
    return until(async () => {
      const {
        freight: [newest],
      }: Board = await fixture.call(`${pipeline}/board`);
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

  await fixture.call(`${pipeline}/promotions`, {
    stage: 'prod',
    freight: first.id,
  });
  const leadTimeMs = await until(
    async () =>
      (await fixture.call('/fleet/deployments?final=true')).items[0]
        ?.leadTimeMs,
  );
  expect(leadTimeMs).toBeGreaterThanOrEqual(
    Date.parse(first.createdAt) - Date.parse(at),
  );
  const values = await fetch(
    `${fixture.git.baseUrl}/raw/deploy/main/values.yaml`,
  );
  expect(await values.text()).toContain(first.digest);

  await commit('shop', 'Add a basket', at);
  const second = await push('1.1.0', await commit('shop', 'Empty it', at));
  const { repositories } = await until(async () => {
    const changes = await fixture.call(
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
  const timeline = JSON.stringify(await fixture.call(`${pipeline}/timeline`));
  expect(timeline).toContain('Tag 1.1.0 moved');
  expect(timeline).toContain('Failed to read commit aaaaaaaa');
});

it("the manual's example deploys the digest of a tag that CI names", async () => {
  const { items } = await fixture.call(
    '/pipelines?entityRef=component:default/shop',
  );
  const pipeline = `/pipelines/${items[0].id}`;
  // The subscription's `constraint` excludes it, so only CI creates it.
  const { digest } = await fixture.repository('acme/shop').image('2.4.2');
  const repository = `${new URL(fixture.proxy.url).host}/acme/shop`;
  const { id } = await fixture.call(`${pipeline}/freight`, {
    artifacts: [{ kind: 'image', repository, tag: '2.4.2' }],
  });
  await fixture.call(`${pipeline}/promotions`, { stage: 'prod', freight: id });
  const values = await until(async () => {
    const url = `${fixture.git.baseUrl}/raw/deploy/main/values.yaml`;
    const text = await (await fetch(url)).text();
    return text.includes('2.4.2') && text;
  });
  expect(values).toContain(digest);
});
