import { mockCredentials } from '@backstage/backend-test-utils';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { CompanyNetwork, setEnvironment } from '@promotions/testkit/net';
import {
  ImageRepository,
  RunningRegistry,
  startRegistry,
} from '@promotions/testkit/registry';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';
import { ApiWorld } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ApiWorld';
import { readPage } from '../docs/lib/pages';
import { buildWorkload } from './Cluster';
import { Portal, startPortal } from './Portal';

/*
 * Saves what Customize offers, against a real Argo CD, git server and registry.
 * Each test of a component continues from the previous one.
 */

jest.setTimeout(300_000);

/** In no DNS, so the backend reaches it through the test's proxy. */
const HOST = 'registry.corp.test';
const HASHES = ['3f2a1bc', '9d8e7fa', 'c4b5a6d'];

/** The tag in each folder. `blog` has Helm charts, and no grant covers `vault`. */
const FOLDERS = {
  'shop/dev': '1.1.0',
  'shop/staging': '1.1.0',
  'shop/prod/eu': '1.0.0',
  'shop/prod/us': '1.0.0',
  'cart/dev': HASHES[0],
  'cart/staging': HASHES[0],
  'cart/prod': HASHES[0],
  'blog/dev': '2.0.0-rc.1',
  'blog/prod': '1.0.0',
  'vault/prod': '1.0.0',
};
const COMPONENTS = ['shop', 'cart', 'blog', 'vault'];

const world = new ApiWorld();
let folder: string;
let remote: Remote;
let registry: RunningRegistry;
let network: CompanyNetwork;
let portal: Portal;
let restoreEnvironment: () => void;

const pushImage = (component: string, tag: string) =>
  new ImageRepository(`${registry.url}/v2/acme/${component}`).image(tag);

function buildFiles(path: string, tag: string) {
  const [component] = path.split('/');
  const name = `${HOST}/acme/${component}`;
  const toManifest = (image: string) =>
    stringify(buildWorkload('web', { labels: {}, images: [image] }));
  return component === 'blog'
    ? {
        [`${path}/Chart.yaml`]: 'apiVersion: v2\nname: blog\nversion: 0.1.0\n',
        [`${path}/values.yaml`]: `build: ${tag}\n`,
        [`${path}/templates/web.yaml`]: toManifest(
          `${name}:{{ .Values.build }}`,
        ),
      }
    : {
        [`${path}/web.yaml`]: toManifest(name),
        [`${path}/kustomization.yaml`]: stringify({
          resources: ['web.yaml'],
          images: [{ name, newTag: tag }],
        }),
      };
}

async function createApplication(path: string) {
  const [app, stage] = path.split('/');
  const name = await world.argoCd.plane.namespace(path.replaceAll('/', '-'));
  const annotations = {
    'promotions.entityRef': `component:default/${app}`,
    'promotions.stage': stage,
  };
  const repoURL =
    app === 'cart' ? remote.url.replace('//', '//ci:hunter2@') : remote.url;
  await world.argoCd.createApplication(
    { name, labels: { app }, annotations },
    { source: { repoURL, targetRevision: 'main', path } },
  );
  await world.sync(name);
}

/** Does what the team's CI does. */
async function deploy(path: string, tag: string) {
  await pushImage(path.split('/')[0], tag);
  const revision = await remote.commit('Deploy', buildFiles(path, tag));
  await world.sync(path.replaceAll('/', '-'), { revision });
}

async function customize(name: string) {
  const id = (await portal.findId(name))!;
  return (await portal.client.getGeneratedDocument(id)).document;
}

async function save(name: string, document: string) {
  const id = (await portal.findId(name))!;
  await portal.declare(name, document);
  expect(await portal.client.getPipeline(id)).toMatchObject({
    document: { errors: [], ref: expect.stringMatching(/^url:/) },
  });
}

/** Returns the text after `spec:`, with a stable address for git. */
const readSpec = (document: string) =>
  document.split('spec:')[1].replaceAll(remote.url, 'GITOPS');

