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
  // Wait until `reached` is complete before throwing the first failure.
  await Promise.allSettled(sending);
  await Promise.all(sending);
}
