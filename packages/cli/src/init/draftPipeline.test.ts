import { unique } from '../generate/lists';
import { toYaml } from '../generate/toYaml';
import { validateOffline } from '../validate/validateOffline';
import {
  application,
  CHART,
  deployment,
  Files,
  forEach,
  helmRelease,
  IMAGE,
  overlays,
  textsOf,
  URL,
} from './__testUtils__/repositories';
import { findControllers, findPreviews } from './controllers';
import { draftPipeline } from './draftPipeline';
import { Manifests } from './Manifests';
import { Checkout, Request } from './model';
import { parseStage } from './namedStages';
import { findOverlays } from './overlays';
import { Question } from './question';

const VERSION = '${{ freight.version }}';
const BOTH = ['dev', 'prod'];

function draft(files: Files, request: Partial<Request> = {}, folder = '.') {
  const manifests = new Manifests(
    Object.entries(textsOf(files)).map(([file, text]) => ({ file, text })),
  );
  const {
    document,
    draft: drafted,
    warnings,
  } = draftPipeline({
    checkout: {
      root: '/',
      folder,
      url: URL,
      branch: 'main',
      files: Object.keys(files),
      manifests,
      controllers: findControllers(manifests, URL),
      previews: findPreviews(manifests, URL),
      overlays: findOverlays(manifests),
    },
    component: 'shop',
    named: [],
    cluster: 'main',
    app: {
      environment: 'production',
      earlierEnvironment: 'pre-production',
      catalogFiles: [],
    },
    ...request,
  });
  const { guesses, needs } = drafted;
  expect(validateOffline(toYaml(document, []))).toEqual({
    errors: [],
    warnings: [],
  });
  const { spec } = JSON.parse(JSON.stringify(document));
  return {
    spec,
    warnings: warnings.join('\n'),
    names: document.spec.stages.map(({ name }) => name),
    prod: spec.stages.at(-1).promotion,
    guesses: [...guesses].join('\n'),
    granted: needs.ofType('repository')[0].paths,
    production: needs
      .ofType('environment')
      .find(it => it.name === 'production')!,
    policies: needs.ofType('requirements'),
  };
}

/** The options that would settle the question, as text. Each must select the stages that it lists. */
function answersTo(files: Files, request: Partial<Request> = {}, folder = '.') {
  let question: Question;
  try {
    return draft(files, request, folder);
  } catch (error) {
    question = error as Question;
  }
  const checkout = { folder, files: Object.keys(files) } as Checkout;
  return question.answers.map(({ options }) => {
    const named = options.stage.map(it => parseStage(it, checkout));
    const image = options.image?.replace('<image>', IMAGE) ?? request.image;
    const answered = () =>
      draft(files, { ...request, ...options, image, named }, folder);
    if (named.length === 0) {
      expect(answered).toThrow(Question);
    } else {
      expect(answered().names).toEqual(unique(named.map(it => it.name)));
    }
    return options.image ?? options.stage.join(' ');
  });
}