async function readHistory(name: string) {
  const { pipeline, freight, stages } = await portal.board(name);
  return {
    id: pipeline.id,
    verified: freight.map(it => [it.id, Object.keys(it.status.verifiedIn)]),
    current: stages.map(it => it.current.map(({ since }) => since)),
  };
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'customize-'));
  await world.start();
  registry = await startRegistry(folder);
  network = await CompanyNetwork.start();
  await network.expose(HOST, Number(new URL(registry.url).port));
  remote = await Remote.start();
  const folders = Object.entries(FOLDERS);
  await remote.commit(
    'Deploy',
    Object.assign({}, ...folders.map(it => buildFiles(...it))),
  );
  for (const image of new Set(
    folders.map(it => `${it[0].split('/')[0]}:${it[1]}`),
  )) {
    await pushImage(...(image.split(':') as [string, string]));
  }
  await Promise.all(folders.map(([path]) => createApplication(path)));
  restoreEnvironment = setEnvironment({
    ...network.environment,
    SSL_CERT_FILE: world.argoCd.plane.certificateFile,
  });
  const { url, tokens } = world.api;
  portal = await startPortal({
    argoCd: { url, token: tokens.reader },
    instance: { token: tokens.promotions },
    components: Object.fromEntries(
      COMPONENTS.map(it => [it, { 'argocd/app-selector': `app=${it}` }]),
    ),
    features: [ociModule],
    promotions: {
      grants: [
        {
          name: 'gitops',
          repositories: [
            {
              url: remote.url,
              allowLoopback: true,
              paths: ['shop', 'cart', 'blog'],
            },
            ...['shop', 'cart', 'blog'].map(it => ({
              url: `https://${HOST}/acme/${it}`,
            })),
          ],
          clusters: [{ cluster: 'main', namespaces: ['argocd'] }],
        },
      ],
    },
  });
});

afterAll(async () => {
  await portal?.stop();
  restoreEnvironment?.();
  await Promise.all([world, remote, registry, network].map(it => it?.stop()));
  await rm(folder, { recursive: true, force: true });
});

describe('Kustomize with two regions', () => {
  const expectProd = (version: string) =>
    portal.expectCards(
      'shop',
      'dev 1.1.0 verified',
      'staging 1.1.0 verified',
      `prod ${version} verified`,
    );
  let document: string;

  it('gets a document that keeps the history', async () => {
    await expectProd('1.0.0');
    const before = await readHistory('shop');

    document = await customize('shop');
    await save('shop', document);

    expect(readSpec(document)).toBe(`
  image: ${HOST}/acme/shop
  promotion:
    repository: GITOPS
    kustomize:
      path: shop/\${{ stage.name }}
    argocd:
      cluster: main
      name: shop-\${{ stage.name }}
  stages:
    - name: dev
      promotion: { strategy: external }
    - name: staging
      promotion: { strategy: external }
    - name: prod
      targets:
        - { name: shop-prod-eu, labels: { path: shop/prod/eu } }
        - { name: shop-prod-us, labels: { path: shop/prod/us } }
      requiredTargets: all
      promotion:
        strategy: external
        forEachTarget: true
        kustomize:
          path: \${{ target.labels.path }}
        argocd:
          cluster: main
          name: \${{ target.name }}
`);
    await until(async () =>
      (await portal.board('shop')).stages.every(it => it.targets[0].state),
    );
    await expectProd('1.0.0');
    expect(await readHistory('shop')).toEqual(before);
  });

  it('is taken over with one word', async () => {
    await save('shop', document.replace(/(.*)external/s, '$1commit'));
    const { id } = (await portal.board('shop')).pipeline;

    await portal.client.createPromotion(id, {
      stage: 'prod',
      freight: '1.1.0',
    });

    await expectProd('1.1.0');
    for (const name of ['shop-prod-eu', 'shop-prod-us']) {
      await until(async () => {
        const { status } = await world.argoCd.application(name);
        return `${status?.summary?.images}`.includes('shop:1.1.0');
      });
    }
    expect(portal.notifications.filter(it => it.severity === 'high')).toEqual(
      [],
    );
  });
});

it('guesses no key for Helm, and accepts a pre-release in dev', async () => {
  const expectDev = (version: string) =>
    portal.expectCards(
      'blog',
      `dev ${version} verified`,
      'prod 1.0.0 verified',
    );
  await expectDev('2.0.0-rc.1');

  const document = await customize('blog');
  await save('blog', document);

  expect(readSpec(document)).toBe(`
  image: ${HOST}/acme/blog
  promotion:
    repository: GITOPS
    argocd:
      cluster: main
      name: blog-\${{ stage.name }}
  # Argo CD renders Helm charts from blog/dev and blog/prod. To promote, add \`update\` with
  # the \`path\` of the values file, and \`set\` with the key that your chart reads.
  stages:
    - name: dev
      promotion: { strategy: external }
    - name: prod
      promotion: { strategy: external }
`);
  await expectDev('2.0.0-rc.1');
  await deploy('blog/dev', '2.0.0');
  await portal.client.refreshPipeline((await portal.findId('blog'))!);
  await expectDev('2.0.0');
});

