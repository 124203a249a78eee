import {
  Board,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  findingsOf,
  stageState,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  describeEachDatabase,
  describePostgres,
  TestDatabase,
} from '@promotions/testkit/databases';
import {
  insertEvents,
  brokenDocument,
  ENTITY,
  goodDocument,
  pendingEvent,
  pipeline,
} from '@promotions/testkit/fixtures';
import { declared } from '@promotions/testkit/api';
import { NO_ENVIRONMENTS } from '../../outbound/environments/Environments';
import { Random } from '../../execution/steps/__testUtils__/random';
import { ProjectionStore } from '../../database/fleet/ProjectionStore';
import { migrate } from '../../database/migrations/migrate';
import { downTo } from '../../database/__testUtils__/migrations';
import { buildRows } from '../scope/rounds';
import { matrixApi, service, stagesOf } from './__testUtils__/matrixApi';

jest.setTimeout(120_000);

const setUp = (database: TestDatabase) =>
  matrixApi(database, {
    pipeline: pipeline({
      stages: [
        declared('dev', [], [], {
          targets: [],
          requiredTargets: 0,
          healthy: ['Healthy'],
        }),
        declared('prod', []),
      ],
    }),
  });

type Api = Awaited<ReturnType<typeof setUp>>;

const report = (api: Api, status: string) =>
  api
    .call('put', `/pipelines/${api.id}/stages/dev/conditions/Healthy`)
    .send({ status, ttl: '1m' })
    .expect(200);

async function deploy(
  api: Api,
  number: number,
  fields: Parameters<typeof pendingEvent>[2],
) {
  api.pass(1_000);
  const at = api.state.now.toISOString();
  const event = {
    at,
    receivedAt: at,
    stage: 'prod',
    target: 'prod',
    ...fields,
  };
  await insertEvents(
    api.store,
    [pendingEvent(api.id, number, event)],
    api.state.now,
  );
  await api.settle();
}

/** Computes the expected matrix stages from the board. */
function stagesOn({ stages, freight }: Board) {
  const place = (id: string) => freight.findIndex(item => item.id === id);
  const [first] = stages.flatMap(stage => stage.current);
  return stages.map(stage => ({
    name: stage.name,
    state: stageState(findingsOf(stage))[0],
    findings: expect.arrayContaining([
      expect.objectContaining({ kind: findingsOf(stage)[0].kind }),
    ]),
    incoming: (stage.promotion?.freight ?? []).map(id => ({ freight: id })),
    current: stage.current.map(({ freight: id, since }) => ({
      since,
      version: freightVersion(freight[place(id)]),
      behind: Math.max(0, place(id) - place(first.freight)),
    })),
  }));
}

async function applyRandomAction(
  api: Api,
  board: Board,
  random: Random,
  step: number,
) {
  const {
    name: stage,
    promotion,
    current,
    conditions,
  } = random.pick(board.stages);
  const running = board.freight.find(({ id }) => id === current[0]?.freight);
  api.pass(random.pick([1_000, 20_000]));
  if (promotion) {
    await api.finish(api.id, stage, random.once(4) ? 'Failed' : 'Succeeded');
  } else if (!running || random.once(4)) {
    await api.start(api.id, stage, `1.${step}`);
  } else if (stage === 'dev') {
    await report(
      api,
      conditions.some(
        ({ type, status }) => type === 'Healthy' && status === 'True',
      )
        ? 'False'
        : 'True',
    );
  } else {
    await deploy(api, step, {
      revision: random.once(4) ? 'unknown' : freightVersion(running),
      phase: random.once(3) ? 'Failed' : 'Succeeded',
    });
  }
  await api.settle();
}

