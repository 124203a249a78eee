import {
  pipelineReadPermission,
  promotionCreatePermission,
  stageReadPermission,
} from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { aFreeze, until as waitUntil } from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import {
  ADA,
  ALLOW,
  openApprovalGate,
  declared,
} from '@promotions/testkit/api';
import { withWithdrawal } from '../../planner/pass/state/freight';
import { ProjectionStore } from '../../database/fleet/ProjectionStore';
import { changePipeline } from '../../engine/changePipeline';
import {
  createPromotionsPipelineConditionalDecision,
  createPromotionsStageConditionalDecision,
  promotionsPipelineConditions,
  promotionsStageConditions,
} from '../../permissions/rules';
import { MAX_ID_LOOKUP } from '../../database/fleet/FleetStore';
import { toCursor } from '../../database/sql/paging';
import { queriesOf } from '../../database/__testUtils__/queries';
import { ada, matrixApi, service, stagesOf } from './__testUtils__/matrixApi';

const [A, B] = ['group:default/a', 'group:default/b'];
const [SHOP, BANK] = ['system:default/shop', 'system:default/bank'];
const RETAIL = 'domain:default/retail';
const components = [
  service('api', { owner: B, partOf: BANK, tags: ['go', 'pci'] }),
  service('cart', { owner: A, partOf: SHOP, tags: ['go'], title: 'Über 100%' }),
  service('docs', { type: 'Website' }),
  service('web', { owner: A, partOf: SHOP, type: 'website' }),
];
const stages = [declared('dev', []), declared('prod', [])];

const DAY_MS = 86_400_000;

/** A permission policy that hides all other stages. */
const onlyStage =
  (stage: string) =>
  ({ name }: { name: string }) =>
    name === stageReadPermission.name
      ? createPromotionsStageConditionalDecision(
          stageReadPermission,
          promotionsStageConditions.hasStage({ names: [stage] }),
        )
      : ALLOW;

