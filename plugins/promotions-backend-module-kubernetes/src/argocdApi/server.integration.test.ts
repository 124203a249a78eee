import { setEnvironment } from '@promotions/testkit/net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ApiPortal } from '../__testUtils__/ApiPortal';
import { ApiWorld } from '../__testUtils__/ApiWorld';
import { PASSWORD } from '../__testUtils__/ArgoCdApi';
import {
  APP_IMAGE,
  CART,
  CART_IMAGE,
  CRON_JOB,
  MIGRATION_HOOK,
  VALUES_FILE,
} from '../__testUtils__/argocdScenarios/chart';
import { until } from '../__testUtils__/until';

const world = new ApiWorld();
const at = (name: string) => ({
  name,
  namespace: 'argocd',
  project: 'default',
});
const tag = (version: string) => ({
  [VALUES_FILE]: `enabled: true\ntag: ${version}\n`,
});
const AUTOMATED = { syncPolicy: { automated: {} } };

beforeAll(async () => {
  await world.start();
  await world.create('shop');
});
afterAll(() => world.stop());

describe('with a running server', () => {
  it.concurrent('keeps a quiet stream by its keep-alives', async () => {
    const relay = await world.relay();
    const account = { url: relay.url, token: world.api.tokens.team };
    const { instance } = new ApiPortal(account, { maxSilenceMs: 22_000 });
    await instance.list();
    await sleep(24_000);
    // The changes during the start, the list, and the lasting stream.
    expect(relay.connections).toBe(3);
  });

  it.concurrent('needs only `get` for all but the project', async () => {
    const { status } = await world.argoCd.application('shop');
    const paths = [
      '/applications/shop?refresh=normal',
      '/applications/shop/syncwindows',
      '/applications/shop/resource-tree',
      `/applications/shop/revisions/${status?.sync?.revision}/metadata`,
      '/projects/default',
    ];
    const responses = await Promise.all(
      paths.map(path => world.api.request(world.api.tokens.reader, path)),
    );
    expect(responses.map(it => it.status)).toEqual([200, 200, 200, 200, 403]);
  });

  it.concurrent('runs an action without the route of 3.1', async () => {
    await world.create('action');
    await world.sync('action');
    const { url } = world.api;
    const admin = { url, username: 'admin', password: PASSWORD };
    const { client, reader } = new ApiPortal(admin).instance;
    const send = reader.json.bind(reader);
    // The server then responds as an older one does to `/v2`.
    reader.json = request =>
      send({ ...request, path: request.path.replace('/v2', '/unknown') });
    const web = {
      group: 'apps',
      version: 'v1',
      kind: 'Deployment',
      namespace: 'action',
      name: 'web',
    };
    await until(() => client.getResource(at('action'), web).catch(() => false));

    await client.runAction(at('action'), web, 'restart');

    expect(
      JSON.stringify(await client.getResource(at('action'), web)),
    ).toContain('restartedAt');
  });

  it.concurrent('replaces a dead stream', async () => {
    await world.create('frozen');
    const relay = await world.relay();
    const portal = world.portal({ url: relay.url, maxSilenceMs: 3_000 });
    await portal.waitFor('frozen', /Missing/);
    relay.freeze();
    await world.delete('frozen');
    await portal.waitFor('frozen', /not found/);
    expect(relay.connections).toBeGreaterThan(3);
  });

  it.concurrent('catches up on missed changes and deletions', async () => {
    await Promise.all([world.create('changed'), world.create('deleted')]);
    const relay = await world.relay();
    const portal = world.portal({ url: relay.url });
    await portal.waitFor('deleted', /Missing/);

    relay.setDown(true);
    await portal.waitFor('changed', /connection to Argo CD main failed/);
    await world.sync('changed');
    await world.delete('deleted');
    relay.setDown(false);

    await portal.waitFor('changed', /is Healthy/);
    expect(await portal.probe('deleted')).toMatchObject({ reason: 'NotFound' });
  });

  it.concurrent(
    'takes neither an empty list nor 403 for a deletion',
    async () => {
      const { url, tokens } = world.api;
      const nobody = new ApiPortal({ url, token: tokens.nobody });
      expect(await nobody.instance.list()).toEqual([]);
      expect(await nobody.instance.isDeleted(at('shop'))).toBe(false);
      await expect(nobody.probe('shop')).rejects.toThrow('`applications, get`');

      const { instance } = world.portal();
      expect(await instance.isDeleted(at('shop'))).toBe(false);
      expect(await instance.isDeleted(at('typo'))).toBe(true);
    },
  );

  it.concurrent(
    'caches the revision, history and resource health of a direct read',
    async () => {
      world.argoCd.workloads.setRule('slow', () => 'NotReady');
      const remote = await world.create('slow', AUTOMATED);
      await world
        .portal()
        .waitFor('slow', /Deployment web is Progressing.*available/);

      const portal = world.portal();
      const cached = await portal.probe('slow');
      const to = [await remote.served('rev-parse', 'main')];
      expect(cached).toMatchObject({
        deployment: { revisions: to },
        diagnosis: { resources: ['Deployment web'], changes: [{ to }] },
      });
      expect(await portal.probe('slow', {}, { fresh: true })).toEqual(cached);
    },
  );

  it.concurrent('names the pods that crash, with only `get`', async () => {
    world.argoCd.workloads.setRule('crash', () => 'Crashing');
    await world.create('crash', AUTOMATED);
    const portal = world.portal();
    await portal.waitFor('crash', /CrashLoopBackOff/);
    expect((await portal.probe('crash')).message).toMatch(
      /^Deployment web has 0 of 1 new pods ready \(CrashLoopBackOff\)\./,
    );
  });

  it.concurrent('reads the images that the last sync omits, once', async () => {
    const files = { ...CART, ...CRON_JOB };
    const remote = await world.create('partial', {}, files);
    await world.sync('partial');
    await remote.commit('Release', tag('2.0.0'));
    await world.sync('partial', { syncOptions: ['ApplyOutOfSyncOnly=true'] });
    const portal = world.portal();
    const images = [CART_IMAGE, `${APP_IMAGE}:2.0.0`];
    const expectImages = async () => {
      await portal.instance.client.refresh(at('partial'), 'normal');
      await portal.waitFor('partial', /is Healthy\./);
      expect(await portal.instance.list()).toContainEqual(
        expect.objectContaining({ name: 'partial', images }),
      );
      const { deployment } = await portal.probe('partial', { external: true });
      expect(deployment?.givenImages).toEqual(images);
    };
    await expectImages();

    await world.argoCd.patchApplication('partial', {
      status: { operationState: null },
    });
    await expectImages();

    const reads = jest.spyOn(portal.instance.client, 'getResource');
    await expectImages();
    expect(reads.mock.calls.filter(([it]) => it.name === 'partial')).toEqual(
      [],
    );
  });

  it.concurrent(
    "lets only a person's promotion pass a window with manualSync",
    async () => {
      const window = {
        kind: 'deny',
        schedule: '* * * * *',
        duration: '1h',
        applications: ['*'],
        manualSync: true,
      };
      await world.argoCd.createProject('closed', { syncWindows: [window] });
      await world.create('closed', { project: 'closed', ...AUTOMATED });
      const portal = world.portal();
      const reads = jest.spyOn(portal.instance.client, 'isWindowClosed');
      await portal.waitFor('closed', /waiting for its sync window/);
      await portal.probe('closed');
      expect(reads).toHaveBeenCalledTimes(1);

      const policy = portal.step(
        { name: 'closed' },
        { promotion: { trigger: 'auto' } },
      );
      expect(await policy.run()).toMatchObject({ waitingFor: 'window' });
      expect(
        (await world.argoCd.application('closed')).operation,
      ).toBeUndefined();
      expect(await portal.step({ name: 'closed' }).finish()).toMatchObject({
        status: 'Succeeded',
      });
    },
  );

  it.concurrent.each([
    ['* * * * *', false],
    ['0 0 29 2 *', true],
  ])(
    'evaluates the allow window %s for a policy',
    async (schedule, isClosed) => {
      const name = `allow-${isClosed}`;
      const window = {
        kind: 'allow',
        schedule,
        duration: '5m',
        manualSync: true,
      };
      await world.argoCd.createProject(name, {
        syncWindows: [{ ...window, applications: ['*'] }],
      });
      await world.create(name, { project: name });
      const { client } = world.portal().instance;
      expect(await client.isWindowClosed(at(name), { automated: true })).toBe(
        isClosed,
      );
    },
  );

  it.concurrent(
    'syncs without the override right, and checks the head that it got',
    async () => {
      const remote = await world.create('head');
      const revision = await remote.served('rev-parse', 'main');
      const sync = () => world.portal().step({ name: 'head', revision });
      expect(await sync().finish()).toMatchObject({
        output: { revisions: [revision] },
      });

      const late = sync();
      await late.run();
      await world.argoCd.refresh('head');
      late.context.beforeEffect = jest
        .fn()
        .mockImplementationOnce(() => remote.commit('Replace', tag('9.0.0')));
      expect(await late.finish()).toMatchObject({
        status: 'Failed',
        message: expect.stringContaining('was synced, but'),
      });
      const { diagnosis } = await world
        .portal()
        .probe('head', {}, { fresh: true });
      expect(`${diagnosis?.changes?.at(-1)?.promotionId}/sync`).toBe(
        late.context.idempotencyKey,
      );
    },
  );

  it.concurrent(
    "syncs once, after another step's sync with the same account",
    async () => {
      world.argoCd.workloads.setRule('once', () => 'NotReady');
      await world.create('once', {}, MIGRATION_HOOK);
      const [first, second] = [1, 2].map(() =>
        world.portal().step({ name: 'once' }),
      );
      second.context.beforeEffect = jest.fn().mockImplementationOnce(first.run);
      expect((await second.run()).message).toContain('another operation');

      world.argoCd.workloads.setRule('once', () => undefined);
      await world.waitForOperation('once');
      await second.run();
      // A worker can crash before it stores the output.
      second.context.lastOutput = undefined;
      expect(await second.finish()).toMatchObject({ status: 'Succeeded' });
      // Only the history still has the first sync.
      expect(await first.run()).toMatchObject({ status: 'Succeeded' });
      expect(
        (await world.argoCd.application('once')).status?.history,
      ).toHaveLength(2);
    },
  );

  it.concurrent(
    'names a missing right to sync before the promotion',
    async () => {
      const step = world
        .portal({ token: world.api.tokens.reader })
        .step({ name: 'shop' });
      expect(await step.preflight()).toContain('`applications, sync`');
      await expect(step.run()).rejects.toThrow('applications, sync');
      expect(
        await world.portal().step({ name: 'shop' }).preflight(),
      ).toBeUndefined();
    },
  );

  it.concurrent.each([
    ['token', { token: 'wrong-secret' }],
    ['username or password', { username: 'portal', password: 'wrong-secret' }],
  ])(
    'names a wrong %s, and does not lock the account',
    async (cause, account) => {
      const portal = new ApiPortal({ url: world.api.url, ...account });
      await expect(portal.probe('shop')).rejects.toThrow(
        `rejected the ${cause}`,
      );
      for (let attempt = 0; attempt < 7; attempt++) {
        await expect(portal.instance.isDeleted(at('shop'))).rejects.toThrow(
          cause,
        );
      }
      await portal.instance.stop();
      expect(await world.api.logIn('portal')).toBeDefined();
      expect(portal.logger.warn).toHaveBeenCalledTimes(1);
      expect(portal.log).not.toContain('wrong-secret');
    },
  );
});

