import { MadeBySteps } from '@promotions/backstage-plugin-promotions-common';
import { madeBySteps } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { keyIn } from './sql/dialect';
import { COLUMNS, StepColumns, STEPS, toSteps } from './promotions/steps';

/**
 * What the steps of promotions made in repositories, by their ids.
 *
 * By one query, however many promotions there are.
 *
 * @internal
 */
export async function readMade(
  tx: Knex,
  promotionIds: string[],
): Promise<Map<string, MadeBySteps | undefined>> {
  const { table, owner } = STEPS.promotion;
  const rows: Array<StepColumns & { [owner]: string }> = await tx(table)
    .where(keyIn(tx, owner, promotionIds))
    // Other outputs can be large, and name no commit or change request.
    .whereRaw('(output like ? or output like ?)', [
      '%"commit":%',
      '%"number":%',
    ])
    .select(owner, ...COLUMNS);
  return new Map(
    promotionIds.map(id => [
      id,
      madeBySteps(toSteps(rows.filter(row => row[owner] === id))),
    ]),
  );
}