describe('overlays', () => {
  it('orders them by name, and finds their Applications', () => {
    const names = ['production', 'dev', 'staging'];
    const { spec, production, guesses } = draft({
      ...overlays(names),
      'argocd.yaml': names.map(name =>
        application(`shop-${name}`, { path: `overlays/${name}` }),
      ),
    });
    expect(spec).toEqual({
      image: IMAGE,
      promotion: { strategy: 'commit', repository: URL },
      stages: ['dev', 'staging', 'production'].map(name => ({
        name,
        promotion: {
          kustomize: { path: `overlays/${name}` },
          argocd: { cluster: 'main', name: `shop-${name}` },
        },
      })),
    });
    expect(production.owns).toEqual({
      repositories: [
        { url: URL, paths: ['overlays/production', 'base', 'argocd.yaml'] },
      ],
      clusters: [
        { cluster: 'main', namespaces: ['argocd'], names: ['shop-production'] },
      ],
    });
    expect(guesses).toMatch(
      /dev, then staging, then production[^]*release approves/,
    );
  });

  it('requires no upstream failures in production, and says so', () => {
    const { policies, guesses } = draft(overlays(BOTH));
    expect(policies.at(-1)).toMatchObject({
      name: 'production-upstream',
      environment: 'production',
      gates: [{ name: 'upstream-failures', noUpstreamFailure: true }],
    });
    expect(guesses).toContain('The policy production-upstream keeps a version');
  });

  it('assumes no cluster', () => {
    const files = {
      ...overlays(BOTH),
      'argocd.yaml': application('shop', { path: 'overlays/prod' }),
    };
    const { prod, guesses } = draft(files, { cluster: undefined });
    expect(prod).toEqual({ kustomize: { path: 'overlays/prod' } });
    expect(guesses).toContain('set --cluster');
  });

  it('names no object whose name has a variable', () => {
    const { prod, guesses } = draft({
      ...overlays(BOTH),
      'argocd.yaml': application('${APP}', { path: 'overlays/prod' }),
    });
    expect(prod.argocd).toBeUndefined();
    expect(guesses).toContain('a variable is part of the name');
  });

  it('sets an image under the name that the base uses', () => {
    const { spec, prod } = draft({
      ...overlays([], '', 'web'),
      ...forEach(BOTH, name => ({
        [`overlays/${name}/kustomization.yml`]: {
          bases: ['../../base'],
          images: [{ name: 'web', newName: IMAGE, newTag: 'sha-1a2b3c4' }],
        },
      })),
    });
    expect(spec.image).toEqual({ repository: IMAGE, select: 'newest-build' });
    expect(prod.kustomize.images).toEqual([{ name: 'web', tag: VERSION }]);
  });

  it('changes the patch that has the version', () => {
    const { prod } = draft({
      ...overlays([]),
      ...forEach(BOTH, name => ({
        [`${name}/kustomization.yaml`]: {
          resources: ['../base'],
          patches: [{ path: 'version.yaml' }],
        },
        [`${name}/version.yaml`]: [
          deployment('web', `${IMAGE}:1.0.0`),
          deployment('cache', 'redis:7'),
        ],
      })),
    });
    expect(prod.update).toEqual({
      path: 'prod/version.yaml',
      document: { kind: 'Deployment', 'metadata.name': 'web' },
      set: {
        'spec.template.spec.containers[name=web].image': `${IMAGE}:${VERSION}`,
      },
    });
  });

  it('makes regions parallel, and names them as an ApplicationSet does', () => {
    const { spec } = draft({
      ...overlays(['dev', 'staging-eu', 'staging-us', 'prod']),
      'set.yaml': {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'ApplicationSet',
        spec: {
          generators: [{ git: { directories: [{ path: 'overlays/*' }] } }],
          template: application('shop-{{ .path.basename }}', {
            path: '{{.path.path}}',
          }),
        },
      },
    });
    const after = (sources: object) => [{ origin: 'default', sources }];
    expect(spec.stages).toMatchObject([
      { name: 'dev' },
      { name: 'staging-eu', freight: after({ stages: ['dev'] }) },
      { name: 'staging-us', freight: after({ stages: ['dev'] }) },
      {
        freight: after({
          stages: ['staging-eu', 'staging-us'],
          availabilityStrategy: 'All',
        }),
        promotion: { argocd: { name: 'shop-prod' } },
      },
    ]);
  });

  it('prefers the inner overlay, and finds the Flux object of the outer one', () => {
    const { prod, guesses } = draft({
      ...overlays(BOTH, 'shop/'),
      ...forEach(BOTH, name => ({
        [`apps/${name}/kustomization.yaml`]: {
          resources: [`../../shop/overlays/${name}`],
        },
        [`clusters/${name}/apps.yaml`]: {
          apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
          kind: 'Kustomization',
          metadata: { name: 'apps', namespace: 'flux-system' },
          spec: { path: `./apps/${name}/` },
        },
      })),
    });
    expect(prod).toEqual({
      kustomize: { path: 'shop/overlays/prod' },
      flux: { cluster: 'prod', name: 'apps' },
    });
    expect(guesses).toContain('Each stage has a cluster with its name');
  });

  it('follows Applications that deploy one folder from different branches', () => {
    const { spec, production } = draft({
      'k8s/web.yaml': deployment('web', `${IMAGE}:1.0.0`),
      'k8s/kustomization.yaml': { resources: ['web.yaml'] },
      'argocd.yaml': BOTH.map(name =>
        application(`shop-${name}`, {
          path: 'k8s',
          targetRevision: `env/${name}`,
        }),
      ),
    });
    expect(spec.stages).toMatchObject(
      BOTH.map(name => ({ name, promotion: { branch: `env/${name}` } })),
    );
    expect(production.owns).toMatchObject({
      repositories: [{ branches: ['env/prod'] }],
    });
  });
});

