import { fireEvent, screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  FakeMatrix,
  makeCell,
  makeMatrixStage,
  makeRow,
  manyRows,
  rowWith,
} from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';
import { PAGE_ROWS } from './pages';

async function open(rows = manyRows(3), search = '', columns?: string[]) {
  const fleet = new FakeMatrix(rows);
  fleet.columns = columns ?? fleet.columns;
  renderPage(`/promotions${search}`, new FakePromotionsApi(), {}, fleet);
  await screen.findByLabelText(`Select ${rows[0].name}`);
  return fleet;
}

/** Excludes the queries of the lists above the matrix. */
const queriesOf = (fleet: FakeMatrix) =>
  fleet.queries.filter(({ limit }) => limit === PAGE_ROWS);
const headers = () =>
  screen.getAllByRole('columnheader').map(header => header.textContent);
const press = async (text: string) =>
  userEvent.click(await screen.findByText(text));
const triggerPoll = () => fireEvent(document, new Event('visibilitychange'));

describe('MatrixPage', () => {
  it('says that an approved request needs an override', async () => {
    const live = makeMatrixStage('live', {
      waiting: [{ freight: 'f2', version: '1.2.0' }],
      findings: [
        { kind: 'verified', tone: 'success', needs: 'nobody' },
        { kind: 'needsOverride', tone: 'waiting', needs: 'administrators' },
      ],
    });
    await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
    expect(screen.getByText('Needs override: 1.2.0')).toBeVisible();
  });

  it('shows current and waiting versions and links to the stage', async () => {
    const live = makeMatrixStage(
      'live',
      { waiting: [{ freight: 'f2', version: '1.2.0' }] },
      2,
    );
    await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
    const cell = screen.getByRole('link', {
      name: /^1.0.0 3.*ago Verified Needs approval: 1.2.0$/,
    });
    expect(cell).toHaveAttribute(
      'href',
      '/catalog/default/component/shop/promotions?pipeline=pipeline-shop&stage=live&freight=f2&view=approvals',
    );
  });

  it.each([
    ['promotionFailed', 'Promotion failed Still on 1.0.0'],
    ['deployFailed', 'Deployment failed 1.0.0 not deployed'],
    ['drifted', 'Drifted Expected 1.0.0'],
  ] as const)(
    'labels the current version after a failure: %s',
    async (state, name) => {
      const live = makeMatrixStage('live', { state });
      await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
      expect(screen.getByRole('link', { name })).toBeVisible();
    },
  );

  it('shows what serves', async () => {
    const live = makeMatrixStage('live', {
      state: 'deploying',
      serving: { version: '0.9.0', behind: 2 },
    });
    await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
    const name = /^0.9.0 Deploying 2 behind.* Promoted 1.0.0$/;
    expect(screen.getByRole('link', { name })).toBeVisible();
  });

  it('does not call the version of an external stage promoted', async () => {
    const live = makeMatrixStage('live', {
      state: 'deploying',
      external: true,
      serving: { version: '0.9.0', behind: 0 },
    });
    await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
    const name = '0.9.0 Deploying Expected 1.0.0';
    expect(screen.getByRole('link', { name })).toBeVisible();
  });

  it.each([
    [
      'drifted',
      'changedOutside',
      '0.9.0',
      '0.9.0 Changed outside Promotions Expected 1.0.0',
    ],
    [
      'drifted',
      'changedOutside',
      '0.8.0',
      '0.9.0 Changed outside Promotions 0.8.0 in git',
    ],
    ['deploying', 'deploying', undefined, '0.9.0 Deploying Promoted 1.0.0'],
  ] as const)(
    'leads with what runs: %s, %s, %s in git',
    async (state, kind, inGit, name) => {
      const live = makeMatrixStage('live', {
        state,
        kind,
        inGit,
        serving: { version: '0.9.0', behind: 0 },
      });
      await open([makeRow('shop', { cells: [makeCell('prod', [live])] })]);
      expect(screen.getByRole('link', { name })).toBeVisible();
    },
  );

  it.each([
    [['verified', 'verified'], /Verified 2 stages$/],
    [['verified', 'deploying'], /Deploying 1 of 2 stages: s1$/],
    [['verified', 'deploying', 'deploying'], /Deploying 2 of 3 stages$/],
  ] as const)(
    'counts the stages that have the displayed status: %p',
    async (states, name) => {
      const stages = states.map((state, n) =>
        makeMatrixStage(`s${n}`, { state }),
      );
      await open([makeRow('shop', { cells: [makeCell('prod', stages)] })]);
      expect(screen.getByRole('link', { name })).toBeVisible();
    },
  );

  it('warns about a stage in progress whose health check fails', async () => {
    const stages = [
      makeMatrixStage('b', { state: 'verifying', unhealthy: true }),
      makeMatrixStage('c', { state: 'verifying' }),
      makeMatrixStage('a', { state: 'deploying' }),
    ];
    await open([makeRow('shop', { cells: [makeCell('prod', stages)] })]);
    expect(
      screen.getByRole('link', {
        name: / Unhealthy 1 of 3 stages: b$/,
      }),
    ).toHaveAttribute('data-tone', 'warning');
    expect(
      await screen.findByRole('link', { name: 'View shop b' }),
    ).toBeVisible();
  });

  it('marks frozen stages and filters by them', async () => {
    const live = makeMatrixStage('live', { freeze: { title: 'sale' } });
    await open([rowWith('cart', live), makeRow('shop')]);
    expect(
      screen.getByRole('link', { name: /Verified Frozen$/ }),
    ).toHaveAttribute('title', expect.stringContaining('Frozen: sale'));
    await press('Filters');
    await press('Status');
    await userEvent.click(screen.getByRole('option', { name: 'Frozen' }));
    await waitFor(() => expect(screen.queryByText('shop')).toBeNull());
  });

  it('separates a freeze from the number of versions behind', async () => {
    const live = makeMatrixStage('live', { freeze: { title: 'sale' } }, 1);
    await open([rowWith('cart', live)]);
    expect(
      screen.getByRole('link', { name: /Frozen, 1 behind$/ }),
    ).toBeVisible();
  });

  it('folds rare columns without hiding their problems', async () => {
    const rows = manyRows(10);
    rows[0].cells.push(
      makeCell('gate', [makeMatrixStage('gate', { state: 'passesOn' })]),
      makeCell('pci', [makeMatrixStage('vault', { state: 'deployFailed' })]),
    );
    await open(rows, '', ['dev', 'gate', 'prod', 'pci']);
    expect(headers()).toEqual(['Component', 'dev', 'prod', 'Other']);
    expect(
      screen.getByRole('link', { name: /^Deployment failed.*vault \(pci\)$/ }),
    ).toBeVisible();
    await press('Filters');
    await press('Show all columns');
    expect(headers()).toEqual(['Component', 'dev', 'gate', 'prod', 'pci']);
  });

  it('shows a rare environment in the gap where its stage usually is', async () => {
    const rows = manyRows(10);
    rows[0].cells[1].environment = 'payments';
    await open(rows, '', ['dev', 'prod', 'payments']);
    expect(headers()).toEqual(['Component', 'dev', 'prod']);
    const tile = screen.getByRole('link', { name: /prod \(payments\)$/ });
    expect(tile.closest('[role=row]')?.lastElementChild).toContainElement(tile);
  });

  it('reads all filters from the URL and clears them', async () => {
    const fleet = await open(
      [rowWith('cart', makeMatrixStage('live', {}, 1))],
      '?owner=o&system=s&domain=d&type=t&tag=go,java&environment=prod&state=behind&mine=true&name=c',
    );
    expect(queriesOf(fleet)[0]).toEqual({
      owner: ['o'],
      system: ['s'],
      domain: ['d'],
      type: ['t'],
      tag: ['go', 'java'],
      environment: ['prod'],
      state: ['behind'],
      mine: true,
      name: 'c',
      limit: 100,
    });
    await screen.findByText('Environment: Production');
    await press('Clear filters');
    expect(queriesOf(fleet).at(-1)).toEqual({ limit: 100 });
  });

  it('shows only the active filters until the button is pressed', async () => {
    await open(undefined, '?tag=go');
    const controls = () =>
      within(screen.getByRole('group', { name: 'Filters' }))
        .getAllByRole('button')
        .map(button => button.textContent);
    expect(controls()).toEqual(['Tag: go', 'Clear filters']);

    await press('Tag: go');
    await userEvent.click(await screen.findByRole('option', { name: 'go' }));
    expect(screen.getByRole('option', { name: 'java' })).toBeVisible();
    await userEvent.keyboard('{Escape}');

    await press('Filters');
    await waitFor(() =>
      expect(controls()).toEqual(
        expect.arrayContaining(['Owned by me', 'Owner', 'Tag', 'Status']),
      ),
    );
  });

  it('offers a next step instead of controls if there are no pipelines', async () => {
    renderPage('/promotions', new FakePromotionsApi(), {}, new FakeMatrix());
    expect(await screen.findByText(/^yarn promotions init/)).toBeVisible();
    expect(screen.queryByRole('button')).toBeNull();
    expect(screen.queryByRole('searchbox')).toBeNull();
    expect(screen.queryByText('Needs attention')).toBeNull();
  });

  it('saves, opens and deletes a view', async () => {
    const fleet = await open(undefined, '?tag=go');
    await press('Save view');
    await userEvent.type(screen.getByLabelText('Name'), 'Go{Enter}');
    await press('Clear filters');
    await press('Views');
    await press('Go');
    expect(queriesOf(fleet).at(-1)?.tag).toEqual(['go']);
    await press('Go');
    await press('Delete view');
    expect(await screen.findByText('Save view')).toBeVisible();
  });

  it.each(['owner', 'system'])('groups by %s', async group => {
    const web = {
      [group]: `${group === 'owner' ? 'group' : group}:default/web`,
    };
    const fleet = await open(
      [makeRow('a', web), makeRow('b', web), makeRow('c')],
      `?group=${group}`,
    );
    expect(queriesOf(fleet)[0].order).toBe(group);
    expect(
      screen
        .getAllByRole('rowheader')
        .map(cell => cell.firstChild?.textContent),
    ).toEqual(['web', 'a', 'b', `No ${group}`, 'c']);
  });

  it('virtualizes 5,000 rows, loads more on scroll and selects all', async () => {
    await open(manyRows(5000));
    const grid = screen.getByRole('grid');
    fireEvent.scroll(grid, { target: { scrollTop: 95 * 68 } });
    await screen.findByText('c0105');
    expect(grid.querySelectorAll('[role=row]').length).toBeLessThan(35);
    await userEvent.click(screen.getByLabelText('Select all matching rows'));
    await screen.findByText('5000 selected');
    await userEvent.type(screen.getByPlaceholderText('Search components'), 'x');
    await screen.findByText('No matching pipelines');
    // A search keeps the selection.
    expect(screen.getByText('5000 selected')).toBeVisible();
  });

  it('supports the keyboard and preserves rows, focus and selection across updates and errors', async () => {
    const fleet = await open();
    await userEvent.click(screen.getByLabelText('Select c0000'));
    await userEvent.keyboard(
      '{ArrowRight} {ArrowDown}{Shift>}{ArrowDown}{/Shift}{End}',
    );
    const cell = document.activeElement;
    expect(cell?.getAttribute('href')).toMatch(/c0002&stage=prod$/);
    const polls = jest.spyOn(fleet, 'getMatrix');
    fleet.error = new Error('No database.');
    triggerPoll();
    await waitFor(() => expect(polls).toHaveBeenCalled());
    fleet.error = undefined;
    fleet.rows.unshift(makeRow('basket'));
    triggerPoll();
    await screen.findByText('basket');
    expect(cell).toHaveFocus();
    expect(screen.getByText('2 selected')).toBeVisible();
    await userEvent.keyboard('{Control>}{Home}{/Control}{Home}');
    await waitFor(() =>
      expect(screen.getByLabelText('Select basket')).toHaveFocus(),
    );
  });
});

