import { Client } from './Client';
import { deployment, waitForPromotion } from './journey';
import { createVersion, readPipeline, reread } from './pipelines';
import { Replica } from './Replica';
import { TestCluster } from './TestCluster';
import { until } from './until';
import { userToken } from './users';

const ENVIRONMENT = 'production';

/** The stages that need two approvals, with the ID of their requirement. */
const GATES = {
  requested: 'release/release',
  prod: 'review',
  confirmed: 'step:confirm',
};

type GatedStage = keyof typeof GATES;

const GATED_STAGES = Object.keys(GATES) as GatedStage[];

/**
 * Promotions that wait in every stage of one pipeline:
 *
 * - `requested`: a user's request, for the second mandatory approval
 * - `prod`: a policy, for the second approval
 * - `confirmed`: a promotion with an unpushed commit, for the second approval
 *   of a step
 * - `dev`: a promotion, for its deployment, and another one behind it
 */
export class WaitingWork {
  private constructor(
    private readonly cluster: TestCluster,
    private readonly pipeline: { name: string; id: string },
    private readonly older: { version: string; id: string },
    private readonly newer: { version: string; id: string },
  ) {}

  /** Replaces the documents of these pipelines, and creates their rules. */
  static async prepare(cluster: TestCluster, names: string[]): Promise<void> {
    const client = cluster.clientOf(cluster.replicas[0]);
    await client.request('/environments', { body: { name: ENVIRONMENT } });
    await client.request('/policies', {
      body: {
        name: 'release',
        environments: [ENVIRONMENT],
        gates: [{ name: 'release', approval: { count: 2 } }],
      },
    });
    for (const name of names) {
      cluster.effects.documents.set(
        `${name}.json`,
        JSON.stringify(document(name, cluster.repositoryUrl)),
      );
    }
  }

  /** Starts the promotions through this replica, and gives the first approvals. */
  static async start(
    cluster: TestCluster,
    replica: Replica,
    name: string,
  ): Promise<WaitingWork> {
    const client = cluster.clientOf(replica);
    const id = await readPipeline(client, name);
    const older = await createVersion(client, id);
    const newer = await createVersion(client, id);
    const promote = (stage: string, freight: string) =>
      client.request(`/pipelines/${id}/promotions`, {
        body: { stage, freight, request: true },
        headers: as('ada'),
      });
    await promote('requested', newer.id);
    await promote('confirmed', newer.id);
    await promote('dev', older.id);
    await promote('dev', newer.id);
    const work = new WaitingWork(cluster, { name, id }, older, newer);
    await work.#approve(client, 'ben');
    return work;
  }

  /**
   * Lets the replica read the document with its own code, and checks that
   * every replica shows the work as waiting, with its first approvals.
   */
  async checkAfterReading(replica: Replica): Promise<string[]> {
    const { cluster, pipeline, older, newer } = this;
    await reread(cluster.clientOf(replica), pipeline.id);
    const expected = [
      `confirmed ${newer.id} Running`,
      `dev ${newer.id} Pending`,
      `dev ${older.id} Running`,
      `requested ${newer.id} Pending`,
      ...GATED_STAGES.map(stage => `cleo can approve ${stage}`),
    ].sort();
    const problems: string[] = [];
    for (const each of cluster.replicas) {
      const client = cluster.clientOf(each);
      const found = (await this.#promotions(client)).map(
        ({ stage, freight, phase }) => `${stage} ${freight} ${phase}`,
      );
      for (const user of ['ben', 'cleo']) {
        const stages = await this.#inbox(client, user);
        found.push(...stages.map(stage => `${user} can approve ${stage}`));
      }
      if (String(found.sort()) !== String(expected)) {
        problems.push(
          `${pipeline.name} on replica ${each.name}: ${found}; expected ${expected}`,
        );
      }
    }
    return problems;
  }

