/* A user of the catalog, in a process that the other load cannot delay. */
import { serve } from './Child';
import { fetchWithRetry } from './wait';

const INTERVAL_MS = 50;

let timer: NodeJS.Timeout;
let responses: Promise<number>[] = [];

async function responseMs(url: string, token: string): Promise<number> {
  const start = performance.now();
  const headers = { authorization: `Bearer ${token}` };
  const response = await fetchWithRetry(url, { headers });
  const body = await response.text();
  if (!response.ok) {
    throw new Error(`The catalog returned ${response.status}: ${body}`);
  }
  return performance.now() - start;
}

export const commands = serve({
  /** Requests at a fixed rate, so that a stall delays every request in it. */
  async start({ urls, token }: { urls: string[]; token: string }) {
    for (let n = 0; n < 100; n++) {
      await responseMs(urls[n % urls.length], token);
    }
    responses = [];
    timer = setInterval(
      () =>
        responses.push(responseMs(urls[responses.length % urls.length], token)),
      INTERVAL_MS,
    );
  },
  /** Returns the response times in milliseconds. */
  stop() {
    clearInterval(timer);
    return Promise.all(responses);
  },
});
