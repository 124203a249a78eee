import { upgradeStoredData } from '@promotions/backstage-plugin-promotions-backend/internal';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { createTestEngine } from '@promotions/testkit/engine';
import { Knex } from 'knex';
import { readStored, restore } from './lib/stored';

/** Every part of the step has work in the data of the first release. */
const stored = readStored('ec5b227');

async function countDerivedRows(knex: Knex) {
  const tables = ['change_log', 'deployments', 'freight_terms', 'plan_parts'];
  return Promise.all(
    tables.map(async table => [table, (await knex(table)).length]),
  );
}

describeEachDatabase('the upgrade step', databases => {
  async function open() {
    const database = await databases.createEmpty();
    await restore(database.knex, stored);
    return createTestEngine(database, {
      pipelineId: String(stored.rows.pipelines[0].id),
      now: () => new Date(stored.now),
    });
  }

  it('gives the same result if it is interrupted, and two replicas continue it', async () => {
    const plain = await open();
    await upgradeStoredData(plain.access);
    const expected = await countDerivedRows(plain.knex);

    const { access, store, knex } = await open();
    const write = store.database.write.bind(store.database);
    const interruptible = jest.spyOn(store.database, 'write');
    // Each start gets further, and fails in another transaction.
    for (const allowed of [1, 4, 8, 12]) {
      let count = 0;
      interruptible.mockImplementation(work =>
        count++ < allowed ? write(work) : Promise.reject(new Error('Killed')),
      );
      await expect(upgradeStoredData(access)).rejects.toThrow('Killed');
    }
    interruptible.mockRestore();
    await Promise.all([upgradeStoredData(access), upgradeStoredData(access)]);

    expect(await countDerivedRows(knex)).toEqual(expected);
    expect(expected).not.toContainEqual(['change_log', 0]);

    const later = jest.spyOn(store.database, 'write');
    await upgradeStoredData(access);
    expect(later).not.toHaveBeenCalled();
  });
});
