import { until } from '@promotions/testkit/engine';
import { ImageRepository } from '@promotions/testkit/registry';
import { stringify } from 'yaml';
import { useCompany } from '../guards/lib/Company';
import { Yaml } from '../guards/lib/setUps';
import { overlayPath } from '../guards/lib/teams';

const company = useCompany({
  setUp: 'recipe',
  configure({ grants }, self) {
    const url = `http://${self.imageOf('moved/orders')}`;
    grants.forEach((grant: Yaml) => grant.repositories.push({ url }));
  },
});

const client = () => company.backend.as('rita');
const idOf = async (name: string) => (await company.pipeline(name)).id;
const dev = async (name: string) =>
  (await client().getBoard(await idOf(name))).stages[0];
const overlay = async (name: string) => {
  const { repo, server } = company.github;
  const head = (await repo.head('main'))!;
  const file = await server.repositories.file(
    'deploy',
    head,
    overlayPath(name, 'dev'),
  );
  return String(file!.content);
};

/** Has the same digest in every repository. */
function push(path: string, tag: string) {
  const [host] = company.imageOf(path).split('/');
  const created = `2026-01-0${tag.split('.')[1]}T00:00:00Z`;
  return new ImageRepository(`http://${host}/v2/${path}`).image(tag, {
    created,
  });
}

async function release(name: string, tag: string) {
  const { digest } = await push(name, tag);
  const id = await idOf(name);
  await company.backend.serviceClient.createFreight(id, {
    artifacts: [
      { kind: 'image', repository: company.imageOf(name), tag, digest },
    ],
  });
  expect(await company.promote(name, 'dev', tag)).toMatchObject({
    phase: 'Succeeded',
  });
}

function commitBase(
  name: string,
  image: string,
  files: Record<string, string>,
) {
  const containers = [{ name, image }];
  const deployment = {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name },
    spec: { template: { spec: { containers } } },
  };
  const base = { [`${name}/base/deployment.yaml`]: stringify(deployment) };
  return company.github.repo.commit({ ...base, ...files });
}

it('an image that moves to another registry stays the same version', async () => {
  const id = await idOf('orders');
  const [from, to] = ['orders', 'moved/orders'].map(it => company.imageOf(it));
  await release('orders', '1.1.0');
  await release('orders', '1.2.0');
  await company.declare('orders');
  await push('moved/orders', '1.1.0');
  await push('moved/orders', '1.2.0');
  const versions = async () =>
    (await client().listFreight(id)).items.map(it => it.id);
  const before = { versions: await versions(), stage: await dev('orders') };
  const expectNoChange = async () => {
    await company.backend.runTask('poll-desired-state');
    const { serving, findings, holds } = before.stage;
    expect(await dev('orders')).toMatchObject({
      serving: { freight: serving!.freight },
      holds,
      findings: [
        { kind: findings![0].kind },
        ...findings!.slice(1).map(() => ({})),
      ],
    });
    expect(await versions()).toEqual(before.versions);
  };

  await commitBase('orders', to, {
    [overlayPath('orders', 'dev')]: (await overlay('orders')).replaceAll(
      from,
      to,
    ),
  });
  await expectNoChange();

  await company.declare('orders', spec => (spec.image = `http://${to}`));
  await until(async () => {
    const { artifacts } = await client().getFreight(id, '1.1.0');
    return JSON.stringify(artifacts).includes(to);
  });
  await expectNoChange();

  expect(await company.promote('orders', 'dev', '1.1.0')).toMatchObject({
    phase: 'Succeeded',
    rollback: expect.anything(),
  });
  expect(await overlay('orders')).toContain('1.1.0');
  expect(await overlay('orders')).not.toContain(from);
  await company.backend.runTask('poll-desired-state');
  const { items } = await client().listTimeline(id, { limit: 100 });
  expect(items.map(it => it.kind)).not.toContain('stage.changedOutside');
});

it('the first release of an overlay that inherits its tag can be rolled back', async () => {
  await commitBase('payments', `${company.imageOf('payments')}:0.9.0`, {
    [overlayPath('payments', 'dev')]: 'resources: [../base]\n',
  });
  await release('payments', '1.1.0');

  const { freight } = await until(async () => (await dev('payments')).rollback);
  expect(await company.promote('payments', 'dev', freight)).toMatchObject({
    phase: 'Succeeded',
  });
  expect(await overlay('payments')).toMatch(/newTag: .?0\.9\.0/);
});
