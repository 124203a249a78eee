import { mockServices } from '@backstage/backend-test-utils';
import { ForgeWebhooks } from './ForgeWebhooks';

type Forges = Parameters<ForgeWebhooks['listen']>[1];
type Options = ConstructorParameters<typeof ForgeWebhooks>[0];

it('subscribes once for all forges, and passes each only its topics', async () => {
  const events = mockServices.events();
  const subscribe = jest.spyOn(events, 'subscribe');
  const forges = ['github', 'gitlab'].map(name => ({
    name,
    webhooks: { topics: [`${name}.push`], read: jest.fn() },
  }));

  await new ForgeWebhooks({} as Options).listen(
    events,
    forges as unknown as Forges,
  );
  await events.publish({ topic: 'gitlab.push', eventPayload: {} });

  expect(subscribe).toHaveBeenCalledTimes(1);
  expect(forges.map(it => it.webhooks.read.mock.calls.length)).toEqual([0, 1]);
});