describe('Helm values', () => {
  it('changes the file that takes precedence, and owns no file of another stage', () => {
    const { prod, production } = draft({
      ...CHART,
      ...forEach(BOTH, name => ({
        [`chart/values-${name}.yaml`]: { image: { tag: '0.9.0' } },
        [`chart/version-${name}.yaml`]:
          'image: { tag: 1.10, digest: sha256:ab }',
        [`chart/flags-${name}.yaml`]: { beta: true },
        [`argocd/${name}.yaml`]: application(`shop-${name}`, {
          path: 'chart',
          helm: {
            valueFiles: ['values', 'version', 'flags'].map(
              file => `${file}-${name}.yaml`,
            ),
          },
        }),
      })),
    });
    expect(prod).toEqual({
      update: {
        path: 'chart/version-prod.yaml',
        set: {
          'image.tag': VERSION,
          'image.digest': "${{ freight.images['shop'].digest }}",
        },
      },
      argocd: { cluster: 'main', name: 'shop-prod' },
    });
    expect(JSON.stringify(production.owns)).not.toMatch(/"chart"|dev/);
  });

  it("adds the tag to a HelmRelease that has the chart's default", () => {
    const chart = {
      spec: { chart: './chart', sourceRef: { kind: 'GitRepository' } },
    };
    const { prod, guesses } = draft({
      ...CHART,
      ...forEach(BOTH, name => ({
        [`${name}/shop.yaml`]: helmRelease(name, { chart }),
      })),
    });
    expect(prod).toEqual({
      update: {
        path: 'prod/shop.yaml',
        set: { 'spec.values.image.tag': VERSION },
        create: true,
      },
      flux: {
        cluster: 'main',
        namespace: 'prod',
        kind: 'HelmRelease',
        name: 'shop',
      },
    });
    expect(guesses).toContain('prod inherits its version');
  });

  it('releases the chart if no image is set', () => {
    const { spec, prod, guesses } = draft({
      'base/kustomization.yaml': { resources: ['all.yaml'] },
      'base/all.yaml': [
        helmRelease(undefined, {
          chart: { spec: { chart: 'shop', sourceRef: { name: 'acme' } } },
        }),
        {
          apiVersion: 'source.toolkit.fluxcd.io/v1',
          kind: 'HelmRepository',
          metadata: { name: 'acme' },
          spec: { url: 'oci://ghcr.io/acme/charts' },
        },
      ],
      ...forEach(BOTH, name => ({
        [`${name}/kustomization.yaml`]: {
          namespace: name,
          resources: ['../base'],
          patchesStrategicMerge: ['shop.yaml'],
        },
        [`${name}/shop.yaml`]: helmRelease(undefined, {
          chart: { spec: { version: '>=1.0.0' } },
        }),
      })),
    });
    expect(spec.origins[0].subscriptions).toEqual([
      { chart: { repository: 'oci://ghcr.io/acme/charts/shop' } },
    ]);
    expect(prod).toMatchObject({
      update: { set: { 'spec.chart.spec.version': VERSION } },
      flux: { namespace: 'prod' },
    });
    expect(guesses).toContain('replaces the range >=1.0.0');
  });

  it('follows a patch to the HelmRelease that it targets', () => {
    const image = { repository: IMAGE, tag: '1.0.0' };
    const { names } = draft({
      'base/kustomization.yaml': { resources: ['release.yaml'] },
      'base/release.yaml': helmRelease(undefined, { values: { image } }),
      ...forEach(BOTH, name => ({
        [`${name}/kustomization.yaml`]: {
          resources: ['../base'],
          patches: [{ path: 'patch.yaml', target: { name: 'shop' } }],
        },
        [`${name}/patch.yaml`]: {
          ...helmRelease(undefined, {}),
          metadata: { name: 'any' },
        },
      })),
    });
    expect(names).toEqual(BOTH);
  });

  it('adds the tag that only the templates name', () => {
    const { prod } = draft(
      {
        'shop/Chart.yaml': { name: 'shop' },
        'shop/templates/web.yaml': 'image: {{ .Values.image.tag }}',
        ...forEach(BOTH, name => ({
          [`shop/values-${name}.yaml`]: { replicas: 1 },
        })),
      },
      { image: IMAGE },
    );
    expect(prod.update).toMatchObject({
      set: { 'image.tag': VERSION },
      create: true,
    });
  });

  it("changes an Application's own parameter, but does not sync it", () => {
    const parameters = [{ name: 'image.tag', value: '1.0.0' }];
    const { prod, guesses } = draft(
      forEach(BOTH, name => ({
        [`apps/${name}.yaml`]: application(`shop-${name}`, {
          helm: { parameters },
        }),
      })),
      { image: IMAGE },
    );
    expect(prod).toEqual({
      update: {
        path: 'apps/prod.yaml',
        set: { 'spec.source.helm.parameters[name=image.tag].value': VERSION },
      },
    });
    expect(guesses).toContain('the version is in the Application itself');
  });
});

