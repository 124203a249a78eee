import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  BEN,
  component,
  createTestApi,
  threeStagePipeline,
} from '@promotions/testkit/api';
import { describeAnyDatabase } from '@promotions/testkit/databases';

const podinfo = component('podinfo');
const shop = component('shop');
const payroll = component('payroll');
const billing = { ...component('billing'), kind: 'System' };

describeAnyDatabase('names in the REST API', databases => {
  async function setUp() {
    const api = await createTestApi(await databases.create(), {
      entities: [podinfo, shop, payroll, billing],
    });
    const get = (path: string, user?: string) => api.call('get', path, user);
    const push = async (fields: object, pipeline = 'podinfo') => {
      const path = `/pipelines/${pipeline}/freight`;
      const { status, body } = await api.call('post', path).send(fields);
      expect([status, body.error]).toEqual([201, undefined]);
      return body.id as string;
    };
    return { ...api, get, push };
  }
  const image = (tag: string, digit = 'a') => ({
    artifacts: [
      {
        kind: 'image',
        repository: 'ghcr.io/example/podinfo',
        tag,
        digest: `sha256:${digit.repeat(64)}`,
      },
    ],
  });

  it('resolves entity references, and lists the choices if one is ambiguous', async () => {
    const { get, declare, id } = await setUp();
    await declare('api', shop);
    await declare('web', shop);
    await declare('invoices', billing);
    const open = (name: string) =>
      get(`/pipelines/${encodeURIComponent(name)}`);

    for (const name of [id, 'podinfo', 'Component:default/PodInfo']) {
      expect((await open(name)).body.id).toBe(id);
    }
    expect((await open('billing')).body.name).toBe('invoices');
    expect((await open('component:billing')).status).toBe(404);
    expect((await open('shop#web')).body.name).toBe('web');
    expect(await open('shop')).toMatchObject({
      status: 400,
      body: {
        error: {
          message:
            'shop matches 2 pipelines. Specify one of: component:default/shop#api, component:default/shop#web.',
        },
      },
    });
    expect((await open('podifno')).body.error.message).toContain(
      'Did you mean component:default/podinfo?',
    );
  });

  it('neither matches nor suggests a pipeline that the caller may not read', async () => {
    const { get, declare, state } = await setUp();
    await declare('api', payroll);
    await declare('web', payroll);
    state.hidden.set(BEN, 'component:default/payroll');
    const errorOf = async (name: string) =>
      (await get(`/pipelines/${name}`, BEN)).body.error;

    const missing = await errorOf('nonexistent');
    expect(missing.name).toBe('NotFoundError');
    for (const name of ['payroll', 'payrol', 'payroll%23api']) {
      expect((await errorOf(name)).message).toBe(missing.message);
    }
    expect((await get('/inbox?pipeline=payroll', BEN)).body.items).toEqual([]);
  });

  it('resolves pipeline names in filters', async () => {
    const { get, push, id } = await setUp();
    await push(image('1.0.0'));

    const plan = await get(
      '/fleet/plan?action=promote&environment=dev&pipeline=podinfo,unknown',
    );

    expect(plan.body.items).toMatchObject([{ pipeline: { id } }]);
  });

  it('resolves an alias before a version, and a version by tag or hash', async () => {
    const { get, push } = await setUp();
    const first = await push({ ...image('1.0.0+b/1'), alias: 'v2' });
    await push(image('v2', 'b'));
    const commit = await push({
      artifacts: [
        {
          kind: 'commit',
          repository: 'https://git.example.com/podinfo.git',
          commit: 'c0ffee12'.repeat(5),
        },
      ],
    });
    await push(image('12345678', 'd'));
    const idOf = async (name: string) =>
      (await get(`/pipelines/podinfo/freight/${encodeURIComponent(name)}`)).body
        .id;

    expect(await idOf('1.0.0+b/1')).toBe(first);
    expect(await idOf('aaaaaaaa')).toBe(first);
    expect(await idOf('v2')).toBe(first);
    expect(await idOf('c0ffee1')).toBe(commit);
    expect(await idOf('1234567')).toBeUndefined();
  });

  it('does not resolve the version of a secondary artifact', async () => {
    const { get, push } = await setUp();
    const withSidecar = (tag: string, digit: string) => ({
      artifacts: [
        ...image(tag, digit).artifacts,
        { kind: 'generic', name: 'proxy', version: '2.0.0' },
      ],
    });
    const find = () => get('/pipelines/podinfo/freight/2.0.0');

    await push(withSidecar('1.0.0', 'a'));
    expect((await find()).status).toBe(404);

    const wanted = await push(withSidecar('2.0.0', 'b'));
    expect((await find()).body.id).toBe(wanted);
  });

  it('audits the ID of a pipeline that was named by its entity', async () => {
    const { state, push, id } = await setUp();

    await push(image('1.0.0'));

    expect(state.audited.at(-1)).toMatchObject({
      meta: { id: 'podinfo', pipelineId: id },
    });
  });

  it('explains an ambiguous or unknown version', async () => {
    const { call, declare, get, push } = await setUp();
    const { origins } = threeStagePipeline();
    await declare('shop', shop, {
      origins: [...origins, { ...origins[0], name: 'chart' }],
    });
    const origin = origins[0].name;
    await push({ ...image('1.0.0'), origin, alias: 'first' }, 'shop');
    await push({ ...image('1.0.0', 'b'), origin, alias: 'rebuilt' }, 'shop');
    const chart = await push({ ...image('1.0.0'), origin: 'chart' }, 'shop');
    const refusal = async (freight: string) => {
      const { status, body } = await call(
        'post',
        '/pipelines/shop/promotions',
      ).send({ stage: 'dev', freight });
      return `${status} ${body.error.message}`;
    };

    expect(await refusal('1.0.0')).toMatch(
      /^400 freight: 1.0.0 is ambiguous.*rebuilt \(.* as in chart@1.0.0\.$/,
    );
    expect(await refusal(`${origin}@1.0.0`)).toMatch(/first.*Use an alias\.$/);
    expect(await refusal('v1.0.0')).toMatch(/^400 .*Did you mean `1.0.0`\?$/);
    expect(await refusal('nightly')).toContain('Newest versions: 1.0.0.');
    expect((await get('/pipelines/shop/freight/chart@1.0.0')).body.id).toBe(
      chart,
    );
  });

  it('promotes by version, with versions as preconditions', async () => {
    const { call, push, finish, id } = await setUp();
    await push(image('1.0.0'));
    const second = await push(image('2.0.0', 'b'));
    const promote = (fields: object) =>
      call('post', '/pipelines/podinfo/promotions').send({
        stage: 'dev',
        ...fields,
      });
    await promote({ freight: '1.0.0' });
    await finish(id, 'dev');

    const stale = await promote({ freight: '2.0.0', seen: ['0.9.0'] });
    const fresh = await promote({
      freight: '2.0.0',
      seen: ['1.0.0'],
    });

    expect(stale.status).toBe(409);
    expect(fresh.body.promotion.freight).toEqual([second]);
  });

  it('resolves versions in every route that takes freight', async () => {
    const { call, push } = await setUp();
    await push(image('1.0.0'));
    await push(image('1.0.0', 'b'));
    const values: Record<string, unknown> = {
      id: 'podinfo',
      freight: '1.0.0',
      stage: 'dev',
      type: 'Budget',
      status: 'True',
      reason: 'Testing',
      gate: 'approval',
      gates: ['approval'],
      decision: 'approve',
      action: 'continue',
      labels: {},
      expiresAt: '2026-12-02T12:00:00Z',
    };
    const keysOf = (schema: object | undefined) =>
      Object.keys((schema as { shape?: object })?.shape ?? {});
    const fill = (schema: object | undefined) =>
      Object.fromEntries(keysOf(schema).map(key => [key, values[key]]));
    const routes = Object.values(operations).filter(({ params, query, body }) =>
      [params, query, body].flatMap(keysOf).includes('freight'),
    );

    expect(routes.length).toBeGreaterThan(14);
    for (const { method, path, query, body } of routes) {
      const { type: _type, ...filter } = fill(query);
      const response = await call(
        method,
        path.replace(/\{(\w+)\}/g, (_, key) => String(values[key])),
      )
        .query(filter)
        .send(body && fill(body));
      expect([method, path, response.body.error?.message]).toEqual([
        method,
        path,
        expect.stringContaining('1.0.0 is ambiguous'),
      ]);
    }
  });
});
