import { mockServices } from '@backstage/backend-test-utils';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import { JsonObject } from '@backstage/types';
import {
  ForgeDeployment,
  ForgeDeployments,
} from '@promotions/backstage-plugin-promotions-node';
import { TestDatabases } from '@promotions/testkit/databases';
import { ADA, createTestEngine } from '@promotions/testkit/engine';
import { readConfig } from '../../../service/config';
import { createOutbounds } from '../../../outbound';
import { ReportStore } from '../../../database/forges/ReportStore';
import { DeploymentReporter } from '../DeploymentReporter';

export const REPOSITORY = 'https://forge.test/acme/app';

/** A simulated forge that cannot store keys, which is the harder case. */
class Forge implements ForgeDeployments {
  readonly all: Array<ForgeDeployment & { states: string[] }> = [];
  before: (deployment: ForgeDeployment) => void = () => {};
  created: () => Promise<void> = async () => {};

  async find(_: unknown, asked: ForgeDeployment) {
    this.before(asked);
    return this.all
      .flatMap(({ commit }, id) => (commit === asked.commit ? String(id) : []))
      .reverse();
  }

  async create(_: unknown, deployment: ForgeDeployment) {
    this.before(deployment);
    const id = this.all.push({ ...deployment, states: [] }) - 1;
    await this.created();
    return String(id);
  }

  async update(_: unknown, id: string, deployment: ForgeDeployment) {
    this.before(deployment);
    Object.assign(this.all[Number(id)], deployment).states.push(
      deployment.state,
    );
  }

  get shown(): string[] {
    return this.all.map(
      item => `${item.description}: ${item.states.join(' ')}`,
    );
  }
}

/** Creates an engine whose promotions are reported on demand. */
export async function reporting(
  databases: TestDatabases,
  grant: JsonObject = {},
) {
  const setup = await createTestEngine(databases);
  const { engine, id, access, store } = setup;
  const forge = new Forge();
  const grants = [
    {
      name: 'all',
      repositories: [{ url: REPOSITORY, deployments: true }],
      ...grant,
    },
  ];
  const reporter = new DeploymentReporter({
    store: new ReportStore(store.database, access.now),
    forges: [{ name: 'simulated', handles: () => true, deployments: forge }],
    outbounds: createOutbounds({
      config: readConfig(new ConfigReader({ promotions: { grants } })),
      integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
      // No connection is made to this address.
      lookup: async () => [{ address: '192.0.2.1', family: 4 }],
    }),
    uiBaseUrl: 'https://backstage.test',
    now: access.now,
    logger: mockServices.logger.mock(),
  });
  access.forges = reporter;
  const start = async (version: number, tag = `v${version}`) => {
    setup.advanceSeconds(1);
    const commit = String(version).repeat(40);
    const { freight } = await engine.createFreight(
      id,
      {
        artifacts: [
          {
            kind: 'commit',
            name: 'app',
            repository: REPOSITORY,
            commit,
            tag,
          },
        ],
      },
      ADA,
    );
    await engine.createPromotion(
      id,
      { stage: 'dev', freight: freight.id },
      ADA,
    );
  };
  let events = 0;
  const deploy = async (version: number, phase?: 'Failed') => {
    await setup.finish('dev');
    await setup.event(`e${++events}`, 'dev', `v${version}`, phase);
  };
  return {
    ...setup,
    forge,
    start,
    deploy,
    release: (version: number) => start(version).then(() => deploy(version)),
    report: () => reporter.reportNext(),
    /** Leases use PostgreSQL's clock, which cannot be mocked. */
    later: (minutes: number) =>
      store.database.write(async tx => {
        await tx('forge_stages').decrement({
          held_until: minutes * 60_000,
          due_at: minutes * 60_000,
        });
      }),
    notes: async () =>
      (await setup.timelineKinds()).filter(kind => kind.startsWith('forge.')),
  };
}
