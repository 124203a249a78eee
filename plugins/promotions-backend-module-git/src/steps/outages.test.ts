import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote, PUSH_FAULTS } from '@promotions/testkit/git';
import { TestServer } from '@promotions/testkit/net';
import { tmpdir } from 'node:os';
import gitModule from '..';
import { openOutbound, runStep } from '../__testUtils__/Flow';
import { isOutage, listRemote } from '../git/remote';

const MAINTENANCE =
  'Git push is not allowed because this GitLab instance is currently in (read-only) maintenance mode.';

let remote: BareRemote;
let backend: Awaited<ReturnType<typeof startBackend>>;
/** Returns the status with which a request fails, if any. */
let fault: (url: string) => number | 'reset' | 'maintenance' | undefined;
let versions = 0;

const stage = (name: string, retry: object) => ({
  name,
  freight: [{ origin: 'app', sources: { direct: true } }],
  promotion: {
    steps: [
      { uses: 'git-clone', with: { url: remote.url }, retry },
      {
        uses: 'file-write',
        with: { path: name, content: '${{ freight.version }}' },
      },
      { uses: 'git-commit' },
      { uses: 'git-push' },
    ],
  },
});

beforeAll(async () => {
  remote = await BareRemote.start(
    {
      forge: async (request, response) => {
        const status = fault(request.url ?? '');
        if (status === 'reset') {
          response.destroy();
        } else if (status === 'maintenance') {
          response
            .writeHead(403, { 'content-type': 'text/plain' })
            .end(MAINTENANCE);
        } else if (status) {
          response.writeHead(status).end();
        }
        return status !== undefined;
      },
    },
    { 'README.md': '' },
  );
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true },
  ];
  const podinfo = JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'podinfo' },
    spec: {
      origins: [{ name: 'app' }],
      stages: [
        stage('default', {}),
        stage('once', { errorThreshold: 1 }),
        stage('twice', { errorThreshold: 2 }),
      ],
    },
  });
  fault = () => undefined;
  backend = await startBackend({
    features: [gitModule],
    documents: { podinfo },
    config: { promotions: { grants: [{ name: 'deploy', repositories }] } },
  });
});
afterAll(async () => {
  await backend.stop();
  await remote.stop();
});

/** Promotes a new version. */
async function promote(name: string) {
  const { client } = backend;
  const { id } = await backend.pipeline();
  const { alias } = await client.createFreight(id, {
    artifacts: [{ kind: 'generic', name: 'app', version: `${++versions}.0.0` }],
  });
  const { promotion } = await client.createPromotion(id, {
    stage: name,
    freight: alias,
  });
  const read = () => client.getPromotion(promotion!.id);
  return {
    failedAt: (index: number) =>
      until(async () => (await read()).steps[index].consecutiveErrors > 0),
    ended: () =>
      until(async () => {
        const details = await read();
        return details.finishedAt !== undefined && details;
      }),
  };
}

describe('a git step', () => {
  it('continues after a broken connection and a rate limit', async () => {
    fault = () => 'reset';
    const { failedAt, ended } = await promote('default');
    await failedAt(0);
    fault = url => (url.includes('receive-pack') ? 429 : undefined);
    await failedAt(3);
    fault = () => undefined;
    expect(await ended()).toMatchObject({ phase: 'Succeeded' });
    expect(await remote.subjects()).toHaveLength(2);
  });

  it("continues after GitLab's maintenance mode", async () => {
    fault = url => (url.includes('receive-pack') ? 'maintenance' : undefined);
    const { failedAt, ended } = await promote('default');
    await failedAt(3);
    fault = () => undefined;
    expect(await ended()).toMatchObject({ phase: 'Succeeded' });
  });

  it.each([
    ...PUSH_FAULTS.map(rejection => ({ ...rejection, phase: 'Succeeded' })),
    {
      message: 'Denied',
      reason: 'pre-receive hook declined',
      phase: 'Errored',
    },
  ])(
    'ends as $phase after the rejection "$message"',
    async ({ phase, ...rejection }) => {
      const rejections = [rejection];
      remote.server.fault = request =>
        request === 'POST git-receive-pack' ? rejections.pop() : undefined;
      expect(await (await promote('default')).ended()).toMatchObject({ phase });
    },
  );

  it.each([
    ['default', 401, 1],
    ['default', 404, 1],
    ['default', 400, 1],
    ['once', 503, 1],
    ['twice', 400, 2],
  ])(
    'with the threshold "%s" fails after HTTP %i at attempt %i',
    async (name, status, attempts) => {
      fault = () => status;
      const { phase, steps } = await (await promote(name)).ended();
      expect([phase, steps[0].attempts]).toEqual(['Errored', attempts]);
    },
  );

  it('can be retried after a failed DNS lookup', async () => {
    const repository = () => Promise.reject(new Error('Host not found.'));
    const error = await runStep(
      'git-clone',
      { url: remote.url },
      {
        workDir: remote.workDir('dns'),
        outbound: { ...openOutbound(), repository },
      },
    ).catch(thrown => thrown);
    expect([error.message, isTerminal(error)]).toEqual([
      'Host not found.',
      false,
    ]);
  });
});

it('counts a server error and a refused connection as an outage, but no TLS mismatch', async () => {
  const server = await TestServer.start(() => ({ status: 503 }));
  const { host } = server;
  const isOutageAt = (scheme: string) =>
    listRemote({ url: `${scheme}://${host}/a.git` }, [], {
      cwd: tmpdir(),
    }).catch(isOutage);
  const found = [await isOutageAt('http'), await isOutageAt('https')];
  await server.stop();
  expect([...found, await isOutageAt('http')]).toEqual([true, false, true]);
});
