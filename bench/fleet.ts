/*
 * How long pages of the matrix take over HTTP, beside the catalog's own list of
 * the same components, in the same process and run.
 *
 *   yarn bench:fleet [--components 50000] [--database sqlite|postgres]
 */
import { MatrixPage } from '@promotions/backstage-plugin-promotions-common';
import assert from 'node:assert';
import { parseArgs } from 'node:util';
import { BenchDatabase, postgres, sqlite } from './engine/databases';
import { startBackstage } from './fleet/backstage';
import { seedCatalog, seedPipelines } from './fleet/seed';
import { line, ms } from './lib/measure';
import { run } from './lib/run';

const CALLS = 9;
const TEAM = 'group:default/team-0';
const CATALOG =
  'catalog/entities/by-query?limit=50&orderField=metadata.name,asc&filter=kind=component';

/** What is asked of the matrix, and the same of the catalog where it can tell. */
const CASES: Array<[name: string, ours: string, theirs?: string]> = [
  ['first 50 rows', '', ''],
  ['of one owner', `owner=${TEAM}`, `,relations.ownedBy=${TEAM}`],
  ['with a common tag', 'tag=java', ',metadata.tags=java'],
  [
    'by a part of one name',
    'name=vice-99',
    '&fullTextFilterTerm=vice-99&fullTextFilterFields=metadata.name',
  ],
  ['in a common state', 'state=verified'],
  ['failed in prod (2 %)', 'state=deployFailed&environment=prod'],
  ['ordered by owner', 'order=owner'],
];

async function get(url: string): Promise<MatrixPage> {
  const response = await fetch(url);
  const text = await response.text();
  assert(response.ok, text);
  return JSON.parse(text);
}

/** The median. */
async function timed(calls: number, work: () => Promise<unknown>) {
  const taken: number[] = [];
  while (taken.length < calls) {
    const start = performance.now();
    await work();
    taken.push(performance.now() - start);
  }
  return ms(taken.sort((a, b) => a - b)[Math.floor(calls / 2)]);
}

async function measureOn(database: BenchDatabase, count: number) {
  const knex = database.connect(false);
  await seedPipelines(knex, count);
  await knex.destroy();
  const { base, catalog, stop } = await startBackstage(database);
  await seedCatalog(catalog, count);
  // Without statistics the catalog would be slower than it is in use.
  await catalog.raw('analyze');
  const matrix = `${base}/promotions/fleet/matrix`;
  const choices = () => get(`${base}/promotions/fleet/choices`);
  const page = (url: string) =>
    timed(CALLS, async () =>
      assert((await get(url)).items.length > 0, `Nothing at ${url}`),
    );

  line(`${database.name}, ${count} components × 4`, 'matrix', 'catalog');
  line('making all rows, as after an upgrade', await timed(1, choices));
  for (const [name, ours, theirs] of CASES) {
    line(
      name,
      await page(`${matrix}?${ours}`),
      theirs === undefined ? '-' : await page(`${base}/${CATALOG}${theirs}`),
    );
  }
  line('choices of the filters', await timed(CALLS, choices));
  line(
    'all rows, as for an export',
    await timed(1, () => readAll(matrix, count)),
  );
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
  const chosen = Object.entries({ sqlite, postgres }).filter(
    ([name]) => name === (values.database ?? name),
  );
  assert(
    Number.isInteger(count) && count >= 100,
    '--components must be 100 or more.',
  );
  assert(chosen.length > 0, '--database must be sqlite or postgres.');
  for (const [, create] of chosen) {
    const database = await create();
    await measureOn(database, count).finally(database.remove);
  }
});
