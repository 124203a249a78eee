import { mockCredentials } from '@backstage/backend-test-utils';
import {
  createDiscoveryTrigger,
  RunningBackend,
} from '@promotions/testkit/backend';
import { TestGithub } from '@promotions/testkit/github';
import { startRegistry } from '@promotions/testkit/registry';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { GitOps } from './GitOps';
import { Layout, manifests, StageName, STAGES } from './manifests';
import { Service } from './Service';
import { startRecipe, USERS } from './startRecipe';
import { StartTarget, Target } from './Target';

export interface WorldOptions<T extends Target> extends Layout {
  /** Name of the component and its pipeline. */
  name: string;
  target: StartTarget<T>;
  /** Whether another tool deploys every stage at first. */
  isWatching?: boolean;
}

/** The systems of one journey. Git and the registry are real, and GitHub's API is simulated. */
export class World<T extends Target = Target> {
  service!: Service;
  git!: GitOps;
  target!: T;
  backend!: RunningBackend;
  pipelineId!: string;
  readonly #discovery = createDiscoveryTrigger();
  readonly #documents: Record<string, string> = {};
  readonly #started: Array<{ stop(): Promise<void> }> = [];

  async start(options: WorldOptions<T>): Promise<void> {
    const { name, target, isWatching, ...layout } = options;
    const github = this.#own(await TestGithub.start());
    const { repositories } = github.server;
    const registry = this.#own(
      await startRegistry(join(repositories.root, 'registry')),
    );
    await repositories.create(name);
    const source = {
      repo: github.repository(name),
      url: github.server.cloneUrl(name),
    };
    this.service = new Service(name, source, registry.url);
    this.git = new GitOps(github, this.service.image);
    await this.git.commit(manifests(this.service.image, layout));
    this.target = await target(name, this.git);
    this.backend = this.#own(
      await startRecipe({
        service: this.service,
        github,
        connection: this.target.connection,
        features: [this.#discovery.module],
        documents: this.#documents,
        isWatching,
      }),
    );
    this.pipelineId = (await this.backend.pipeline()).id;
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    for (const system of this.#started.reverse()) {
      await system.stop();
    }
  }

  /** The developer's client. */
  get client() {
    return this.backend.as(USERS.developer);
  }

  /** Runs a command on the pipeline as the developer, and returns its output. */
  async cli(command: string, ...args: string[]): Promise<string> {
    const env = {
      PROMOTIONS_URL: this.backend.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token(
        `user:default/${USERS.developer}`,
      ),
    };
    const { code, stdout, stderr } = await runCli(
      [command, this.pipelineId, ...args],
      { env },
    );
    if (code !== 0) {
      throw new Error(`${command} exited with ${code}: ${stdout}${stderr}`);
    }
    return stdout;
  }

  /** Builds an image with a commit for each subject, and waits until Promotions discovers it. */
  async publish(version: string, subjects = [`Prepare ${version}`]) {
    await this.service.build(version, subjects);
    await this.discover(version);
  }

  /** Polls the registry until Promotions has the version. */
  async discover(version: string) {
    const discover = await this.#discovery.open(this.client, this.service.name);
    await discover(({ versions }) => versions.includes(version));
  }

  /** Replaces the first stage of the document. */
  async declare(stage: object): Promise<void> {
    await this.#editStage(0, () => stage);
  }

  async setStrategy(stage: StageName, strategy: string): Promise<void> {
    await this.#editStage(STAGES.indexOf(stage), declared => ({
      ...declared,
      promotion: { strategy },
    }));
  }

  async #editStage(index: number, edit: (stage: object) => object) {
    const { name } = this.service;
    const document = parse(this.#documents[name]);
    document.spec.stages[index] = edit(document.spec.stages[index]);
    this.#documents[name] = stringify(document);
    await this.client.refreshPipeline(this.pipelineId);
  }

  /** Approves the request in the approver's inbox. */
  async approve(): Promise<void> {
    const approver = this.backend.as(USERS.approver);
    const [{ freight }] = (await approver.listInbox({})).items;
    await approver.approve(this.pipelineId, {
      stage: 'prod',
      freight: freight.id,
      gate: 'release/release',
      decision: 'approve',
    });
  }

  /** Runs the periodic tasks that read git now. */
  async pollGit(): Promise<void> {
    await this.backend.runTask('poll-desired-state');
    await this.backend.runTask('index-commits');
  }

  async isIdle(): Promise<boolean> {
    const { queues } = await this.client.getHealth();
    return queues.every(({ waiting }) => waiting === 0);
  }

  #own<S extends { stop(): Promise<void> }>(system: S): S {
    this.#started.push(system);
    return system;
  }
}
