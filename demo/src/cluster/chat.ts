import { readFields, sendJson } from '@promotions/testkit/http';
import { randomUUID } from 'node:crypto';
import { IncomingMessage, ServerResponse } from 'node:http';
import { ClusterState } from './state';

/**
 * Receives a message for the simulated chat, or responds with 503 while the
 * chat is unavailable.
 */
export async function handleAnnouncement(
  req: IncomingMessage,
  res: ServerResponse,
  { state, component }: { state: ClusterState; component: string },
): Promise<void> {
  const { text } = await readFields(req);
  if (!state.isChatAvailable(component)) {
    sendJson(res, 503, {
      simulated: true,
      message:
        "The simulated chat is unavailable. Fix it on the simulated cluster's page.",
    });
    return;
  }
  state.announce({
    key: String(req.headers['idempotency-key'] ?? randomUUID()),
    component,
    text: String(text),
    at: new Date().toISOString(),
  });
  await state.save();
  sendJson(res, 201, { simulated: true });
}
