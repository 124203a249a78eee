import { ConfigReader } from '@backstage/config';
import { LoggerService } from '@backstage/backend-plugin-api';
import { createMockDirectory } from '@backstage/backend-test-utils';
import { ScmIntegrations } from '@backstage/integration';
import { StepRunner } from '@promotions/backstage-plugin-promotions-node';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  describeAnyDatabase,
  TestDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import { TestServer } from '@promotions/testkit/net';
import { goodDocument, pipeline, stage } from '@promotions/testkit/fixtures';
import { createTestEngine, TestEngine } from '@promotions/testkit/engine';
import { readConfig } from '../../service/config';
import { createOutbounds } from '../../outbound';
import { tables } from '../../database/__testUtils__/migrations';
import { runnerOf, stageWith, StepSpec } from '../worker/__testUtils__/work';

const SECRET = 's3cr+t/"wörd"';
const FORMS = [
  SECRET,
  JSON.stringify(SECRET).slice(1, -1),
  JSON.stringify(JSON.stringify(SECRET)).slice(3, -3),
  encodeURIComponent(SECRET),
  Buffer.from(SECRET).toString('base64'),
  's3cr',
];
const OWNER = 'team-a';

const directory = createMockDirectory();
let server: TestServer;
let setup: TestEngine | undefined;

beforeAll(async () => {
  // Echoes the request in several encodings.
  server = await TestServer.start(({ path, headers, body }) => {
    const told = headers.authorization ?? '';
    return {
      status: path.startsWith('/refuse') ? 401 : 200,
      headers: {
        'content-type': 'application/json',
        'x-told': encodeURIComponent(told),
      },
      body: JSON.stringify({
        told,
        body,
        base64: Buffer.from(`user:${told}`).toString('base64'),
        [told]: [{ deep: JSON.stringify({ told }) }],
      }),
    };
  });
});
afterAll(() => server.stop());
beforeEach(() => {
  server.recorded.length = 0;
});
afterEach(() => setup?.stop());

/** A step that outputs the server's whole response. */
const http = (more: Partial<StepSpec> = {}, path = '/'): StepSpec => ({
  uses: 'http',
  ...more,
  with: {
    url: `${server.url}${path}`,
    method: 'POST',
    json: { token: '${{ secrets.token }}' },
    headers: { authorization: 'Bearer ${{ secrets.token }}' },
    outputs: { all: 'response' },
    ...more.with,
  },
});

/** Runs a promotion with the real store, engine, worker, grants and steps. */
async function promote(
  databases: TestDatabases,
  steps: StepSpec[],
  options: { runners?: StepRunner[]; attempt?(save: Save): StepRunner } = {},
) {
  const db = await databases.create();
  const documentOf = (owner: string) =>
    goodDocument({
      entity: {
        kind: 'Component',
        metadata: { name: 'podinfo' },
        spec: { owner },
      },
      pipeline: pipeline({
        stages: [{ ...stage('dev'), promotion: stageWith(steps).promotion }],
      }),
    });
  setup = await createTestEngine(db, {
    document: documentOf(OWNER),
    now: () => new Date(),
  });
  const { store } = setup;
  const save = (owner: string) =>
    store.savePipelineDocument(documentOf(owner), new Date());
  const logged: unknown[] = [];
  const outbounds = createOutbounds({
    config: readConfig(
      new ConfigReader({
        promotions: {
          secrets: { token: SECRET, other: 'something-else' },
          grants: [
            {
              name: 'local',
              hosts: [{ host: server.host, allowLoopback: true }],
            },
            {
              name: 'a',
              entities: { 'spec.owner': OWNER },
              secrets: ['token'],
            },
          ],
        },
      }),
    ),
    integrations: ScmIntegrations.fromConfig(new ConfigReader({})),
  });
  setup.startWorker({
    runners: [
      ...(options.runners ?? []),
      ...(options.attempt ? [options.attempt(save)] : []),
    ],
    outboundFor: outbounds.outboundFor,
    reachFor: outbounds.reachFor,
    secretsFor: outbounds.secretsFor,
    logger: recordingLogger(logged),
    workDirBase: directory.resolve('work'),
    concurrency: 1,
  });
  const { id } = await setup.waitForEnd(await setup.promote('1.0.0'));
  const found = (await store.getPromotion(id))!;
  return { ...found, logged, stored: await dumpTables(db) };
}

