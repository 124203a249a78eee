import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { ConfigReader } from '@backstage/config';
import { ScmIntegrations } from '@backstage/integration';
import {
  Environment,
  RESOURCE_TYPE_PROMOTIONS_STAGE,
} from '@promotions/backstage-plugin-promotions-common';
import { ALLOW, BEN, createTestApi } from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { RITA, stageAfter } from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import { readConfig } from '../../service/config';
import { configuredEnvironments } from '../../service/config/rules';
import { createOutbounds } from '..';
import {
  dev,
  editedPipeline,
  ENVIRONMENTS,
  staging,
} from './__testUtils__/editedPipeline';
import { Environments } from './Environments';

const prod = stageAfter('prod', []);
const windows = [{ from: '2000-01-01T00:00:00Z' }];

describeAnyDatabase('a renamed environment', databases => {
  async function start() {
    const world = await editedPipeline(databases, {}, [dev, staging, prod]);
    const { engine } = world.setup;
    const created: Environment[] = [];
    for (const environment of ENVIRONMENTS) {
      created.push(await engine.createEnvironment(environment, RITA));
    }
    const renameAll = async (suffix = 'new') => {
      for (const { id, name, owns } of created) {
        await engine.updateEnvironment(
          id,
          { name: `${name}-${suffix}`, owns },
          RITA,
        );
      }
    };
    const requireGate = (gate: object) =>
      engine.createPolicy(
        {
          name: 'release',
          environments: ['production'],
          gates: [{ name: 'gate', ...gate }],
        },
        RITA,
      );
    const status = async (kind: string, stage = 'prod') =>
      (await world.requirement('1.0.0', stage, kind))?.status;
    return { ...world, engine, renameAll, requireGate, status };
  }

  it('keeps its freezes', async () => {
    const { engine, renameAll, status } = await start();
    await engine.createFreeze(
      {
        name: 'incident',
        reason: 'Outage.',
        selection: { environments: ['production'] },
        windows,
      },
      RITA,
    );
    await renameAll();
    expect(await status('freeze')).toBe('Unmet');
  });

  it('keeps its mandatory gates, and the approvals that were given', async () => {
    const { engine, setup, team, renameAll, requireGate, status } =
      await start();
    await requireGate({ approval: { count: 1 } });
    await renameAll('first');
    expect(await status('approval')).toBe('Waiting');
    const freight = await team.freight('1.0.0');
    await engine.approve(
      setup.id,
      { freight, stage: 'prod', gate: 'release/gate', decision: 'approve' },
      RITA,
    );
    await renameAll('second');
    expect(await status('approval')).toBe('Met');
  });

  it('keeps its verifications', async () => {
    const { team, renameAll, requireGate, status } = await start();
    await requireGate({ verifiedIn: { environment: 'staging' } });
    await team.release('1.0.0', 'dev', 'staging');
    await renameAll();
    expect(await status('verifiedIn')).toBe('Met');
  });

  it('keeps its rejections when the stage is renamed too', async () => {
    const { engine, setup, team, edit, renameAll, status } = await start();
    const freight = await team.freight('1.0.0');
    await engine.rejectFreight(
      setup.id,
      { freight, stage: 'prod', reason: 'It leaks.' },
      RITA,
    );
    await renameAll();
    const decoy = { ...prod, targets: [{ name: 'sandbox', labels: {} }] };
    await edit(dev, staging, decoy, { ...prod, name: 'live' });
    expect(await status('rejected', 'live')).toBe('Unmet');
  });

  it('finishes a promotion that was running', async () => {
    const { team, setup, renameAll, requireGate, status } = await start();
    await requireGate({ verifiedIn: { environment: 'staging' } });
    await team.release('1.0.0', 'dev');
    await team.request('1.0.0', 'staging');
    await setup.settle();
    await renameAll();
    await team.arrive('1.0.0', 'staging');
    expect(await status('verifiedIn')).toBe('Met');
  });

  it('stays protected through the API', async () => {
    const { call, id, state } = await createTestApi(await databases.create(), {
      pipeline: pipeline({ stages: [prod] }),
    });
    const owns = { targets: ['*'] };
    const created = await call('post', '/environments').send({
      name: 'production',
      owns,
    });
    const path = `/environments/${created.body.id}`;
    const freeze = await call('post', '/freezes').send({
      name: 'incident',
      reason: 'Outage.',
      environments: ['production'],
      windows,
    });
    state.policy = ({ name }, user) =>
      user === BEN && name === 'promotions.promotion.create'
        ? {
            result: AuthorizeResult.CONDITIONAL,
            pluginId: 'promotions',
            resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
            conditions: {
              not: {
                resourceType: RESOURCE_TYPE_PROMOTIONS_STAGE,
                rule: 'IN_ENVIRONMENT',
                params: { names: ['production'] },
              },
            },
          }
        : ALLOW;
    await call('put', path).send({ name: 'live', owns }).expect(200);

    const board = await call('get', `/pipelines/${id}/board`, BEN);
    expect(board.body.stages[0]).toMatchObject({
      environment: { name: 'live' },
      permissions: { promote: false },
    });
    const [listed] = (await call('get', '/freezes')).body.items;
    expect([listed.environments, listed.warnings]).toEqual([
      ['live'],
      undefined,
    ]);
    const reused = await call('post', '/environments')
      .send({ name: 'production' })
      .expect(409);
    expect(reused.body.error.message).toMatch(
      /former name of the environment live/,
    );

    const refused = await call('delete', path).expect(409);
    expect(refused.body.error.message).toBe(
      'The environment live is used by the freeze incident. Change or delete it first.',
    );
    await call('delete', `/freezes/${freeze.body.id}`).expect(204);
    await call('delete', path).expect(204);
  });
});

it.each(['production', 'live'])(
  'keeps the grants of a renamed environment for work planned in %s',
  async environment => {
    const [declared] = configuredEnvironments([
      { name: 'live', owns: { secrets: ['token'] } },
    ]);
    const known = new Environments([
      { ...declared, formerNames: ['production'] },
    ]);
    const config = new ConfigReader({
      promotions: {
        secrets: { token: 'long-enough' },
        grants: [
          { name: 'deploy', environments: ['production'], secrets: ['token'] },
        ],
      },
    });
    const { values } = await createOutbounds({
      config: readConfig(config),
      integrations: ScmIntegrations.fromConfig(config),
      environments: async () => known,
    }).secretsFor(
      {},
      {
        pipeline: {
          id: 'p',
          name: 'shop',
          entityRef: 'component:default/shop',
        },
        planned: { ...prod, environment },
      },
    );
    expect([...values.keys()]).toEqual(['token']);
  },
);
