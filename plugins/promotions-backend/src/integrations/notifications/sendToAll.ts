import { isTerminal } from '@promotions/backstage-plugin-promotions-node';
import { Audience } from './Audience';

/** Sends to the audiences that are not in `reached`, and adds them to it. */
export async function sendToAll(
  audiences: Audience[],
  reached: Set<string>,
  send: (audience: Audience) => Promise<void>,
): Promise<void> {
  const sending = audiences
    .filter(({ id }) => !reached.has(id))
    .map(async audience => {
      await send(audience);
      reached.add(audience.id);
    });
  await settleAll(sending);
}

/**
 * Waits for all deliveries, and throws the first failure. A terminal one comes last,
 * so that it does not end the retries of the others.
 */
export async function settleAll(deliveries: unknown[]): Promise<void> {
  const errors = (await Promise.allSettled(deliveries)).flatMap(it =>
    it.status === 'rejected' ? [it.reason] : [],
  );
  if (errors.length > 0) {
    throw errors.find(it => !isTerminal(it)) ?? errors[0];
  }
}
