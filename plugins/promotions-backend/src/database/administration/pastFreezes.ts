import { Freeze } from '@promotions/backstage-plugin-promotions-common';
import { Knex } from 'knex';
import { newId } from '../sql/ids';
import { fromJson, Millis, toIso, toJson } from '../sql/rows';

/** A freeze that may have been ended or replaced. */
export type DatedFreeze = Freeze & { endedAt?: string };

interface Row {
  id: string;
  ended_at: Millis;
  definition: string;
}

/**
 * Stores an ended freeze in its own table, because every decision reads the
 * table of current freezes.
 */
export async function savePastFreeze(
  tx: Knex,
  freeze: Freeze,
  now: Date,
): Promise<void> {
  await tx<Row>('past_freezes').insert({
    id: newId(now),
    ended_at: now.getTime(),
    definition: toJson(freeze),
  });
}

/** Returns the freezes that ended after the given time, oldest first. */
export async function freezesEndedAfter(
  tx: Knex,
  instant: number,
): Promise<DatedFreeze[]> {
  const rows = await tx<Row>('past_freezes')
    .where('ended_at', '>', instant)
    .orderBy(['ended_at', 'id']);
  return rows.map(row => ({
    ...fromJson<Freeze>(row.definition),
    endedAt: toIso(row.ended_at),
  }));
}
