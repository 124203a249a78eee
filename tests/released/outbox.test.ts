import { mockServices } from '@backstage/backend-test-utils';
import { createOutboxSender } from '@promotions/backstage-plugin-promotions-backend/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import { createTestEngine, until } from '@promotions/testkit/engine';
import { readStored, restore } from './lib/stored';
import { PEOPLE } from './record/scenario';

describeAnyDatabase('the outbox that 1.0.0 left behind', databases => {
  it('is published and sent', async () => {
    const stored = readStored('1.0.0');
    const database = await databases.createEmpty();
    await restore(database.knex, stored);
    const { access } = await createTestEngine(database, {
      pipelineId: String(stored.rows.pipelines[0].id),
      now: () => new Date(stored.now),
      people: PEOPLE,
    });
    const events = mockServices.events.mock();
    const titles: string[] = [];
    const outcomes = new Set<string>();
    const sender = createOutboxSender({
      services: {
        events,
        logger: mockServices.logger.mock(),
        discovery: mockServices.discovery.mock(),
        signals: { publish: async () => {} },
        notifications: {
          send: async ({ payload }) => void titles.push(payload.title),
        },
      },
      access,
      config: {
        outbox: {
          batch: 1_000,
          concurrency: 4,
          leaseMs: 120_000,
          pollMs: 50,
          timeoutMs: 60_000,
          giveUpAfterMs: 0,
        },
        notifications: { kinds: ['approval-wanted'] },
        chat: [],
      },
      appUrl: 'https://backstage.example.com',
      sent: (_, outcome) => outcomes.add(outcome),
    });

    sender.start();
    await until(async () => !(await database.knex('outbox').first())).finally(
      () => sender.stop(),
    );

    expect(outcomes).toEqual(new Set(['sent']));
    expect(events.publish).toHaveBeenCalledTimes(
      stored.rows.outbox.filter(({ kind }) => kind === 'timeline').length,
    );
    expect(titles).toEqual([
      expect.stringContaining('needs approval'),
      expect.stringContaining('needs approval'),
    ]);
  });
});
