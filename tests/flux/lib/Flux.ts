import { ControlPlane } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ControlPlane';
import { gitopsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { SimulatedWorkloads } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/SimulatedWorkloads';
import { FluxPrograms } from './FluxPrograms';
import { readInstallation } from './installation';
import {
  findCondition,
  Manifest,
  REQUESTED_AT,
  toResourceType,
} from './Manifest';
import { Recipe } from './Recipe';
import { waitFor } from './waitFor';

/** Each poll lists the pods of all tests. */
const POD_INTERVAL_MS = 1000;

/** Flux's real controllers on a real control plane. Pods are simulated; see `workloads`. */
export class Flux {
  readonly workloads: SimulatedWorkloads;
  readonly #programs: FluxPrograms;

  private constructor(
    readonly plane: ControlPlane,
    folder: string,
  ) {
    this.workloads = new SimulatedWorkloads(plane, POD_INTERVAL_MS);
    this.#programs = new FluxPrograms(folder, plane.kubeconfig);
  }

  static async start(): Promise<Flux> {
    const { folder, definitions } = readInstallation(
      process.env.PROMOTIONS_FLUX_DIR,
    );
    const plane = await ControlPlane.start({
      controllers: ['deployment', 'replicaset', 'garbagecollector'],
    });
    const flux = new Flux(plane, folder);
    try {
      await flux.create(gitopsRole, ...definitions);
      for (const definition of definitions) {
        await flux.waitForCondition(definition, 'Established');
      }
      await flux.#programs.start();
    } catch (error) {
      await flux.stop();
      throw error;
    }
    return flux;
  }

  async stop(): Promise<void> {
    await this.workloads.stop();
    await this.#programs.stop();
    await this.plane.stop();
  }

  /** Binds the manual's role in each namespace. The user `limited` replaces the service account. */
  async createNamespaces(recipe: Recipe, stages: readonly string[]) {
    const binding = recipe.object('RoleBinding');
    for (const namespace of [
      recipe.systemNamespace,
      ...stages.map(stage => recipe.forStage(stage).namespace),
    ]) {
      await this.plane.namespace(namespace);
      await this.create({
        ...binding,
        metadata: { ...binding.metadata, namespace },
        subjects: [{ kind: 'User', name: 'limited' }],
      });
    }
  }

  async create(...objects: Manifest[]): Promise<void> {
    for (const object of objects) {
      await this.#client(object).create(toResourceType(object), object);
    }
  }

  get(object: Manifest): Promise<Manifest | undefined> {
    return this.#client(object).get(
      toResourceType(object),
      object.metadata.name,
    );
  }

  async patch(object: Manifest, patch: object): Promise<void> {
    await this.#client(object).patch(
      toResourceType(object),
      object.metadata.name,
      patch,
    );
  }

  /** Requests a reconciliation, in place of a webhook or the end of an interval. */
  request(object: Manifest, { reset = false } = {}): Promise<void> {
    const now = new Date().toISOString();
    const annotations = {
      [REQUESTED_AT]: now,
      ...(reset && { 'reconcile.fluxcd.io/resetAt': now }),
    };
    return this.patch(object, { metadata: { annotations } });
  }

  waitForCondition(
    object: Manifest,
    type: string,
    expected: object = { status: 'True' },
  ): Promise<void> {
    return waitFor(async () =>
      expect({
        [type]: findCondition(await this.get(object), type),
      }).toMatchObject({ [type]: expected }),
    );
  }

  #client({ metadata }: Manifest) {
    this.#programs.assertRunning();
    return this.plane.admin(metadata.namespace);
  }
}
