import {
  BulkRow,
  Gate,
  VersionHit,
} from '@promotions/backstage-plugin-promotions-common';
import { VersionSearch } from '@promotions/backstage-plugin-promotions-common/engine';
import { asking } from '../engine/__testUtils__/engineFixture';
import { DatabaseStore } from '../store/DatabaseStore';
import { isPostgres, rowsOf } from '../store/dialect';
import { describeEachDatabase } from '../store/testDatabases';
import { downTo } from '../store/testMigrations';
import { termsFound } from '../store/versions/VersionStore';
import {
  ADA,
  ALLOW,
  BEN,
  component,
  createTestApi,
  DENY,
  withSteps,
} from './__testUtils__/testApi';

describeEachDatabase('many pipelines at once', databases => {
  async function setUp(gates: Gate[] = []) {
    const pipeline = withSteps();
    pipeline.stages = pipeline.stages.map(stage => ({
      ...stage,
      targets: [],
      requiredTargets: 0,
      gates: stage.name === 'staging' ? gates : [],
    }));
    const database = await databases.create();
    const api = await createTestApi(database, {
      pipeline,
      entities: ['podinfo', 'a', 'b'].map(name => component(name)),
    });
    const post = (what: string, body: object, id = api.id) =>
      api.call('post', `/pipelines/${id}/${what}`).send(body);
    const add = async (
      version: string,
      tag: string,
      digest = 'a',
      id = api.id,
    ): Promise<string> => {
      api.pass(1000);
      const artifacts = [
        { kind: 'generic', name: 'app', version },
        {
          kind: 'image',
          repository: 'ghcr.io/acme/proxy',
          tag,
          digest: `sha256:${digest.repeat(64)}`,
        },
      ];
      return (await post('freight', { artifacts }, id).expect(201)).body.id;
    };
    const ship = async (freight: string, phase?: 'Failed') => {
      await post('promotions', { stage: 'dev', freight }).expect(201);
      await api.finish(api.id, 'dev', phase);
      await api.settle();
      return freight;
    };
    const get = async (path: string, query: object, user = ADA) =>
      (await api.call('get', `/fleet/${path}`, user).query(query).expect(200))
        .body;
    const where = async (search: string) => {
      const hits: VersionHit[] = (await get('versions', { search })).items;
      return hits
        .flatMap(hit => hit.freight)
        .map(({ version, places }) =>
          [version, ...places.map(it => `${it.state} ${it.stage}`)].join(', '),
        );
    };
    const plan = async (action: string, query: object, user = ADA) => {
      const rows: BulkRow[] = (
        await get('plan', { action, pipeline: api.id, ...query }, user)
      ).items;
      return rows.map(row =>
        [row.offer, row.stage, row.freight?.version, row.gates, row.message]
          .filter(Boolean)
          .join(' '),
      );
    };
    return { api, database, post, add, ship, get, where, plan };
  }
  const dev = { environment: 'dev' };
  const staging = { environment: 'staging' };
  const bad = { search: 'proxy:bad' };
  const one = (pattern: RegExp) => [expect.stringMatching(pattern)];

  it('tells where an image runs, ran and waits', async () => {
    const { add, ship, post, where } = await setUp([asking('ok')]);
    await ship(await add('1', 'bad'));
    const freight = await ship(await add('2', 'bad'));
    await post('promotions', { stage: 'staging', freight, request: true });
    await post('promotions', { stage: 'dev', freight: await add('3', 'bad') });
    await add('4', 'badge', 'b');

    expect(await where('proxy:bad')).toEqual([
      '3, arrives dev',
      '2, runs dev, waits staging',
      '1, ran dev',
    ]);
    expect(await where('bbbbbbb')).toEqual(['4']);
  });

  it('shows what runs, however many newer versions are found', async () => {
    const { add, ship, where } = await setUp();
    await ship(await add('1', 'bad'));
    for (let n = 2; n < 14; n++) {
      await add(`${n}`, 'bad');
    }
    expect((await where('proxy')).slice(9)).toEqual(['4', '1, runs dev']);
  });

  it('pages over what the caller may see, without a query a row', async () => {
    const { api, add, get } = await setUp();
    let queries = 0;
    api.knex.on(
      'query',
      ({ sql }) => (queries += Number(!sql.includes('environments'))),
    );
    const cost = async () => {
      queries = 0;
      await get('versions', bad);
      return queries;
    };
    await add('1', 'bad');
    const ofOne = await cost();
    for (const name of ['a', 'b']) {
      await add('1', 'bad', 'a', (await api.declare(name, component(name))).id);
    }
    expect(await cost()).toBe(ofOne);

    api.state.hidden.set(BEN, 'component:default/a');
    const first = await get('versions', { ...bad, limit: 1 }, BEN);
    const rest = await get(
      'versions',
      { ...bad, cursor: first.nextCursor },
      BEN,
    );
    expect([...first.items, ...rest.items].map(it => it.pipeline.name)).toEqual(
      ['b', 'podinfo'],
    );
  });

  it('finds freight of an earlier release, by an index', async () => {
    const { api, database, add, where } = await setUp();
    await add('1', 'bad');
    await downTo(api.knex, '20261225000003_freight_terms.js');
    await DatabaseStore.create(database);
    expect(await where('proxy:bad')).toEqual(['1']);

    const steps = await api.knex.transaction(async tx => {
      const query = termsFound(tx, new VersionSearch('9f2c1ab0'));
      if (isPostgres(tx)) {
        await tx.raw('set local enable_seqscan = off');
      }
      return rowsOf(
        tx,
        `explain ${isPostgres(tx) ? '' : 'query plan'} ${query}`,
        [],
      );
    });
    expect(JSON.stringify(steps)).toContain('freight_terms_term_idx');
  });

  it('goes back past all versions with the bad image, under any tag', async () => {
    const { add, ship, plan, post } = await setUp();
    const good = await ship(await add('1', 'good', 'b'));
    await ship(await add('2', 'candidate'));
    await ship(await add('3', 'bad'));
    await ship(await add('4', 'bad'));

    expect(await plan('rollBack', dev)).toEqual(['go dev 3']);
    expect(await plan('rollBack', bad)).toEqual(['go dev 1']);
    expect(await plan('reject', bad)).toEqual(['go 4', 'go 3', 'go 2']);
    expect(await plan('rollBack', { search: 'proxy' })).toEqual(
      one(/^refused dev No earlier/),
    );
    await post('promotions', { stage: 'dev', freight: good });
    expect(await plan('rollBack', bad)).toEqual(one(/^nothing dev 1/));
  });

  it('does not keep quiet about a bad version on its way', async () => {
    const { add, plan, post } = await setUp();
    await post('promotions', { stage: 'dev', freight: await add('1', 'bad') });
    expect(await plan('rollBack', bad)).toEqual(one(/^refused dev.*Abort it/));
  });

  it('decides each row by gates, failures and permissions', async () => {
    const { api, add, ship, plan, post } = await setUp([asking('ok')]);
    const freight = await add('1', 'bad');
    expect(await plan('promote', dev)).toEqual(['go dev 1']);
    expect(await plan('promote', staging)).toEqual(
      one(/^refused.*may not enter/),
    );
    await ship(freight);
    expect(await plan('promote', dev)).toEqual(one(/^nothing dev/));
    expect(await plan('promote', staging)).toEqual(one(/^request staging 1/));
    await post('promotions', { stage: 'staging', freight, request: true });
    expect(await plan('approve', staging)).toEqual(one(/^nothing/));
    expect(await plan('approve', staging, BEN)).toEqual(['go staging 1 ok']);
    expect(await plan('reject', staging, BEN)).toEqual(['go staging 1 ok']);
    expect(await plan('reject', staging)).toEqual(['go staging 1']);
    await ship(await add('2', 'next', 'b'), 'Failed');
    expect(await plan('promote', dev)).toEqual(one(/^refused dev 2.*failed/));

    await add('3', 'next', 'b');
    api.state.policy = ({ name }) => (name.endsWith('.read') ? ALLOW : DENY);
    expect(await plan('promote', dev)).toEqual(
      one(/^refused.*promotion.create/),
    );
    expect(await plan('approve', staging, BEN)).toEqual(
      one(/^refused.*gate.approve/),
    );
    expect(await plan('reject', bad)).toEqual(one(/^refused.*freight.reject/));
  });

  it('does not replace a fix that came after the plan', async () => {
    const { add, ship, post } = await setUp();
    const back = { stage: 'dev', freight: await ship(await add('1', 'good')) };
    const replaces = await ship(await add('2', 'bad'));
    const fix = await ship(await add('3', 'fixed'));

    const late = await post('promotions', { ...back, replaces }).expect(409);
    expect(late.body.error.message).toMatch('it runs 3 now');
    await post('promotions', { ...back, replaces: null }).expect(409);
    await post('promotions', { ...back, replaces: fix }).expect(201);
  });

  it('does not queue a rollback behind a fix that is on its way', async () => {
    const { add, ship, post, plan } = await setUp();
    const freight = await ship(await add('1', 'good', 'b'));
    const replaces = await ship(await add('2', 'bad'));
    await post('promotions', {
      stage: 'dev',
      freight: await add('3', 'fix', 'c'),
    });

    expect(await plan('rollBack', bad)).toEqual(one(/^refused.*3 is being/));
    await post('promotions', { stage: 'dev', freight, replaces }).expect(409);
  });

  it('rejects once when asked twice', async () => {
    const { api, add, post, plan } = await setUp();
    const body = { freight: await add('1', 'bad'), reason: 'Leaks.' };
    await post('rejections', body).expect(204);
    await post('rejections', body).expect(204);

    const { items } = await api.store.listTimeline(api.id, { limit: 20 });
    expect(items.filter(it => it.kind === 'freight.rejected')).toHaveLength(1);
    expect(await plan('reject', bad)).toEqual(one(/^nothing 1/));
  });

  it.each([
    ['action=promote', 'give an environment'],
    ['action=promote&search=1', 'only reject and rollBack'],
  ])('refuses a plan for %s', async (query, message) => {
    const { api } = await setUp();
    const { body } = await api
      .call('get', `/fleet/plan?pipeline=${api.id}&${query}`)
      .expect(400);
    expect(body.error.message).toMatch(message);
  });
});
