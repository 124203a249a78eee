import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import helmModule from '@promotions/backstage-plugin-promotions-backend-module-helm';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { TestGithub } from '@promotions/testkit/github';

jest.setTimeout(120_000);

const pod = (name: string, image: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  containers: [{ name: app, image: "${image}" }]
`;

const SOURCE = {
  'base/kustomization.yaml': 'resources: [pod.yaml]\n',
  'base/pod.yaml': pod('first', 'shop'),
  'overlays/dev/kustomization.yaml': 'resources: [../../base]\n',
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'chart/templates/pod.yaml': pod(
    '"{{ .Release.Name }}"',
    'shop:{{ .Values.tag }}',
  ),
  'values/prod.yaml': 'tag: none\n',
};

const pipelineDocument = (repository: string, reviewed: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: dev
      promotion:
        strategy: render
        repository: ${repository}
        keep: [CODEOWNERS]
        kustomize:
          path: overlays/\${{ stage.name }}
          images: [{ name: shop, tag: '\${{ freight.version }}' }]
    - name: prod
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        strategy: render
        repository: ${repository}
        update: { path: values/prod.yaml, set: { tag: '\${{ freight.version }}' } }
        helm: { path: chart, valuesFiles: [values/prod.yaml] }
    - name: reviewed
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        strategy: render
        repository: ${reviewed}
        source: { repository: '${repository}' }
        kustomize: { path: overlays/dev }
        pullRequest: true
        merge: true
    - name: shared
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        strategy: render
        repository: ${reviewed}
        branch: main
        source: { repository: '${repository}' }
        kustomize: { path: overlays/dev, outPath: 'apps/\${{ pipeline.name }}' }
`;

describe('the render strategy, with git, Kustomize and Helm', () => {
  let remote: BareRemote;
  let github: TestGithub;
  let backend: RunningBackend;
  let pipelineId: string;
  let first: string;
  let second: string;

  beforeAll(async () => {
    remote = await BareRemote.start({}, SOURCE);
    first = await remote.served('rev-parse', 'main');
    second = await remote.commit('Rename', {
      'base/pod.yaml': pod('second', 'shop'),
    });
    github = await TestGithub.start();
    await github.repo.commit({ 'README.md': 'Deployments\n' });
    const { url } = remote;
    const owns = { repositories: [{ url, branches: ['stage/prod'] }] };
    backend = await startBackend({
      features: [gitModule, githubModule, helmModule],
      documents: { shop: pipelineDocument(url, github.cloneUrl) },
      config: {
        integrations: { github: [github.integration] },
        promotions: {
          grants: [
            {
              name: 'deploy',
              repositories: [
                { url, paths: ['**'], allowLoopback: true },
                github.grant,
              ],
            },
          ],
          environments: [{ name: 'production', owns }],
        },
      },
    });
    pipelineId = (await backend.pipeline()).id;
  });

  afterAll(async () => {
    await backend.stop();
    await remote.stop();
    await github.stop();
  });

  async function createVersion(version: string, commit: string) {
    const { alias } = await backend.client.createFreight(pipelineId, {
      artifacts: [
        { kind: 'generic', name: 'app', version },
        { kind: 'commit', name: 'source', repository: remote.url, commit },
      ],
    });
    return alias;
  }

  async function promote(
    stage: string,
    freight: string,
    git = (...args: string[]) => remote.served(...args),
  ) {
    const { client } = backend;
    const request = { stage, freight };
    const { promotion } = await client.createPromotion(pipelineId, request);
    const { phase, message } = await until(async () => {
      const details = await client.getPromotion(promotion!.id);
      return details.finishedAt !== undefined && details;
    });
    expect({ phase, message }).toMatchObject({ phase: 'Succeeded' });
    return (await git('ls-tree', '--name-only', `stage/${stage}`)).split('\n');
  }

  it("previews and renders the freight's commit, and removes old resources", async () => {
    const freight = await createVersion('1.0.0', first);
    const preview = await backend.client.previewPromotion(pipelineId, {
      stage: 'dev',
      freight,
    });
    expect(JSON.stringify(preview)).toContain('image: shop:1.0.0');
    expect(await remote.served('branch', '--list', 'stage/*')).toBe('');

    expect(await promote('dev', freight)).toEqual(['pod-first.yaml']);
    expect(await remote.subjects('stage/dev')).toEqual([
      'Promote shop 1.0.0 to dev',
      'Create branch stage/dev',
    ]);

    await remote.commit('Add owners', { CODEOWNERS: '* @ops\n' }, 'stage/dev');
    expect(await promote('dev', await createVersion('2.0.0', second))).toEqual([
      'CODEOWNERS',
      'pod-second.yaml',
    ]);
    expect(await remote.file('pod-second.yaml', 'stage/dev')).toContain(
      'image: shop:2.0.0',
    );
    expect(await remote.served('rev-parse', 'main')).toBe(second);
  });

  it('renders a chart to the branch of an environment', async () => {
    const [file] = await promote('prod', await createVersion('3.0.0', second));
    expect(await remote.file(file, 'stage/prod')).toContain('shop:3.0.0');
    const { stages } = await backend.client.getBoard(pipelineId);
    expect(stages.map(stage => stage.environment?.name)).toEqual([
      undefined,
      'production',
      undefined,
      undefined,
    ]);
  });

  it('replaces only `outPath` on a branch of several teams', async () => {
    const { repo } = github;
    await repo.commit({ 'apps/cart/pod.yaml': pod('cart', 'cart') });
    const git = () => repo.git('ls-tree', '-r', '--name-only', 'main');
    await promote('shared', await createVersion('3.1.0', first), git);
    expect(
      await promote('shared', await createVersion('3.2.0', second), git),
    ).toEqual(['README.md', 'apps/cart/pod.yaml', 'apps/shop/pod-second.yaml']);
  });

  it('merges a pull request for each change, on simulated GitHub', async () => {
    const { repo } = github;
    const render = async (version: string, commit: string) =>
      promote('reviewed', await createVersion(version, commit), (...args) =>
        repo.git(...args),
      );
    expect(await render('4.0.0', first)).toEqual(['pod-first.yaml']);
    expect(await render('5.0.0', first)).toEqual(['pod-first.yaml']);
    expect(await render('6.0.0', second)).toEqual(['pod-second.yaml']);
    expect(repo.pulls).toMatchObject(
      ['4.0.0', '6.0.0'].map(version => ({
        base: 'stage/reviewed',
        title: expect.stringContaining(`Promote shop ${version} `),
      })),
    );
    expect(await repo.git('branch', '--list', 'promotions/*')).toBe('');
  });
});