describe('MatrixPage on a phone', () => {
  const { matchMedia } = window;
  beforeAll(() => {
    window.matchMedia = jest.fn().mockImplementation((query: string) => ({
      matches: query === '(max-width: 600px)',
      addListener() {},
      removeListener() {},
      addEventListener() {},
      removeEventListener() {},
    }));
  });
  afterAll(() => {
    window.matchMedia = matchMedia;
  });

  it('labels the environments in each row and skips missing ones with the keyboard', async () => {
    await open([makeRow('a'), makeRow('b', { cells: [makeCell('prod')] })]);
    expect(screen.getAllByRole('columnheader')).toHaveLength(1);
    await userEvent.click(screen.getByLabelText('Select a'));
    await userEvent.keyboard('{ArrowRight}{ArrowRight}');
    expect(document.activeElement).toHaveAccessibleName(/^dev 1.0.0/);
    await userEvent.keyboard('{End}{ArrowDown}');
    expect(document.activeElement).toHaveAccessibleName(/^prod 1.0.0/);
    await userEvent.keyboard('{ArrowLeft}');
    expect(screen.getByText('b')).toHaveFocus();
  });

  it('virtualizes rows of different heights', async () => {
    await open(
      manyRows(5000).map((row, n) => (n < 50 ? { ...row, cells: [] } : row)),
    );
    const grid = screen.getByRole('grid');
    fireEvent.scroll(grid, { target: { scrollTop: 50 * 52 + 45 * 136 } });
    await screen.findByText('c0105');
    expect(screen.getByText('c0095')).toBeVisible();
    expect(grid.querySelectorAll('[role=row]').length).toBeLessThan(25);
  });
});
