import { startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import gitModule from '..';
import { values, valuesStage } from '../__testUtils__/SharedBranch';

let remote: BareRemote;
let backend: Awaited<ReturnType<typeof startBackend>>;
let id: string;
let fault: number | 'reset' | undefined;

async function read() {
  const { originNotes = [], stages } = await backend.client.getBoard(id);
  return { note: originNotes.at(0), state: stages[0].desired?.at(0) };
}

/** Polls until both the origin and the desired state have failed, or neither. */
function pollUntil(isFailing: boolean) {
  return until(async () => {
    await backend.runTask('poll-desired-state');
    const { note, state } = await read();
    const errors = [note?.failed, state?.error];
    return state && errors.every(it => Boolean(it) === isFailing) && read();
  });
}

beforeAll(async () => {
  remote = await BareRemote.start(
    {
      forge: async (_, response) => {
        if (fault === 'reset') {
          response.destroy();
        } else if (typeof fault === 'number') {
          response.writeHead(fault).end();
        }
        return fault !== undefined;
      },
    },
    { 'shop/dev.yaml': values('1.0.0') },
  );
  const shop = JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop' },
    spec: {
      origins: [{ name: 'app', subscriptions: [{ git: { url: remote.url } }] }],
      stages: [valuesStage(remote.url, 'dev')],
    },
  });
  const credentials = { username: 'bot', password: 'the-password' };
  const repositories = [
    { url: remote.url, paths: ['**'], allowLoopback: true, credentials },
  ];
  backend = await startBackend({
    features: [gitModule],
    documents: { shop },
    config: {
      promotions: {
        discovery: { interval: '1s' },
        grants: [{ name: 'git', repositories }],
      },
    },
  });
  [{ id }] = (await backend.client.listPipelines({})).items;
});
beforeEach(async () => {
  fault = undefined;
  await pollUntil(false);
});
afterAll(async () => {
  await backend.stop();
  await remote.stop();
});

it.each([403, 404])('reports no outage for HTTP %s', async status => {
  fault = status;
  const { note, state } = await pollUntil(true);
  expect([note?.outage, state?.outage]).toEqual([undefined, undefined]);
  expect(note?.since).toBeDefined();
});

it('keeps the start of an outage until the host recovers', async () => {
  fault = 502;
  const first = await pollUntil(true);
  fault = 503;
  const second = await until(async () => {
    const found = await pollUntil(true);
    const errors = [found.note?.message, found.state?.error];
    return errors.every(it => it?.includes('503')) && found;
  });
  expect(second.note?.since).toBe(first.note?.since);
  expect(second.state?.outage).toEqual(first.state?.outage);
  fault = undefined;
  expect((await pollUntil(false)).state).not.toHaveProperty('outage');
});

it.each([
  [503, /503/],
  [429, /429/],
  [401, /credentials/],
  ['reset', /failed/],
] as const)('reports an outage for %s', async (given, message) => {
  fault = given;
  const system = `Git host ${new URL(remote.url).host}`;
  expect(await pollUntil(true)).toMatchObject({
    note: { outage: system, message: expect.stringMatching(message) },
    state: { outage: { system }, error: expect.stringMatching(message) },
  });
});
