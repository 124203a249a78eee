import { GitServer, Repositories } from '@promotions/testkit/git';
import { parsePipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import {
  components,
  deployed,
  deployRepository,
  findComponent,
  versionFile,
} from '../components';
import { changeDocument } from '../releases/document';
import { release } from '../releases/release';
import { seed } from './seed';

const kind = { schema: z.looseObject({}) };
const step = { schema: { config: z.looseObject({}) } };

function check(text: string) {
  return parsePipelineDocument(text, {
    steps: new Map(
      [
        'git-clone',
        'yaml-update',
        'kustomize-set-image',
        'argocd-sync',
        'git-commit',
        'git-push',
        'git-open-pr',
        'git-wait-for-pr',
        'http',
      ].map(uses => [uses, step]),
    ),
    conditionSources: new Map([['http', kind]]),
    freightSources: new Map([
      ['git', kind],
      ['image', kind],
    ]),
  });
}

const documented = components.filter(({ isTemplated }) => !isTemplated);

describe('the demo repositories', () => {
  let dir: string;
  let root: string;
  let server: GitServer;

  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), 'seed-'));
    root = join(dir, 'git');
    await seed(new Repositories(root), { git: 1111, cluster: 2222 });
    server = new GitServer({ root });
    await server.start();
  });

  afterAll(async () => {
    await server.stop();
    await rm(dir, { recursive: true, force: true, maxRetries: 5 });
  });

  async function raw(repository: string, path: string): Promise<string> {
    const response = await fetch(
      `${server.baseUrl}/raw/${repository}/main/${path}`,
    );
    expect(response.status).toBe(200);
    return response.text();
  }

  const documentOf = (name: string) =>
    raw(name, name === 'search' ? 'deploy/promotions.yaml' : 'promotions.yaml');

  it.each(deployed.filter(({ isTemplated }) => !isTemplated))(
    'contain a valid document for $name',
    async component => {
      const { name, targets } = component;
      const text = await documentOf(name);
      const parsed = check(text);
      expect(parsed.errors).toBeUndefined();
      const { pipelines = [] } = parsed;
      expect(
        pipelines.flatMap(({ stages }) =>
          stages.flatMap(stage =>
            stage.targets.map(target => ({
              stage: stage.name,
              target: target.name,
            })),
          ),
        ),
      ).toEqual(targets.map(({ stage, name: target }) => ({ stage, target })));
      for (const target of targets) {
        const path = versionFile(component, target);
        expect(await raw(deployRepository(component), path)).not.toMatch(
          /\d\.\d/,
        );
      }
      expect(text).not.toMatch(/:(7008|7009)/);
    },
  );

  it('contain one intentionally invalid document', async () => {
    const parsed = check(await documentOf('newsletter'));
    expect(parsed.errors).toHaveLength(4);
  });

  it.each(documented)(
    'contain the catalog entity of $name',
    async ({ name, entityRef }) => {
      const entity = parse(await raw(name, 'catalog-info.yaml'));
      expect(
        `${entity.kind.toLowerCase()}:default/${entity.metadata.name}`,
      ).toBe(entityRef);
      expect(entity.metadata.annotations['promotions/pipeline-ref']).toMatch(
        /^(dir:\.|url:http:\/\/localhost:1111\/raw\/)/,
      );
    },
  );

  it('allow a document to be broken and fixed', async () => {
    const podinfo = findComponent('podinfo');
    const good = await documentOf('podinfo');
    await changeDocument(server.baseUrl, podinfo, 'break');
    const parsed = check(await documentOf('podinfo'));
    expect(parsed.errors?.map(({ path }) => path)).toEqual([
      'spec.stages[3].colour',
      'spec.stages[3].freight[0].sources.stages[0]',
    ]);
    expect(await changeDocument(server.baseUrl, podinfo, 'break')).toBe(
      undefined,
    );
    await changeDocument(server.baseUrl, podinfo, 'fix');
    expect(await documentOf('podinfo')).toBe(good);
  });

  it('explain that a templated component has no document to break', async () => {
    await expect(
      changeDocument(server.baseUrl, findComponent('cart'), 'break'),
    ).rejects.toThrow('cart has no pipeline document');
  });

  it('accept concurrent releases', async () => {
    const ledger = components.find(({ name }) => name === 'ledger')!;
    // All choose the same author and change, so their commits may be the same.
    const random = jest.spyOn(Math, 'random').mockReturnValue(0);
    const released = await Promise.all(
      [1, 2, 3].map(() => release(server.baseUrl, ledger)),
    ).finally(() => random.mockRestore());
    expect(released.map(({ version }) => version).sort()).toEqual([
      '1.0.1',
      '1.0.2',
      '1.0.3',
    ]);
    expect(await raw('ledger', 'src/version.txt')).toBe('1.0.3\n');
  });

  it('survive a restart, and are updated when the ports change', async () => {
    const before = await server.repositories.resolve('ledger', 'main');
    await seed(new Repositories(root), { git: 1111, cluster: 2222 });
    expect(await server.repositories.resolve('ledger', 'main')).toBe(before);

    await seed(new Repositories(root), { git: 2222, cluster: 1111 });
    const text = await documentOf('ledger');
    expect(text).toContain('http://127.0.0.1:2222/git/ledger.git');
    expect(text).toContain('http://localhost:1111/health/ledger/');
    expect(await raw('orders-deploy', 'base/deployment.yaml')).toContain(
      'image: localhost:2222/images/orders',
    );
    expect(await raw('ledger', 'src/version.txt')).toBe('1.0.3\n');
  });
});