describe('edits', () => {
  const DIGEST = "${{ freight.images['shop'].digest }}";
  const values = (value: object) =>
    forEach(BOTH, name => ({ [`${name}/values.yaml`]: value }));

  it.each([
    [
      { image: `${IMAGE}:1.0.0@sha256:ab` },
      { image: `${IMAGE}:${VERSION}@${DIGEST}` },
    ],
    [
      { image: { repository: IMAGE, tag: '1.0.0@sha256:ab' } },
      { 'image.tag': `${VERSION}@${DIGEST}` },
    ],
    [
      { image: { repository: IMAGE, digest: 'sha256:ab' } },
      { 'image.digest': DIGEST },
    ],
  ])('keeps the digest pin of %j', (value, set) => {
    expect(draft(values(value)).prod.update.set).toEqual(set);
  });

  it.each([
    [{ web: { image: IMAGE, version: '1.0.0' } }, 'web.version'],
    [
      { deployment: { image: { registry: '', name: 'web', tag: '1.0.0' } } },
      'deployment.image.tag',
    ],
  ])('finds the tag in %j', (value, key) => {
    const files = forEach(BOTH, name => ({ [`${name}/shop.yaml`]: value }));
    expect(draft(files, { image: IMAGE }).prod.update.set).toEqual({
      [key]: VERSION,
    });
  });

  it('changes every file of a stage in one commit', () => {
    const { prod, production, granted } = draft(
      forEach(BOTH, name => ({
        [`${name}/web.yaml`]: deployment('web', `${IMAGE}:1.0.0`),
        [`${name}/worker.yaml`]: deployment('worker', `${IMAGE}:1.0.0`),
      })),
    );
    expect(prod.steps).toMatchObject([
      { uses: 'git-clone' },
      { with: { path: 'prod/web.yaml' } },
      { with: { path: 'prod/worker.yaml' } },
      { uses: 'git-commit' },
      { uses: 'git-push' },
    ]);
    expect(granted).toHaveLength(4);
    expect(production.owns).toMatchObject({
      repositories: [{ paths: ['prod/web.yaml', 'prod/worker.yaml'] }],
    });
  });

  it('updates the lock file of a chart with its dependency', () => {
    const dependency = {
      name: 'shop',
      repository: 'https://charts.example.com',
    };
    const { prod } = draft(
      forEach(BOTH, name => ({
        [`${name}/Chart.yaml`]: {
          dependencies: [{ ...dependency, version: '1.0.0' }],
        },
        [`${name}/Chart.lock`]: '',
      })),
    );
    expect(prod.steps[1]).toEqual({
      uses: 'helm-update-chart',
      with: {
        path: 'prod',
        charts: [{ ...dependency, version: VERSION }],
        keepLocked: true,
      },
    });
  });

  it.each(['ghcr.io/acme', 'oci://ghcr.io/acme/shop'])(
    "releases the chart of an Application's registry %s",
    repoURL => {
      const source = { repoURL, chart: 'shop', targetRevision: '1.0.0' };
      const { spec } = draft({ 'prod.yaml': application('shop', source) });
      expect(spec.origins[0].subscriptions).toEqual([
        { chart: { repository: 'oci://ghcr.io/acme/shop' } },
      ]);
    },
  );

  it('releases the chart of a Flux OCIRepository', () => {
    const { prod } = draft(
      forEach(BOTH, name => ({
        [`${name}/source.yaml`]: {
          kind: 'OCIRepository',
          spec: {
            url: 'oci://ghcr.io/acme/charts/shop',
            ref: { tag: '1.0.0' },
          },
        },
      })),
    );
    expect(prod.update.set).toEqual({ 'spec.ref.tag': VERSION });
  });
});

