import { displayVersion } from '@promotions/backstage-plugin-promotions-common/internal';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse, stringify } from 'yaml';
import { readPage } from '../docs/lib/pages';
import { buildWorkload, Cluster, DEPLOYMENTS, ID } from './Cluster';
import { Portal, startPortal } from './Portal';

jest.setTimeout(120_000);

const IMAGE = 'example.com/acme/shop';
const SELECTOR = 'backstage.io/kubernetes-label-selector';
const HELM_LABELS = {
  'app.kubernetes.io/instance': 'shop',
  'app.kubernetes.io/managed-by': 'Helm',
};

let cluster: Cluster;
let remote: Cluster;
let git: BareRemote;
let portal: Portal;

/** A chart with a sidecar, a Redis, and a hook whose pod has the Deployment's labels and another tag. */
function buildChart(tag: string) {
  const labels = { ...HELM_LABELS, 'app.kubernetes.io/version': tag };
  const hook = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: 'migrate',
      labels,
      annotations: { 'helm.sh/hook': 'pre-install,pre-upgrade' },
    },
    spec: {
      template: {
        metadata: { labels: { app: 'web' } },
        spec: {
          restartPolicy: 'Never',
          containers: [{ name: 'job', image: `${IMAGE}:0.0.1` }],
        },
      },
    },
  };
  return [
    buildWorkload('web', {
      labels,
      images: [`${IMAGE}:${tag}`, 'envoy:1.30'],
      spec: { progressDeadlineSeconds: 10 },
    }),
    buildWorkload('redis', {
      kind: 'StatefulSet',
      labels,
      images: ['redis:7'],
    }),
    hook,
  ];
}

const findStage = async (component: string, name: string) =>
  (await portal.board(component)).stages.find(it => it.name === name)!;

async function findProblems(component: string) {
  const { entities } = await portal.client.getGenerationReport();
  return entities.find(it => it.entityRef.endsWith(`/${component}`))?.problems;
}

beforeAll(async () => {
  remote = await Cluster.start();
  cluster = await Cluster.start([
    remote.toEntry('prod-us'),
    {
      ...remote.toEntry('sso'),
      authProvider: 'oidc',
      oidcTokenProvider: 'okta',
    },
  ]);
  git = await BareRemote.start(
    {},
    {
      'shop/prod/kustomization.yaml': stringify({
        images: [{ name: IMAGE, newTag: '1.0.0' }],
      }),
    },
  );
  await cluster.helm('shop-dev', 'shop', buildChart('1.0.0'));
  await cluster.helm('shop-prod', 'shop', buildChart('1.0.0'));
  const blog = {
    labels: { [ID]: 'blog' },
    images: ['example.com/acme/blog:2.0.0'],
  };
  await cluster.create('blog-staging', 'blog', blog);
  await cluster.create('blog-pr-12', 'blog', blog);
  await remote.create('blog', 'blog', blog);
  await cluster.create('db-prod', 'db', {
    kind: 'StatefulSet',
    labels: { [ID]: 'db' },
    images: ['db:1.0.0'],
  });
  await cluster.create('mail', 'mail', {
    labels: { [ID]: 'mail' },
    images: ['mail:1.0.0'],
  });
  for (let n = 0; n <= 50; n++) {
    await cluster.create('crowd', `w${n}`, {
      labels: { crowd: 'yes' },
      images: ['w:1'],
      spec: { replicas: 0 },
    });
  }
  portal = await startPortal({
    kubernetes: { clusters: ['test', 'prod-*', 'sso', 'limited'] },
    features: [cluster.discovery],
    components: {
      shop: { [ID]: 'ignored', [SELECTOR]: 'app.kubernetes.io/instance=shop' },
      blog: { [ID]: 'blog' },
      db: { [ID]: 'db' },
      mail: { [ID]: 'mail' },
      'blog-us': { [ID]: 'blog', 'backstage.io/kubernetes-cluster': 'prod-us' },
      invalid: { [SELECTOR]: 'app in shop' },
      wide: { [SELECTOR]: 'crowd' },
      none: { [ID]: 'none' },
      pair: { [ID]: 'pair' },
      grafana: { [ID]: 'grafana' },
      certs: { [ID]: 'certs' },
      store: { [ID]: 'store' },
    },
    promotions: {
      grants: [
        {
          name: 'shop',
          repositories: [{ url: git.url, paths: ['**'], allowLoopback: true }],
        },
      ],
    },
  });
}, 300_000);

