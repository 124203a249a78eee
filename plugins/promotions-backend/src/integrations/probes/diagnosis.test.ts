import { mockServices } from '@backstage/backend-test-utils';
import {
  ConditionReport,
  ConditionSource,
} from '@promotions/backstage-plugin-promotions-node';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  createTestEngine,
  createTestResolver,
  noSecrets,
} from '@promotions/testkit/engine';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import {
  NO_NETWORK_SETTINGS,
  setEnvironment,
  TestServer,
} from '@promotions/testkit/net';
import { z } from 'zod';
import { httpConditionSource } from '../../execution/sources/http/http';
import { entity, outbounds } from '../../outbound/__testUtils__/outbounds';
import { runProbe } from '../watcher/__testUtils__/runProbe';
import { Matcher, ObservedDeployments } from './ObservedDeployments';

let server: TestServer;
let closed: string;
let restoreNetwork: () => void;

beforeAll(async () => {
  restoreNetwork = setEnvironment(NO_NETWORK_SETTINGS);
  server = await TestServer.start(({ path }) =>
    path === '/hang' ? undefined : { status: path === '/503' ? 503 : 200 },
  );
  const stopped = await TestServer.start(() => ({}));
  closed = stopped.host;
  await stopped.stop();
});
afterAll(async () => {
  restoreNetwork();
  await server.stop();
});

describeSqlite('the diagnosis of a condition', databases => {
  async function setUp(source: ConditionSource, config = {}, timeout = 500) {
    const watch = {
      type: 'Up',
      uses: source.uses,
      config,
      every: 10_000,
      timeout,
      ttl: 300_000,
    };
    const engine = await createTestEngine(databases, {
      pipeline: pipeline({
        stages: [{ ...stage('dev'), conditions: [watch] }],
      }),
    });
    const { id, store, access } = engine;
    const hosts = [server.host, closed, 'shop.test'].map(host => ({
      host,
      allowLoopback: true,
    }));
    const network = outbounds([{ name: 'test', hosts }], () =>
      Promise.reject(new Error('Not found.')),
    );
    const matcher: Matcher = {
      select: jest.fn(),
      isOverdue: jest.fn(),
      checkImages: jest.fn(),
      isCurrent: async (_, [{ revision }]) =>
        ['ours', 'later'].includes(revision),
    };
    const context = {
      access,
      source: () => source,
      logger: mockServices.logger.mock(),
      outboundFor: () => network.outboundFor(entity),
      secretsFor: noSecrets,
      // Only `ours` is the promoted revision, and `later` contains it.
      deployments: {
        observed: new ObservedDeployments(store),
        receiver: { observe: jest.fn(), authorize: jest.fn() },
        repeats: createTestResolver(access).repeats,
        matcher: { using: () => matcher },
      },
    };
    const probe = async () => {
      await runProbe(context, {
        pipelineId: id,
        stage: 'dev',
        watch,
        askedBy: 'probe',
      });
      return (await store.readWatched(id))!.conditions.find(
        it => it.type === 'Up',
      )!;
    };
    return { ...engine, probe };
  }

  /** Returns a function that stores a report after some minutes. */
  async function reporting() {
    let report: ConditionReport | Error;
    const { probe, advanceSeconds, clock } = await setUp({
      uses: 'test',
      description: '',
      schema: z.unknown(),
      probe: async () =>
        report instanceof Error ? Promise.reject(report) : report,
    });
    const after = (minutes: number, next: typeof report) => {
      advanceSeconds(minutes * 60);
      report = next;
      return probe();
    };
    const change = (from: string, to: string, more = {}) => ({
      from: [{ revision: from }],
      to: [{ revision: to }],
      at: clock.now.toISOString(),
      ...more,
    });
    return { after, change };
  }

  it.each<[string, () => object, string | undefined]>([
    ['refuses', () => ({ url: `http://${closed}` }), 'noResponse'],
    ['hangs', () => ({ url: `${server.url}/hang` }), 'noResponse'],
    ['has no address', () => ({ url: 'https://shop.test' }), 'noResponse'],
    ['has no TLS', () => ({ url: `https://${server.host}` }), 'noResponse'],
    ['is not granted', () => ({ url: 'https://other.test' }), undefined],
    [
      'has a bad expression',
      () => ({ url: server.url, expression: 'response.body.a.b' }),
      undefined,
    ],
  ])('classifies an http check that %s', async (_, config, health) => {
    const { probe } = await setUp(httpConditionSource, config());
    const { status, reason, diagnosis } = await probe();
    expect([status, reason, diagnosis?.health]).toEqual([
      'Unknown',
      'ProbeFailed',
      health,
    ]);
  });

  it('does not blame the service for a failing proxy', async () => {
    // On a busy machine, the first HTTPS request exceeds the short timeout.
    const config = { url: 'https://shop.test' };
    const { probe } = await setUp(httpConditionSource, config, 10_000);
    const restore = setEnvironment({
      GLOBAL_AGENT_HTTPS_PROXY: `http://${closed}`,
    });
    const { message, diagnosis } = await probe().finally(restore);
    expect([message, diagnosis]).toEqual([
      expect.stringContaining('proxy'),
      undefined,
    ]);
  });

  it('is written when nothing else changes, and is bounded', async () => {
    const { after } = await reporting();
    const stored = async (diagnosis: object) =>
      (await after(0, { status: 'Unknown', diagnosis })).diagnosis;
    expect(await stored({ health: 'notReady', other: 1 })).toEqual({
      health: 'notReady',
    });
    expect(await stored({ outage: 'x'.repeat(999) })).toEqual({
      outage: 'x'.repeat(300),
    });
    expect(await stored({ health: 'purple' })).toBeUndefined();
  });

  it.each([
    ['True', 'healthy'],
    ['False', 'unhealthy'],
  ])(
    'keeps the health of another revision that is %s',
    async (status, health) => {
      const { after } = await reporting();
      const report = {
        status,
        message: 'Its health.',
        about: [{ revision: 'old' }],
      };
      expect(await after(0, report)).toMatchObject({
        status: 'Unknown',
        reason: 'OtherRevision',
        message:
          'The deployed revision old is not the promoted one. Its health.',
        diagnosis: { health },
      });
    },
  );

  it('keeps the changes while it is True, and while its source fails', async () => {
    const { after } = await reporting();
    const diagnosis = { changes: [{ from: ['ours'], to: ['later'] }] };
    expect([
      await after(0, { status: 'True', diagnosis }),
      await after(1, new Error('Timed out.')),
    ]).toMatchObject([
      { status: 'True', diagnosis },
      { status: 'Unknown', diagnosis },
    ]);
  });

  it('adds the changes of a provisional result to the stored failure', async () => {
    const { after } = await reporting();
    const diagnosis = { changes: [{ from: ['ours'], to: ['later'] }] };
    await after(0, { status: 'False', message: 'Not ready.' });
    expect(
      await after(1, { status: 'False', provisional: true, diagnosis }),
    ).toMatchObject({ message: 'Not ready.', diagnosis });
  });

  it('stays unhealthy since the first failure, until it is healthy', async () => {
    const { after } = await reporting();
    const { unhealthySince, observedAt } = await after(0, { status: 'False' });
    await after(1, { status: 'Unknown', diagnosis: { health: 'notReady' } });
    expect([
      unhealthySince,
      (await after(1, { status: 'False' })).unhealthySince,
      (await after(1, { status: 'True' })).unhealthySince,
    ]).toEqual([observedAt, observedAt, undefined]);
  });
});
