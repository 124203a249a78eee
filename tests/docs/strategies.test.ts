import {
  Pipeline,
  ParsePipelineOptions,
  parsePipelineDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  declaredWrites,
  PipelineTemplate,
  placesNamed,
  runToEnd,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { documentedRegistry } from './lib/registry';

/* The short forms of documents, with the real schemas of steps and sources. */

const IMAGE = 'ghcr.io/acme/orders';
const REPOSITORY = 'https://github.com/acme/gitops.git';
const IDENTITY = { id: 'p', name: 'orders', entityRef: 'component:a/orders' };

const KUSTOMIZE = `kustomize:
      path: overlays/\${{ stage.name }}`;
const VALUES = `update:
      path: values/\${{ stage.name }}.yaml
      set:
        image.tag: \${{ freight.version }}`;
const ARGOCD = `argocd:
      cluster: main
      name: orders-\${{ stage.name }}`;
const FLUX = `flux:
      cluster: main
      namespace: apps
      kind: HelmRelease
      name: orders-\${{ stage.name }}`;

const documentOf = ({
  change = KUSTOMIZE,
  controller = ARGOCD,
  prod = 'strategy: pull-request',
} = {}) => `apiVersion: promotions/v1alpha1
kind: Pipeline
metadata:
  name: orders
spec:
  image: ${IMAGE}
  promotion:
    strategy: commit
    repository: ${REPOSITORY}
    ${change}
    ${controller}
  stages:
    - name: dev
    - name: staging
    - name: prod
      promotion:
        ${prod}`;

const registry = documentedRegistry();

async function errorsOf(text: string, options?: ParsePipelineOptions) {
  const { errors = [] } = parsePipelineDocument(text, await registry, options);
  return errors.map(({ path, line, message }) => `${line} ${path} ${message}`);
}

async function pipelineOf(text: string): Promise<Pipeline> {
  expect(await errorsOf(text)).toEqual([]);
  return parsePipelineDocument(text, await registry).pipelines![0];
}

const usesOf = ({ stages }: Pipeline) =>
  stages.map(({ promotion }) => promotion.steps.map(({ uses }) => uses));

describe.each([
  [KUSTOMIZE, 'kustomize-set-image', 'overlays/prod/kustomization.yaml'],
  [VALUES, 'yaml-update', 'values/prod.yaml'],
])('three stages that run %#', (change, edit, file) => {
  it.each([
    ['argocd-sync', 'argocd', ARGOCD],
    ['flux-reconcile', 'apps', FLUX],
  ])(`${edit} and %s`, async (sync, namespace, controller) => {
    const text = documentOf({ change, controller });
    const pipeline = await pipelineOf(text);
    const prod = pipeline.stages[2];

    expect(text.split('\n').length).toBeLessThanOrEqual(25);
    const push = ['git-clone', edit, 'git-commit', 'git-push'];
    expect(usesOf(pipeline)).toEqual([
      [...push, sync],
      [...push, sync],
      [...push, 'git-open-pr', 'git-wait-for-pr', sync],
    ]);
    expect(prod).toMatchObject({
      targets: [{ name: 'prod' }],
      requiredTargets: 1,
    });
    // Environments own a stage through these places.
    const { clusters, paths } = placesNamed(prod, IDENTITY);
    expect(clusters).toEqual([
      { cluster: 'main', namespace, name: 'orders-prod' },
    ]);
    expect([...paths].some(path => path && file.startsWith(path))).toBe(true);
    const { steps } = await documentedRegistry();
    const [{ destination, fields }] = declaredWrites({
      stage: prod,
      steps: prod.promotion.steps,
      pipeline: IDENTITY,
      entity: {},
      images: [IMAGE],
      runnerOf: uses => steps.get(uses),
    });
    expect(destination).toEqual({ repository: REPOSITORY, branch: 'main' });
    expect(fields[0].path).toBe(file);
  });
});

describe('spec.image', () => {
  const originsWith = async (lines: string) =>
    (await pipelineOf(documentOf().replace(`image: ${IMAGE}`, lines))).origins;

  it.each([
    [IMAGE, `{ repository: ${IMAGE} }`],
    Array(2).fill(`{ repository: ${IMAGE}, constraint: 1 }`),
  ])('%s is an origin with one subscription', async (short, long) => {
    expect(await originsWith(`image: ${short}`)).toEqual(
      await originsWith(
        `origins: [{ name: default, subscriptions: [{ image: ${long} }] }]`,
      ),
    );
  });

  it('cannot be combined with origins', async () => {
    expect(await errorsOf(`${documentOf()}\n  origins: [{ name: a }]`)).toEqual(
      [expect.stringMatching(/^6 spec.image `image` and `origins` cannot/)],
    );
  });
});

describe('a stage with spec.promotion', () => {
  it.each([
    ['flux: { cluster: a, name: b }', 'flux-reconcile', 5],
    ['strategy: notification', 'notify', 1],
    ['steps: [{ uses: git-push }]', 'git-push', 1],
    ['steps: []', undefined, 0],
  ])('overrides it with %s', async (prod, last, count) => {
    const steps = usesOf(await pipelineOf(documentOf({ prod })))[2];
    expect([steps.at(-1), steps.length]).toEqual([last, count]);
  });

  it('inherits only the keys of its own strategy', async () => {
    const { stages } = await pipelineOf(
      documentOf({ controller: 'reviewers: [ada]' }),
    );
    expect(stages[2].promotion.steps[4].with.reviewers).toEqual(['ada']);
    expect(stages.flatMap(({ targets }) => targets)).toEqual([]);
  });

  it('keeps its own targets, and can sync each of them', async () => {
    const prod = `forEachTarget: true
        argocd: { cluster: '\${{ target.name }}', name: orders }
      targets: [{ name: eu }, { name: us }]`;
    const { stages } = await pipelineOf(documentOf({ prod }));
    expect(placesNamed(stages[2], IDENTITY).clusters).toMatchObject([
      { cluster: 'eu' },
      { cluster: 'us' },
    ]);
  });

  it.each(['argocd', 'flux'])('sets the timeout of the %s step', async key => {
    const lastStep = async (more: string) => {
      const prod = `${key}: { cluster: a, name: b${more} }`;
      const { stages } = await pipelineOf(documentOf({ prod }));
      return stages[2].promotion.steps.at(-1)!;
    };
    const plain = await lastStep('');
    expect(plain.retry).toStrictEqual({});
    expect(await lastStep(', timeout: 2h')).toStrictEqual({
      ...plain,
      retry: { timeout: 7_200_000 },
    });
  });

  it('gets no target that nothing would report for', async () => {
    const controller = `${ARGOCD}\n      healthCheck: false`;
    const { stages } = await pipelineOf(documentOf({ controller }));
    expect(stages.flatMap(({ targets }) => targets)).toEqual([]);
  });

  it('can come from a template', async () => {
    const text = documentOf()
      .replace('kind: Pipeline', 'kind: PipelineTemplate')
      .replaceAll(/orders(?=-|\n {2}promotion)/g, '${{ entity.metadata.name }}')
      .replace('\nspec:', '\n  version: 1\nspec:');
    const template = runToEnd(PipelineTemplate.read(text)) as PipelineTemplate;
    const entity = { kind: 'Component', metadata: { name: 'orders' } };
    const { origins, stages } = await pipelineOf(documentOf());

    expect(runToEnd(template.check(await registry))).toEqual([]);
    expect(runToEnd(template.fillIn(entity, await registry))).toMatchObject({
      pipeline: { origins, stages },
    });
  });

  it('reports an error in a shared key once, where it is written', async () => {
    const controller = `${ARGOCD}\n      prun: true`;
    expect(await errorsOf(documentOf({ controller }))).toEqual([
      expect.stringMatching(/^15 spec.promotion.argocd.prun .*`prune`\?/),
    ]);
  });

  it('cannot name an object of both controllers', async () => {
    const controller = `${ARGOCD}\n    ${FLUX}`;
    expect(await errorsOf(documentOf({ controller }))).toEqual([
      expect.stringMatching(/^15 spec.promotion.flux `argocd` and `flux`/),
    ]);
  });

  it('needs grants for the image, the repository and its Application', async () => {
    const reach: ParsePipelineOptions['reach'] = {
      repository: url => `No grant for ${url}.`,
      url: () => undefined,
      secret: () => undefined,
      cluster: ({ name }) =>
        name === 'orders-prod' ? `No grant for ${name}.` : undefined,
    };
    expect(await errorsOf(documentOf(), { reach })).toEqual([
      expect.stringMatching(`^6 spec.image.* No grant for https://${IMAGE}`),
      `9 spec.promotion.repository No grant for ${REPOSITORY}.`,
      expect.stringMatching(/^13 spec.promotion.argocd.* orders-prod/),
    ]);
  });
});
