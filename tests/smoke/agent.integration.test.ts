import { actionsServiceFactory } from '@backstage/backend-defaults/alpha';
import {
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import mcpPlugin from '@backstage/plugin-mcp-actions-backend';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { TestServer } from '@promotions/testkit/net';
import { Agent } from '../e2e/Agent';

const STEPS = '{ steps: [{ uses: compose-output, with: { done: true } }] }';

const document = (name: string, stages: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  stages:${stages}
`;

const SHOP = document(
  'shop',
  `
    - { name: staging, healthy: [Healthy], promotion: ${STEPS} }
    - { name: canary, promotion: ${STEPS} }
    - { name: prod, promotion: ${STEPS} }`,
);

const search = (url: string) =>
  document(
    'search',
    `
    - name: prod
      promotion: ${STEPS}
      verification:
        tasks:
          - name: smoke
            uses: http
            with:
              url: ${url}
              successExpression: response.body.state == 'passed'
              failureExpression: response.body.state == 'failed'`,
  );

/** Adds the calling plugin, which Backstage reports but its mock does not. */
const httpAuthWithActor = createServiceFactory({
  service: coreServices.httpAuth,
  deps: { plugin: coreServices.pluginMetadata },
  factory({ plugin }) {
    const httpAuth = mockServices.httpAuth({ pluginId: plugin.getId() });
    const credentialsOf = httpAuth.credentials.bind(httpAuth);
    httpAuth.credentials = async (request, options) => {
      const credentials = await credentialsOf(request, options);
      if (request.originalUrl.endsWith('/invoke')) {
        Object.assign(Object(credentials.principal), {
          actor: { type: 'service', subject: 'plugin:mcp-actions' },
        });
      }
      return credentials;
    };
    return httpAuth;
  },
});

describe('an MCP client', () => {
  let smokeTest = 'passed';
  let server: TestServer;
  let backend: RunningBackend;
  let agent: Agent;

  beforeAll(async () => {
    server = await TestServer.start(() => ({
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ state: smokeTest }),
    }));
    const hosts = [{ host: new URL(server.url).host, allowLoopback: true }];
    backend = await startBackend({
      documents: { shop: SHOP, search: search(server.url) },
      features: [mcpPlugin, actionsServiceFactory, httpAuthWithActor],
      config: {
        backend: { actions: { pluginSources: ['promotions'] } },
        promotions: {
          grants: [{ name: 'tests', entities: { kind: 'Component' }, hosts }],
        },
      },
    });
    agent = await Agent.connect(backend.baseUrl, mockCredentials.user.token());
  });

  afterAll(async () => {
    await agent?.client.close();
    await backend?.stop();
    await server.stop();
  });

  const wait = (promotion: string, timeoutSeconds?: number) =>
    agent.call('wait-for-promotion', { promotion, timeoutSeconds });

  async function promote(pipeline: string, stage: string, freight: string) {
    await agent.call('create-freight', {
      pipeline,
      artifacts: [{ kind: 'generic', name: 'app', version: freight }],
    });
    const request = { pipeline, stage, freight };
    return (await agent.call('promote', request)).promotion.id;
  }

  it('is offered every action', async () => {
    const { tools } = await agent.client.listTools();

    expect(tools.map(({ name }) => name.replace('promotions.', ''))).toEqual([
      'list-pipelines',
      'explain-decision',
      'create-freight',
      'promote',
      'approve',
      'get-status',
      'wait-for-promotion',
      'get-log',
      'verify',
      'abort',
      'rollback',
      'validate',
      'explain-train',
    ]);
  });

  it('validates a document', async () => {
    const validate = (text: string) =>
      agent.call('validate', { entityRef: 'shop', document: text });

    expect(await validate(SHOP)).toEqual({ errors: [], warnings: [] });
    expect(
      await validate(SHOP.replace('compose-output', 'compose-outptu')),
    ).toMatchObject({
      errors: [{ line: 7, message: expect.stringContaining('compose-output') }],
    });
  });

  it('finds the root cause two stages upstream, and releases after the fix', async () => {
    const pipeline = 'shop';
    const reportHealth = (status: string, message: string) =>
      backend.client.reportCondition(pipeline, 'staging', 'Healthy', {
        status,
        message,
      });
    const status = () => agent.call('get-status', { pipeline });
    const promotion = await promote(pipeline, 'staging', '1.0.0');
    await until(async () => (await status()).stages[0].version === '1.0.0');
    await reportHealth('False', 'HTTP 503');

    const blocked = await status();
    const { items } = await agent.call('explain-decision', {
      pipeline,
      freight: '1.0.0',
    });
    const refusal = await agent.refusal('promote', {
      pipeline,
      stage: 'prod',
      freight: '1.0.0',
    });

    expect(blocked.stages[2]).toMatchObject({
      next: {
        status: 'Blocked',
        summary:
          '1.0.0 is blocked from prod. staging is not healthy yet while 1.0.0 rolls out: HTTP 503.',
        action:
          'Wait for the rollout. If this lasts, find the cause in the logs of staging.',
        causes: [{ kind: 'unhealthy', stage: 'staging', via: ['canary'] }],
      },
      permissions: { promote: true },
    });
    expect(JSON.stringify(blocked)).not.toMatch(/[0-9a-f]{64}/);
    expect(items[0]).toMatchObject({
      version: '1.0.0',
      verdict: 'Eligible',
      explanation: { status: 'Unhealthy' },
    });
    expect(refusal).toMatch(
      /^ConflictError: .* Root cause: staging is not healthy yet .* HTTP 503\. Wait for the rollout\./,
    );
    expect(await wait(promotion, 0.1)).toMatchObject({ done: false });

    await reportHealth('True', 'HTTP 200');
    expect(await wait(promotion)).toMatchObject({ state: 'Succeeded' });
    for (const stage of ['canary', 'prod']) {
      await wait(await promote(pipeline, stage, '1.0.0'));
    }
    expect((await status()).stages[2]).toMatchObject({
      version: '1.0.0',
      next: { status: 'Released' },
    });
  });

  it('reads the log of a failed task, verifies again, aborts and rolls back', async () => {
    const stage = { pipeline: 'search', stage: 'prod' };
    expect(await agent.refusal('verify', stage)).toMatch(
      /no version to verify/,
    );
    expect(await agent.refusal('rollback', stage)).toMatch(/no earlier/);

    smokeTest = 'failed';
    const promotion = await promote('search', 'prod', '1.0.0');
    const failed = await wait(promotion);
    expect(failed).toMatchObject({
      done: true,
      state: 'Failed',
      version: '1.0.0',
      steps: [{ name: 'compose-output', state: 'Succeeded' }],
      tasks: [{ state: 'Failed' }],
    });
    const log = await agent.call('get-log', { task: failed.tasks[0].id });
    expect(log.lines[0]).toMatchObject({ step: 'smoke' });
    expect(await agent.call('get-log', { promotion })).toMatchObject({
      ended: true,
    });

    smokeTest = 'passed';
    expect(await agent.call('verify', stage)).toMatchObject({ promotion });
    expect(await wait(promotion)).toMatchObject({ state: 'Succeeded' });

    smokeTest = 'running';
    const next = await promote('search', 'prod', '2.0.0');
    await until(async () => (await wait(next, 0)).state === 'Verifying');
    expect(await agent.call('abort', { promotion: next })).toMatchObject({
      state: 'Failed',
      message: expect.stringContaining('aborted'),
    });

    smokeTest = 'passed';
    const rollback = await agent.call('rollback', stage);
    expect(await wait(rollback.promotion.id)).toMatchObject({
      state: 'Succeeded',
      version: '1.0.0',
      rollback: true,
    });
    expect(await wait(next)).toMatchObject({ state: 'RolledBack' });
  });
});