it('fills in nothing that the grants do not cover', async () => {
  await portal.expectCards('vault', 'prod 1.0.0 verified');

  const document = await customize('vault');
  await save('vault', document);

  expect(document).not.toMatch(/^ *(image|repository|kustomize):/m);
  expect(document).not.toContain(remote.url);
  expect(document).not.toContain('vault/prod');
  await deploy('vault/prod', '1.1.0');
  await portal.expectCards('vault', 'prod 1.1.0 verified');
});

describe('commit hashes', () => {
  const LINE = `image: { repository: '${HOST}/acme/cart', select: newest-build }`;
  const readFindings = async () =>
    (await portal.board('cart')).stages.flatMap(
      it => it.findings?.filter(({ kind }) => kind === 'tagsExcluded') ?? [],
    );
  const waitForVersion = (tag: string) =>
    until(async () => {
      const { pipeline, freight } = await portal.board('cart');
      await portal.client.refreshPipeline(pipeline.id);
      return freight.some(it => displayVersion(it) === tag);
    });
  let document: string;

  it('are offered a selection, and no credentials', async () => {
    await portal.expectCards(
      'cart',
      ...['dev', 'staging', 'prod'].map(it => `${it} ${HASHES[0]} verified`),
    );

    document = await customize('cart');

    expect(readSpec(document)).toBe(`
  image: ${HOST}/acme/cart
  # The line above leaves out tags such as 3f2a1bc. To include them, replace it with:
  # ${LINE}
  promotion:
    repository: GITOPS
    kustomize:
      path: cart/\${{ stage.name }}
    argocd:
      cluster: main
      name: cart-\${{ stage.name }}
  stages:
    - name: dev
      promotion: { strategy: external }
    - name: staging
      promotion: { strategy: external }
    - name: prod
      promotion: { strategy: external }
`);
  });

  it('are reported on the cards, in `status` and to the owners', async () => {
    await save('cart', document);
    const listAlarms = () =>
      portal.notifications.filter(it => it.description?.includes(LINE));

    await until(() => listAlarms().length > 0);
    const { stdout } = await runCli(
      ['status', (await portal.findId('cart'))!],
      {
        env: {
          PROMOTIONS_URL: portal.baseUrl,
          PROMOTIONS_TOKEN: mockCredentials.user.token(),
        },
      },
    );

    expect(stdout).toContain(LINE);
    expect((await readFindings()).map(it => it.needs)).toEqual([
      'owners',
      'nobody',
      'nobody',
    ]);
    expect(listAlarms()).toHaveLength(1);
  });

  it('stay reported for a build that is no version, until the line is added', async () => {
    await deploy('cart/dev', HASHES[1]);
    await until(async () =>
      (await readFindings())[0]?.summary.includes(HASHES[1]),
    );

    await save('cart', document.replace(/image: .*/, LINE));

    await waitForVersion(HASHES[1]);
    expect(await readFindings()).toEqual([]);
  });

  it('are reported with the printed template, until it has the line', async () => {
    const template = readPage('docs/guides/promote-everywhere.md')
      .blocks.find(({ text }) => text.includes('kind: PipelineTemplate'))!
      .text.replace(/https:\S+/, remote.url)
      .replace('git.example.com', HOST);
    await portal.client.publishTemplate({ document: template });
    await portal.annotate('cart', 'promotions/pipeline', 'service');
    await portal.annotate('cart', 'promotions/pipeline-ref');
    await until(async () => (await readFindings()).length === 3);

    const line = LINE.replace('cart', () => '${{ entity.metadata.name }}');
    await portal.client.publishTemplate({
      document: template
        .replace('version: 1', 'version: 2')
        .replace(/image: .*/, () => line),
    });
    await portal.annotate('cart', 'promotions/pipeline', 'service@2');
    await pushImage('cart', HASHES[2]);

    await waitForVersion(HASHES[2]);
    expect(await readFindings()).toEqual([]);
  });
});
