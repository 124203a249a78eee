import { setTimeout as sleep } from 'node:timers/promises';

/** The first answer that is something. */
export async function until<T>(
  look: () => Promise<T | undefined | false> | T | undefined | false,
): Promise<T> {
  const failure = new Error(`It did not happen: ${look}`);
  for (const end = Date.now() + 150_000; Date.now() < end; await sleep(100)) {
    const result = await look();
    if (result) {
      return result;
    }
  }
  throw failure;
}
