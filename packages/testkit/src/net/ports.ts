import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * Below the ephemeral port range, where an outgoing connection could take a
 * port before the caller listens on it.
 */
const MIN_PORT = 20_000;
const MAX_PORT = 32_000;

/** Returns distinct ports that are currently free. */
export async function freePorts(count: number): Promise<number[]> {
  const free = new Set<number>();
  while (free.size < count) {
    const port = randomInt(MIN_PORT, MAX_PORT);
    if (await isFree(port)) {
      free.add(port);
    }
  }
  return [...free];
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer().listen(port, '127.0.0.1');
  try {
    await once(server, 'listening');
  } catch {
    return false;
  }
  server.close();
  await once(server, 'close');
  return true;
}
