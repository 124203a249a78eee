import { mockServices } from '@backstage/backend-test-utils';
import { DefaultEventsService } from '@backstage/plugin-events-node';
import { describeSqlite } from '@promotions/testkit/databases';
import { createTestApi } from '@promotions/testkit/api';
import { ALERT, kustomization } from './__testUtils__/bodies';
import { listenForDeployments } from './DeploymentTopics';

/** The topic documented in docs/integrations/deployment-events.md. */
const DEPLOYMENTS_TOPIC = 'promotions.deployments';

describeSqlite('listenForDeployments', databases => {
  async function setUp(
    options: Partial<Parameters<typeof createTestApi>[1]> = {},
  ) {
    const api = await createTestApi(await databases.create(), {
      senders: { ci: {}, flux: { format: 'flux' } },
      ...options,
    });
    const logger = mockServices.logger.mock();
    const events = DefaultEventsService.create({ logger });
    await listenForDeployments({
      events,
      topics: [
        { topic: DEPLOYMENTS_TOPIC, sender: 'ci' },
        { topic: 'flux.alerts', sender: 'flux' },
        { topic: 'mixed', sender: 'ci', format: 'flux' },
      ],
      senders: api.senders,
      receiver: api.receiver,
      logger,
      retryMs: 1,
    });
    const at = api.state.now.toISOString();
    return {
      ...api,
      logger,
      event: {
        id: 'e1',
        at,
        entityRef: 'component:default/podinfo',
        stage: 'dev',
        target: 'dev',
        revision: '1.0.0',
        phase: 'Succeeded',
      },
      flux: kustomization({
        timestamp: at,
        metadata: { ...ALERT, revision: '2' },
      }),
      publish: (topic: string, eventPayload: unknown) =>
        events.publish({ topic, eventPayload }),
      seen: async () =>
        (await api.store.readSnapshot(api.id))?.events.map(
          ({ sender, revision }) => [sender, revision],
        ),
    };
  }

  it('accepts events on trusted topics and attributes them to the configured sender', async () => {
    const { publish, event, flux, seen } = await setUp();
    await publish(DEPLOYMENTS_TOPIC, event);
    await publish(DEPLOYMENTS_TOPIC, event);
    await publish('flux.alerts', flux);
    await publish('mixed', flux);
    await publish('github.push', { ...event, id: 'e2' });
    expect(await seen()).toEqual([
      ['ci', '1.0.0'],
      ['flux', '2'],
      ['ci', '2'],
    ]);
  });

  it('rejects, logs and audits the same events as over HTTP', async () => {
    const { publish, event, seen, state, logger } = await setUp({
      eventLimits: { bodyBytes: 2000 },
    });
    state.granted.delete('flux');
    await publish(DEPLOYMENTS_TOPIC, { ...event, at: '2020-01-01T00:00:00Z' });
    await publish(DEPLOYMENTS_TOPIC, { ...event, stage: 'moon' });
    await publish(DEPLOYMENTS_TOPIC, { ...event, phase: 'Rolling' });
    await publish(DEPLOYMENTS_TOPIC, JSON.parse('{"__proto__": 1}'));
    await publish(DEPLOYMENTS_TOPIC, undefined);
    await publish(DEPLOYMENTS_TOPIC, 'x'.repeat(3000));
    await publish('flux.alerts', { ...kustomization(), timestamp: event.at });
    expect(await seen()).toEqual([]);
    expect(state.audited.map(({ outcome }) => outcome)).toEqual([
      'AuthenticationError',
      'EventRefusedError',
      'InputError',
      'InputError',
      'InputError',
      'EventRefusedError',
      'NotAllowedError',
    ]);
    expect(logger.warn).toHaveBeenCalledTimes(7);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('Unknown stage moon'),
    );
  });

  it('retries a rate-limited event and logs a warning when it gives up', async () => {
    const { publish, event, seen, logger } = await setUp({
      eventLimits: { perSender: { perSecond: 1, burst: 1 } },
    });
    await publish(DEPLOYMENTS_TOPIC, event);
    await publish(DEPLOYMENTS_TOPIC, { ...event, id: 'e2' });
    expect(await seen()).toHaveLength(1);
    expect(logger.warn).toHaveBeenCalledWith(
      expect.stringContaining('has reached its rate limit'),
    );
  });

  it('does not subscribe if no topic is configured', async () => {
    const { store, id, receiver, senders, event } = await setUp();
    const logger = mockServices.logger.mock();
    const events = DefaultEventsService.create({ logger });
    await listenForDeployments({
      events,
      topics: [],
      senders,
      receiver,
      logger,
    });
    await events.publish({ topic: DEPLOYMENTS_TOPIC, eventPayload: event });
    expect((await store.readSnapshot(id))?.events).toEqual([]);
  });
});