describe('doubts', () => {
  const twoImages = {
    ...overlays(BOTH, 'a/', 'acme/cart'),
    ...overlays(BOTH, 'b/', 'acme/search'),
  };
  const twoFolders = { ...overlays(BOTH, 'aws/'), ...overlays(BOTH, 'gcp/') };

  it('says so if the only image has another name', () => {
    expect(draft(overlays(BOTH, '', 'acme/web')).guesses).toContain(
      'The version of shop is the tag of acme/web',
    );
  });

  it('stops if several images could be meant, until one is named', () => {
    expect(answersTo(twoImages)).toEqual(['acme/cart', 'acme/search']);
    expect(draft(twoImages, { image: 'acme/search' }).prod.kustomize.path).toBe(
      'b/overlays/prod',
    );
    expect(() => draft(twoImages, { image: 'acme/other' })).toThrow(
      'No version of acme/other found',
    );
  });

  it('stops if two folders have the same environments, until one is named', () => {
    expect(answersTo(twoFolders)).toEqual([
      'dev=aws/overlays/dev prod=aws/overlays/prod',
      'dev=gcp/overlays/dev prod=gcp/overlays/prod',
      'aws-dev=aws/overlays/dev gcp-dev=gcp/overlays/dev aws-prod=aws/overlays/prod gcp-prod=gcp/overlays/prod',
    ]);
    expect(draft(twoFolders, {}, 'gcp').prod.kustomize.path).toBe(
      'gcp/overlays/prod',
    );
  });

  it('leaves out another component that shares the image', () => {
    const files = { ...overlays(BOTH, 'shop/'), ...overlays(BOTH, 'worker/') };
    expect(draft(files).prod.kustomize.path).toBe('shop/overlays/prod');
  });

  it("stops at an environment that adds a word to the component's name", () => {
    const files = overlays(['shop-dev', 'shop-prod', 'shop-prod-eu']);
    expect(answersTo(files)).toEqual([
      'dev=overlays/shop-dev prod=overlays/shop-prod prod-eu=overlays/shop-prod-eu',
      'dev=overlays/shop-dev prod=overlays/shop-prod',
    ]);
  });

  it("proposes a folder's manifests as one stage, and no image scan", () => {
    const files = {
      'scan.yaml': { kind: 'ImageRepository', spec: { image: IMAGE } },
      ...forEach(['blue/web', 'blue/job', 'green/web', 'green/job'], path => ({
        [`${path}.yaml`]: deployment('web', `${IMAGE}:1.0.0`),
      })),
    };
    expect(answersTo(files)).toContain(
      'blue=blue/web.yaml blue=blue/job.yaml green=green/web.yaml green=green/job.yaml',
    );
  });

  it('proposes each folder with its environments that have unknown names', () => {
    const files = {
      ...overlays(['dev', 'main'], 'aws/'),
      ...overlays(['dev'], 'gcp/'),
    };
    expect(answersTo(files)).toContain(
      'dev=aws/overlays/dev main=aws/overlays/main',
    );
  });

  it("stops at the name's only use if the component's files have other images", () => {
    const files = {
      'prod/shop/web.yaml': deployment('web', 'acme/store:1'),
      'prod/experiment/web.yaml': deployment('web', 'someone/shop:2'),
    };
    expect(answersTo(files)).toEqual([
      'acme/store',
      'prod=prod/experiment/web.yaml',
    ]);
  });

  it("prefers the tags in the component's own folder to a shared chart", () => {
    const repository = 'https://charts.example.com';
    const files = forEach(BOTH, name => ({
      [`.infra/${name}/Chart.yaml`]: {
        dependencies: [{ name: 'stack', version: '1.0.0', repository }],
      },
      [`.infra/${name}/values.yaml`]: { stack: { image: { tag: '1.0.0' } } },
    }));
    expect(answersTo(files, {}, '.infra')).toEqual(['<image>']);
    expect(draft(files, { image: IMAGE }, '.infra').prod.update.set).toEqual({
      'stack.image.tag': VERSION,
    });
  });

  it("does not take a subchart's image in the component's files", () => {
    const files = {
      'shop/values-prod.yaml': { redis: { image: 'acme/redis:7' } },
      'cart.yaml': { image: 'acme/cart:1' },
    };
    expect(() => draft(files)).toThrow('No version of shop');
  });

  it('takes a dependency that is the only image only if it is named', () => {
    const files = forEach(BOTH, name => ({
      [`${name}.yaml`]: { redis: { image: 'acme/redis:7' } },
    }));
    const stages = BOTH.map(name => ({ name, path: `${name}.yaml` }));
    expect(() => draft(files)).toThrow('If CI passes the version');
    expect(() => draft(files, { named: stages })).toThrow(
      'If CI passes the version',
    );
    expect(answersTo(files, { component: 'gitops' })).toEqual(['acme/redis']);
    expect(draft(files, { image: 'acme/redis' }).names).toEqual(BOTH);
  });

  it('proposes no image of a nested key or a Compose file that is unrelated', () => {
    const files = {
      'values-prod.yaml': { database: { image: 'postgres:17' } },
      'compose/shop.yml': { services: { shop: { image: 'shop:1' } } },
      'cart.yaml': deployment('cart', 'acme/cart:1'),
    };
    expect(answersTo(files)).toEqual(['acme/cart']);
  });

  it("asks if the only environment is a word of another chart's name", () => {
    const files = forEach(['shop', 'staging-manager'], name => ({
      [`${name}/Chart.yaml`]: { name },
      [`${name}/values.yaml`]: { image: 'acme/unset' },
    }));
    expect(() => draft(files)).toThrow('may be stages: shop/values.yaml');
  });

  it("proposes a chart's defaults as production, if no stage is", () => {
    const values = { image: { repository: IMAGE, tag: '1.0.0' } };
    const files = {
      ...CHART,
      ...forEach(['', '-test', '-staging'], suffix => ({
        [`chart/values${suffix}.yaml`]: values,
      })),
    };
    expect(answersTo(files)).toContain(
      'test=chart/values-test.yaml staging=chart/values-staging.yaml production=chart/values.yaml',
    );
  });

  it("proposes the overlays with unknown names that set all components' versions", () => {
    const files = {
      ...overlays([], 'shop/'),
      ...forEach(['blue', 'prod'], name => ({
        [`${name}/shop/kustomization.yaml`]: { resources: ['../../shop/base'] },
        [`${name}/kustomization.yaml`]: {
          resources: ['shop'],
          images: [{ name: IMAGE, newTag: '1.0.0' }],
        },
      })),
    };
    expect(answersTo(files)).toEqual(['blue=blue prod=prod', 'prod=prod']);
  });

  it('asks for the image if a global repository is only the prefix of images', () => {
    const files = {
      'shop/values-prod.yaml': {
        global: { repository: 'acme/shop', tag: '1.0.0' },
        database: { image: 'postgres:17' },
      },
    };
    expect(answersTo(files)).toEqual(['<image>', 'postgres']);
    expect(draft(files, { image: 'acme/shop/api' }).prod.update).toMatchObject({
      path: 'shop/values-prod.yaml',
    });
  });

  it('asks for an image whose name is a placeholder, and sets only its tag', () => {
    const image = { name: 'tool_replace_me', tag: '1.0.0' };
    const files = { 'prod.yaml': { shop: { image }, cart: { image } } };
    // With and without the cart, which has the same tag.
    expect(answersTo(files)).toEqual(['<image>', '<image>']);
    expect(JSON.stringify(draft(files, { image: IMAGE }).prod)).not.toContain(
      'cart',
    );
  });

  it('reads a list of images with names and tags', () => {
    const files = { 'prod.yaml': { images: [{ name: `${IMAGE}:1.0.0` }] } };
    expect(draft(files).names).toEqual(['prod']);
  });

  it('stops at unknown names, until the stages are listed', () => {
    const files = overlays(['blue', 'green']);
    const stages = ['green', 'blue'].map(name => ({
      name,
      path: `overlays/${name}`,
    }));
    expect(answersTo(files)).toEqual([
      'blue=overlays/blue green=overlays/green',
    ]);
    expect(draft(files, { named: stages })).toMatchObject({
      names: ['green', 'blue'],
      production: {
        owns: { repositories: [{ paths: ['overlays/blue', 'base'] }] },
      },
    });
    expect(() =>
      draft(files, { named: [...stages, { name: 'red', path: 'red' }] }),
    ).toThrow(`red sets no version of ${IMAGE}`);
  });

  it('orders names that only end in an environment, for the user to confirm', () => {
    expect(answersTo(overlays(['eastprod', 'demo', 'eastdev']))).toEqual([
      'east-dev=overlays/eastdev demo=overlays/demo east-prod=overlays/eastprod',
    ]);
  });

  it("never takes another image because the component's has no environment", () => {
    const files = { ...overlays([]), ...overlays(BOTH, 'logs/', 'acme/agent') };
    expect(() => draft(files)).toThrow('No environment found');
  });

  it('prefers files with the name of the component to an image that contains it', () => {
    const files = forEach(BOTH, name => ({
      [`${name}/shop.yaml`]: { image: { tag: '1.0.0' } },
      [`${name}/shop-admin.yaml`]: {
        image: { repository: 'acme/shop-admin', tag: '2.0.0' },
      },
    }));
    expect(() => draft(files)).toThrow(
      "dev/shop.yaml does not name the image's repository",
    );
    expect(draft(files, { image: IMAGE }).prod.update.path).toBe(
      'prod/shop.yaml',
    );
  });

  it("does not take the tag of another image in the component's file", () => {
    const files = forEach(BOTH, name => ({
      [`${name}/shop.yaml`]: { proxyImageTag: '1.0.0' },
      'cart.yaml': { image: 'acme/cart:1' },
    }));
    expect(() => draft(files, { image: IMAGE })).toThrow('No version of');
  });

  it('does not propose to replace a variable that the environments share', () => {
    const files = {
      'web/values.yaml': { image: { repository: IMAGE, tag: '${TAG}' } },
    };
    expect(() => draft(files)).toThrow('No environment found');
  });

  it("does not take a word of the component's name for an environment", () => {
    const files = overlays(BOTH, 'test-runner/', 'acme/test-runner');
    expect(draft(files, { component: 'test-runner' }).names).toEqual(BOTH);
  });

  it('ignores files that it cannot read', () => {
    const files = {
      ...overlays(BOTH),
      'dev/broken.yaml': 'a: [',
      'dev/cycle.yaml': 'a: &a { b: *a }',
      'dev/kustomization.yaml': { resources: ['.', 7, null] },
    };
    expect(draft(files).names).toEqual(BOTH);
  });
});