type Save = (owner: string) => Promise<unknown>;

function recordingLogger(written: unknown[]): LoggerService {
  const note = (message: string, meta?: unknown) =>
    written.push(
      message,
      meta instanceof Error ? [meta.message, meta.stack] : meta,
    );
  const logger: LoggerService = {
    error: note,
    warn: note,
    info: note,
    debug: note,
    child: meta => {
      written.push(meta);
      return logger;
    },
  };
  return logger;
}

/** Dumps all tables. */
async function dumpTables({ knex }: TestDatabase): Promise<string> {
  const names = await tables(knex);
  const rows = await Promise.all(
    names.map(async name => [name, await knex(name).select()]),
  );
  expect(names.length).toBeGreaterThan(5);
  return JSON.stringify(rows);
}

function expectNoSecret(...texts: unknown[]) {
  for (const text of texts) {
    const written = typeof text === 'string' ? text : JSON.stringify(text);
    for (const form of FORMS) {
      expect(written).not.toContain(form);
    }
  }
}

describeAnyDatabase('a step with secrets', databases => {
  it('receives them and does not leak them', async () => {
    const { promotion, steps, logged, stored } = await promote(databases, [
      http({ id: 'call' }),
    ]);
    expect(server.recorded).toMatchObject([
      {
        headers: { authorization: expect.stringContaining('s3cr') },
        body: JSON.stringify({ token: SECRET }),
      },
    ]);
    expect(promotion.phase).toBe('Succeeded');
    expect(steps[0].output).toMatchObject({
      all: {
        headers: { 'x-told': 'Bearer%20***' },
        body: {
          told: 'Bearer ***',
          'Bearer ***': [{ deep: '{"told":"Bearer ***"}' }],
        },
      },
    });
    expect(stored).toContain('Bearer ***');
    expectNoSecret(stored, logged, promotion, steps);
  });

  it('masks them in errors, messages and logs', async () => {
    const tell = runnerOf('tell', ({ config, logger, attempt }) => {
      const { token } = config;
      logger
        .child({ with: `${token}` })
        .warn(`It is ${token}`, { a: [`${token}`] });
      logger.error('Told', new Error(`${token}`));
      if (attempt === 1) {
        return {
          status: 'Running',
          message: `${token}`.padStart(2_005, '.'),
          retryAfterMs: 1,
        };
      }
      throw new Error(`The server does not like ${token}.`);
    });
    const { steps, promotion, logged, stored } = await promote(
      databases,
      [{ uses: 'tell', with: { token: '${{ secrets.token }}' } }],
      { runners: [tell] },
    );
    expect(steps[0].message).toBe('The server does not like ***.');
    expect(promotion.phase).toBe('Errored');
    expect(JSON.stringify(logged)).toContain('It is ***');
    expectNoSecret(stored, logged, promotion, steps);
  });

  it('masks them for later steps that read them from files', async () => {
    const write = runnerOf(
      'write',
      ({ config, workDir }) => {
        writeFileSync(join(workDir, 'file'), `${config.token}`);
        return { status: 'Succeeded', output: { token: config.token } };
      },
      { buildsWorkDir: true },
    );
    let told: unknown;
    const read = runnerOf('read', ({ workDir, state }) => {
      told = state;
      const file = readFileSync(join(workDir, 'file'), 'utf8');
      return { status: 'Succeeded', output: { file } };
    });
    const { steps, stored } = await promote(
      databases,
      [
        { uses: 'write', with: { token: '${{ secrets.token }}' } },
        { uses: 'read' },
      ],
      { runners: [write, read] },
    );
    expect(told).toEqual({ write: { token: '***' } });
    expect(steps[1].output).toMatchObject({ file: '***' });
    expectNoSecret(stored, steps);
  });

  it('receives and masks them during a replay', async () => {
    const replayed: unknown[] = [];
    const build = runnerOf(
      'build',
      ({ config, replay, logger }) => {
        logger.info(`with ${config.token}`);
        if (replay) {
          replayed.push(config.token);
          return {
            status: 'Failed',
            message: `No ${config.token}`,
            terminal: true,
          };
        }
        return { status: 'Succeeded' };
      },
      { buildsWorkDir: true },
    );
    const lose = runnerOf('lose', () => {
      directory.clear();
      return { status: 'Succeeded' };
    });
    const { steps, logged, stored } = await promote(
      databases,
      [
        { uses: 'build', with: { token: '${{ secrets.token }}' } },
        { uses: 'lose' },
        { uses: 'end', retry: { errorThreshold: 1 } },
      ],
      {
        runners: [
          build,
          lose,
          runnerOf('end', () => ({ status: 'Succeeded' })),
        ],
      },
    );
    expect(replayed).toEqual([SECRET]);
    expect(steps[2].message).toContain(
      "replaying step 'build' returned Failed: No ***",
    );
    expect(JSON.stringify(logged)).toContain('with ***');
    expectNoSecret(stored, logged, steps);
  });

  it('does not start without a grant, and names the missing one', async () => {
    const { promotion, steps } = await promote(databases, [
      http({
        with: { json: '${{ secrets.other }}' },
        retry: { errorThreshold: 3 },
      }),
    ]);
    expect(promotion.phase).toBe('Errored');
    expect(steps[0]).toMatchObject({
      state: 'Errored',
      attempts: 0,
      message: expect.stringMatching(
        /^The pipelines of component:default\/podinfo may not use the secret other\. Ask an administrator .* `secrets` .*\(selected by "local", "a"\)\.$/,
      ),
    });
    expect(server.recorded).toEqual([]);
  });

  it('does not start after the grant is revoked', async () => {
    const { steps, stored } = await promote(
      databases,
      [http({ id: 'first' }), { uses: 'revoke' }, http({ id: 'second' })],
      {
        attempt: save =>
          runnerOf('revoke', async () => {
            await save('team-b');
            return { status: 'Succeeded', message: `It was ${SECRET}.` };
          }),
      },
    );
    expect(steps.map(({ state }) => state)).toEqual([
      'Succeeded',
      'Succeeded',
      'Errored',
    ]);
    expect(steps[2].message).toContain('may not use the secret token');
    expect(server.recorded).toHaveLength(1);
    expectNoSecret(stored);
  });

  it('cannot transform them, even in a stored plan', async () => {
    const { steps } = await promote(databases, [
      http({ with: { json: '${{ secrets.token.substring(0, 4) }}' } }),
    ]);
    expect(steps[0]).toMatchObject({
      state: 'Errored',
      message: expect.stringContaining('cannot be inspected or transformed'),
    });
    expect(server.recorded).toEqual([]);
  });

  it('masks them in configuration errors', async () => {
    const { steps, stored } = await promote(databases, [
      http({ with: { headers: '${{ secrets.token }}' } }),
    ]);
    expect(steps[0]).toMatchObject({
      state: 'Errored',
      message: expect.stringContaining('Invalid configuration'),
    });
    expectNoSecret(stored);
  });

  it('cannot transform a secret that the server echoes', async () => {
    const outputs = { json: 'response.body.body.upperAscii()' };
    const { steps } = await promote(databases, [http({ with: { outputs } })]);
    expect(steps[0].output).toEqual({ json: '{"TOKEN":"***"}', status: 200 });
  });

  it('cannot put a secret into the source of an expression', async () => {
    const outputs = { size: "r'${{ secrets.token }}'.substring(0, 4)" };
    const { steps } = await promote(databases, [http({ with: { outputs } })]);
    expect(steps[0].message).toContain('`outputs` cannot contain a secret');
    expect(server.recorded).toEqual([]);
  });

  it('does not quote the part of a secret that became a host name', async () => {
    const { steps, logged, stored } = await promote(databases, [
      http({ with: { url: 'https://${{ secrets.token }}' } }),
    ]);
    expect(steps[0].message).toContain('the URL contains a secret');
    expectNoSecret(stored, logged);
  });
});