afterAll(async () => {
  await portal?.stop();
  await Promise.all([cluster, remote, git].map(it => it?.stop()));
});

it('gives each annotated component the stages of its namespaces and clusters', async () => {
  await portal.expectCards('shop', 'dev 1.0.0 verified', 'prod 1.0.0 verified');
  await portal.expectCards(
    'blog',
    'staging 2.0.0 verified',
    'prod 2.0.0 verified',
  );
  await portal.expectCards('blog-us', 'live 2.0.0 verified');

  const { unmatched } = await portal.client.getGeneratedDocument(
    (await portal.findId('blog'))!,
  );
  expect(unmatched).toMatchObject([{ instance: 'test', name: 'blog-pr-12' }]);
});

it('names a missing right, an unsupported sign-in and bad selectors to administrators', async () => {
  const { instances } = await portal.client.getGenerationReport();

  expect(
    Object.fromEntries(instances.map(it => [it.name, it.problem])),
  ).toEqual({
    test: undefined,
    'prod-us': undefined,
    limited: expect.stringContaining(
      'may not read deployments in all namespaces',
    ),
    sso: expect.stringContaining('requires a signed-in user'),
  });
  expect(await findProblems('invalid')).toEqual([
    expect.stringContaining('not a valid label selector'),
  ]);
  expect(await findProblems('wide')).toEqual([
    expect.stringContaining('51 workloads in namespace crowd'),
  ]);
  expect(await findProblems('none')).toEqual([
    expect.stringContaining(`No workload matches ${ID}=none`),
  ]);
});

it('keeps the serving version while a Helm upgrade crashes, and fails it at the deadline', async () => {
  await cluster.helm('shop-dev', 'shop', buildChart('1.0.13'));

  await portal.expectCards(
    'shop',
    'dev 1.0.13 deployFailed',
    'prod 1.0.0 verified',
  );
  const { freight } = await portal.board('shop');
  const { serving } = await findStage('shop', 'dev');
  expect(serving).toMatchObject({
    freight: [freight.find(it => displayVersion(it) === '1.0.0')!.id],
    agreement: 'failed',
    facts: [
      {
        incoming: {
          workload: 'Deployment web',
          ready: 0,
          reason: 'CrashLoopBackOff',
        },
      },
    ],
  });
  expect(serving!.pods).toHaveLength(2);
  expect(serving!.facts[0].inGit).toBeUndefined();

  await cluster.helm('shop-dev', 'shop', buildChart('1.1.0'));
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.0.0 verified');
});

it('gives one namespace two stages if its workloads are labeled so, and follows a move', async () => {
  const create = (namespace: string, environment: string, tag: string) =>
    cluster.create(namespace, `grafana-${environment}`, {
      labels: { [ID]: 'grafana', environment },
      images: [`grafana:${tag}`],
    });
  await create('monitoring', 'staging', '11.4.0');
  await create('monitoring', 'production', '11.3.0');
  await until(async () => {
    await portal.sync();
    return (
      (await portal.findId('grafana')) &&
      (await portal.board('grafana')).stages.length === 2
    );
  });
  await portal.expectCards(
    'grafana',
    'staging 11.4.0 verified',
    'prod 11.3.0 verified',
  );

  await cluster.plane
    .admin('monitoring')
    .delete(DEPLOYMENTS, 'grafana-production');
  await create('observability', 'production', '11.4.0');
  await until(async () => {
    await portal.sync();
    return (
      `${(await findStage('grafana', 'prod')).targets.map(it => it.name)}` ===
      'observability'
    );
  });
  await portal.expectCards(
    'grafana',
    'staging 11.4.0 verified',
    'prod 11.4.0 verified',
  );
});

it('fails a release if any image with its tag misses the deadline', async () => {
  for (const name of ['certs', 'webhook']) {
    await cluster.create('certs', name, {
      labels: { [ID]: 'certs' },
      images: [`${name}:1.0.0`],
      spec: { progressDeadlineSeconds: 5 },
    });
  }
  await until(() => portal.sync().then(() => portal.findId('certs')));
  await portal.expectCards('certs', 'live 1.0.0 verified');

  // Only the first image of a pod decides whether it crashes.
  const containers = [
    { name: 'c1', image: 'proxy:1' },
    { name: 'c0', image: 'certs:1.0.13' },
  ];
  await cluster.setImage('certs', 'webhook', 'webhook:1.0.13');
  await cluster.plane.admin('certs').patch(DEPLOYMENTS, 'certs', {
    spec: { template: { spec: { containers } } },
  });

  await portal.expectCards('certs', 'live 1.0.13 deployFailed');
});

