import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { TestServer } from '@promotions/testkit/net';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { runCli } from '../__testUtils__/runCli';
import { LOCATION } from '../generate/administration/entities';
import {
  CHART,
  forEach,
  overlays,
  textsOf,
} from './__testUtils__/repositories';

const CATALOG = `# The shop.
apiVersion: backstage.io/v1alpha1
kind: Component
metadata:
    name: shop
    namespace: retail
spec: {type: service}
`;

describe('init', () => {
  let remote: Remote;
  let registry: TestServer;
  let image: string;
  let cwd: string;

  beforeAll(async () => {
    // A registry without images: the test creates its versions through the API.
    registry = await TestServer.start(() => ({ status: 404 }));
    image = `${new URL(registry.url).host}/acme/shop`;
    remote = await Remote.start(
      {},
      textsOf({
        ...overlays(['dev', 'prod'], 'shop/', image),
        ...CHART,
        'chart/values.yaml': {
          image: { repository: `${image}-search`, tag: '' },
        },
        ...forEach(['dev', 'prod'], name => ({
          [`chart/values-${name}.yaml`]: { replicas: 2 },
        })),
      }),
    );
    await remote.git(
      'remote',
      'add',
      'origin',
      remote.url.replace('//', '//ada:secret@'),
    );
  });
  afterAll(() => Promise.all([remote.stop(), registry.stop()]));
  beforeEach(async () => {
    cwd = await mkdtemp(join(tmpdir(), 'init-'));
  });
  afterEach(() => rm(cwd, { recursive: true }));

  const init = (subject: string, ...options: string[]) =>
    runCli(['init', subject, remote.cloneDir, ...options], { cwd });
  const read = (file: string) => readFile(join(cwd, file), 'utf8');

  it('writes pipelines that promote to dev, and protect production', async () => {
    const first = await init('shop', '--approvers', 'leads');
    const configuration = 'app-config.promotions.yaml';
    const second = await init(
      `${image}-search`,
      '-o',
      'search',
      '--merge-into',
      configuration,
    );
    expect([first.code, second.code]).toEqual([0, 0]);
    expect(first.stdout).toMatch(
      /dev: 1\.0\.0 in shop\/overlays\/dev[^]*Check these guesses[^]*Next steps/,
    );
    expect(parse(await read('catalog-info.yaml')).metadata).toEqual({
      name: 'shop',
      annotations: { 'promotions/pipeline-ref': 'dir:.' },
    });
    expect(await read(configuration)).not.toContain('secret@');

    const backend = await startBackend({
      features: [gitModule, ociModule],
      config: parse(await read(configuration)),
      documents: {
        shop: await read('promotions.yaml'),
        'shop-search': await read('search/promotions.yaml'),
      },
    });
    try {
      const client = backend.as('ada');
      for (const [name, repository, file] of [
        ['shop', image, 'shop/overlays/dev/kustomization.yaml'],
        ['shop-search', `${image}-search`, 'chart/values-dev.yaml'],
      ]) {
        const { id: freight } = await client.createFreight(name, {
          artifacts: [{ kind: 'image', repository, tag: '1.1.0' }],
        });
        const { promotion } = await client.createPromotion(name, {
          stage: 'dev',
          freight,
        });
        await until(
          async () => (await client.getPromotion(promotion!.id)).finishedAt,
        );
        expect(await remote.file(file)).toMatch(/ag: 1\.1\.0/);

        const { decision } = await client.createPromotion(name, {
          stage: 'prod',
          freight,
          dryRun: true,
        });
        expect(decision.requirements).toContainEqual(
          expect.objectContaining({
            kind: 'approval',
            who: ['group:default/leads'],
          }),
        );
      }
    } finally {
      await backend.stop();
    }
  });

  it('adds the annotation to a catalog file, and changes no other line', async () => {
    await writeFile(join(cwd, 'shop.yaml'), CATALOG);
    const { stdout } = await init('shop', '--catalog', 'shop.yaml', '--json');
    expect(JSON.parse(stdout).entityRef).toBe('component:retail/shop');
    const annotated = CATALOG.replace(
      '    name:',
      '    annotations:\n      promotions/pipeline-ref: dir:.\n    name:',
    );
    expect(await read('shop.yaml')).toBe(annotated);

    expect(await init('shop', '--catalog', 'shop.yaml')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('promotions.yaml already exists'),
    });
    await init('shop', '--catalog', 'shop.yaml', '--force');
    expect(await read('shop.yaml')).toBe(annotated);
  });

  it("keeps another component's document in the same folder", async () => {
    const search = CATALOG.replace('name: shop', 'name: shop-search');
    await writeFile(join(cwd, 'catalog-info.yaml'), `${CATALOG}---\n${search}`);
    await init('shop');
    await init('shop-search', '--force');

    expect(parse(await read('promotions.yaml')).metadata.name).toBe('shop');
    expect(await readdir(cwd)).toContain('shop-search.promotions.yaml');
    expect(await read('catalog-info.yaml')).toContain(
      'dir:./shop-search.promotions.yaml',
    );
  });

  describe('with existing configuration', () => {
    const FILE = 'app-config.promotions.yaml';
    const write = (promotions: object) =>
      writeFile(join(cwd, FILE), stringify({ promotions }));
    const configured = async () => parse(await read(FILE)).promotions;

    it('replaces only its own grant and policy, and keeps credentials', async () => {
      await write({
        grants: [{ name: 'blog' }],
        policies: [{ name: 'other' }],
      });
      await init('shop');
      const edited = await configured();
      edited.grants[1].repositories[0].credentials = { password: '${TOKEN}' };
      const grants = structuredClone(edited.grants);
      edited.grants[1].repositories.push({ url: 'https://example.com/old' });
      await write(edited);
      await init('shop', '--force', '--approvers', 'a,user:b');

      expect((await configured()).grants).toEqual(grants);
      expect((await configured()).policies).toEqual([
        { name: 'other' },
        {
          name: 'production-approval',
          environments: ['production'],
          gates: [
            {
              name: 'approval',
              approval: { from: ['group:default/a', 'user:default/b'] },
            },
          ],
        },
        {
          name: 'production-upstream',
          environments: ['production'],
          gates: [{ name: 'upstream-failures', noUpstreamFailure: true }],
        },
      ]);
    });

    it('narrows the grant of an earlier release, and keeps its location', async () => {
      const entities = {
        kind: 'Component',
        'metadata.namespace': 'default',
        'metadata.name': 'shop',
      };
      await write({
        grants: [
          { name: 'shop', entities, repositories: [{ url: remote.url }] },
        ],
      });
      await init(
        'shop',
        '--force',
        '--location',
        'https://github.com/a/shop.git',
      );
      await init('shop', '--force');

      const [grant, ...others] = (await configured()).grants;
      expect(others).toEqual([]);
      expect(grant.entities).toEqual({
        ...entities,
        [LOCATION]: { $hasPrefix: 'url:https://github.com/a/shop/' },
      });
      expect(grant.repositories[0].paths).toEqual([
        'shop/overlays/dev/kustomization.yaml',
        'shop/overlays/prod/kustomization.yaml',
      ]);
    });

    it("binds the grant to the disk if the app's locations list the component", async () => {
      const locations = [{ type: 'file', target: '../../shop.yaml' }];
      await writeFile(join(cwd, 'shop.yaml'), CATALOG);
      await writeFile(
        join(cwd, 'app-config.yaml'),
        stringify({ catalog: { locations } }),
      );
      await write({});
      await init('shop');

      expect((await configured()).grants[0].entities).toMatchObject({
        'metadata.namespace': 'retail',
        [LOCATION]: { $hasPrefix: 'file:' },
      });
    });

    it('adds production after the environments that own the same files', async () => {
      const owns = { repositories: [{ url: remote.url }] };
      await write({ environments: [{ name: 'shared', owns }] });
      await init('shop');

      expect((await configured()).environments).toMatchObject([
        { name: 'pre-production' },
        { name: 'shared' },
        { name: 'production' },
      ]);
    });

    it('adds the earlier stages to the environment of another component', async () => {
      const entry = (path: string) => ({ url: remote.url, paths: [path] });
      const owns = { repositories: [entry('blog/dev')] };
      await write({ environments: [{ name: 'pre-production', owns }] });
      await init('shop');
      await init('shop', '--force');

      expect((await configured()).environments).toEqual([
        {
          name: 'pre-production',
          owns: {
            repositories: [entry('blog/dev'), entry('shop/overlays/dev')],
          },
        },
        expect.objectContaining({ name: 'production' }),
      ]);
    });

    it('does not move the earlier stages into a stricter pre-production', async () => {
      const environments = [{ name: 'dev' }, { name: 'pre-production' }];
      await write({ environments });
      await init('shop');

      expect((await configured()).environments).toEqual([
        expect.objectContaining({ name: 'non-production' }),
        ...environments,
        expect.objectContaining({ name: 'production' }),
      ]);
    });

    it.each([
      [[], []],
      [['stale'], ['--force']],
    ])(
      'keeps one read-only entry if its grant has the paths %j',
      async (paths, options) => {
        await write({});
        await init('shop');
        const edited = await configured();
        edited.grants[0].repositories[1].paths = paths;
        await write(edited);
        await rm(join(cwd, 'promotions.yaml'));
        await init('shop', ...options);

        const { grants } = await configured();
        expect(grants).toHaveLength(1);
        expect(grants[0].repositories[1].paths ?? []).toEqual([]);
      },
    );

    it('uses the production environment and its approval', async () => {
      const gates = [{ name: 'release', approval: { count: 2 } }];
      const policies = [{ name: 'release', environments: ['prod'], gates }];
      await write({ environments: [{ name: 'prod' }], policies });
      const { stdout } = await init('shop', '--force', '--approvers', 'a');

      expect(stdout).toContain('The policy release already names');
      expect(await configured()).toMatchObject({
        environments: [
          { name: 'pre-production' },
          { name: 'prod', owns: { repositories: [{}] } },
        ],
        policies: [...policies, { name: 'prod-upstream' }],
      });
    });
  });

  it('changes production through a pull request instead of an approval', async () => {
    const { stdout } = await init('shop', '--pull-request');
    expect(stdout).toContain('an edit of the pipeline can remove it');
    expect(
      parse(await read('promotions.yaml')).spec.stages[1].promotion.strategy,
    ).toBe('pull-request');
    expect(
      parse(await read('app-config.promotions.yaml')).promotions.policies,
    ).toMatchObject([{ name: 'production-upstream' }]);
  });

  it.each([
    [['other'], 'No version of other found'],
    [['two words'], 'is not the name of a component'],
    [['shop', '--approvers', 'two words'], 'must be a group or user'],
    [['shop', '--stage', 'dev'], 'such as dev=overlays/dev'],
    [['shop', '--catalog', 'none.yaml'], 'none.yaml does not exist'],
    [['shop', '--repository', '/srv/git'], 'Set --repository to its HTTPS URL'],
  ])('writes nothing for %j', async ([subject, ...options], message) => {
    expect(await init(subject, ...options)).toMatchObject({
      code: 2,
      stderr: expect.stringContaining(message),
    });
    expect(await readdir(cwd)).toEqual([]);
  });

  it('refuses a folder that is not a checkout', async () => {
    const { stderr } = await runCli(['init', 'shop'], { cwd });
    expect(stderr).toContain('is not a git checkout');
  });
});
