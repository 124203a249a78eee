/*
 * Measures pages of the matrix over HTTP. The peer is the catalog's list of the
 * same components, in the same process.
 *
 *   yarn bench fleet [--components 50000] [--database sqlite|postgres]
 */
import { MatrixPage } from '@promotions/backstage-plugin-promotions-common';
import assert from 'node:assert';
import { parseArgs } from 'node:util';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { startBackstage } from './fleet/backstage';
import { seedCatalog, seedPipelines } from './fleet/seed';
import { line, ms, ratio } from './lib/measure';
import { run } from './lib/run';

const CALLS = 9;
const TEAM = 'group:default/team-0';
const CATALOG =
  'catalog/entities/by-query?limit=50&orderField=metadata.name,asc&filter=kind=component';

/** Queries of the matrix, each with the equivalent catalog query if there is one. */
const CASES: Array<[name: string, ours: string, theirs?: string]> = [
  ['first 50 rows', '', ''],
  ['by owner', `owner=${TEAM}`, `,relations.ownedBy=${TEAM}`],
  ['by a common tag', 'tag=java', ',metadata.tags=java'],
  [
    'by a rare name fragment',
    'name=vice-99',
    '&fullTextFilterTerm=vice-99&fullTextFilterFields=metadata.name',
  ],
  ['by a common state', 'state=verified'],
  ['failed in prod (2 %)', 'state=deployFailed&environment=prod'],
  ['ordered by owner', 'order=owner'],
];

async function get(url: string): Promise<MatrixPage> {
  const response = await fetch(url);
  const text = await response.text();
  assert(response.ok, text);
  return JSON.parse(text);
}

/** Returns the median duration in milliseconds. */
async function timed(calls: number, work: () => Promise<unknown>) {
  const samples: number[] = [];
  while (samples.length < calls) {
    const start = performance.now();
    await work();
    samples.push(performance.now() - start);
  }
  return samples.sort((a, b) => a - b)[Math.floor(calls / 2)];
}

async function measureOn(database: BenchDatabase, count: number) {
  const knex = database.connect(false);
  await seedPipelines(knex, count);
  await knex.destroy();
  const { base, catalog, stop } = await startBackstage(database);
  await seedCatalog(catalog, count);
  // Without statistics the catalog would be slower than in production.
  await catalog.raw('analyze');
  const matrix = `${base}/promotions/fleet/matrix`;
  const choices = () => get(`${base}/promotions/fleet/choices`);
  const page = (url: string) =>
    timed(CALLS, async () =>
      assert((await get(url)).items.length > 0, `No items at ${url}`),
    );

  line(
    `${database.name}, ${count} components × 4`,
    'matrix',
    'catalog',
    'ratio',
  );
  line('rebuilding all rows after an upgrade', ms(await timed(1, choices)));
  for (const [name, ours, theirs] of CASES) {
    const time = await page(`${matrix}?${ours}`);
    if (theirs === undefined) {
      line(name, ms(time));
    } else {
      const peer = await page(`${base}/${CATALOG}${theirs}`);
      line(name, ms(time), ms(peer), ratio(time, peer));
    }
  }
  line('filter options', ms(await timed(CALLS, choices)));
  line('exporting all rows', ms(await timed(1, () => readAll(matrix, count))));
  await stop();
}

async function readAll(matrix: string, count: number) {
  const ids: string[] = [];
  let cursor: string | undefined;
  do {
    const page = await get(
      `${matrix}?limit=1000${cursor ? `&cursor=${cursor}` : ''}`,
    );
    ids.push(...page.items.map(row => row.pipelineId));
    cursor = page.nextCursor;
  } while (cursor);
  assert.deepEqual([ids.length, new Set(ids).size], [count, count]);
}

run(async () => {
  const { values } = parseArgs({
    options: {
      components: { type: 'string', default: '5000' },
      database: { type: 'string' },
    },
  });
  const count = Number(values.components);
  const selected = Object.entries({ sqlite, postgres }).filter(
    ([name]) => name === (values.database ?? name),
  );
  assert(
    Number.isInteger(count) && count >= 100,
    '--components must be 100 or more.',
  );
  assert(selected.length > 0, '--database must be sqlite or postgres.');
  for (const [, create] of selected) {
    const database = await create();
    await measureOn(database, count).finally(database.remove);
  }
});