it('follows a blue-green switch, and marks the version that it leaves on the way back', async () => {
  const scale = (name: string, replicas: number) =>
    cluster.plane
      .admin('store')
      .patch(DEPLOYMENTS, name, { spec: { replicas } });
  for (const [name, tag, replicas] of [
    ['blue', '2.4.0', 1],
    ['green', '2.5.0', 0],
  ] as const) {
    await cluster.create('store', name, {
      labels: { [ID]: 'store' },
      images: [`store:${tag}`],
      spec: { replicas },
    });
  }
  await until(() => portal.sync().then(() => portal.findId('store')));
  await portal.expectCards('store', 'live 2.4.0 verified');

  await scale('green', 1);
  await scale('blue', 0);
  await portal.expectCards('store', 'live 2.5.0 verified');

  await scale('blue', 1);
  await scale('green', 0);
  const marked = await until(async () =>
    (await portal.board('store')).freight.find(
      it => it.status.rolledBackFrom?.live,
    ),
  );
  expect(marked.artifacts).toMatchObject([{ tag: '2.5.0' }]);
});

it('follows the pods of a StatefulSet', async () => {
  await cluster.setImage('db-prod', 'db', 'db:1.1.0', 'statefulsets');
  await portal.expectCards('db', 'prod 1.1.0 verified');

  await cluster.setImage('db-prod', 'db', 'db:1.1.13', 'statefulsets');
  const { incoming } = await until(async () =>
    (await findStage('db', 'prod')).serving?.facts.find(
      it => it.incoming?.reason,
    ),
  );
  expect(incoming).toMatchObject({
    workload: 'StatefulSet db',
    reason: 'CrashLoopBackOff',
  });
});

it('starts no release when an autoscaler changes the replicas', async () => {
  const id = (await portal.findId('shop'))!;
  const listEvents = async () =>
    (await portal.client.listTimeline(id, { limit: 100 })).items.filter(
      it => !it.kind.startsWith('condition'),
    );
  const before = await listEvents();

  for (const replicas of [4, 2]) {
    const namespace = cluster.plane.admin('shop-prod');
    await namespace.patch(DEPLOYMENTS, 'web', { spec: { replicas } });
    await until(async () => {
      const web = await namespace.get<{
        status: { availableReplicas: number };
      }>(DEPLOYMENTS, 'web');
      return web!.status.availableReplicas === replicas;
    });
    await portal.expectCards(
      'shop',
      'dev 1.1.0 verified',
      'prod 1.0.0 verified',
    );
  }

  expect(await listEvents()).toEqual(before);
});

it.each([
  [
    'mail',
    'mail',
    'mail:1.0.0',
    ['live 1.0.0 healthUnknown'],
    ['live 1.0.0 verified'],
  ],
  [
    'blog',
    'blog-staging',
    'example.com/acme/blog:2.0.0',
    ['staging 2.0.0 healthUnknown', 'prod 2.0.0 verified'],
    ['staging 2.0.0 verified', 'prod 2.0.0 verified'],
  ],
])(
  'keeps the stages and the history of %s when its Deployment is deleted and created again',
  async (name, namespace, image, remaining, cards) => {
    await portal.expectCards(name, ...cards);
    const id = await portal.findId(name);
    const listVerified = async () =>
      (await portal.client.listFreight(id!, {})).items.map(it =>
        Object.keys(it.status.verifiedIn).sort(),
      );
    const before = await listVerified();

    await cluster.plane.admin(namespace).delete(DEPLOYMENTS, name);
    await portal.expectCards(name, ...remaining);
    await portal.sync();
    await portal.expectCards(name, ...remaining);
    await cluster.create(namespace, name, {
      labels: { [ID]: name },
      images: [image],
    });
    await portal.sync();

    await portal.expectCards(name, ...cards);
    expect(await portal.findId(name)).toBe(id);
    expect(await listVerified()).toEqual(before);
  },
);