describe('what deploys a stage', () => {
  const other = { 'other.yaml': application('logs', { path: 'logs' }) };
  const plain = forEach(BOTH, name => ({
    [`apps/${name}/web.yaml`]: deployment('web', `${IMAGE}:1.0.0`),
  }));
  const set = (generator: object, source: object) => ({
    apiVersion: 'argoproj.io/v1alpha1',
    kind: 'ApplicationSet',
    spec: {
      generators: [generator],
      template: application('{{name}}', source),
    },
  });
  const clusters = { clusters: { values: { root: 'apps' } } };

  it('is only a warning if all objects are for one environment, or the stages are named', () => {
    const apps = (names: string[]) => ({
      ...overlays(['dev', 'qa', 'prod']),
      'apps.yaml': names.map(it => application(it, { path: `overlays/${it}` })),
    });
    const named = BOTH.map(name => ({ name, path: `overlays/${name}` }));

    expect(draft(apps(['prod'])).warnings).toContain('deploy: overlays/dev');
    expect(() => draft(apps(['qa', 'prod']))).toThrow('deploy: overlays/dev');
    expect(draft(apps(['qa', 'prod']), { named }).names).toEqual(BOTH);
  });

  it.each<[string, Files]>([
    [
      'an Application in a Helm template',
      forEach(BOTH, name => ({
        [`root/templates/${name}.yaml`]: `apiVersion: argoproj.io/v1alpha1
kind: Application
spec:
  source:
    repoURL: {{ .Values.url }}
    path: apps/${name}
  {{- toYaml .Values.spec | nindent 2 }}
`,
      })),
    ],
    [
      'a path with a variable',
      { 'set.yaml': set(clusters, { path: '{{values.root}}/{{name}}' }) },
    ],
    [
      'a recursive directory',
      {
        'all.yaml': application('all', {
          path: 'apps',
          directory: { recurse: true },
        }),
      },
    ],
  ])('can be %s', (_, files) => {
    expect(draft({ ...plain, ...other, ...files }).warnings).toBe('');
  });

  it.each(['{{name}}', '{{values.root}}/{{name}}/x'])(
    'is not the path %s',
    path => {
      expect(() =>
        draft({ ...plain, 'set.yaml': set(clusters, { path }) }),
      ).toThrow('is known to deploy');
    },
  );

  it('can be the overlay that lists its values file', () => {
    const { prod } = draft(
      forEach(BOTH, name => ({
        [`${name}/kustomization.yaml`]: {
          helmCharts: [{ valuesFile: 'values.yaml' }],
        },
        [`${name}/values.yaml`]: { image: `${IMAGE}:1.0.0` },
        [`${name}.yaml`]: application(name, { path: name }),
      })),
    );
    expect(prod.argocd.name).toBe('prod');
  });

  it('is not the parent that includes only Applications', () => {
    const directory = { recurse: true, include: '*.app.yaml' };
    const { prod } = draft({
      ...overlays(['prod']),
      'overlays/prod.app.yaml': application('shop', { path: 'overlays/prod' }),
      'root.yaml': application('root', { path: 'overlays', directory }),
    });
    expect(prod.argocd.name).toBe('shop');
  });

  it('has its values file in a parameter with a default', () => {
    const elements = [{ name: 'shop', file: '/sites/shop.yaml' }];
    const helm = { valueFiles: ['{{.file | default "none.yaml"}}'] };
    const { production } = draft({
      'prod/values.yaml': { image: `${IMAGE}:1.0.0` },
      'sites/shop.yaml': { replicas: 2 },
      'set.yaml': set({ list: { elements } }, { path: 'prod', helm }),
    });
    expect(JSON.stringify(production.owns)).toContain('sites/shop.yaml');
  });
});

