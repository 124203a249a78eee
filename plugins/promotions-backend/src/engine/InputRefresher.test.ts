import { coreServices } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import {
  documentReader,
  documentUrlOf,
  fakeDate,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';

const documentWith = (step: string) =>
  JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'shop', title: step },
    spec: {
      stages: [
        {
          name: 'dev',
          promotion: {
            steps: [{ id: step, uses: 'compose-output', with: { done: true } }],
          },
        },
      ],
    },
  });

let backend: RunningBackend;
afterEach(async () => {
  await backend.stop();
  jest.useRealTimers();
});

/** A backend whose document changed after the last sync, ten minutes ago. */
async function start({ promotions = {} } = {}) {
  const clock = fakeDate();
  const documents = { shop: documentWith('old') };
  const reader = documentReader(documents);
  const readUrl = jest.spyOn(reader, 'readUrl');
  const events = mockServices.events();
  backend = await startBackend({
    entities: [pipelineComponent('shop', documentUrlOf('shop'))],
    config: { promotions },
    features: [
      provideService(coreServices.urlReader, reader),
      provideService(eventsServiceRef, events),
    ],
  });
  const { client } = backend;
  const { id } = await backend.pipeline();
  const version = await client.createFreight(id, {
    artifacts: [
      { kind: 'image', repository: 'example.com/shop', tag: '1.0.0' },
    ],
  });
  documents.shop = documentWith('new');
  clock.advance(10 * 60_000);
  readUrl.mockClear();
  const stepOf = async (promotionId: string) =>
    (await client.getPromotion(promotionId)).steps[0].id;
  const promote = async () => {
    const request = { stage: 'dev', freight: version.id };
    return stepOf((await client.createPromotion(id, request)).promotion!.id);
  };
  return { client, id, events, readUrl, clock, stepOf, promote, version };
}

describe('a changed document that no sync has read', () => {
  it('is read after a push event', async () => {
    const { events } = await start();
    await events.publish({
      topic: 'promotions.push',
      eventPayload: { url: 'https://git.example.com/shop' },
    });
    const read = await until(async () => {
      const pipeline = await backend.pipeline();
      return pipeline.title !== 'old' && pipeline;
    });
    expect(read.title).toBe('new');
  });

  it('is read by Refresh', async () => {
    const { client, id } = await start();
    expect(await client.refreshPipeline(id)).toMatchObject({ title: 'new' });
  });

  it('is read when the tab opens, and then once a minute', async () => {
    const { client, id, readUrl, clock } = await start();
    const boards = await Promise.all([
      client.getBoard(id),
      client.getBoard(id),
    ]);
    expect(boards.map(({ pipeline }) => pipeline.title)).toEqual([
      'new',
      'new',
    ]);
    await client.getBoard(id);
    expect(readUrl).toHaveBeenCalledTimes(1);
    clock.advance(61_000);
    await client.getBoard(id);
    expect(readUrl).toHaveBeenCalledTimes(2);
  });

  it('is used by a manual promotion', async () => {
    const { promote } = await start();
    expect(await promote()).toBe('new');
  });

  it('is used by an automatic promotion', async () => {
    const { client, id, stepOf } = await start();
    await client.createPolicy({ name: 'automatic', autoPromotion: true });
    const started = await until(
      async () => (await client.listPromotions(id, {})).items[0],
    );
    expect(await stepOf(started.id)).toBe('new');
  });

  it.each([
    ['is down', () => Promise.reject(new Error('502 Bad Gateway'))],
    [
      'is rate limited',
      () =>
        Promise.reject(new Error('could not read it, 429 Too Many Requests')),
    ],
    ['does not respond', () => new Promise<never>(() => {})],
  ])('does not block a promotion if its host %s', async (_, respond) => {
    const { promote, readUrl } = await start();
    readUrl.mockImplementation(respond);
    expect(await promote()).toBe('old');
    expect(readUrl).toHaveBeenCalledTimes(1);
  });

  it('delays the start of an automatic promotion, but no pass', async () => {
    const { client, id, readUrl, version } = await start();
    readUrl.mockImplementation(() => new Promise<never>(() => {}));
    const promotions = async () => (await client.listPromotions(id, {})).items;
    await client.createPolicy({ name: 'automatic', autoPromotion: true });
    await until(() => readUrl.mock.calls.length > 0);

    await client.updateFreight(id, version.id, { alias: 'first' });

    expect(await promotions()).toEqual([]);
    await until(async () => (await promotions()).length > 0);
  });

  it('does not delay a hold', async () => {
    const { client, id, readUrl, version } = await start();
    await client.setHold(id, {
      stage: 'dev',
      origin: version.origin,
      reason: 'Incident',
    });
    expect(readUrl).not.toHaveBeenCalled();
  });

  it('is read only at the interval that an administrator has set', async () => {
    const { client, id, promote } = await start({
      promotions: { documents: { refreshInterval: '1h' } },
    });
    await client.getBoard(id);
    expect(await promote()).toBe('old');
  });
});
