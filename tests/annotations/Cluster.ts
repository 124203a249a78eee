import { coreServices } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import { provideService } from '@promotions/testkit/backend';
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { stringify } from 'yaml';
import { ControlPlane } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import { SimulatedWorkloads } from '../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedWorkloads';
import { ignoreReason } from '../../plugins/promotions-backend-module-kubernetes/src/cluster';

export const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };
export const ID = 'backstage.io/kubernetes-id';

/** A value that only the environment variables of the workloads have. */
export const PASSWORD = 'a-database-password';

export interface WorkloadOptions {
  kind?: 'Deployment' | 'StatefulSet';
  labels: Record<string, string>;
  annotations?: Record<string, string>;
  images: string[];
  spec?: object;
}

export function buildWorkload(name: string, options: WorkloadOptions) {
  const { kind = 'Deployment', labels, annotations, images, spec } = options;
  const env = [{ name: 'PASSWORD', value: PASSWORD }];
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name, labels, annotations },
    spec: {
      selector: { matchLabels: { app: name } },
      template: {
        metadata: { labels: { app: name } },
        spec: {
          containers: images.map((image, n) => ({ name: `c${n}`, image, env })),
        },
      },
      ...spec,
    },
  };
}

/** A real control plane with its controllers. A simulated pod crashes if its first image ends in `.13`. */
export class Cluster {
  readonly #pods: SimulatedWorkloads;

  private constructor(readonly plane: ControlPlane) {
    this.#pods = new SimulatedWorkloads(plane);
  }

  /** @param otherClusters - further entries for its Kubernetes plugin */
  static async start(otherClusters?: JsonObject[]): Promise<Cluster> {
    const controllers = [
      'deployment',
      'replicaset',
      'statefulset',
      'job',
      'garbagecollector',
    ];
    return new Cluster(
      await ControlPlane.start({ controllers, otherClusters }),
    );
  }

  /** Lets a backend use this cluster's Kubernetes plugin. */
  get discovery() {
    return provideService(coreServices.discovery, this.plane.discovery);
  }

  /** Returns its entry for another cluster's Kubernetes plugin. */
  toEntry(name: string): JsonObject {
    const { apiPort, tokens, certificateFile: caFile } = this.plane;
    const url = `https://127.0.0.1:${apiPort}`;
    return {
      name,
      url,
      authProvider: 'serviceAccount',
      serviceAccountToken: tokens.test,
      caFile,
    };
  }

  async create(namespace: string, name: string, options: WorkloadOptions) {
    await this.#createNamespace(namespace);
    const workload = buildWorkload(name, options);
    const plural = `${workload.kind.toLowerCase()}s`;
    await this.plane
      .admin(namespace)
      .create({ ...DEPLOYMENTS, plural }, workload);
  }

  async setImage(
    namespace: string,
    name: string,
    value: string,
    plural = 'deployments',
  ) {
    const path = '/spec/template/spec/containers/0/image';
    await this.plane
      .admin(namespace)
      .patch({ ...DEPLOYMENTS, plural }, name, [
        { op: 'replace', path, value },
      ]);
  }

  /** Lets every pod of an existing namespace become ready, whatever its image. */
  preventCrashes(namespace: string) {
    this.#pods.setRule(namespace, () => undefined);
  }

  /** Installs or upgrades a release with the real Helm. */
  async helm(namespace: string, release: string, objects: object[]) {
    await this.#createNamespace(namespace);
    const home = await mkdtemp(join(tmpdir(), 'chart-'));
    const chart = join(home, release);
    try {
      await mkdir(join(chart, 'templates'), { recursive: true });
      await writeFile(
        join(chart, 'Chart.yaml'),
        stringify({ apiVersion: 'v2', name: release, version: '0.1.0' }),
      );
      await writeFile(
        join(chart, 'templates/all.yaml'),
        objects.map(it => stringify(it)).join('---\n'),
      );
      await promisify(execFile)(
        'helm',
        ['upgrade', '--install', release, chart, '--namespace', namespace],
        {
          env: {
            PATH: process.env.PATH,
            HOME: home,
            KUBECONFIG: this.plane.kubeconfig,
          },
        },
      );
    } finally {
      await rm(home, { recursive: true });
    }
  }

  async stop(): Promise<void> {
    await this.#pods.stop();
    await this.plane.stop();
  }

  async #createNamespace(name: string) {
    await this.plane.namespace(name).catch(ignoreReason('AlreadyExists'));
    this.#pods.setRule(name, image =>
      image.endsWith('.13') ? 'Crashing' : undefined,
    );
  }
}
