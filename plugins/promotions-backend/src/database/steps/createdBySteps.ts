import { MadeBySteps } from '@promotions/backstage-plugin-promotions-common';
import { madeBySteps } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { asJson, keyIn } from '../sql/dialect';
import { COLUMNS, StepColumns, STEPS, toSteps } from './steps';

/**
 * Returns the commits and change requests that each promotion's steps created,
 * by promotion ID, in one query.
 */
export async function readCreatedBySteps(
  tx: Knex,
  promotionIds: string[],
): Promise<Map<string, MadeBySteps | undefined>> {
  const { table, owner } = STEPS.promotion;
  const output = asJson(tx, 'output');
  const rows: Array<StepColumns & { [owner]: string }> = await tx(table)
    .where(keyIn(tx, owner, promotionIds))
    // Skip other outputs, which can be large.
    .whereRaw(
      `coalesce(${output} -> 'commit', ${output} -> 'number') is not null`,
    )
    .select(owner, ...COLUMNS);
  return new Map(
    promotionIds.map(id => [
      id,
      madeBySteps(toSteps(rows.filter(row => row[owner] === id))),
    ]),
  );
}
