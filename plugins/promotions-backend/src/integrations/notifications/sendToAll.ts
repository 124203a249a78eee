import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { Audience } from './Audience';

/** Sends a message to the audiences that are not in `reached`, and adds them to it. */
export async function sendToAll(
  audiences: Audience[],
  message: NotificationSendOptions,
  reached: Set<string>,
): Promise<void> {
  const sending = audiences
    .filter(({ id }) => !reached.has(id))
    .map(async audience => {
      await audience.send(message);
      reached.add(audience.id);
    });
  // Wait until `reached` is complete before throwing the first failure.
  await Promise.allSettled(sending);
  await Promise.all(sending);
}
