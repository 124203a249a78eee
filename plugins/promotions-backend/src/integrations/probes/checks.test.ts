import { mockServices } from '@backstage/backend-test-utils';
import {
  CheckGate,
  Gate,
} from '@promotions/backstage-plugin-promotions-common';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  ADA,
  approvalGate,
  createTestEngine,
  linearPipeline,
  noSecrets,
  outboundTo,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';
import { describeSqlite, TestDatabases } from '@promotions/testkit/databases';
import { TestResponse, TestServer } from '@promotions/testkit/net';
import { REF } from '@promotions/testkit/fixtures';
import { CheckRequest } from '../../planner/pass/checks';
import { builtInConditionSources } from '../../execution/sources';
import { runCheck } from './checks';
import { Watcher } from '../watcher/Watcher';

const calendar = (open: boolean): TestResponse => ({
  headers: { 'content-type': 'application/json', 'set-cookie': 'sid=secret' },
  body: JSON.stringify({ open }),
});

let server: TestServer;
let answer: (path: string) => TestResponse | undefined;

beforeAll(async () => {
  server = await TestServer.start(({ path }) => answer(path));
});

afterAll(() => server.stop());

beforeEach(() => {
  server.recorded.length = 0;
  answer = () => calendar(true);
});

const check = (options: Partial<CheckGate> = {}): CheckGate => ({
  kind: 'check',
  name: 'calendar',
  uses: 'http',
  config: {
    url: `${server.url}/changes?of=\${{ pipeline.name }}&version=\${{ freight.version }}`,
  },
  expect: 'response.body.open',
  ttl: 60_000,
  timeout: 10_000,
  giveUpAfter: 3_600_000,
  ...options,
});

interface Checked extends TestEngine {
  /** Pending check requests from engine passes. */
  asks: CheckRequest[];
  /** Runs all pending checks, as the watcher does. */
  askAll(): Promise<void>;
  context: Parameters<typeof runCheck>[0];
}

async function checked(
  databases: TestDatabases,
  gates: Gate[] = [check()],
): Promise<Checked> {
  const setup = await createTestEngine(databases, {
    pipeline: linearPipeline({ dev: gates }),
  });
  const asks: CheckRequest[] = [];
  setup.access.written = (_id, planned) => asks.push(...planned.checks);
  const context = {
    access: setup.access,
    source: (uses: string) =>
      builtInConditionSources.find(source => source.uses === uses),
    outboundFor: () => outboundTo(server.host),
    secretsFor: noSecrets,
    logger: mockServices.logger.mock(),
  };
  return {
    ...setup,
    asks,
    context,
    askAll: async () => {
      for (const ask of asks.splice(0)) {
        await runCheck(context, setup.id, ask);
      }
      await setup.settle();
    },
  };
}

async function request({ engine, id }: Checked, freight: string) {
  const { promotion } = await engine.createPromotion(
    id,
    { stage: 'dev', freight, request: true },
    ADA,
  );
  return promotion!;
}

const storedChecks = async ({ store, id }: Checked) =>
  (await store.readSnapshot(id))!.checks;

const decisionOf = async ({ engine, id }: Checked, freight: string) => {
  const { items } = await engine.decisions(id, { stage: 'dev', freight }, ADA);
  return items[0].requirements.find(({ kind }) => kind === 'check')!;
};