describe('the image', () => {
  const backups = {
    'backups/kustomization.yaml': { resources: ['job.yaml'] },
    'backups/job.yaml': deployment('backup', 'curlimages/curl:8.11.1'),
  };

  it("is not one that the component's overlay inherits from another base", () => {
    const overlay = { resources: ['../../backups'] };
    expect(() =>
      draft({ ...backups, 'prod/shop/kustomization.yaml': overlay }),
    ).toThrow('No version of shop found for certain');
  });

  it("follows the version of an operator's resource", () => {
    const files = forEach(
      ['dev/shop-qa', 'dev/shop-demo', 'prod/shop'],
      path => ({
        [`${path}/kustomization.yaml`]: {
          resources: ['shop.yaml', 'job.yaml'],
        },
        [`${path}/shop.yaml`]: { kind: 'Shop', spec: { version: '8.1.0' } },
        [`${path}/job.yaml`]: backups['backups/job.yaml'],
        [`${path}.yaml`]: application(path.split('/')[1], { path }),
      }),
    );
    expect(answersTo(files)).toContain('<image>');
    expect(answersTo(files)).not.toContain('curlimages/curl');
    expect(() => draft(files, { image: IMAGE })).toThrow(
      expect.objectContaining({
        answers: [
          expect.objectContaining({
            label: expect.stringMatching(
              /^qa, demo, prod.*spec.version at 8.1.0/,
            ),
          }),
          expect.anything(),
        ],
      }),
    );
  });

  it("is not another owner's beside one with the component's name in it", () => {
    const files = (image: string) => ({
      'prod/shop/all.yaml': [
        deployment('web', 'acme/shop-api:1.0.0'),
        deployment('other', image),
      ],
    });
    expect(draft(files('redis:7')).spec.image).toBe('acme/shop-api');
    expect(answersTo(files('acme/store:7'))).toHaveLength(2);
  });

  it.each(['web', 'tool-web'])(
    'of %s also has the stage whose file omits the repository',
    component => {
      const files = {
        'dev/tool-web.yaml': { image: { tag: '1.0.0' } },
        'prod/tool-web.yaml': {
          image: { repository: 'acme/web', tag: '1.0.0' },
        },
      };
      expect(draft(files, { component }).names).toEqual(BOTH);
    },
  );

  it("can be in a common file, under the component's key", () => {
    const { spec } = draft({
      'common.yaml': { shop: { image: { repository: IMAGE } } },
      'prod.yaml': { shop: { image: { tag: '1.0.0' } } },
    });
    expect(spec.image).toBe(IMAGE);
  });

  it('has the registry that a common file sets', () => {
    const image = { registry: 'ghcr.io', repository: 'acme/storefront' };
    const { spec } = draft({
      'common.yaml': { shop: { image } },
      'prod.yaml': { shop: { image: { tag: '1.0.0' } } },
    });
    expect(spec.image).toBe('ghcr.io/acme/storefront');
  });

  it('is not edited in the template of a manifest', () => {
    const { prod } = draft({
      'prod/web.yaml': deployment('web', `${IMAGE}:1.0.0`),
      'prod/web.tmpl': deployment('web', `${IMAGE}:__TAG__`),
    });
    expect(prod.update.path).toBe('prod/web.yaml');
  });

  it('is edited in the patch that pins its digest', () => {
    const { prod } = draft({
      ...overlays([]),
      'prod/kustomization.yaml': {
        resources: ['../base'],
        patches: [{ path: 'pin.yaml' }],
      },
      'prod/pin.yaml': deployment('web', `${IMAGE}@sha256:ab`),
    });
    expect(prod.update.path).toBe('prod/pin.yaml');
  });

  it('stays pinned if only one of its containers is', () => {
    const { prod } = draft({
      ...overlays([]),
      'base/deployment.yaml': [
        deployment('a', `${IMAGE}:1@sha256:ab`),
        deployment('b', `${IMAGE}:1`),
      ],
      'prod/kustomization.yaml': {
        resources: ['../base'],
        images: [{ name: IMAGE, newName: 'mirror/shop' }],
      },
    });
    expect(JSON.stringify(prod)).toContain('.digest');
  });
});

