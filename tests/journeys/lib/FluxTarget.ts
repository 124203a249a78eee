import { Flux } from '../../flux/lib/Flux';
import { withSpec } from '../../flux/lib/Manifest';
import { Recipe } from '../../flux/lib/Recipe';
import { waitFor } from '../../flux/lib/waitFor';
import { GitOps } from './GitOps';
import { StageName, STAGES } from './manifests';
import { Target, Workload } from './Target';

const DEPLOYMENTS = { apiVersion: 'apps/v1', plural: 'deployments' };

interface Deployment {
  spec: {
    replicas: number;
    template: { spec: { containers: Array<{ image: string }> } };
  };
  status: { readyReplicas?: number };
}

/** The Flux recipe's Kustomizations in a real Flux. Pods and the git webhook are simulated. */
export class FluxTarget implements Target {
  #requestedHead?: string;
  #hasCrashed = false;

  private constructor(
    private readonly flux: Flux,
    private readonly recipe: Recipe,
    private readonly gitOps: GitOps,
    readonly connection: Target['connection'],
  ) {}

  static async start(flux: Flux, component: string, gitOps: GitOps) {
    const { cloneUrl, grant } = gitOps.github;
    const recipe = new Recipe(component, cloneUrl);
    const { promotion } = recipe.block<{ promotion: { flux: object } }>(
      'kustomize:',
    );
    const target = new FluxTarget(flux, recipe, gitOps, {
      promotion: { flux: promotion.flux },
      clusters: recipe.clusters,
      kubernetesUrl: await flux.plane.discovery.getBaseUrl('kubernetes'),
    });
    const { metadata } = recipe.gitRepository;
    await flux.createNamespaces(recipe, STAGES);
    await flux.create(
      {
        apiVersion: 'v1',
        kind: 'Secret',
        metadata,
        stringData: grant.credentials,
      },
      withSpec(recipe.gitRepository, { secretRef: { name: metadata.name } }),
      ...STAGES.map(stage => target.#kustomization(stage)),
    );
    await Promise.all(STAGES.map(stage => target.sync(stage)));
    return target;
  }

  async workload(stage: StageName): Promise<Workload> {
    const { replicas, template } = (await this.#deployment(stage)).spec;
    return { replicas, image: template.spec.containers[0].image };
  }

  isDown(stage: StageName): boolean {
    return stage === 'prod' && this.#hasCrashed;
  }

  /** Makes the pods of prod fail for good, and starts Flux's next health check. */
  async crash(): Promise<void> {
    this.#hasCrashed = true;
    this.flux.workloads.setRule(this.recipe.namespace, () => 'NotReady');
    await waitFor(async () =>
      expect(
        (await this.#deployment('prod')).status.readyReplicas,
      ).toBeUndefined(),
    );
    await this.flux.request(this.#kustomization('prod'));
  }

  async sync(stage: StageName): Promise<void> {
    await waitFor(async () => {
      await this.reconcile();
      const object = await this.flux.get(this.#kustomization(stage));
      expect(object?.status).toMatchObject({
        lastAppliedRevision: `main@sha1:${this.#requestedHead}`,
      });
    });
  }

  /** Makes Flux fetch a new commit, as a webhook does. */
  async reconcile(): Promise<void> {
    const head = await this.gitOps.head();
    if (head !== this.#requestedHead) {
      this.#requestedHead = head;
      await this.flux.request(this.recipe.gitRepository);
    }
  }

  #kustomization(stage: StageName) {
    return withSpec(this.recipe.forStage(stage).object('Kustomization'), {
      path: `./app/${stage}`,
    });
  }

  async #deployment(stage: StageName) {
    const { namespace } = this.recipe.forStage(stage);
    return (await this.flux.plane
      .admin(namespace)
      .get<Deployment>(DEPLOYMENTS, 'web'))!;
  }
}
