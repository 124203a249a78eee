import { until } from '@promotions/testkit/engine';
import { listen, RunningServer, sendJson } from '@promotions/testkit/http';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'yaml';
import { ArgoCd } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import {
  ArgoCdApi,
  CONFIG_MAPS,
} from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCdApi';
import { readPage } from '../../docs/lib/pages';
import { DEFINITIONS, readInstallation } from './installation';
import { buildAnalysisTemplate, IMAGE } from './manifests';
import { appendRecording, clearRecording, Manifest } from './recording';
import { buildAnnotations, Component, Moment, World } from './World';

const argoKind = (plural: string) => ({
  apiVersion: 'argoproj.io/v1alpha1',
  plural,
});
const REPLICA_SETS = { apiVersion: 'apps/v1', plural: 'replicasets' };
const EVENTS = { apiVersion: 'v1', plural: 'events' };

const TIMEOUT_MS = 240_000;

interface Rollout extends Manifest {
  metadata: { name: string; generation: number };
  spec: { template: { spec: { containers: Array<{ image: string }> } } };
  status?: {
    phase?: string;
    currentStepIndex?: number;
    observedGeneration?: string;
    availableReplicas?: number;
    replicas?: number;
  };
}

/** The real Argo CD and Argo Rollouts. Pods and the analyzed metric are simulated. */
export class RealWorld implements World {
  readonly canSync = true;
  readonly progressDeadline = '90s';
  readonly #scores = new Map<string, number>();
  #argoCd!: ArgoCd;
  #api!: ArgoCdApi;
  #metrics?: RunningServer;

  constructor(private readonly isRecording: boolean) {}

  get plane() {
    return this.#argoCd.plane;
  }

  get api() {
    return { url: this.#api.url, token: this.#api.tokens.promotions };
  }

  async start(folder: string | undefined): Promise<void> {
    const { controller, definitions } = readInstallation(folder);
    this.#argoCd = await ArgoCd.start();
    this.#metrics = await listen(
      ({ url = '' }, res) =>
        sendJson(res, 200, { score: this.#scores.get(url.slice(1)) ?? 100 }),
      { host: '127.0.0.1', port: 0 },
    );
    const { port } = this.#metrics;
    const admin = this.plane.admin();
    for (const definition of definitions) {
      await admin.create(DEFINITIONS, definition);
    }
    const template = buildAnalysisTemplate(`http://127.0.0.1:${port}`);
    await until(() =>
      admin
        .create(argoKind('clusteranalysistemplates'), template)
        .catch(() => false),
    );
    await this.#argoCd.startRollouts(controller, port);
    this.#api = await this.#argoCd.startSecureApi();
    const role = parse(readPage('docs/guides/canaries.md').blocks[0].text);
    await this.plane
      .admin('argocd')
      .patch(CONFIG_MAPS, role.metadata.name, { data: role.data });
  }

  async stop(): Promise<void> {
    await this.#argoCd?.stop();
    await this.#metrics?.close();
  }

  async add(component: Component): Promise<void> {
    const { name, remote } = component;
    if (this.#records(component)) {
      clearRecording(component);
    }
    await this.plane.namespace(name);
    await this.#argoCd.createApplication(
      { name, annotations: buildAnnotations(name) },
      { source: { repoURL: remote.url, targetRevision: 'main', path: 'shop' } },
    );
    await this.sync(component);
  }

  async sync({ name, remote }: Component): Promise<void> {
    const revision = await remote.served('rev-parse', 'main');
    await this.#argoCd.patchApplication(name, {
      operation: { initiatedBy: { username: 'ada' }, sync: { revision } },
      status: { operationState: null },
    });
    await until(
      async () => !(await this.#argoCd.application(name)).operation,
      TIMEOUT_MS,
    );
    await this.#argoCd.refresh(name);
  }

  async reach(component: Component, moment: Moment): Promise<void> {
    const namespace = this.plane.admin(component.name);
    const end = Date.now() + TIMEOUT_MS;
    for (;;) {
      const application = await this.#argoCd.application(component.name);
      const { items } = await namespace.list<Rollout>(argoKind('rollouts'));
      const web = items.find(it => it.metadata.name === 'web');
      if (web && isAt(web, moment) && isAssessed(application, moment)) {
        const replicaSets = await namespace.list(REPLICA_SETS);
        if (this.#records(component)) {
          const resources = [...items, ...replicaSets.items];
          const at = Date.now();
          appendRecording(component, { moment, at, application, resources });
        }
        return;
      }
      if (Date.now() > end) {
        const found = [moment, web?.status, application.status];
        throw new Error(`Did not reach ${JSON.stringify(found)}`);
      }
      await sleep(1000);
    }
  }

  setScore({ name }: Component, score: number): void {
    this.#scores.set(name, score);
  }

  async runAction({ name }: Component, action: string): Promise<void> {
    const { status } = await this.#api.request(
      (await this.#api.logIn('admin'))!,
      `/applications/${name}/resource/actions/v2`,
      {
        group: 'argoproj.io',
        version: 'v1alpha1',
        kind: 'Rollout',
        namespace: name,
        resourceName: 'web',
        action,
      },
    );
    expect(status).toBe(200);
  }

  async listActions({ name }: Component): Promise<string[]> {
    const { items } = await this.plane
      .admin('argocd')
      .list<Manifest & { message: string }>(EVENTS, {
        fieldSelector: `involvedObject.name=${name}`,
      });
    return items.flatMap(
      ({ message }) => /^promotions ran action (\S+)/.exec(message)?.[1] ?? [],
    );
  }

  #records({ transport }: Component): boolean {
    return this.isRecording && transport === 'api';
  }
}

function isAt({ metadata, spec, status = {} }: Rollout, moment: Moment) {
  const { version, health, step } = moment;
  return (
    spec.template.spec.containers[0].image === `${IMAGE}:${version}` &&
    status.observedGeneration === `${metadata.generation}` &&
    status.phase === (health === 'Suspended' ? 'Paused' : health) &&
    (step === undefined || status.currentStepIndex === step - 1)
  );
}

/** Promotions trusts `Degraded` only 30 seconds after a sync. */
function isAssessed(
  { status = {} }: Awaited<ReturnType<ArgoCd['application']>>,
  { health, version }: Moment,
) {
  const { reconciledAt = '', operationState, sync, summary } = status;
  const { finishedAt = reconciledAt, phase } = operationState ?? {};
  const delayMs = health === 'Degraded' && phase === 'Succeeded' ? 30_000 : 0;
  return (
    status.health?.status === health &&
    sync?.status === 'Synced' &&
    (health !== 'Healthy' ||
      summary?.images?.includes(`${IMAGE}:${version}`)) &&
    Date.parse(reconciledAt) >= Date.parse(finishedAt) + delayMs
  );
}