describeSqlite('a check gate', databases => {
  it('is requested by the engine pass and opens on success', async () => {
    const setup = await checked(databases);
    const freight = await setup.freight('1.0.0');
    const { id } = await request(setup, freight);
    expect(await setup.promotions()).toMatchObject([{ phase: 'Pending' }]);
    expect(setup.asks).toHaveLength(1);
    await setup.askAll();
    expect(server.recorded.map(({ path }) => path)).toEqual([
      '/changes?of=podinfo&version=1.0.0',
    ]);
    expect(await setup.promotions()).toMatchObject([{ id, phase: 'Running' }]);
    expect(await storedChecks(setup)).toEqual([
      expect.objectContaining({
        failures: 0,
        answer: expect.objectContaining({
          status: 'True',
          at: setup.clock.now.toISOString(),
          response: {
            status: 200,
            body: { open: true },
            headers: expect.not.objectContaining({
              'set-cookie': expect.anything(),
            }),
          },
        }),
      }),
    ]);
  });

  it('stays closed on failure and is rechecked after its TTL', async () => {
    const setup = await checked(databases);
    answer = () => calendar(false);
    const freight = await setup.freight('1.0.0');
    await setup.askAll();
    expect(await decisionOf(setup, freight)).toMatchObject({
      status: 'Unmet',
    });
    setup.advanceSeconds(59);
    await setup.settle();
    expect(setup.asks).toEqual([]);
    setup.advanceSeconds(1);
    answer = () => calendar(true);
    await setup.settle();
    expect(setup.asks).toHaveLength(1);
    await setup.askAll();
    expect(await decisionOf(setup, freight)).toMatchObject({ status: 'Met' });
  });

  it('is not triggered by a read', async () => {
    const setup = await checked(databases);
    const freight = await setup.freight('1.0.0');
    setup.asks.length = 0;
    await decisionOf(setup, freight);
    expect(setup.asks).toEqual([]);
    expect(server.recorded).toEqual([]);
  });

  it('waits for approvals before it runs', async () => {
    const setup = await checked(databases, [approvalGate('release'), check()]);
    const freight = await setup.freight('1.0.0');
    await request(setup, freight);
    expect(setup.asks).toEqual([]);
    await setup.engine.approve(
      setup.id,
      { stage: 'dev', freight, gate: 'release', decision: 'approve' },
      RITA,
    );
    await setup.settle();
    expect(setup.asks).toHaveLength(1);
  });

  it.each<[string, Partial<CheckGate>, TestResponse | undefined, RegExp]>([
    [
      'the request times out',
      { timeout: 50 },
      undefined,
      /Timed out after 50 ms/,
    ],
    [
      'the host is not granted',
      { config: { url: 'http://elsewhere.example.com' } },
      {},
      /may not reach the host elsewhere/,
    ],
    [
      'the rendered config is invalid',
      { config: { url: '${{ freight.alias }}' } },
      {},
      /url: Use a URL/,
    ],
    [
      'the config cannot be rendered',
      { config: { url: '${{ freight.metadata.url }}' } },
      {},
      /url/,
    ],
    [
      'the source is unknown',
      { uses: 'telepathy' },
      {},
      /Unknown condition source telepathy/,
    ],
    [
      'the response is too large',
      {},
      { body: 'x'.repeat(70 * 1024) },
      /exceeds the limit of 64 KiB/,
    ],
  ])(
    'reports the error and retries when %s',
    async (_, options, given, error) => {
      const setup = await checked(databases, [check(options)]);
      answer = () => given;
      const freight = await setup.freight('1.0.0');
      await setup.askAll();
      expect(await storedChecks(setup)).toMatchObject([
        { failures: 1, error: expect.stringMatching(error) },
      ]);
      expect(await decisionOf(setup, freight)).toMatchObject({
        status: 'Waiting',
        message: expect.stringMatching(error),
      });
      expect(setup.asks).toEqual([]);
      setup.advanceSeconds(5);
      await setup.settle();
      expect(setup.asks).toHaveLength(1);
    },
  );

  it('is retried when the requesting replica is gone', async () => {
    const setup = await checked(databases);
    const freight = await setup.freight('1.0.0');
    setup.asks.length = 0;
    setup.advanceSeconds(39);
    await setup.settle();
    expect(setup.asks).toEqual([]);
    setup.advanceSeconds(1);
    await setup.settle();
    await setup.askAll();
    expect(await decisionOf(setup, freight)).toMatchObject({ status: 'Met' });
  });

  it('is skipped if another replica has stored a result', async () => {
    const setup = await checked(databases);
    await setup.freight('1.0.0');
    const [ask] = setup.asks;
    await setup.askAll();
    await runCheck(setup.context, setup.id, ask);
    expect(server.recorded).toHaveLength(1);
  });

  it('is skipped if it cannot finish before the retry time', async () => {
    const setup = await checked(databases);
    await setup.freight('1.0.0');
    setup.advanceSeconds(31);
    await setup.askAll();
    expect(server.recorded).toEqual([]);
  });

  it('discards the result if the gate has changed', async () => {
    const setup = await checked(databases);
    await setup.freight('1.0.0');
    const { store, id, clock } = setup;
    const { entityRef } = (await store.getPipeline(id))!;
    const document = (await store.getPipelineDocument(id))!;
    const changed = linearPipeline({ dev: [check({ expect: 'false' })] });
    let saved: Promise<unknown> | undefined;
    answer = () => {
      saved = store.savePipelineDocument(
        {
          entityRef,
          ref: REF,
          status: {
            ref: REF,
            state: 'Good',
            errors: [],
            readAt: clock.now.toISOString(),
          },
          pipeline: changed,
          entity: document.entity,
        },
        clock.now,
      );
      return calendar(true);
    };
    const [ask] = setup.asks;
    await runCheck(setup.context, id, ask);
    await saved;
    expect((await storedChecks(setup))[0]).not.toHaveProperty('answer');
  });

  it('deduplicates concurrent requests', async () => {
    const setup = await checked(databases);
    await setup.freight('1.0.0');
    const watcher = new Watcher({
      probes: setup.context,
      discovery: {
        ...setup.context,
        source: () => undefined,
        timeoutMs: 1_000,
      },
      discoveryIntervalMs: 60_000,
      concurrency: 4,
    });
    watcher.runCheck(setup.id, setup.asks);
    watcher.runCheck(setup.id, setup.asks);
    while (!(await storedChecks(setup))[0].answer) {
      await sleep(5);
    }
    await watcher.stop();
    expect(server.recorded).toHaveLength(1);
  });
});