describeEachDatabase('matrix rows', databases => {
  it('match the board after every step of a random history', async () => {
    const api = await setUp(await databases.create());
    const random = new Random(1);
    const states = new Set<string>();
    for (let step = 0; step < 80; step++) {
      const { body } = await api.call('get', `/pipelines/${api.id}/board`);
      const expected = stagesOn(body);
      const { items } = await api.matrix(`state=${expected[step % 2].state}`);
      expect(items.flatMap(stagesOf)).toMatchObject(expected);
      expected.forEach(({ state }) => states.add(state));
      await applyRandomAction(api, body, random, step);
    }
    expect([...states]).toEqual(
      expect.arrayContaining([
        'promoting',
        'promotionFailed',
        'deploying',
        'deployFailed',
        'verified',
        'unhealthy',
      ]),
    );
  });

  it('update when a condition expires', async () => {
    const api = await setUp(await databases.create());
    await api.promote(api.id, 'dev', '1.0');
    await report(api, 'True');
    api.pass(1_000);
    await report(api, 'False');
    expect(await api.names('state=unhealthy')).toHaveLength(1);
    api.pass(61_000);
    await api.settle();
    expect(await api.names('state=unhealthy')).toEqual([]);
  });

  it('report a failing health check during a deployment', async () => {
    const api = await setUp(await databases.create());
    await api.promote(api.id, 'prod', '1.0');
    expect(await api.names('state=unhealthy')).toEqual([]);
    await api.promote(api.id, 'dev', '1.0');
    api.pass(1_000);
    await report(api, 'False');
    const { items } = await api.matrix('state=unhealthy');
    const [dev, prod] = items.flatMap(stagesOf);
    expect(dev).toMatchObject({ state: 'deploying', unhealthy: true });
    expect(prod).not.toHaveProperty('unhealthy');
    await report(api, 'True');
    expect(await api.names('state=unhealthy')).toEqual([]);
  });

  it('update when a target drifts', async () => {
    const api = await setUp(await databases.create());
    await api.promote(api.id, 'prod', '1.0');
    await deploy(api, 1, { revision: '1.0' });
    expect(await api.names('state=drifted')).toEqual([]);
    await deploy(api, 2, { revision: 'unknown' });
    expect(await api.names('state=drifted')).toHaveLength(1);
  });

  it('track the entity and its document until the pipeline is archived', async () => {
    const { store, state, matrix, names, choices } = await setUp(
      await databases.create(),
    );
    const before = 'owner=group:team-a';
    expect(await names(before)).toHaveLength(1);
    await store.savePipelineDocument(
      goodDocument({
        entity: {
          ...service('podinfo', { owner: 'group:default/b', type: 'a\0b' }),
        },
        pipeline: pipeline({
          stages: [declared('last', ['qa']), declared('qa', [])],
        }),
      }),
      state.now,
    );
    expect(await names(before)).toEqual([]);
    expect((await matrix('owner=group:b')).columns).toEqual([
      { name: 'qa' },
      { name: 'last' },
    ]);
    await store.savePipelineDocument(brokenDocument(), state.now);
    expect((await matrix()).items).toMatchObject([
      {
        broken: true,
        documentError: {
          message: 'Line 3, spec: Add stages.',
          since: state.now.toISOString(),
        },
        cells: [{}, {}],
      },
    ]);
    expect(await names('state=invalidDocument')).toHaveLength(1);
    await store.archivePipelines(ENTITY, [], state.now);
    expect(await names()).toEqual([]);
    expect((await choices()).environments).toEqual([]);
  });

  it("list a user's rollback from when it runs until the next promotion", async () => {
    const api = await setUp(await databases.create());
    const { id, promote, names, matrix } = api;
    const troubled = () => names('state=rolledBack,invalidDocument');
    await promote(id, 'prod', '1.0');
    await promote(id, 'prod', '2.0');
    expect(await troubled()).toEqual([]);
    await promote(id, 'prod', '1.0');
    expect(await troubled()).toEqual([]);
    await deploy(api, 1, { revision: '1.0' });
    expect(await troubled()).toHaveLength(1);
    const [{ cells }] = (await matrix()).items;
    expect(cells.at(-1)?.stages).toMatchObject([{ rolledBackFrom: '2.0' }]);
    await promote(id, 'prod', '3.0');
    expect(await troubled()).toEqual([]);
  });

  it('list a promotion that was aborted after it changed the stage', async () => {
    const api = await setUp(await databases.create());
    await api.promote(api.id, 'prod', '1.0');
    await api.start(api.id, 'prod', '2.0');
    expect(await api.names('state=abortedPartway')).toEqual([]);
    const {
      items: [running],
    } = await api.store.listPromotions({
      pipelineId: api.id,
      phase: 'Running',
      limit: 1,
    });
    const work = { kind: 'promotion', id: running.id } as const;
    const lease = await api.store.claimWork(work, 'w', api.state.now, 9_000);
    await api.engine.finishPromotion(running, lease!.fence, 'Aborted', {
      desiredState: 'Changed',
    });
    expect(await api.names('state=abortedPartway')).toHaveLength(1);
  });

  it('update when stored or configured environments change', async () => {
    const api = await setUp(await databases.create());
    const last = async () => (await api.matrix()).columns[1].name;
    expect(await last()).toBe('prod');
    const { body } = await api
      .call('post', '/environments')
      .send({ name: 'live', owns: { targets: ['prod'] } });
    expect(await last()).toBe('live');
    await api.call('delete', `/environments/${body.id}`);
    expect(await last()).toBe('prod');
    api.state.configured.environments.push(body);
    expect(await last()).toBe('live');
  });

  it('are built for a database that has none', async () => {
    const api = await setUp(await databases.create());
    await api.promote(api.id, 'dev', '1.0');
    const before = await api.matrix();
    // The downgrade drops the column that stores colors.
    delete before.items[0].cells[0].stages[0].current[0].colorIndex;
    await downTo(api.knex, '20261225000001_fleet.js');
    await migrate(api.knex);
    expect(await api.matrix()).toEqual(before);
  });

  it('are not overwritten by a slow replica', async () => {
    const api = await setUp(await databases.create());
    const slow = new ProjectionStore(api.store.database);
    const [old] = await buildRows(api.access, [api.id], {
      environments: NO_ENVIRONMENTS,
      freezes: [],
    });
    await api.start(api.id, 'dev', '1.0');
    await api.matrix();
    const { basis } = await api.knex('fleet_rows').first();
    await slow.save([old], {
      core: basis.slice(0, 16),
      freezes: basis.slice(16),
    });
    expect(await api.names('state=promoting')).toHaveLength(1);
    expect(await api.knex('fleet_rows').pluck('revision')).not.toEqual([
      old.revision,
    ]);
  });
});

describePostgres('matrix rows with two replicas', databases => {
  it('are the same on both and do not wait for locked pipelines', async () => {
    const database = await databases.create();
    const item = await setUp(database);
    const other = await matrixApi(await database.replica(), { pipeline: null });
    await other.matrix();
    await item.start(item.id, 'dev', '1.0');
    await database.knex.transaction(async tx => {
      await tx('pipelines').forUpdate();
      const [a, b] = await Promise.all(
        [item, other].map(api => api.matrix('state=promoting')),
      );
      expect(a).toEqual(b);
      expect(a.items).toHaveLength(1);
      expect(a).not.toHaveProperty('catchingUp');
    });
  });

  it('are marked as stale while the other replica blocks their update', async () => {
    const api = await setUp(await databases.create());
    await api.matrix();
    await api.start(api.id, 'dev', '1.0');
    await api.knex.transaction(async tx => {
      await tx('fleet_rows').forUpdate();
      expect(await api.matrix()).toMatchObject({
        items: [{}],
        catchingUp: true,
      });
    });
    await api.fleet.projector.catchUp();
    expect(await api.names('state=promoting')).toHaveLength(1);
  });
});