  /** Ends the waits through this replica. Each promotion must succeed once. */
  async finish(replica: Replica): Promise<string[]> {
    const { cluster, pipeline, older, newer } = this;
    const client = cluster.clientOf(replica);
    const journeyOf = ({ version, id }: typeof newer) => ({
      pipeline: pipeline.name,
      pipelineId: pipeline.id,
      version,
      freight: id,
      event: `${pipeline.name}-${version}`,
    });
    await this.#approve(client, 'cleo');
    for (const journey of [older, newer].map(journeyOf)) {
      await until(`${journey.version} to start in dev`, async () =>
        (await this.#promotions(client)).some(
          ({ stage, freight, startedAt }) =>
            stage === 'dev' && freight.includes(journey.freight) && startedAt,
        ),
      );
      await client.send(deployment(journey));
      await waitForPromotion(cluster, journey, 'dev');
    }
    for (const stage of GATED_STAGES) {
      await waitForPromotion(cluster, journeyOf(newer), stage);
    }
    const commits = await cluster.gitLog('%(trailers:key=Promotion,valueonly)');
    const found = (await this.#promotions(client)).map(
      ({ id, stage, phase, message }) => {
        const count = commits.filter(each => each.trim() === id).length;
        return phase === 'Succeeded'
          ? `${stage}: ${count} commits`
          : `${stage}: ${phase} (${message})`;
      },
    );
    const expected = [
      'confirmed: 1 commits',
      'dev: 0 commits',
      'dev: 0 commits',
      'prod: 0 commits',
      'requested: 1 commits',
    ];
    return String(found.sort()) === String(expected)
      ? []
      : [`${pipeline.name}: ${found}; expected ${expected}`];
  }

  async #approve(client: Client, user: string) {
    for (const stage of GATED_STAGES) {
      await until(`${stage} to be in the inbox of ${user}`, async () =>
        (await this.#inbox(client, user)).includes(stage),
      );
      await client.request(`/pipelines/${this.pipeline.id}/approvals`, {
        body: {
          stage,
          freight: this.newer.id,
          gate: GATES[stage],
          decision: 'approve',
        },
        headers: as(user),
      });
    }
  }

  /** The stages in which the newer version waits for the user. */
  async #inbox(client: Client, user: string): Promise<string[]> {
    const { items } = await client.request('/inbox', { headers: as(user) });
    return items
      .filter(({ freight }: any) => freight.id === this.newer.id)
      .map(({ stage }: any) => stage);
  }

  async #promotions(client: Client): Promise<any[]> {
    const { items } = await client.request(
      `/pipelines/${this.pipeline.id}/promotions?limit=100`,
    );
    return items.filter(({ freight }: any) =>
      [this.older.id, this.newer.id].includes(freight[0]),
    );
  }
}

function as(user: string) {
  return { Authorization: `Bearer ${userToken(user)}` };
}

function document(name: string, repository: string): object {
  const freight = [{ origin: 'app', sources: { direct: true } }];
  const update = (key: string) => ({
    path: `${name}.yaml`,
    set: { [key]: '${{ freight.version }}' },
    create: true,
  });
  const stages = [
    {
      name: 'requested',
      environment: ENVIRONMENT,
      promotion: { strategy: 'commit', repository, update: update('version') },
    },
    {
      name: 'prod',
      gates: [{ name: 'review', approval: { count: 2 } }],
      promotion: { steps: [{ uses: 'compose-output', with: { done: true } }] },
    },
    {
      name: 'confirmed',
      promotion: {
        steps: [
          { uses: 'git-clone', with: { url: repository } },
          { uses: 'yaml-update', with: update('confirmed') },
          { uses: 'git-commit' },
          { uses: 'wait-for-approval', id: 'confirm', with: { count: 2 } },
          { uses: 'git-push' },
        ],
      },
    },
    {
      name: 'dev',
      targets: [{ name: 'dev' }],
      promotion: { steps: [{ uses: 'wait-for-deployment' }] },
    },
  ];
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      origins: [{ name: 'app' }],
      stages: stages.map(stage => ({ ...stage, freight })),
    },
  };
}
