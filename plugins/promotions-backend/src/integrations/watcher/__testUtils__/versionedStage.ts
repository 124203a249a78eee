import { mockServices } from '@backstage/backend-test-utils';
import { ScmIntegrations } from '@backstage/integration';
import {
  ConditionWatch,
  Policy,
  Stage,
} from '@promotions/backstage-plugin-promotions-common';
import { TestDatabases } from '@promotions/testkit/databases';
import { createTestEngine, stageAfter } from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import { TestServer } from '@promotions/testkit/net';
import { readConfig } from '../../../service/config';
import { configuredEnvironments } from '../../../service/config/rules';
import { Environments } from '../../../outbound/environments/Environments';
import { createOutbounds } from '../../../outbound';
import { httpConditionSource } from '../../../execution/sources/http/http';
import { StageWatch } from '../../../database/conditions/stageWatches';
import { runProbe } from './runProbe';

export const TOKEN = 'dev-token-4711';

export function httpWatch(
  config: ConditionWatch['config'],
  more: Partial<ConditionWatch> = {},
): ConditionWatch {
  return {
    type: 'Healthy',
    uses: 'http',
    config,
    every: 600_000,
    timeout: 60_000,
    ttl: 3_600_000,
    ...more,
  };
}

/**
 * The stages `dev` and `prod`, with the real `http` source and grants. The path
 * `/prod` of the server and the secret `prod` are only for the environment of `prod`.
 */
export async function versionedStage(
  databases: TestDatabases,
  server: TestServer,
  dev: Partial<Stage>,
  policies: Policy[] = [],
) {
  const document = pipeline({
    stages: [
      stageAfter('dev', [], [], dev),
      stageAfter('prod', ['dev'], [], { environment: 'production' }),
    ],
  });
  const setup = await createTestEngine(databases, {
    pipeline: document,
    policies,
  });
  const { host } = server;
  const owns = { hosts: [{ host, paths: ['/prod'] }] };
  const environments = new Environments(
    configuredEnvironments([{ name: 'production', owns }]),
  );
  const grants = [
    { name: 'all', hosts: [{ host, allowLoopback: true }], secrets: ['token'] },
    { name: 'prod', environments: ['production'], secrets: ['prod'] },
  ];
  const secrets = { token: TOKEN, prod: 'prod-token-0815' };
  const config = mockServices.rootConfig({
    data: { promotions: { grants, secrets } },
  });
  const context = {
    ...createOutbounds({
      config: readConfig(config),
      integrations: ScmIntegrations.fromConfig(config),
      environments: async () => environments,
    }),
    access: setup.access,
    logger: mockServices.logger.mock(),
    source: () => httpConditionSource,
  };
  return {
    ...setup,
    context,
    document,
    /** Makes the version current in `dev`, without a deployment report. */
    enter: async (version: string) => {
      const { freight } = await setup.promote(version);
      await setup.settle();
      await setup.finish('dev');
      return freight[0];
    },
    /** Probes a condition of `dev`, and returns what is stored afterwards. */
    probe: async (
      watch = document.stages[0].conditions[0],
      askedBy: StageWatch['askedBy'] = 'probe',
    ) => {
      setup.advanceSeconds(1);
      const probe = { pipelineId: setup.id, stage: 'dev', watch, askedBy };
      await runProbe(context, probe);
      return setup.condition(watch.type);
    },
  };
}
