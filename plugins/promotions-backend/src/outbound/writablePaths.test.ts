import { entity, outbounds, resolvingTo } from './__testUtils__/outbounds';

const url = 'https://git.example.com/acme/gitops.git';
const OWN = 'https://github.com/acme/podinfo';

type Change = { paths?: string[]; inherited?: boolean };

const grant = (name: string, repository: object, fields?: object) => ({
  name,
  repositories: [{ url, ...repository }],
  ...fields,
});

async function refusalOf(grants: object[], change: Change, repository = url) {
  const granted = await outbounds(grants, resolvingTo('93.184.216.34'))
    .outboundFor(entity)
    .repository(repository);
  return granted.refusal!({ branch: 'main', ...change });
}

describe('the paths of a grant', () => {
  const paths = ['./apps/{namespace}/{entity}/', 'clusters/*/{entity}.yaml'];
  const shared = [grant('shared', { paths })];

  it.each([
    ['apps/default/podinfo/dev/.env', true],
    ['clusters/eu/podinfo.yaml', true],
    ['apps/default/podinfo-api/dev.yaml', false],
    ['apps/default/Podinfo/dev.yaml', false],
    ['apps/other/podinfo/dev.yaml', false],
    ['apps/default', false],
    ['clusters/eu/west/podinfo.yaml', false],
  ])('cover %s: %s', async (path, isAllowed) => {
    const refusal = await refusalOf(shared, { paths: [path] });

    expect(refusal === undefined).toBe(isAllowed);
  });

  it('do not cover a longer name of a folder that they exclude', async () => {
    const grants = [grant('shared', { paths: ['apps/!(prod)*'] })];
    const refusal = (path: string) => refusalOf(grants, { paths: [path] });

    expect(await refusal('apps/dev/a.yaml')).toBeUndefined();
    expect(await refusal('apps/production/a.yaml')).toBeDefined();
  });

  it('name the first other file, the limit and the fix', async () => {
    const change = { paths: ['clusters/eu/podinfo.yaml', 'README.md'] };

    expect(await refusalOf(shared, change)).toBe(
      `The pipelines of component:default/podinfo may not change README.md in ${url}: they are limited to apps/default/podinfo and clusters/*/podinfo.yaml. If the pipeline document is right, ask an administrator to append \`{url: ${url}, paths: [README.md]}\` to \`repositories\` of "shared" in \`promotions.grants\`. It applies to every entity that the grant selects.`,
    );
  });

  it('suggest the placeholder, so that a shared grant opens no folder to other teams', async () => {
    expect(await refusalOf(shared, { paths: ['teams/podinfo/dev'] })).toContain(
      "paths: ['teams/{entity}/dev']",
    );
  });

  it('refuse a change of unknown files, but no tag of an existing commit', async () => {
    expect(await refusalOf(shared, {})).toBeDefined();
    expect(await refusalOf(shared, { inherited: true })).toBeUndefined();
  });

  it.each([{}, { paths: [] }])(
    'make a repository read-only if there are none: %j',
    async entry => {
      const grants = [grant('read', entry)];

      for (const change of [{ paths: [] }, { inherited: true }, {}]) {
        expect(await refusalOf(grants, change)).toContain('may only read it');
      }
    },
  );

  it.each([
    ['**', true],
    ['??', false],
  ])('cover unknown files with %s: %s', async (path, isAllowed) => {
    const refusal = await refusalOf([grant('all', { paths: [path] })], {});

    expect(refusal === undefined).toBe(isAllowed);
  });

  it('do not limit pushes to a registry', async () => {
    const grants = [grant('images', { paths: [], allowRegistryPush: true })];
    const granted = await outbounds(grants, resolvingTo('93.184.216.34'))
      .outboundFor(entity)
      .repository(url, { registryPush: true });

    expect(granted.refusal!({ branch: '1.0.0', paths: [] })).toBeUndefined();
  });

  it.each([
    ['adds its paths', { paths: ['docs'] }, {}, true],
    ['without paths adds nothing', {}, {}, false],
    ['for another repository adds nothing', { url: OWN }, {}, false],
    [
      'for other entities adds nothing',
      {},
      { entities: { kind: 'API' } },
      false,
    ],
    [
      'for an environment adds nothing elsewhere',
      {},
      { environments: ['live'] },
      false,
    ],
  ])('a second grant %s', async (_, repository, fields, isAllowed) => {
    const grants = [...shared, grant('second', repository, fields)];
    const refusal = await refusalOf(grants, { paths: ['docs/a.md'] });

    expect(refusal === undefined).toBe(isAllowed);
  });

  it("are needed in an entity's own repository too", async () => {
    const change = { paths: ['a'] };

    expect(await refusalOf([], change, OWN)).toContain(
      `add \`{url: ${OWN}, paths: [a]}\` to \`repositories\``,
    );
    expect(
      await refusalOf([grant('own', { url: OWN, ...change })], change, OWN),
    ).toBeUndefined();
  });

  it.each(['apps/{name}', '../a', '.', '', 'a//b'])('reject %j', path => {
    expect(() => outbounds([grant('bad', { paths: [path] })])).toThrow(
      /grants\[0\]\.repositories\[0\]\.paths\[0\]/,
    );
  });
});
