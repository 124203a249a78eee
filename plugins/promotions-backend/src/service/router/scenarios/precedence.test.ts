import { upgradeStoredData } from '../../../engine/upgrade/upgradeStoredData';
import {
  Artifact,
  Board,
  compareFreight,
  Freight,
  FreightOrder,
  MatrixRow,
  Pipeline,
} from '@promotions/backstage-plugin-promotions-common';
import {
  autoPromotionPolicy,
  component,
  createTestApi,
} from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA, linearPipeline } from '@promotions/testkit/engine';
import { Knex } from 'knex';
import { Random } from '../../../execution/steps/__testUtils__/random';

const HOUR = 3_600_000;
const ENTITY = component('podinfo', 'group:default/team-a');

/** Three stages that accept any version, and verify it immediately. */
function pipelineWith(order?: FreightOrder): Pipeline {
  const pipeline = linearPipeline();
  for (const stage of pipeline.stages) {
    stage.freight[0].sources.direct = true;
    stage.targets = [];
    stage.requiredTargets = 0;
  }
  return {
    ...pipeline,
    origins: [{ ...pipeline.origins[0], ...(order && { order }) }],
  };
}

describeEachDatabase('the precedence of freight', databases => {
  let api: Awaited<ReturnType<typeof createTestApi>>;
  let knex: Knex;
  let count = 0;

  beforeAll(async () => {
    const database = await databases.create();
    ({ knex } = database);
    api = await createTestApi(database, { pipeline: null });
  });

  async function declare(pipeline = pipelineWith()) {
    const name = `pipeline-${++count}`;
    const { id } = await api.declare(name, ENTITY, pipeline);
    const get = async (path: string) => (await api.call('get', path)).body;
    const post = (path: string, body: object) =>
      api.call('post', `/pipelines/${id}/${path}`).send(body);
    const stages = async (query = '') =>
      ((await get(`/pipelines/${id}/board${query}`)) as Board).stages;
    const ids = new Map<string, string>();
    return {
      id,
      ids,
      post,
      redeclare: (next: Pipeline) => api.declare(name, ENTITY, next),
      async build(...versions: string[]) {
        for (const version of versions) {
          api.pass(HOUR);
          const createdAt = api.state.now.toISOString();
          const { freight } = await api.engine.createFreight(
            id,
            {
              artifacts: [{ kind: 'generic', name: 'app', version, createdAt }],
            },
            ADA,
          );
          ids.set(version, freight.id);
        }
      },
      async promote(stage: string, version: string, rollback?: boolean) {
        api.pass(HOUR);
        const freight = ids.get(version);
        const { body } = await post('promotions', { stage, freight, rollback });
        expect(body.error).toBeUndefined();
        await api.finish(id, stage);
        await api.settle();
        return body.promotion;
      },
      stages,
      prod: async () => (await stages())[2],
      details: (promotionId: string) => get(`/promotions/${promotionId}`),
      async behind() {
        const { items }: { items: MatrixRow[] } = await get('/fleet/matrix');
        return items
          .filter(row => row.pipelineId === id)
          .flatMap(row => row.cells.flatMap(cell => cell.stages))
          .flatMap(stage => stage.current.map(({ behind }) => behind));
      },
      async metrics() {
        api.pass(HOUR);
        return (await get(`/fleet/metrics?pipelineId=${id}&final=true`)).total;
      },
      outcome: async (promotionId: string) =>
        (await get(`/promotions/${promotionId}`)).outcome.state,
      /** In the order of the database, across pages. */
      async listed() {
        const all: Freight[] = [];
        let cursor = '';
        do {
          const page = await get(`/pipelines/${id}/freight?limit=9${cursor}`);
          all.push(...page.items);
          cursor = page.nextCursor ? `&cursor=${page.nextCursor}` : '';
        } while (cursor);
        return all;
      },
    };
  }

  it('offers the waiting release after a hotfix, and counts it as a change', async () => {
    const app = await declare();
    await app.build('1.9.0', '2.0.0');
    await app.promote('prod', '1.9.0');
    await app.promote('staging', '2.0.0');
    await app.build('1.9.1');
    await app.promote('dev', '1.9.1');
    const hotfix = await app.promote('prod', '1.9.1');
    expect((await app.prod()).suggestion?.freight).toBe(app.ids.get('2.0.0'));
    expect(await app.behind()).toEqual([0, 0, 1]);

    expect((await app.promote('prod', '2.0.0')).rollback).toBeUndefined();
    expect(await app.outcome(hotfix.id)).toBe('Succeeded');
    expect(await app.metrics()).toMatchObject({
      deployments: 3,
      rollbacks: 0,
      failureRate: 0,
    });
    expect((await app.prod()).rollback?.freight).toBe(app.ids.get('1.9.1'));

    expect((await app.promote('prod', '1.9.1')).rollback).toEqual({
      from: [app.ids.get('2.0.0')],
    });
    expect(await app.metrics()).toMatchObject({ rollbacks: 1, failures: 1 });
  });

  it('treats a step down as a change, which can be rolled back', async () => {
    const app = await declare();
    await app.build('1.9.0', '2.0.0', '1.9.1');
    await app.promote('prod', '1.9.0');
    const release = await app.promote('prod', '2.0.0');
    const hotfix = await app.promote('prod', '1.9.1');
    expect(hotfix.rollback).toBeUndefined();
    expect(await app.outcome(release.id)).toBe('Succeeded');
    expect(await app.metrics()).toMatchObject({ rollbacks: 0, failures: 0 });

    expect((await app.prod()).rollback?.freight).toBe(app.ids.get('2.0.0'));
    await app.promote('prod', '2.0.0', true);
    expect(await app.outcome(hotfix.id)).toBe('RolledBack');
    expect(await app.metrics()).toMatchObject({ rollbacks: 1, failures: 1 });
    expect((await app.prod()).noWayBack?.freight).toBe(app.ids.get('1.9.0'));
  });

  it('retries a step down that failed', async () => {
    const app = await declare();
    await app.build('2.0.0', '1.9.1');
    await app.promote('prod', '2.0.0');
    api.pass(HOUR);
    const request = { stage: 'prod', freight: app.ids.get('1.9.1') };
    const { promotion } = (await app.post('promotions', request)).body;
    await api.finish(app.id, 'prod', 'Failed');
    const retry = await api
      .call('post', `/promotions/${promotion.id}/retry`)
      .send({});
    expect(retry.body).toMatchObject({ outcome: 'created' });
  });

  it('exempts a return from gates, but no other step down', async () => {
    const app = await declare();
    await app.build('1.9.0', '2.0.0', '1.9.1', '1.9.2');
    for (const version of ['1.9.0', '2.0.0', '1.9.1']) {
      await app.promote('prod', version);
    }
    await app.promote('prod', '2.0.0', true);
    const gated = pipelineWith();
    gated.stages[2].gates = [
      { name: 'never', kind: 'expression', expression: 'false' },
    ];
    await app.redeclare(gated);
    const verdictOf = async (version: string, rollback?: boolean) => {
      const freight = app.ids.get(version);
      const request = { stage: 'prod', freight, rollback, dryRun: true };
      return (await app.post('promotions', request)).body.decision.verdict;
    };
    expect(await verdictOf('1.9.0')).toBe('Eligible');
    expect(await verdictOf('1.9.1')).toBe('Blocked');
    expect(await verdictOf('1.9.2')).toBe('Blocked');
    expect(await verdictOf('1.9.2', true)).toBe('Blocked');
  });

  it('does not let a policy downgrade to a hotfix', async () => {
    const app = await declare();
    await app.build('2.0.0');
    await app.promote('dev', '2.0.0');
    api.state.configured.policies = [
      autoPromotionPolicy('ours', { stages: ['dev'], labels: {} }),
    ];
    await app.build('1.9.1');
    const promoted = async () =>
      (await api.store.listPromotions({ pipelineId: app.id, limit: 9 })).items
        .length;
    expect(await promoted()).toBe(1);
    await app.build('2.0.1');
    expect(await promoted()).toBe(2);
    api.state.configured.policies = [];
  });

  it('holds a stage in which the upgrade would promote a hidden release', async () => {
    const app = await declare(pipelineWith('BuildTime'));
    await app.build('2.0.0', '1.9.1');
    await app.promote('prod', '1.9.1');
    api.state.configured.policies = [
      autoPromotionPolicy('ours', { stages: ['dev'], labels: {} }),
    ];
    await app.build('1.9.2');
    await api.finish(app.id, 'dev');
    // The previous release had this order without the key.
    const document = JSON.stringify(pipelineWith());
    await knex('pipelines').where({ id: app.id }).update({ document });
    await knex('freight')
      .where({ pipeline_id: app.id })
      .update({ is_placed: false });

    await upgradeStoredData(api.access);
    await api.settle();
    const [dev, , prod] = await app.stages();
    api.state.configured.policies = [];
    expect(dev.autoPromotion).toMatchObject({
      reason: 'hold',
      message: expect.stringContaining('2.0.0 counts as newer than 1.9.2'),
    });
    expect(prod.holds).toEqual([]);
  });

  it('recognizes a rollback that an earlier release did not record', async () => {
    const app = await declare();
    await app.build('1.9.0', '2.0.0', '1.9.1');
    await app.promote('prod', '1.9.0');
    await app.promote('prod', '2.0.0');
    const hotfix = await app.promote('prod', '1.9.1');
    const { id } = await app.promote('prod', '1.9.0');
    await knex('promotions').where({ id }).update({ rollback_details: null });
    expect((await app.details(id)).returnedFrom).toEqual([
      app.ids.get('1.9.1'),
    ]);
    expect((await app.details(hotfix.id)).returnedFrom).toBeUndefined();
  });

  it.each(['failed', 'was replaced during'])(
    'reports freight that %s its verification, and records a return to it',
    async what => {
      const pipeline = pipelineWith();
      const { steps } = pipeline.stages[2].promotion;
      pipeline.stages[2].verification = {
        timeout: 24 * HOUR,
        failFast: true,
        tasks: [{ id: 'smoke', steps, blocking: true }],
      };
      const app = await declare(pipeline);
      await app.build('1.0.0', '2.0.0');
      await app.promote('prod', '1.0.0');
      if (what === 'failed') {
        await api.finishTask((await app.prod()).tasks[0].id, 'Failed');
        await api.settle();
      }
      await app.promote('prod', '2.0.0');
      const [, , prod] = await app.stages('?freightLimit=1');
      expect(prod.unverified).toEqual([app.ids.get('1.0.0')]);
      expect((await app.promote('prod', '1.0.0')).rollback).toBeDefined();
    },
  );

  it('reorders stored freight when the origin changes its order', async () => {
    const app = await declare();
    await app.build('2.0.0', '1.9.1');
    for (const [order, newest] of [
      ['BuildTime', '1.9.1'],
      [undefined, '2.0.0'],
    ] as const) {
      await app.redeclare(pipelineWith(order));
      expect((await app.listed())[0].id).toBe(app.ids.get(newest));
      expect((await app.prod()).suggestion?.freight).toBe(app.ids.get(newest));
    }
  });

  it('rejects a position that is not a number', async () => {
    const app = await declare();
    const order = { by: 'history', value: 'HEAD' };
    const { body } = await app.post('freight', {
      artifacts: [{ kind: 'generic', name: 'app', version: 'x', order }],
    });
    expect(body.error.message).toMatch(/order\.value.*digits/);
  });

  it.each([1, 2, 3])(
    'is total, stable and the same in SQL for any mix (seed %i)',
    async seed => {
      const random = new Random(seed);
      const app = await declare();
      const ranks = new Map<string, Generated>();
      const orders: string[][] = [];
      for (let n = 0; n < 30; n++) {
        api.pass(random.below(2) * HOUR);
        const generated = generate(random, api.state.now, n);
        const { freight } = await api.engine.createFreight(
          app.id,
          { artifacts: [generated.artifact] },
          ADA,
        );
        ranks.set(freight.id, generated);
        if (n % 10 === 9) {
          orders.push((await app.listed()).map(({ id }) => id));
        }
      }
      for (const earlier of orders.slice(0, 2)) {
        expect(orders[2].filter(id => earlier.includes(id))).toEqual(earlier);
      }
      for (const order of ['Auto', 'Arrival', 'BuildTime', 'Auto'] as const) {
        await app.redeclare(pipelineWith(order));
        const listed = await app.listed();
        expect(listed).toHaveLength(30);
        expect([...listed].reverse().sort(compareFreight)).toEqual(listed);
        for (const kind of order === 'Auto' ? ['version', 'commit'] : []) {
          const ranked = listed
            .map(({ id }) => ranks.get(id)!)
            .flatMap(item => (item.kind === kind ? item.rank : []));
          expect(ranked).toEqual([...ranked].sort((a, b) => b - a));
        }
      }
    },
  );
});

interface Generated {
  kind: string;
  /** Greater for a higher version or a later commit. */
  rank: number;
  artifact: Artifact;
}

/** A version, commit or other tag, built at any time or at an unknown one. */
function generate(random: Random, now: Date, n: number): Generated {
  const kind = random.pick(['version', 'version', 'commit', 'other']);
  const rank = random.below(40);
  const hash = n.toString(16).padStart(64, '0');
  const builtAt = now.getTime() + (1 - random.below(30)) * HOUR;
  const common = {
    name: 'app',
    repository: 'example.com/app',
    ...(!random.once(4) && { createdAt: new Date(builtAt).toISOString() }),
  };
  const tag =
    kind === 'version'
      ? `1.${Math.floor(rank / 2)}.0${rank % 2 ? '' : '-rc.1'}`
      : random.pick(['main', 'a1b2c3d', '12345678', '2026.09.30', '17']);
  return {
    kind,
    rank,
    artifact:
      kind === 'commit'
        ? {
            ...common,
            kind,
            commit: hash,
            order: { by: 'history', value: `${rank}` },
          }
        : { ...common, kind: 'image', tag, digest: `sha256:${hash}` },
  };
}
