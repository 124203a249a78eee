import type { TestGithub } from '@promotions/testkit/github';
import { deployment, Journey, waitForPromotion, waitForRun } from './journey';
import { createVersion, readPipeline, reread } from './pipelines';
import { Replica } from './Replica';
import { TestCluster } from './TestCluster';
import { until } from './until';

/**
 * Releases that wait for the git host in both stages of one pipeline:
 *
 * - `reviewed`: a promotion, for the merge of its pull request
 * - `dev`: a stage run, for a report of a later commit that cannot be resolved
 *   while the repository is unavailable
 */
export class WaitingForGit {
  private constructor(
    private readonly cluster: TestCluster,
    private readonly github: TestGithub,
    private readonly journey: Journey,
  ) {}

  /** Replaces the documents of these pipelines, and creates a repository for each. */
  static async prepare(
    cluster: TestCluster,
    github: TestGithub,
    names: string[],
  ): Promise<void> {
    for (const name of names) {
      const files = { [`${name}.yaml`]: 'version: none\n' };
      await github.server.repositories.create(name);
      await github.repository(name).commit(files);
      await github.repo.commit(files);
      cluster.effects.documents.set(
        `${name}.json`,
        JSON.stringify(document(name, github)),
      );
    }
  }

  /** Starts the promotions and sends the report through this replica. */
  static async start(
    cluster: TestCluster,
    github: TestGithub,
    replica: Replica,
    name: string,
  ): Promise<WaitingForGit> {
    const client = cluster.clientOf(replica);
    const pipelineId = await readPipeline(client, name);
    const { version, id: freight } = await createVersion(client, pipelineId);
    const event = `${name}-${version}`;
    const journey: Journey = {
      pipeline: name,
      pipelineId,
      version,
      freight,
      event,
    };
    const work = new WaitingForGit(cluster, github, journey);
    for (const stage of ['reviewed', 'dev']) {
      await client.request(`/pipelines/${pipelineId}/promotions`, {
        body: { stage, freight },
      });
    }
    await until(`the pull request of ${event}`, () => work.#pulls().length > 0);
    await waitForPromotion(cluster, journey, 'dev');
    github.unavailable.add(name);
    journey.revision = await github
      .repository(name)
      .commit({ 'notes.txt': version });
    await client.send(deployment(journey));
    await until(
      `report ${event} to be stored without its version`,
      async () => {
        const row = await cluster
          .database('deployment_events')
          .where({ event_id: event })
          .first();
        // Only the current code defers a report.
        return row.settled_at && (replica.release || row.retry_at);
      },
    );
    return work;
  }

  /**
   * Lets the replica read the document with its own code, and checks that both
   * releases still wait.
   */
  async checkAfterReading(replica: Replica): Promise<string[]> {
    await reread(this.cluster.clientOf(replica), this.journey.pipelineId);
    return this.#check([
      'promotion to dev: Succeeded',
      'promotion to reviewed: Running',
      'pull request: open',
      'run in dev: Progressing',
      'target: the reported commit, without a version',
    ]);
  }

  /** Ends the outage and merges the pull request. Both releases must succeed once. */
  async finish(): Promise<string[]> {
    const { cluster, github, journey } = this;
    github.unavailable.delete(journey.pipeline);
    await github.repo.merge(github.repo.pulls.indexOf(this.#pulls()[0]) + 1);
    for (const stage of ['reviewed', 'dev']) {
      await waitForRun(cluster, journey, stage);
    }
    return this.#check([
      'promotion to dev: Succeeded',
      'promotion to reviewed: Succeeded',
      'pull request: merged',
      'run in dev: Succeeded',
      'run in reviewed: Succeeded',
      `target: the reported commit, ${journey.freight}`,
    ]);
  }

  async #check(expected: string[]): Promise<string[]> {
    const { pipeline, pipelineId, freight, revision } = this.journey;
    const problems: string[] = [];
    for (const replica of this.cluster.replicas) {
      const client = this.cluster.clientOf(replica);
      const get = (route: string) =>
        client.request(`/pipelines/${pipelineId}/${route}`);
      const { items: promotions } = await get('promotions?limit=100');
      const { items: runs } = await get(`runs?freight=${freight}`);
      const { stages } = await get('board');
      const { state: target } = stages.find(({ name }: any) => name === 'dev')
        .targets[0];
      const found = [
        ...promotions
          .filter((it: any) => it.freight.includes(freight))
          .map(({ stage, phase }: any) => `promotion to ${stage}: ${phase}`),
        ...this.#pulls().map(
          ({ merged, state }) => `pull request: ${merged ? 'merged' : state}`,
        ),
        ...runs.map(({ stage, state }: any) => `run in ${stage}: ${state}`),
        `target: ${
          target?.revision === revision
            ? 'the reported commit'
            : target?.revision
        }, ${target?.freight ?? 'without a version'}`,
      ].sort();
      if (String(found) !== String(expected)) {
        problems.push(
          `${pipeline} on replica ${replica.name}: ${found}; expected ${expected}`,
        );
      }
    }
    return problems;
  }

  #pulls() {
    return this.github.repo.pulls.filter(({ title }) =>
      title.includes(` ${this.journey.version} `),
    );
  }
}

function document(name: string, github: TestGithub): object {
  const freight = [{ origin: 'app', sources: { direct: true } }];
  const update = {
    path: `${name}.yaml`,
    set: { version: '${{ freight.version }}' },
  };
  const repository = github.server.cloneUrl(name);
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      origins: [{ name: 'app' }],
      stages: [
        {
          name: 'reviewed',
          freight,
          promotion: {
            strategy: 'pull-request',
            repository: github.cloneUrl,
            update,
          },
        },
        {
          name: 'dev',
          freight,
          targets: [{ name: 'dev' }],
          promotion: { strategy: 'commit', repository, update },
        },
      ],
    },
  };
}
