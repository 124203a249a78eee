import { bindRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindRole';
import { workloadsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { ImageRepository } from '@promotions/testkit/registry';
import { buildFiles, NEIGHBOR_IMAGE, REPLICAS } from './manifests';
import { Repository } from './Repository';
import {
  FIRST_VERSION,
  formatName,
  needsWorkloadsRole,
  Setup,
  STAGES,
} from './setup';
import { Stage } from './Stage';
import { findVersions, isAtRest } from './truth';
import { Deployer } from './Deployer';

/** One component with its images, its repository and its two stages. */
export class Service {
  readonly name: string;
  readonly image: string;
  /** The versions that were built, oldest first. */
  readonly versions: string[] = [];
  readonly crashingVersions = new Set<string>();
  isNeighborCrashing = false;
  repository!: Repository;
  dev!: Stage;
  prod!: Stage;
  readonly #images: ImageRepository;

  constructor(
    readonly setup: Setup,
    registryUrl: string,
  ) {
    this.name = formatName(setup);
    this.image = `${new URL(registryUrl).host}/${this.name}`;
    this.#images = new ImageRepository(`${registryUrl}/v2/${this.name}`);
  }

  /** Deploys the first version to both stages, and waits until it is ready. */
  async start(deployer: Deployer): Promise<void> {
    const { setup, image, name } = this;
    const remote = await BareRemote.start({}, buildFiles(setup, image));
    this.repository = new Repository(remote, image);
    [this.dev, this.prod] = STAGES.map(stage => {
      const hasRollout = stage === 'dev' && Boolean(setup.hasRollout);
      return new Stage(stage, name, hasRollout, this.repository, deployer);
    });
    await this.#push(FIRST_VERSION);
    await this.#deploy(this.dev, deployer);
    await this.#deploy(this.prod, deployer);
    await this.dev.scale(REPLICAS);
    for (const stage of [this.dev, this.prod]) {
      await until(async () => isAtRest(await stage.read()), 120_000);
    }
  }

  async stop(): Promise<void> {
    await this.repository?.remote.stop();
  }

  /** Pushes the next version to the registry, and returns it. */
  async build({ crashes }: { crashes: boolean }): Promise<string> {
    const version = `1.${this.versions.length}.0`;
    if (crashes) {
      this.crashingVersions.add(version);
    }
    await this.#push(version);
    return version;
  }

  async #push(version: string) {
    await this.#images.image(version);
    this.versions.push(version);
  }

  async #deploy(stage: Stage, deployer: Deployer) {
    const { application } = stage;
    const isAutomated = stage === this.dev && this.setup.sync === 'automated';
    await deployer.plane.namespace(application);
    deployer.workloads.setRule(application, image => {
      const crashes =
        image === NEIGHBOR_IMAGE
          ? this.isNeighborCrashing
          : this.crashingVersions.has(findVersions(image)[0]);
      return crashes ? 'Crashing' : 'Ready';
    });
    if (needsWorkloadsRole(this.setup)) {
      await bindRole(deployer.plane, workloadsRole, application);
    }
    await deployer.create({
      name: application,
      service: this.name,
      stage: stage.name,
      repository: this.repository.remote.url,
      isAutomated,
    });
  }
}
