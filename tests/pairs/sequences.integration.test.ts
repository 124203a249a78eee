import { describeSqlite } from '@promotions/testkit/databases';
import { createHash } from 'node:crypto';
import { Backend } from './lib/Backend';
import {
  describeSequence,
  generateSequences,
  play,
  Sequence,
  shrink,
} from './lib/sequences/play';

const SEED = process.env.PROMOTIONS_TEST_SEED ?? '';
const IS_FULL = process.env.PROMOTIONS_PROPERTY_RUNS === 'full';
const BATCHES = Number(
  process.env.PROMOTIONS_SEQUENCE_BATCHES ?? (IS_FULL ? 8 : 1),
);
const SEQUENCES_PER_BATCH = 50;
/** Leaves time to shrink a failure on a busy machine. */
const BATCH_TIMEOUT_MS = 10 * 60_000;

const seedOf = (name: string) =>
  createHash('sha1').update(`${SEED}${name}`).digest().readInt32BE();

describeSqlite('sequences of things that happen to two stages', databases => {
  let empty: Backend;
  /** Shrinking is slow, so each violation is reported once. */
  const reported = new Set<string>();

  beforeAll(async () => {
    empty = await Backend.onSqlite(databases, false);
  });

  const inMemory = async (sequence: Sequence) =>
    play(await empty.copy(), sequence);

  it.each(Array.from({ length: BATCHES }, (_, n) => n + 1))(
    'end without harm, with a way out and closure, batch %i',
    async batch => {
      const found: string[] = [];
      const seed = seedOf(`batch ${batch}`);
      for (const sequence of await generateSequences(
        seed,
        SEQUENCES_PER_BATCH,
      )) {
        const { violations } = await inMemory(sequence);
        for (const name of violations.keys()) {
          if (!reported.has(name)) {
            reported.add(name);
            const shortest = await shrink(sequence, async it =>
              (await inMemory(it)).violations.has(name),
            );
            const example = (await inMemory(shortest)).violations.get(name);
            found.push(`${name}: ${example}\n${describeSequence(shortest)}`);
          }
        }
      }
      expect(found).toEqual([]);
    },
    BATCH_TIMEOUT_MS,
  );

  it('have the same outcomes on SQLite', async () => {
    for (const sequence of await generateSequences(
      seedOf('SQLite'),
      IS_FULL ? 5 : 1,
    )) {
      const backend = await Backend.onSqlite(databases, false);
      const { requests, violations } = await play(backend, sequence);
      const story = describeSequence(sequence);
      expect({ story, requests, violations }).toEqual({
        story,
        requests: (await inMemory(sequence)).requests,
        violations: new Map(),
      });
    }
  });
});