describe('another image with the same tag', () => {
  const files = (tag: string, file = 'cart') =>
    forEach(BOTH, name => ({
      [`${name}/${file}.yaml`]: deployment('cart', `acme/cart:${tag}`),
      [`${name}/shop.yaml`]: [
        deployment('web', `${IMAGE}:${tag}`),
        ...(file === 'shop' ? [deployment('cart', `acme/cart:${tag}`)] : []),
      ],
    }));
  const named = BOTH.map(name => ({ name, path: `${name}/shop.yaml` }));

  it.each([{ image: IMAGE }, { named }])(
    'is a warning with %j, unless it is in the same file',
    request => {
      expect(() => draft(files('sha-1a2b3c4'))).toThrow('stay behind');
      expect(draft(files('sha-1a2b3c4'), request).warnings).toContain(
        'acme/cart',
      );
      expect(() => draft(files('sha-1a2b3c4', 'shop'), request)).toThrow(
        'stay behind',
      );
    },
  );

  it('is not offered if each stage pulls it from its own registry', () => {
    const registries = forEach(BOTH, name => ({
      [`${name}/cart.yaml`]: deployment('cart', `${name}/cart:1.0.0`),
    }));
    expect(answersTo({ ...files('1.0.0'), ...registries })).toHaveLength(1);
  });

  it('is no doubt if the tag is the name of a branch, and a digest decides', () => {
    const { warnings } = draft(files('main@sha256:ab'));
    expect(warnings).toContain('is not a version');
    expect(warnings).not.toContain('cart');
  });
});

it('orders the versions of a chart by time if they end in a hash', () => {
  const orderOf = (targetRevision: string) =>
    draft({
      'prod.yaml': application('shop', {
        repoURL: 'ghcr.io/acme',
        chart: 'shop',
        targetRevision,
      }),
    }).spec.origins[0].order;
  expect(['0.0.1-develop.c35bbf8e', '1.0.0-rc.20260101'].map(orderOf)).toEqual([
    'BuildTime',
    undefined,
  ]);
});

it('first proposes the deployed folders beside the stages', () => {
  const paths = ['eu/shop-dev', 'eu/shop', 'lab/shop'];
  const files = forEach(paths, path => ({
    [`${path}/kustomization.yaml`]: {
      resources: ['../../base'],
      images: [{ name: 'web', newName: 'acme/store', newTag: '1.0.0' }],
    },
    [`${path}.yaml`]: application(path.replace('/', '-'), { path }),
  }));
  const lab = {
    'lab/shop/kustomization.yaml': { resources: ['web.yaml'] },
    'lab/shop/web.yaml': deployment('web', 'acme/store:1.0.0'),
  };
  expect(() =>
    draft(
      { ...overlays([], '', 'web'), ...files, ...lab },
      { image: 'acme/store' },
    ),
  ).toThrow(
    expect.objectContaining({
      message: expect.stringContaining('lab/shop'),
      answers: [
        expect.objectContaining({ label: 'dev, production: web at 1.0.0' }),
        expect.anything(),
        expect.anything(),
      ],
    }),
  );
});