describe('with changes that affect all clients', () => {
  beforeEach(() => ApiPortal.stopAll());

  it('names an untrusted certificate and a missing path prefix', async () => {
    const restore = setEnvironment({ NODE_EXTRA_CA_CERTS: undefined });
    await expect(world.portal().probe('shop').finally(restore)).rejects.toThrow(
      'NODE_EXTRA_CA_CERTS',
    );
    const url = new URL(world.api.url).origin;
    await expect(world.portal({ url }).probe('shop')).rejects.toThrow(
      'path of its URL',
    );
  });

  it('follows changes over streams that are cut, without a new download', async () => {
    await world.create('cut');
    const portal = world.portal({ url: (await world.relay(4_000)).url });
    await portal.waitFor('cut', /Missing/);
    await until(() => portal.monitor.countCutStreams() > 0);
    const downloads = jest.spyOn(portal.instance.cache, 'keepOnly');

    await world.sync('cut');
    await portal.waitFor('cut', /is Healthy/);
    await sleep(5_000);
    await world.delete('cut');
    await portal.waitFor('cut', /not found/);
    expect(downloads).not.toHaveBeenCalled();
  });

  it("connects with Roadie's settings and a `caFile`", async () => {
    const restore = setEnvironment({ NODE_EXTRA_CA_CERTS: undefined });
    const { url, tokens } = world.api;
    const portal = new ApiPortal(
      { url: `${url}/api/v1/`, token: `argocd.token=${tokens.reader}` },
      { caFile: world.argoCd.plane.certificateFile },
    );
    expect(await portal.probe('shop').finally(restore)).toMatchObject({
      url: `${url}/applications/argocd/shop`,
    });
  });

  it('recovers from a restart during which its session expires', async () => {
    const { api, argoCd } = world;
    await argoCd.configure({ 'users.session.duration': '4s' });
    const portal = new ApiPortal({
      url: api.url,
      username: 'portal',
      password: PASSWORD,
    });
    await portal.waitFor('shop', /Missing/);
    const later = await api.logIn('portal');

    await argoCd.withoutApi(async () => {
      await portal.waitFor('shop', /ECONNREFUSED/);
      await Promise.all([world.sync('shop'), sleep(4_000)]);
    });

    await until(() => portal.instance.stream.isLive);
    await portal.waitFor('shop', /is Healthy/);
    expect(await api.request(later!, '/applications')).toMatchObject({
      status: 401,
    });
    // A JSON Web Token begins with `eyJ`.
    expect(portal.log).not.toMatch(new RegExp(`${PASSWORD}|eyJ|rejected`));
  });
});
