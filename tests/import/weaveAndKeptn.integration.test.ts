import { coreServices } from '@backstage/backend-plugin-api';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestGithub } from '@promotions/testkit/github';
import { TestServer } from '@promotions/testkit/net';
import { reportDeployment } from '@promotions/testkit/http';
import { randomUUID } from 'node:crypto';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  installKinds,
  released,
} from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/controllers';
import { ControlPlane } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import { Kubelet } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/Kubelet';
import { SimulatedFlux } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedFlux';
import { importInto } from './lib/importInto';
import {
  keptnResources,
  markedRelease,
  weavePipeline,
} from './lib/weaveAndKeptn';

const TIMEOUT_MS = 120_000;
const SENDER = { name: 'ci', secrets: [randomUUID()] };

let folder: string;
let plane: ControlPlane;
let kubelet: Kubelet;
let github: TestGithub;
let metrics: TestServer;
let backend: RunningBackend;

// Flux, the node, GitHub's API and Prometheus are simulated.
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'import-'));
  plane = await ControlPlane.start({ controllers: ['job'] });
  kubelet = await Kubelet.start(plane);
  await installKinds(plane);
  github = await TestGithub.start({ name: 'fleet' });
  await github.repo.commit({ 'staging.yaml': markedRelease });
  metrics = await TestServer.start(() => ({
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ data: { result: [{ value: [0, '0.5'] }] } }),
  }));

  await mkdir(join(folder, 'fleet/.git'), { recursive: true });
  await mkdir(join(folder, 'keptn'));
  const weave = await importInto(join(folder, 'fleet'), {
    'pipeline.yaml': weavePipeline(github.cloneUrl),
    'staging.yaml': markedRelease,
  });
  const keptn = await importInto(join(folder, 'keptn'), {
    'keptn.yaml': keptnResources(metrics.url),
  });
  const [repository] = weave.promotions.grants[0].repositories;
  repository.credentials = github.grant.credentials;
  backend = await startBackend({
    features: [
      gitModule,
      githubModule,
      kubernetesModule,
      provideService(coreServices.discovery, plane.discovery),
    ],
    documents: { shop: weave.document, cart: keptn.document },
    config: {
      integrations: { github: [github.integration] },
      promotions: {
        ...weave.promotions,
        ...keptn.promotions,
        grants: [...weave.promotions.grants, ...keptn.promotions.grants],
        senders: [SENDER],
        limits: { drain: '1s' },
        git: { pullRequests: { interval: '1s' } },
      },
    },
  });
}, TIMEOUT_MS);

afterAll(async () => {
  await backend?.stop();
  kubelet?.stop();
  await Promise.all([plane?.stop(), github?.stop(), metrics?.stop()]);
  await rm(folder, { recursive: true, force: true, maxRetries: 5 });
});

async function pipelineOf(name: string) {
  const client = backend.as('ada');
  const entityRef = `component:default/${name}`;
  const [{ id, document }] = (await client.listPipelines({ entityRef })).items;
  expect(document.errors).toEqual([]);
  return {
    client,
    id,
    promotions: async (stage: string) =>
      (await client.listPromotions(id, { stage })).items,
    run: async (stage: string) =>
      (await client.listRuns(id, { stage })).items[0],
  };
}

describe('an imported Weave GitOps pipeline', () => {
  async function install(namespace: string) {
    await plane.namespace(namespace);
    const release = await SimulatedFlux.create(
      plane.admin(namespace),
      'HelmRelease',
      { metadata: { name: 'shop' }, spec: {} },
    );
    return (version: string) => release.reconcile(released(version));
  }

  it(
    'promotes when any target is deployed, and waits for a manual approval',
    async () => {
      const { client, id, promotions, run } = await pipelineOf('shop');
      const [dev, stagingEu, stagingUs] = await Promise.all(
        ['dev', 'staging-eu', 'staging-us', 'prod'].map(install),
      );
      await stagingUs('1.0.0');

      await dev('1.1.0');
      const pull = await until(() => github.repo.pulls[0]);
      await github.repo.merge(pull.number);
      expect(await github.repo.file('staging.yaml')).toBe(
        markedRelease.replace('1.0.0', '1.1.0').trim(),
      );

      await until(async () => (await run('staging'))?.deploy === 'Progressing');
      await stagingEu('1.1.0');
      await until(async () => (await run('staging')).state === 'Succeeded');
      expect(await promotions('prod')).toEqual([]);

      const { freight } = await run('staging');
      await client.approve(id, {
        stage: 'prod',
        freight,
        gate: 'approval',
        decision: 'approve',
      });
      await until(() => run('prod'));
      const [promotion] = await promotions('prod');
      expect(await client.getPromotion(promotion.id)).toMatchObject({
        phase: 'Succeeded',
      });
    },
    TIMEOUT_MS,
  );
});

describe('an imported Keptn application', () => {
  /** Ends the next pod of the namespace, and returns its `KEPTN_CONTEXT`. */
  async function finishTask(exitCode: number) {
    const pod = await kubelet.pending('cart-dev');
    await kubelet.run(pod, 'done');
    await kubelet.exit(pod, exitCode);
    const [{ env }] = (
      pod as unknown as {
        spec: { containers: { env: { name: string; value: string }[] }[] };
      }
    ).spec.containers;
    const { value } = env.find(({ name }) => name === 'KEPTN_CONTEXT')!;
    // A kubelet reads `$$` as `$`.
    return JSON.parse(value.replaceAll('$$', '$'));
  }

  async function reportCart(revision: string) {
    await reportDeployment(
      backend.url,
      { name: SENDER.name, secret: SENDER.secrets[0] },
      {
        entityRef: 'component:default/cart',
        stage: 'cart-dev',
        target: 'cart-dev',
        revision,
      },
    );
  }

  it(
    'runs its checks around the deployment, and blocks after a failure',
    async () => {
      const { client, id, run } = await pipelineOf('cart');
      await plane.namespace('cart-dev');
      const version = '2.0"beta';
      const { id: freight } = await client.createFreight(id, {
        artifacts: [{ kind: 'generic', name: 'cart', version }],
      });

      await client.createPromotion(id, { stage: 'cart-dev', freight });
      await finishTask(1);
      expect(await finishTask(0)).toEqual({
        appName: 'cart',
        appVersion: version,
        taskType: 'pre',
        objectType: 'App',
        metadata: { note: '${{ text }}' },
      });
      expect(await until(() => run('cart-dev'))).toMatchObject({
        deploy: 'Progressing',
        verification: 'Pending',
      });

      await reportCart(version);
      expect(await finishTask(1)).toMatchObject({ taskType: 'post' });
      await until(async () => (await run('cart-dev')).state === 'Failed');
      const { tasks } = await client.getRun((await run('cart-dev')).id);
      expect(tasks).toMatchObject([
        { name: 'smoke', state: 'Failed' },
        { name: 'errors', state: 'Succeeded' },
      ]);
      await expect(
        client.createPromotion(id, { stage: 'cart-prod', freight }),
      ).rejects.toThrow(/verif/);
    },
    TIMEOUT_MS,
  );
});
