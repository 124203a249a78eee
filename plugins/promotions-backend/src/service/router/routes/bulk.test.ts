import { Gate } from '@promotions/backstage-plugin-promotions-common';
import { approvalGate } from '@promotions/testkit/engine';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  insertEvents,
  brokenDocument,
  pendingEvent,
} from '@promotions/testkit/fixtures';
import { ALLOW, BEN, component, DENY } from '@promotions/testkit/api';
import { upgradeStoredData } from '../../../engine/upgrade/upgradeStoredData';
import { VersionSearch } from '../../../planner/versions/search/VersionSearch';
import { Store } from '../../../database/Store';
import { isPostgres, rowsOf } from '../../../database/sql/dialect';
import { downTo } from '../../../database/__testUtils__/migrations';
import { matchingTerms } from '../../../database/versions/VersionStore';
import { bulkWorld } from '../__testUtils__/bulkWorld';

describeEachDatabase('version search and bulk actions', databases => {
  const setUp = async (gates?: Gate[]) =>
    bulkWorld(await databases.create(), gates);
  const dev = { environment: 'dev' };
  const staging = { environment: 'staging' };
  const bad = { search: 'proxy:bad' };
  const item = (pattern: RegExp) => [expect.stringMatching(pattern)];

  it('finds where an image is running, has run and is waiting', async () => {
    const { add, ship, post, where } = await setUp([approvalGate('ok')]);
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

  it('includes running freight regardless of how many newer versions match', async () => {
    const { add, ship, where } = await setUp();
    await ship(await add('1', 'bad'));
    for (let n = 2; n < 14; n++) {
      await add(`${n}`, 'bad');
    }
    expect((await where('proxy')).slice(9)).toEqual(['4', '1, runs dev']);
  });

  it('paginates visible pipelines without a query per row', async () => {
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

  it('finds freight from an earlier release using an index', async () => {
    const { api, database, add, where } = await setUp();
    await add('1', 'bad');
    await downTo(api.knex, '20261225000003_freight_terms.js');
    await Store.create(database);
    await upgradeStoredData(api.access);
    expect(await where('proxy:bad')).toEqual(['1']);

    const steps = await api.knex.transaction(async tx => {
      const query = matchingTerms(tx, new VersionSearch('9f2c1ab0'));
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

  it('rolls back past all versions with the bad image, under any tag', async () => {
    const { add, ship, plan, post } = await setUp();
    const good = await ship(await add('1', 'good', 'b'));
    await ship(await add('2', 'candidate'));
    await ship(await add('3', 'bad'));
    await ship(await add('4', 'bad'));

    expect(await plan('rollBack', dev)).toEqual(['go dev 3']);
    expect(await plan('rollBack', bad)).toEqual(['go dev 1']);
    expect(await plan('reject', bad)).toEqual(['go 4', 'go 3', 'go 2']);
    expect(await plan('rollBack', { search: 'proxy' })).toEqual(
      item(/^refused dev No earlier/),
    );
    await post('promotions', { stage: 'dev', freight: good });
    expect(await plan('rollBack', bad)).toEqual(item(/^nothing dev 1/));
  });

  it('reports a bad version that is being promoted', async () => {
    const { add, plan, post } = await setUp();
    await post('promotions', { stage: 'dev', freight: await add('1', 'bad') });
    expect(await plan('rollBack', bad)).toEqual(item(/^refused dev.*Abort it/));
  });

  it('reports a bad version that is pending or only reported by a target', async () => {
    const { api, add, ship, post, plan, where } = await setUp([
      approvalGate('ok'),
    ]);
    const freight = await ship(await add('1', 'bad'));
    await post('promotions', { stage: 'staging', freight, request: true });
    await ship(await add('2', 'good', 'b'));
    const at = api.state.now.toISOString();
    const event = { at, receivedAt: at, stage: 'prod', target: 'prod' };
    await insertEvents(
      api.store,
      [pendingEvent(api.id, 1, { ...event, revision: 'bad' })],
      api.state.now,
    );
    await api.settle();

    expect(await where('proxy:bad')).toEqual([
      '1, ran dev, waits staging, runs prod',
    ]);
    expect(await plan('rollBack', bad)).toEqual([
      ...item(/^refused staging.*pending/),
      ...item(/^refused prod.*last reported by prod/),
    ]);
  });

  it('rejects versions beyond the freight limit', async () => {
    const { api, add, plan } = await setUp();
    await add('1', 'bad');
    await add('2', 'good', 'b');
    const read = api.store.readSnapshot.bind(api.store);
    api.store.readSnapshot = (id, options) =>
      read(id, { ...options, freightLimit: 1 });
    expect(await plan('reject', bad)).toEqual(['go 1']);
  });

  it('does not name a pipeline after the location of a hidden document', async () => {
    const { api, get } = await setUp();
    const { id, entityRef } = await api.store.savePipelineDocument(
      brokenDocument({ ref: 'url:https://git.example.com/hidden.yaml' }),
      api.state.now,
    );
    api.state.policy = ({ name }) =>
      name.endsWith('stage.read') ? DENY : ALLOW;
    const { items } = await get('plan', {
      action: 'promote',
      pipeline: id,
      ...dev,
    });
    expect(items).toMatchObject([{ pipeline: { name: entityRef } }]);
  });

  it('evaluates gates, failures and permissions for each row', async () => {
    const { api, add, ship, plan, post } = await setUp([approvalGate('ok')]);
    const freight = await add('1', 'bad');
    expect(await plan('promote', dev)).toEqual(['go dev 1']);
    expect(await plan('promote', staging)).toEqual(
      item(/^refused.*is not ready for/),
    );
    await ship(freight);
    expect(await plan('promote', dev)).toEqual(item(/^nothing dev/));
    expect(await plan('promote', staging)).toEqual(item(/^request staging 1/));
    await post('promotions', { stage: 'staging', freight, request: true });
    expect(await plan('approve', staging)).toEqual(item(/^nothing/));
    expect(await plan('approve', staging, BEN)).toEqual(['go staging 1 ok']);
    expect(await plan('reject', staging, BEN)).toEqual(['go staging 1 ok']);
    expect(await plan('reject', staging)).toEqual(['go staging 1']);
    await ship(await add('2', 'next', 'b'), 'Failed');
    expect(await plan('promote', dev)).toEqual(item(/^refused dev 2.*failed/));

    await add('3', 'next', 'b');
    api.state.policy = ({ name }) => (name.endsWith('.read') ? ALLOW : DENY);
    expect(await plan('promote', dev)).toEqual(
      item(/^refused.*promotion.create/),
    );
    expect(await plan('reject', bad)).toEqual(item(/^refused.*freight.reject/));
    api.state.policy = ({ name }) => (name.endsWith('.approve') ? DENY : ALLOW);
    expect(await plan('approve', staging, BEN)).toEqual(
      item(/^refused.*gate.approve/),
    );
    // The gate has no `from`, so it waits only for users who may promote.
    api.state.policy = ({ name }) => (name.endsWith('.create') ? DENY : ALLOW);
    expect(await plan('approve', staging, BEN)).toEqual(item(/^nothing/));
  });

  it('lists open requirements only if they are the reason for a refusal', async () => {
    const { api, add, ship, get } = await setUp([approvalGate('ok')]);
    await ship(await add('1', 'bad'));
    const query = { action: 'promote', pipeline: api.id, ...staging };
    const [waiting] = (await get('plan', query)).items;
    expect(waiting.openRequirements).toEqual(['ok']);

    api.state.policy = ({ name }) => (name.endsWith('.read') ? ALLOW : DENY);
    const [denied] = (await get('plan', query)).items;
    expect(denied.message).toMatch(/promotion.create/);
    expect(denied).not.toHaveProperty('openRequirements');
  });

  it('does not replace freight that the caller has not seen', async () => {
    const { add, ship, post } = await setUp();
    const seen = [await ship(await add('1', 'good'))];
    const next = { stage: 'dev', freight: await add('2', 'next') };
    const fix = await ship(await add('3', 'fixed'));

    const late = await post('promotions', { ...next, seen }).expect(409);
    expect(late.body.error.message).toMatch('now runs 3');
    await post('promotions', { ...next, seen: [fix] }).expect(201);
  });

  it('promotes current freight again only if the caller has seen it', async () => {
    const { add, ship, post } = await setUp();
    const freight = await ship(await add('1', 'good'));
    const again = { stage: 'dev', freight };

    const late = await post('promotions', { ...again, seen: [] }).expect(200);
    expect(late.body).toMatchObject({
      outcome: 'existing',
      promotion: { phase: 'Succeeded' },
    });
    await post('promotions', { ...again, seen: [freight] }).expect(201);
  });

  it('does not queue a rollback behind a fix in progress', async () => {
    const { add, ship, post, plan } = await setUp();
    const freight = await ship(await add('1', 'good', 'b'));
    const replaces = await ship(await add('2', 'bad'));
    const fix = await add('3', 'fix', 'c');
    await post('promotions', { stage: 'dev', freight: fix });

    expect(await plan('rollBack', bad)).toEqual(item(/^refused.*3 is being/));
    const back = (...seen: string[]) =>
      post('promotions', { stage: 'dev', freight, seen });
    const { body } = await back(replaces).expect(409);
    expect(body.error.message).toMatch('3 is being promoted to dev');

    const queued = await add('4', 'better', 'c');
    await post('promotions', { stage: 'dev', freight: queued });
    await back(replaces, fix).expect(409);
    await back(replaces, fix, queued).expect(201);
  });

  it('rolls back past a promotion that will never start', async () => {
    const { api, add, ship, post, plan, moveDev } = await setUp();
    const freight = await ship(await add('1', 'good', 'b'));
    const replaces = await add('2', 'bad');
    for (const id of [replaces, await add('3', 'fix', 'c')]) {
      await post('promotions', { stage: 'dev', freight: id }).expect(201);
    }
    await moveDev('lab');
    await api.finish(api.id, 'dev');
    await api.settle();

    expect(await plan('rollBack', bad)).toEqual(item(/^\w+ dev 1$/));
    const back = { stage: 'dev', freight, seen: [replaces] };
    const { body } = await post('promotions', back).expect(201);
    expect(body.promotion.phase).toBe('Running');
  });

  it('records a repeated rejection once', async () => {
    const { api, add, post, plan } = await setUp();
    const body = { freight: await add('1', 'bad'), reason: 'Leaks.' };
    await post('rejections', body).expect(204);
    await post('rejections', body).expect(204);

    const { items } = await api.store.listTimeline(api.id, { limit: 20 });
    expect(items.filter(it => it.kind === 'freight.rejected')).toHaveLength(1);
    expect(await plan('reject', bad)).toEqual(item(/^nothing 1/));
  });

  it.each([
    ['action=promote', 'environment or search is required'],
    ['action=promote&search=1', 'only supported for reject and rollBack'],
  ])('returns 400 for %s', async (query, message) => {
    const { api } = await setUp();
    const { body } = await api
      .call('get', `/fleet/plan?pipeline=${api.id}&${query}`)
      .expect(400);
    expect(body.error.message).toMatch(message);
  });
});
