import { mockServices } from '@backstage/backend-test-utils';
import { SignalPayload } from '@backstage/plugin-signals-node';
import { signalsChannel } from '@promotions/backstage-plugin-promotions-common';
import { describeSqlite } from '@promotions/testkit/databases';
import { readConfig } from '../../config';
import { createOutboxSender } from '../../../integrations/outbox/createOutboxSender';
import { hiddenWorld } from '../__testUtils__/hiddenWorld';

describeSqlite('signals for hidden pipelines', databases => {
  it('contain only the pipeline ID, on a channel per pipeline', async () => {
    const { api, id, hidden, brokenId } = await hiddenWorld(
      await databases.create(),
    );
    const sent: SignalPayload[] = [];
    const sender = createOutboxSender({
      appUrl: 'https://backstage.example.com',
      services: {
        discovery: mockServices.discovery(),
        events: { publish: async () => {}, subscribe: async () => {} },
        logger: mockServices.logger.mock(),
        notifications: { send: async () => {} },
        signals: {
          publish: async signal => {
            sent.push(signal);
          },
        },
      },
      access: { ...api.access, now: () => api.state.now },
      config: readConfig(mockServices.rootConfig()),
    });
    sender.start();
    while ((await api.knex('outbox').select('id')).length > 0) {
      await new Promise(resolve => setTimeout(resolve, 5));
    }
    await sender.stop();

    const byChannel = new Map(
      sent.map(signal => [JSON.stringify(signal.channel), signal]),
    );
    expect([...byChannel.keys()].sort()).toEqual(
      [id, brokenId, ...hidden.pipelines]
        .map(pipelineId => JSON.stringify(signalsChannel(pipelineId)))
        .sort(),
    );
    // A subscriber of the channel already knows the ID.
    for (const { channel, message } of sent) {
      expect(Object.keys(message)).toEqual(['pipelineId']);
      expect(channel).toBe(signalsChannel(String(message.pipelineId)));
    }
  });
});