describeEachDatabase('matrix', databases => {
  /** `cart` runs 3.0 and 1.0; `web` is being promoted to dev. */
  async function setUp() {
    const api = await matrixApi(await databases.create(), {
      pipeline: null,
      entities: [
        ...components,
        service('shop', { kind: 'System', partOf: RETAIL }),
      ],
    });
    const ids: Record<string, string> = {};
    for (const entity of components) {
      const { name } = entity.metadata;
      ids[name] = (await api.declare(name, entity, { stages })).id;
    }
    await api.promote(ids.cart, 'prod', '1.0');
    await api.push(ids.cart, '2.0');
    await api.promote(ids.cart, 'dev', '3.0');
    await api.push(ids.cart, '4.0');
    await api.start(ids.web, 'dev', '1.0');
    return { ...api, ids };
  }

  it('does not count a withdrawn version, which a search marks', async () => {
    const api = await setUp();
    const freight = await api.push(api.ids.cart, '2.0');
    const withdrawn = { at: '2026-12-01T12:00:00.000Z', reason: 'Gone.' };
    await changePipeline(api.access, api.ids.cart, async snapshot => ({
      next: withWithdrawal(snapshot, freight, withdrawn),
      result: undefined,
    }));
    const { items } = await api.matrix('environment=prod');
    expect(stagesOf(items[1])).toMatchObject([{ current: [{ behind: 1 }] }]);
    const found = await api.call('get', '/fleet/versions?search=2.0');
    expect(found.body.items).toMatchObject([{ freight: [{ withdrawn }] }]);
  });

  it('shows no arrow for a version that only runs in a hidden stage', async () => {
    const api = await matrixApi(await databases.create(), {
      pipeline: null,
      entities: components,
    });
    const { id } = await api.declare('cart', components[0], {
      stages: [
        declared('dev', []),
        declared('qa', []),
        declared('prod', ['qa']),
      ],
    });
    await api.promote(id, 'dev', '1.0');
    const hasArrow = async () =>
      (await api.matrix()).items
        .flatMap(stagesOf)
        .some(it => it.name === 'prod' && it.promotable);
    expect(await hasArrow()).toBe(true);
    api.state.policy = onlyStage('prod');
    expect(await hasArrow()).toBe(false);
  });

  it('reports the next version as unverified until all upstream stages have verified it', async () => {
    const api = await matrixApi(await databases.create(), {
      pipeline: null,
      entities: components,
    });
    const prod = declared('prod', ['eu', 'us']);
    const [request] = prod.freight;
    const { id } = await api.declare('cart', components[0], {
      stages: [
        declared('eu', [], [], { targets: [] }),
        declared('us', [], [], { targets: [] }),
        {
          ...prod,
          freight: [
            {
              ...request,
              sources: { ...request.sources, availabilityStrategy: 'All' },
            },
          ],
        },
      ],
    });
    const next = async () =>
      (await api.matrix()).items
        .flatMap(stagesOf)
        .find(it => it.name === 'prod')?.next;

    await api.promote(id, 'eu', '1.0');
    expect(await next()).toBe('unverified');
    await api.promote(id, 'us', '1.0');
    expect(await next()).toBe('available');
    const all = (await api.matrix()).items.flatMap(stagesOf);
    expect(all.filter(it => it.final)).toMatchObject([{ name: 'prod' }]);
  });

  it('lists a pause as needing attention, with its cause unless a stage is hidden', async () => {
    const api = await setUp();
    await api
      .call('put', `/pipelines/${api.ids.cart}/stages/prod/holds/app`)
      .send({ reason: 'Load test' })
      .expect(200);
    const pauses = async () =>
      (await api.matrix('state=needsAttention')).items
        .flatMap(stagesOf)
        .flatMap(({ findings = [] }) => findings)
        .filter(({ kind }) => kind === 'paused');
    const since = api.state.now.toISOString();
    expect(await pauses()).toMatchObject([
      {
        since,
        by: expect.stringMatching(/^user:/),
        message: expect.stringContaining('Load test'),
      },
    ]);
    api.state.policy = onlyStage('prod');
    expect(await pauses()).toEqual([
      { kind: 'paused', tone: 'waiting', needs: 'nobody', since },
    ]);
  });

  describe('queries', () => {
    let api: Awaited<ReturnType<typeof setUp>>;
    beforeAll(async () => {
      api = await setUp();
      api.state.groups.set(ADA, [B]);
    });
    afterEach(() => {
      api.state.policy = () => ALLOW;
      api.state.hidden.clear();
    });

    it('returns versions, their start time and their lag behind the first stage', async () => {
      const { items, columns } = await api.matrix('environment=prod');
      expect(columns).toEqual([{ name: 'prod' }]);
      expect(items[1]).toMatchObject({ name: 'cart', owner: A, system: SHOP });
      expect(stagesOf(items[1])).toMatchObject([
        {
          current: [
            { version: '1.0', since: '2026-12-01T12:00:01.000Z', behind: 2 },
          ],
        },
      ]);
    });

    it.each([
      ['owner=Group:A', 'cart web'],
      [`owner=${A},${B}&tag=go`, 'api cart'],
      [`system=${BANK}`, 'api'],
      [`domain=${RETAIL}`, 'cart web'],
      ['entityRef=component:docs', 'docs'],
      ['type=website', 'docs web'],
      ['mine=true', 'api'],
      ['environment=moon', ''],
      ['state=promoting,behind', 'cart web'],
      ['state=promoting,behind&environment=prod', 'cart'],
      ['name=%C3%BCBER', 'cart'],
      ['name=%25', 'cart'],
      ['order=owner', 'cart web api docs'],
      ['order=system', 'api cart web docs'],
    ])('filters by %s: %s', async (query, names) => {
      expect((await api.names(query)).join(' ')).toBe(names);
    });

    it('rejects an invalid query', async () => {
      const { nextCursor } = await api.matrix('limit=1');
      const ask = (query: string) => api.call('get', `/fleet/matrix?${query}`);
      await ask('owner=a').expect(400, /owner: must be an entity reference/);
      await ask('state=fine').expect(400, /must be a state/);
      expect((await ask('limit=1001').expect(400)).text).toContain('1000');
      await ask(`cursor=${toCursor(['name', '\0', ''])}`).expect(400);
      await ask(`order=owner&cursor=${nextCursor}`).expect(
        400,
        /different sort order/,
      );
    });

    it('returns the filter options', async () => {
      expect(await api.choices()).toEqual({
        environments: [{ name: 'dev' }, { name: 'prod' }],
        stagesWithoutEnvironment: ['dev', 'prod'],
        owners: [A, B],
        systems: [BANK, SHOP],
        domains: [RETAIL],
        types: ['service', 'website'],
        tags: ['go', 'pci'],
      });
    });

    it('marks stages as promotable if they have newer freight and the caller may promote', async () => {
      const promotable = async () =>
        (await api.matrix()).items.flatMap(row =>
          stagesOf(row)
            .filter(stage => stage.promotable)
            .map(stage => `${row.name}/${stage.name}`),
        );
      expect(await promotable()).toEqual(['cart/dev', 'cart/prod', 'web/prod']);
      api.state.policy = ({ name }) =>
        name === promotionCreatePermission.name
          ? createPromotionsStageConditionalDecision(
              promotionCreatePermission,
              promotionsStageConditions.hasStage({ names: ['dev'] }),
            )
          : ALLOW;
      expect(await promotable()).toEqual(['cart/dev']);
    });

    it('omits entities that the catalog hides', async () => {
      api.state.hidden.set(ADA, 'component:default/api');
      expect(await api.names('limit=2')).toEqual(['cart', 'docs']);
      expect(await api.choices()).toMatchObject({
        owners: [A],
        systems: [SHOP],
        tags: ['go'],
      });
      api.state.hidden.set(ADA, 'component:default/web');
      expect(await api.matrix('limit=3')).not.toHaveProperty('nextCursor');
    });

    it('omits pipelines that the policy hides', async () => {
      api.state.policy = ({ name }) =>
        name === pipelineReadPermission.name
          ? createPromotionsPipelineConditionalDecision(
              pipelineReadPermission,
              promotionsPipelineConditions.isEntityOwner({ claims: [A] }),
            )
          : ALLOW;
      expect(await api.names()).toEqual(['cart', 'web']);
      expect(await api.choices()).toMatchObject({
        owners: [A],
        types: ['service', 'website'],
      });
    });

    it('does not reveal hidden stages through rows, filters or lag', async () => {
      api.state.policy = onlyStage('prod');
      expect(
        JSON.stringify([await api.matrix(), await api.choices()]),
      ).not.toContain('"dev"');
      expect(await api.names('state=promoting,behind')).toEqual([]);
      expect(await api.names('environment=dev')).toEqual([]);
    });
  });

  it('marks and filters frozen stages only while a freeze is active', async () => {
    const api = await setUp();
    const until = '2026-12-03T00:00:00.000Z';
    const { body: created } = await api
      .call('post', '/freezes')
      .send({
        name: 'sale',
        reason: 'Sale',
        stages: ['prod'],
        entities: { 'spec.type': 'service' },
        windows: [{ from: '2026-12-02T00:00:00.000Z', to: until }],
      })
      .expect(201);
    expect(await api.names('state=frozen')).toEqual([]);

    api.pass(DAY_MS);
    const { items } = await api.matrix('state=frozen');
    expect(items.map(row => row.name)).toEqual(['api', 'cart']);
    expect(stagesOf(items[0]).map(stage => stage.freeze)).toEqual([
      undefined,
      { title: 'sale', until },
    ]);
    expect(await api.names('state=frozen&environment=dev')).toEqual([]);

    api.state.policy = onlyStage('dev');
    expect(await api.names('state=frozen')).toEqual([]);
    expect(JSON.stringify(await api.matrix())).not.toContain('sale');

    api.state.policy = () => ALLOW;
    await api.call('delete', `/freezes/${created.id}`).expect(204);
    expect(await api.names('state=frozen')).toEqual([]);
  });

  it('serves requests while the rows are rebuilt for a new freeze', async () => {
    const api = await setUp();
    const names = await api.names('');
    let resume = () => {};
    const paused = new Promise<void>(resolve => (resume = resolve));
    const { save } = ProjectionStore.prototype;
    const spy = jest
      .spyOn(ProjectionStore.prototype, 'save')
      .mockImplementation(async function slow(this: ProjectionStore, ...args) {
        await paused;
        return save.apply(this, args);
      });
    try {
      api.state.configured.freezes = [aFreeze('incident')];
      expect(await api.matrix()).toMatchObject({ catchingUp: true });
      // Every other fleet route waits for this.
      await api.fleet.projector.catchUp();
    } finally {
      resume();
      spy.mockRestore();
    }
    await waitUntil(async () => !(await api.matrix()).catchingUp);
    expect(await api.names('state=frozen')).toEqual(names);
  });

  it('applies configured freezes, and reports the one that ends last', async () => {
    const api = await setUp();
    api.state.configured.freezes = [
      aFreeze('short', { windows: [{ to: '2026-12-02T00:00:00.000Z' }] }),
      aFreeze('endless'),
    ];
    const { items } = await api.matrix('state=frozen');
    expect(items).toHaveLength(4);
    expect(stagesOf(items[0])[0].freeze).toEqual({ title: 'endless' });
  });

  it('filters stages that are five versions behind a visible stage', async () => {
    const api = await setUp();
    await api.promote(api.ids.cart, 'dev', '5.0');
    expect(await api.names('state=farBehind')).toEqual([]);
    await api.promote(api.ids.cart, 'dev', '6.0');
    expect(await api.names('state=farBehind')).toEqual(['cart']);
    api.state.policy = onlyStage('prod');
    expect(await api.names('state=farBehind')).toEqual([]);
  });

  it('hides a stage that moved to a hidden environment before its row is rebuilt', async () => {
    const api = await setUp();
    await api.declare('docs', components[2], {
      stages: [declared('dev', []), declared('prod', [])],
    });
    api.state.policy = ({ name }) =>
      name === stageReadPermission.name
        ? createPromotionsStageConditionalDecision(stageReadPermission, {
            not: promotionsStageConditions.isInEnvironment({ names: ['live'] }),
          })
        : ALLOW;
    const seen = async () =>
      (await api.matrix('name=docs')).items
        .flatMap(stagesOf)
        .map(({ name }) => name);
    expect(await seen()).toEqual(['dev', 'prod']);

    // Simulate a fleet that cannot catch up within the timeout.
    jest.spyOn(api.fleet.projector, 'catchUpWithin').mockResolvedValue(false);
    await api
      .call('post', '/environments')
      .send({ name: 'live', owns: { targets: ['prod'] } })
      .expect(201);
    expect(await seen()).toEqual(['dev']);
    expect(await api.names('environment=prod')).toEqual([]);

    await api.declare('docs', components[2], {
      stages: [declared('dev', [], [], { environment: 'live' })],
    });
    expect(await seen()).toEqual([]);
  });

  it('combines stages and origins in one cell, with the worst state and waiting freight', async () => {
    const api = await setUp();
    await api
      .call('post', '/environments')
      .send({ name: 'live', title: 'Live' })
      .expect(201);
    const live = { environment: 'live' };
    const eu = declared('eu', [], [], live);
    eu.freight.push({ ...eu.freight[0], origin: 'config' });
    const { id } = await api.declare('docs', components[2], {
      origins: ['app', 'config'].map(name => ({
        ...pipeline().origins[0],
        name,
      })),
      stages: [declared('us', [], [openApprovalGate('release')], live), eu],
    });
    await api.promote(id, 'eu', '1.0');
    const freight = await api.push(id, '1.0');
    await api.engine.createPromotion(
      id,
      { stage: 'us', freight, request: true },
      ada,
    );
    await api.promote(id, 'eu', '7.0', 'config');
    await api.start(id, 'eu', '8.0', 'config');

    expect((await api.choices()).stagesWithoutEnvironment).toEqual([
      'dev',
      'prod',
    ]);
    expect(await api.matrix('environment=live,prod')).toMatchObject({
      stagesWithoutEnvironment: ['prod'],
    });
    expect(await api.matrix('state=waiting')).toMatchObject({
      columns: [{ name: 'live', title: 'Live' }],
      items: [
        {
          cells: [
            {
              environment: 'live',
              state: 'promoting',
              stages: [
                { name: 'us', state: 'empty', waiting: [{ version: '1.0' }] },
                {
                  current: [{ version: '1.0' }, { version: '7.0' }],
                  incoming: [{ version: '8.0' }],
                },
              ],
            },
          ],
        },
      ],
    });
  });

  it('paginates without gaps or duplicates while versions and pipelines change', async () => {
    const api = await setUp();
    let page = await api.matrix('order=owner&limit=1');
    const rows = [...page.items];
    while (page.nextCursor) {
      await api.promote(api.ids.api, 'dev', `5.${rows.length}`);
      await api.promote(api.ids.cart, 'dev', `5.${rows.length}`);
      await api.declare(`before-${rows.length}`, components[1]);
      page = await api.matrix(`order=owner&limit=1&cursor=${page.nextCursor}`);
      rows.push(...page.items);
    }
    expect(rows.map(row => row.name)).toEqual(['cart', 'web', 'api', 'docs']);
  });

  it('uses as many queries and permission checks for 1000 rows as for one', async () => {
    const api = await setUp();
    const docs = await api.knex('pipelines').where({ name: 'docs' }).first();
    const copies = Array.from({ length: MAX_ID_LOOKUP }, (_, n) => ({
      ...docs,
      id: `copy-${n}`,
      ref: `copy-${n}`,
    }));
    await api.knex.batchInsert('pipelines', copies, 200);
    await api.fleet.projector.catchUp();
    const query = 'type=website&state=empty&limit=';
    const cost = async (limit: number) => [
      (await queriesOf(api.knex, () => api.matrix(query + limit))).length,
      api.state.questions.splice(0).length,
    ];
    expect(await cost(1000)).toEqual(await cost(1));

    const { nextCursor } = await api.matrix(`${query}1000`);
    expect(await api.names(`${query}9&cursor=${nextCursor}`)).toEqual([
      'docs',
      'web',
    ]);
    expect(await api.names(`${query}9&owner=${A}`)).toEqual(['web']);
  });
});
