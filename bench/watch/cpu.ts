import http from 'node:http';

/** CPU cost of an operation in the plugin, and of its request alone. */
export interface Cost {
  ours: number;
  peer: number;
  /** The cheapest possible request, if that differs from the peer. */
  bare?: number;
}

/**
 * Converts round totals in milliseconds to microseconds per operation. Takes the
 * minimum, because early rounds warm up the JIT compiler and the caches.
 */
export function minPerOperation(rounds: Cost[], count: number): Cost {
  const min = (of: (cost: Cost) => number) =>
    (1e3 * Math.min(...rounds.map(of))) / count;
  return {
    ours: min(cost => cost.ours),
    peer: min(cost => cost.peer),
    bare: min(cost => cost.bare ?? cost.peer),
  };
}

/** Returns the CPU milliseconds that this process spends on the work. */
export async function costOf(work: () => Promise<unknown>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1e3;
}

/** The backend's default concurrency. */
const CONCURRENCY = 8;

/** Makes the requests with no other work. */
export async function bareLoop(
  urls: string[],
  call: (url: string) => Promise<unknown>,
): Promise<void> {
  const remaining = [...urls];
  const worker = async () => {
    for (let url = remaining.pop(); url; url = remaining.pop()) {
      await call(url);
    }
  };
  await Promise.all(Array.from({ length: CONCURRENCY }, worker));
}

/** A typical request: `fetch` with a timeout. */
export async function get(url: string): Promise<void> {
  const response = await fetch(url, { signal: AbortSignal.timeout(10_000) });
  await response.text();
}

const agent = new http.Agent({ keepAlive: true });

/** The cheapest request in Node.js. */
export function getRaw(url: string): Promise<void> {
  return new Promise((resolve, reject) => {
    http
      .get(url, { agent }, response => response.resume().on('end', resolve))
      .on('error', reject);
  });
}