it('keeps the history through Customize and a takeover, whose release waits for the workloads', async () => {
  const id = (await portal.findId('shop'))!;
  const document = parse(
    (await portal.client.getGeneratedDocument(id)).document,
  );
  await portal.declare('shop', stringify(document));
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.0.0 verified');

  const [{ text }] = readPage('docs/integrations/workloads.md').blocks;
  const { promotion } = parse(
    text.replace(/https:\S+/, git.url).replace('orders/prod', 'shop/prod'),
  ).spec.stages[1];
  Object.assign(document.spec.stages[1].promotion, promotion);
  await portal.declare('shop', stringify(document));
  expect((await portal.client.getPipeline(id)).document.errors).toEqual([]);
  const { items } = await portal.client.listFreight(id, {});
  expect(items.map(displayVersion)).toEqual(['1.1.0', '1.0.13', '1.0.0']);

  await portal.client.createPromotion(id, {
    stage: 'prod',
    freight: items[0].id,
  });
  await portal.expectCards(
    'shop',
    'dev 1.1.0 verified',
    'prod 1.1.0 deploying',
  );
  expect(await git.file('shop/prod/kustomization.yaml', 'main')).toContain(
    '1.1.0',
  );
  expect((await findStage('shop', 'prod')).serving?.freight).toEqual([
    items[2].id,
  ]);

  await cluster.setImage('shop-prod', 'web', `${IMAGE}:1.1.0`);
  await portal.expectCards('shop', 'dev 1.1.0 verified', 'prod 1.1.0 verified');
  expect(await portal.findId('shop')).toBe(id);
});

it('waits for every image of a version', async () => {
  const labels = { [ID]: 'pair' };
  const names = ['api', 'worker'];
  const imageOf = (name: string) => `example.com/acme/${name}`;
  for (const name of names) {
    await cluster.create('pair', name, {
      labels,
      images: [`${imageOf(name)}:1.0.0`],
    });
  }
  const images = names.map(name => ({ name: imageOf(name), newTag: '1.0.0' }));
  await git.commit('Add pair', {
    'pair/kustomization.yaml': stringify({ images }),
  });
  const kubernetes = {
    cluster: 'test',
    namespace: 'pair',
    selector: `${ID}=pair`,
    revisionFrom: names.map(it => `image:${imageOf(it)}`),
  };
  const promotion = {
    strategy: 'commit',
    repository: git.url,
    kustomize: { path: 'pair' },
    kubernetes,
  };
  const spec = {
    origins: [{ name: 'main', creation: 'Manual' }],
    stages: [{ name: 'prod', promotion }],
  };
  await portal.declare(
    'pair',
    stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name: 'pair' },
      spec,
    }),
  );
  const id = (await portal.findId('pair'))!;
  const release = async (...tags: string[]) => {
    const artifacts = names.map((name, n) => ({
      kind: 'image' as const,
      name,
      repository: imageOf(name),
      tag: tags[n],
    }));
    const freight = await portal.client.createFreight(id, {
      origin: 'main',
      artifacts,
    });
    await portal.client.createPromotion(id, {
      stage: 'prod',
      freight: freight.id,
    });
    return displayVersion(freight);
  };
  await portal.expectCards(
    'pair',
    `prod ${await release('1.0.0', '1.0.0')} verified`,
  );

  const version = await release('1.0.0', '1.1.0');
  await portal.expectCards('pair', `prod ${version} deploying`);
  await sleep(3000);
  expect(
    (await findStage('pair', 'prod')).findings?.map(it => it.kind),
  ).toEqual(['deploying']);

  await cluster.setImage('pair', 'worker', `${imageOf('worker')}:1.1.0`);
  await portal.expectCards('pair', `prod ${version} verified`);
});

it('keeps the stages of an unreachable cluster, and follows the others meanwhile', async () => {
  await remote.plane.down();
  await until(async () => {
    const { instances } = await portal.client.getGenerationReport();
    return instances.find(it => it.name === 'prod-us')!.problem;
  }, 90_000);
  await portal.sync();
  await cluster.setImage('blog-staging', 'blog', 'example.com/acme/blog:2.1.0');
  await portal.expectCards(
    'blog',
    'staging 2.1.0 verified',
    'prod 2.0.0 outage',
  );

  await remote.plane.up();
  await until(
    async () =>
      (await findStage('blog', 'prod')).findings?.[0].kind === 'verified',
    90_000,
  );
}, 240_000);
