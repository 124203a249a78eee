import {
  FakeMatrix,
  makeCell,
  makeMatrixStage,
  makeRow,
  manyRows,
} from '../../__testUtils__/fake/FakeMatrix';
import { rareColumns } from './columns';
import { allRows, columnsOf, refreshPages, rowsOf } from './pages';
import { leadingStage, toCsvRows } from './rows';

describe('matrix pages', () => {
  async function scrolled() {
    const api = new FakeMatrix(manyRows(5000));
    const cached = await refreshPages(api, {}, [], { start: 0, end: 5000 });
    api.queries.length = 0;
    return { api, known: cached };
  }

  it('reload only the visible range', async () => {
    const { api, known: cached } = await scrolled();
    api.rows[2050] = makeRow('c2050', { broken: true });
    const pages = await refreshPages(api, {}, cached, {
      start: 2000,
      end: 2100,
    });
    expect(api.queries).toHaveLength(1);
    expect(rowsOf(pages)).toEqual(api.rows);
  });

  it.each([
    ['comes', 0, [makeRow('c0149a')]],
    ['goes', 1, []],
  ])('neither skip nor repeat rows when a row %s', async (_, gone, added) => {
    const { api, known: cached } = await scrolled();
    api.rows.splice(150, gone, ...added);
    const pages = await refreshPages(api, {}, cached, { start: 100, end: 200 });
    const later = await refreshPages(api, {}, pages, { start: 400, end: 500 });
    expect(rowsOf(later)).toEqual(api.rows.slice(0, 500));
  });

  it('return all rows or none', async () => {
    const api = new FakeMatrix(manyRows(2500));
    expect(await allRows(api, {})).toHaveLength(2500);
    api.catchingUp = true;
    expect(await allRows(api, {})).toBeUndefined();
  });

  it('insert a new column in order', () => {
    const page = (...names: string[]) => ({
      items: [makeRow('a')],
      columns: names.map(name => ({ name })),
    });
    expect(columnsOf([page('dev', 'prod'), page('qa', 'prod', 'dr')])).toEqual(
      page('dev', 'qa', 'prod', 'dr').columns,
    );
  });
});

describe('rare columns', () => {
  const rareIn = (rows: ReturnType<typeof manyRows>) =>
    rareColumns(
      rows,
      [
        ...new Set(rows.flatMap(row => row.cells.map(it => it.environment))),
      ].map(name => ({ name })),
    );

  it('include control-flow stages even in a small fleet', () => {
    const gate = makeMatrixStage('gate', { state: 'passesOn' });
    const cells = [makeCell('qa'), makeCell('gate', [gate])];
    expect(rareIn([makeRow('a'), makeRow('b', { cells })])).toEqual(['gate']);
  });

  it('are not folded if no column would remain', () => {
    const rows = manyRows(20).map(row => ({
      ...row,
      cells: [makeCell(row.name)],
    }));
    expect(rareIn(rows)).toEqual([]);
  });
});

describe('cell with multiple stages', () => {
  const stages = [
    makeMatrixStage('fine'),
    makeMatrixStage('behind', {}, 3),
    makeMatrixStage('waiting', { waiting: [{ freight: 'f2', version: '2' }] }),
    makeMatrixStage('failed', { state: 'deployFailed' }),
  ];

  it.each([
    [2, 'behind'],
    [3, 'waiting'],
    [4, 'failed'],
  ])('with %d stages shows the one that is %s', (count, name) => {
    expect(leadingStage(makeCell('prod', stages.slice(0, count))).name).toBe(
      name,
    );
  });

  it('exports every stage, and pipelines without stages', () => {
    const [headings, ...lines] = toCsvRows([
      makeRow('a', { cells: [makeCell('prod', stages)] }),
      makeRow('b', { cells: [], broken: true }),
      makeRow('c', {
        cells: [
          makeCell('prod', [
            { ...stages[0], serving: { version: '0.9.0', behind: 1 } },
          ]),
        ],
      }),
    ]);
    expect(
      lines.map(line =>
        Object.fromEntries(headings.map((name, at) => [name, line[at]])),
      ),
    ).toMatchObject([
      { environment: 'prod', stage: 'fine', version: '1.0.0', actual: '1.0.0' },
      { behind: 3 },
      { waiting: '2' },
      { state: 'deployFailed' },
      { pipeline: 'b', broken: true },
      { version: '1.0.0', actual: '0.9.0', behind: 1 },
    ]);
  });
});
