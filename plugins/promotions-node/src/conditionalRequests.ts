import { createHash } from 'node:crypto';
import { Cache } from './Cache';
import { OutboundResponse } from './outbound';

/** Accounts for the headers of an entry. */
const ENTRY_OVERHEAD = 2048;

/** Shared by all clients, because each poll creates its own. */
const responses = new Cache<OutboundResponse>();

/**
 * Sends a GET request with the ETag of the previous response, and returns that
 * response if it is still valid. GitHub does not count such a request against
 * the rate limit.
 *
 * @param send - sends the request with the additional headers
 */
export async function conditionalGet(
  { url, token }: { url: string; token: string },
  send: (headers: Record<string, string>) => Promise<OutboundResponse>,
): Promise<OutboundResponse> {
  // Responses depend on the permissions of the token.
  const key = createHash('sha256').update(`${token} ${url}`).digest('base64');
  const cached = responses.get(key);
  const response = await send(
    cached ? { 'if-none-match': cached.headers.etag } : {},
  );
  if (cached && response.status === 304) {
    return cached;
  }
  if (response.status === 200 && response.headers.etag) {
    responses.set(key, response, response.body.length + ENTRY_OVERHEAD);
  }
  return response;
}
