import { describeEachDatabase } from '@promotions/testkit/databases';
import { freight, storeWithPipeline } from '@promotions/testkit/fixtures';
import { freightNamedBy } from './freightRevisions';

describeEachDatabase('freightNamedBy', databases => {
  it('finds candidates, including by v prefix, build metadata and short hash', async () => {
    const { database, id, change } = await storeWithPipeline(databases);
    const digest = `sha256:${'d'.repeat(64)}`;
    const commit = 'c'.repeat(40);
    const image = freight(1, {
      artifacts: [
        { kind: 'image', name: 'a', repository: 'r', tag: '6.0.0', digest },
      ],
    });
    const code = freight(2, {
      artifacts: [{ kind: 'commit', name: 'b', repository: 'r', commit }],
    });
    const same = freight(3, {
      artifacts: [{ kind: 'generic', name: 'c', version: '6.0.0' }],
    });
    const reported = freight(4, {
      artifacts: [
        { kind: 'generic', name: 'd', version: `main@sha1:${'b'.repeat(40)}` },
      ],
    });
    await change({ freightCreated: [image, code, same, reported] });
    const find = async (revision: string) => {
      const rows = await freightNamedBy(database.knex, id, [revision]);
      return rows.map((row: { freight_id: string }) => row.freight_id).sort();
    };
    const ids = (...numbers: number[]) => numbers.map(n => freight(n).id);
    expect(await find('6.0.0')).toEqual(ids(1, 3));
    expect(await find('v6.0.0+2')).toEqual(ids(1, 3));
    expect(await find(digest)).toEqual(ids(1));
    expect(await find(`main@sha1:${commit}`)).toEqual(ids(2));
    expect(await find('cccccccc')).toEqual(ids(2));
    expect(await find('b'.repeat(40))).toEqual(ids(4));
    expect(await find('bbbbbbbb')).toEqual(ids(4));
    expect(await find('6.0.1')).toEqual([]);
  });
});
