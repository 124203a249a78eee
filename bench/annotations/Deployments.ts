import type { commands } from '../company/backendProcess';
import { Child } from '../company/Child';
import { Cluster } from '../company/Cluster';
import { STAGES } from '../company/recipe';
import { Source } from './Source';

const ID_KEY = 'backstage.io/kubernetes-id';

/** A real API server with one namespace for each stage, and a Deployment for each component in it. */
export class Deployments extends Source {
  readonly name = 'Kubernetes';
  readonly objects = 'workloads';
  readonly description =
    'The API server is real. The benchmark writes the statuses.';
  readonly maxHeapMb = 150;
  readonly needsKubernetesPlugin = true;
  #cluster!: Cluster;

  async start(): Promise<void> {
    this.#cluster = await Cluster.start();
    await this.#cluster.bindReadOnlyRole();
    for (const stage of STAGES) {
      await this.#cluster.create('/api/v1/namespaces', stage);
    }
    await super.start();
  }

  stop(): Promise<void> {
    return this.#cluster.stop();
  }

  buildAnnotations(component: string) {
    return { [ID_KEY]: component };
  }

  buildConfig() {
    return {
      kubernetes: this.#cluster.config,
      promotions: {
        kubernetes: { annotations: { clusters: ['*'], namespaces: ['*'] } },
      },
    };
  }

  async countRequests(backend: Child<typeof commands>) {
    const { clusterWideRequests, scopedRequests } =
      await backend.call('counts');
    return {
      requests: clusterWideRequests + scopedRequests,
      singleRequests: scopedRequests,
    };
  }

  protected async deploy(component: string, stage: string): Promise<void> {
    const deployment = {
      name: component,
      namespace: stage,
      image: this.getImage(component, stage),
      labels: {
        [ID_KEY]: component,
        'app.kubernetes.io/instance': `${component}-${stage}`,
        'app.kubernetes.io/version': this.getTag(component, stage),
        'app.kubernetes.io/part-of': 'shop',
        'app.kubernetes.io/managed-by': 'Helm',
      },
      annotations: {
        'meta.helm.sh/release-name': component,
        'meta.helm.sh/release-namespace': stage,
      },
    };
    await this.#cluster.deployments.apply(deployment);
    await this.#cluster.deployments.finishRollout(deployment);
  }
}
