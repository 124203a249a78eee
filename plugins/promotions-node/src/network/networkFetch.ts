import { sendRequest } from './request';

const MAX_BYTES = 1024 * 1024;

/**
 * A `fetch` with the backend's proxy and CAs, for URLs from the configuration.
 * Supports text bodies of up to 1 MiB. Does not follow redirects or check grants.
 */
export async function networkFetch(
  input: string | URL | Request,
  init?: RequestInit,
): Promise<Response> {
  const request = new Request(input, init);
  const headers: Record<string, string> = { 'user-agent': 'backstage' };
  request.headers.forEach((value, name) => {
    headers[name] = value;
  });
  const response = await sendRequest({
    url: new URL(request.url),
    method: request.method,
    headers,
    body: (await request.text()) || undefined,
    // Prefer the caller's signal: `request.signal` stops following it once
    // `request` is garbage collected.
    signal: init?.signal ?? request.signal,
    maxBytes: MAX_BYTES,
  });
  return new Response(response.body || null, response);
}
