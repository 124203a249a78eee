import { mockCredentials } from '@backstage/backend-test-utils';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { git as runGit } from '@promotions/testkit/git';
import { TestGithub } from '@promotions/testkit/github';
import { reportDeployment } from '@promotions/testkit/http';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { runCli } from '../../packages/cli/src/__testUtils__/runCli';

/** The only version whose verification fails. */
export const DEFECTIVE = '9.0.0';

const SENDER = { name: 'cluster', secret: 'a-secret-of-the-cluster' };

/** The YAML of a pipeline's stages, given a function that writes a git stage's `promotion`. */
export type Stages = (
  git: (strategy: string, file?: string) => string,
) => string;

/** A backend on SQLite and a simulated GitHub, with a backup that can be restored. */
export class Company {
  #backend?: RunningBackend;

  private constructor(
    readonly github: TestGithub,
    private readonly folder: string,
    private readonly pipelines: Record<string, Stages>,
  ) {}

  static async start(pipelines: Record<string, Stages>): Promise<Company> {
    const github = await TestGithub.start();
    const paths = Object.keys(pipelines).flatMap(name =>
      ['dev', 'prod', 'api', 'web'].map(file => `${name}/${file}.yaml`),
    );
    await github.repo.commit(
      Object.fromEntries(paths.map(path => [path, 'tag: 0.0.0\n'])),
    );
    const folder = await mkdtemp(join(tmpdir(), 'promotions-restore-'));
    const company = new Company(github, folder, pipelines);
    await company.restart();
    return company;
  }

  get backend(): RunningBackend {
    return this.#backend!;
  }

  async stop() {
    await this.#backend?.stop();
    await this.github.stop();
    await rm(this.folder, { recursive: true, force: true });
  }

  async backUp() {
    await this.#copyDatabase('live', 'backup');
    await this.restart();
  }

  async restore() {
    await this.#copyDatabase('backup', 'live');
    await this.restart({ pauseAutomation: true });
  }

  async restart(promotions = {}) {
    await this.#backend?.stop();
    const { github } = this;
    const documents = Object.entries(this.pipelines).map(([name, stages]) => {
      const git = (strategy: string, file = 'stage.name') =>
        `{ strategy: ${strategy}, repository: '${github.cloneUrl}', update: { path: '${name}/\${{ ${file} }}.yaml', set: { tag: '\${{ freight.version }}' } } }`;
      return [
        name,
        `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  tasks:
    smoke: { steps: [{ uses: fail, if: "freight.version == '${DEFECTIVE}'" }] }
  stages:${stages(git)}`,
      ];
    });
    const connection = { directory: join(this.folder, 'live') };
    this.#backend = await startBackend({
      features: [gitModule, githubModule],
      documents: Object.fromEntries(documents),
      config: {
        backend: { database: { client: 'better-sqlite3', connection } },
        integrations: { github: [github.integration] },
        promotions: {
          grants: [{ name: 'git', repositories: [github.grant] }],
          senders: [{ name: SENDER.name, secrets: [SENDER.secret] }],
          policies: [
            { name: 'auto', stages: ['dev'], autoPromotion: true },
            { name: 'back', autoRollback: true, rollbackGracePeriod: '1s' },
          ],
          git: { pullRequests: { interval: '1s' } },
          limits: { drain: '1s' },
          ...promotions,
        },
      },
    });
  }

  cli(line: string) {
    const env = {
      PROMOTIONS_URL: this.backend.baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token('user:default/ada'),
    };
    return runCli(line.split(' '), { env });
  }

  async stage(pipeline: string, name: string) {
    const { stages } = await this.backend.client.getBoard(pipeline);
    return stages.find(it => it.name === name)!;
  }

  version(pipeline: string, version: string) {
    return this.backend.client.getFreight(pipeline, version);
  }

  create(pipeline: string, version: string, origin?: string) {
    return this.backend.client.createFreight(pipeline, {
      origin,
      artifacts: [{ kind: 'generic', name: origin ?? 'app', version }],
    });
  }

  request(pipeline: string, stage: string, freight: string) {
    const body = { stage, freight, request: true };
    return this.backend.client.createPromotion(pipeline, body);
  }

  /** Waits until the stage has verified the version, and runs it. */
  verified(pipeline: string, stage: string, version: string) {
    return until(async () => {
      const { id } = await this.version(pipeline, version);
      const { run } = await this.stage(pipeline, stage);
      return run?.freight === id && run.state === 'Succeeded';
    });
  }

  /** Creates a version, which the policy promotes to `dev`. */
  async release(pipeline: string, version: string, origin?: string) {
    await this.create(pipeline, version, origin);
    await this.verified(pipeline, 'dev', version);
  }

  /** Waits for the pipeline's open pull request. */
  pullRequest(pipeline: string) {
    return until(() =>
      this.github.repo.pulls.find(
        it => it.state === 'open' && it.title.includes(pipeline),
      ),
    );
  }

  /** Moves the earlier commits out of reach of the backend's first fetch. */
  async addEmptyCommits(count: number) {
    const { repo, server } = this.github;
    const now = Math.floor(Date.now() / 1000);
    const commit = `commit refs/heads/main\ncommitter Dev <dev@example.com> ${now} +0000\ndata 6\nOther\n`;
    const head = await repo.head('main');
    await runGit(['fast-import', '--quiet'], {
      cwd: server.repositories.directory('deploy'),
      input: `${commit}from ${head}\n${commit.repeat(count - 1)}`,
    });
  }

  report(pipeline: string, stage: string, revision: string) {
    const entityRef = `component:default/${pipeline}`;
    const event = { entityRef, stage, target: 'eu', revision };
    return reportDeployment(this.backend.url, SENDER, event);
  }

  async #copyDatabase(from: string, to: string) {
    await this.#backend?.stop();
    this.#backend = undefined;
    await rm(join(this.folder, to), { recursive: true, force: true });
    await cp(join(this.folder, from), join(this.folder, to), {
      recursive: true,
    });
  }
}
