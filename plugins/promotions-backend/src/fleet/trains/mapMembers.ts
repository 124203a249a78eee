import pLimit from 'p-limit';

/** Leaves most of the database's connections to other work, however large the train is. */
const CONCURRENCY = 4;

/** Maps items concurrently. If one fails, it throws only after the others have ended. */
export async function mapMembers<T, R>(
  items: readonly T[],
  map: (item: T) => Promise<R>,
): Promise<R[]> {
  const limit = pLimit(CONCURRENCY);
  const all = items.map(item => limit(map, item));
  await Promise.allSettled(all);
  return Promise.all(all);
}
