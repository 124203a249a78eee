import {
  ArgoCd,
  ARGOCD_NAMESPACE,
} from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { until } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/until';
import {
  KubeObject,
  PODS,
} from '../../../plugins/promotions-backend-module-kubernetes/src/cluster';
import { GitOps } from './GitOps';
import { StageName, STAGES } from './manifests';
import { applicationMetadata, Target, Workload } from './Target';

const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };
const REPLICA_SETS = { apiVersion: 'apps/v1', plural: 'replicasets' };
const CRON_JOBS = { apiVersion: 'batch/v1', plural: 'cronjobs' };
const JOBS = { apiVersion: 'batch/v1', plural: 'jobs' };

interface PodOwner extends KubeObject {
  spec: {
    replicas: number;
    template: { spec: { containers: Array<{ image: string }> } };
  };
}

/** The recipe's Applications in a real Argo CD, without automated sync. Pods are simulated. */
export class ArgoCdTarget implements Target {
  readonly rollbacks: NonNullable<Target['rollbacks']> = [];

  private constructor(
    private readonly argoCd: ArgoCd,
    private readonly component: string,
    private readonly gitOps: GitOps,
    readonly connection: Target['connection'],
  ) {}

  /** @param api - replaces the Kubernetes plugin */
  static async start(
    argoCd: ArgoCd,
    component: string,
    gitOps: GitOps,
    api?: { url: string; token: string },
  ) {
    const { plane } = argoCd;
    const { cloneUrl: repoURL, grant } = gitOps.github;
    const name = `${component}-\${{ stage.name }}`;
    const target = new ArgoCdTarget(argoCd, component, gitOps, {
      promotion: { argocd: { cluster: 'test', name } },
      ...(api
        ? { argocd: { instances: [{ name: 'test', ...api }] } }
        : { kubernetesUrl: await plane.discovery.getBaseUrl('kubernetes') }),
    });
    const labels = { 'argocd.argoproj.io/secret-type': 'repository' };
    await plane.admin(ARGOCD_NAMESPACE).create(
      { apiVersion: 'v1', plural: 'secrets' },
      {
        metadata: { name: component, labels },
        stringData: { url: repoURL, ...grant.credentials },
      },
    );
    await Promise.all(
      STAGES.map(async stage => {
        const metadata = applicationMetadata(component, stage);
        await plane.namespace(metadata.name);
        await argoCd.createApplication(metadata, {
          source: { repoURL, targetRevision: 'main', path: `app/${stage}` },
        });
        await target.sync(stage);
      }),
    );
    return target;
  }

  async workload(stage: StageName): Promise<Workload> {
    const found = await this.#namespace(stage).get<PodOwner>(
      DEPLOYMENTS,
      'web',
    );
    const { replicas, template } = found!.spec;
    return { replicas, image: template.spec.containers[0].image };
  }

  async sync(stage: StageName): Promise<void> {
    await this.#syncTo(stage, await this.gitOps.head());
  }

  /** Makes Argo CD compare a stage with the head of the branch, as it does every three minutes. */
  refresh(stage: StageName): Promise<void> {
    return this.argoCd.refresh(this.#name(stage));
  }

  /** Syncs the previous entry of the history, as `argocd app rollback` does. */
  async rollBackInHistory(stage: StageName): Promise<void> {
    const { status } = await this.argoCd.application(this.#name(stage));
    await this.#syncTo(stage, status!.history!.at(-2)!.revision);
    await this.#recordRollback(stage);
  }

  /** Restores the containers of the previous ReplicaSet, as `kubectl rollout undo` does. */
  async undoRollout(stage: StageName): Promise<void> {
    const namespace = this.#namespace(stage);
    const { items } = await namespace.list<PodOwner>(REPLICA_SETS);
    const revision = ({ metadata }: PodOwner) =>
      Number(metadata.annotations?.['deployment.kubernetes.io/revision']);
    const [, previous] = items.sort((a, b) => revision(b) - revision(a));
    await namespace.patch(DEPLOYMENTS, 'web', {
      spec: { template: { spec: previous.spec.template.spec } },
    });
    await this.#recordRollback(stage);
  }

  /** Scales the Deployment as an autoscaler does, which makes it OutOfSync. */
  async scale(stage: StageName, replicas: number): Promise<void> {
    await this.#namespace(stage).patch(DEPLOYMENTS, 'web', {
      spec: { replicas },
    });
    await until(async () => {
      const { status } = await this.argoCd.application(this.#name(stage));
      return status?.sync?.status === 'OutOfSync';
    });
  }

  /** Runs the CronJob once, and leaves its finished pod. */
  async runCronJob(stage: StageName): Promise<void> {
    const namespace = this.#namespace(stage);
    const cronJob = await namespace.get<
      KubeObject & { spec: { jobTemplate: { spec: object } } }
    >(CRON_JOBS, 'report');
    const { name, uid } = cronJob!.metadata;
    const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name, uid };
    await namespace.create(JOBS, {
      metadata: { name: `${name}-1`, ownerReferences: [owner] },
      spec: cronJob!.spec.jobTemplate.spec,
    });
    const finished = { fieldSelector: 'status.phase=Succeeded' };
    await until(async () => (await namespace.list(PODS, finished)).items[0]);
  }

  /** Keeps the pods with this tag from becoming ready. Without a tag, all pods work. */
  setUnready(stage: StageName, tag?: string): void {
    this.argoCd.workloads.setRule(this.#name(stage), image =>
      tag && image.includes(`:${tag}`) ? 'NotReady' : undefined,
    );
  }

  async #recordRollback(stage: StageName) {
    const { image } = await this.workload(stage);
    this.rollbacks.push({ stage, image });
  }

  async #syncTo(stage: StageName, revision: string) {
    const name = this.#name(stage);
    await this.argoCd.patchApplication(name, {
      operation: { initiatedBy: { username: 'ada' }, sync: { revision } },
      status: { operationState: null },
    });
    await until(async () => {
      const { operation, status } = await this.argoCd.application(name);
      return !operation && status?.operationState?.phase === 'Succeeded';
    });
    await this.refresh(stage);
  }

  #name(stage: StageName): string {
    return applicationMetadata(this.component, stage).name;
  }

  #namespace(stage: StageName) {
    return this.argoCd.plane.admin(this.#name(stage));
  }
}
