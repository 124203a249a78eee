import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { longBoard, straightBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeDecision,
  makeFreight,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from './PromotionsTab';

const list = () => screen.findByRole('listbox', { name: /^Versions/ });
const action = (stage: string) =>
  within(screen.getByRole('article', { name: stage }));

function apiWithDecisions() {
  const api = new FakePromotionsApi(straightBoard());
  api.decisions = [
    makeDecision('prod', 'calm-fox', [
      makeRequirement('upstream', {
        status: 'Unmet',
        message: 'staging has not verified it.',
        who: ['staging'],
      }),
    ]),
  ];
  return api;
}

describe('freight selection', () => {
  it('shows the verdict for each stage', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    await userEvent.click(
      within(await list()).getByRole('option', { name: /6.6.0/ }),
    );
    expect(
      await screen.findByText('The stages show the status of 6.6.0.'),
    ).toBeVisible();
    const waiting = await action('prod').findByText('Waiting for staging');
    expect(waiting.parentElement).toHaveAttribute('data-tone', 'waiting');
    expect(action('prod').queryByText(/Verified in|Not promoted/)).toBeNull();
    expect(action('staging').getByText('Ready')).toBeVisible();
    expect(action('dev').getByText('6.6.0 is current here')).toBeVisible();
    expect(
      screen.getAllByRole('article').filter(card => card.dataset.runsIt),
    ).toEqual([screen.getByRole('article', { name: 'dev' })]);
  });

  it('hides the eligible verdict where the freight has failed', async () => {
    const board = straightBoard();
    board.stages[1].failures = [
      {
        freight: 'id-of-calm-fox',
        at: ago(3),
        what: 'verification',
        message: 'The smoke test failed.',
      },
    ];
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(board));
    await userEvent.click(
      within(await list()).getByRole('option', { name: /6.6.0/ }),
    );
    expect(
      await action('staging').findByText('Do not ship: 6.6.0 failed here'),
    ).toBeVisible();
    expect(action('staging').queryByText('Ready')).not.toBeInTheDocument();
  });

  it('offers a rollback for older freight, but not as a primary button', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    await userEvent.click(
      within(await list()).getByRole('option', { name: /6.5.0/ }),
    );
    expect(
      await screen.findByRole('button', {
        name: 'Roll back to 6.5.0 in staging',
      }),
    ).toHaveAttribute('data-variant', 'secondary');
  });

  it('selects and deselects by keyboard', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    const versions = await list();
    act(() => versions.focus());
    await userEvent.keyboard('{ArrowRight}{ArrowRight}{ArrowLeft}{Enter}');
    const option = screen.getByRole('option', { name: /6.5.1/ });
    expect(option).toHaveAttribute('aria-selected', 'true');
    expect(await list()).toHaveAttribute('aria-activedescendant', option.id);
    await userEvent.keyboard(' ');
    expect(option).toHaveAttribute('aria-selected', 'false');
    await userEvent.keyboard('{End}{Enter}');
    expect(screen.getByRole('option', { name: /6.4.9/ })).toHaveAttribute(
      'aria-selected',
      'true',
    );
  });

  it('can be cleared', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions(), {
      search: '?freight=id-of-calm-fox',
    });
    await userEvent.click(
      await screen.findByRole('button', { name: 'Clear selection' }),
    );
    expect(
      await screen.findByText(
        'Select a version to see its status in each stage, or to compare it.',
      ),
    ).toBeVisible();
  });

  it('shows the reason of a rejection', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions(), {
      search: '?freight=id-of-loud-magpie',
    });
    expect(await screen.findByText('Rejected: Leaks memory.')).toBeVisible();
  });
});

describe('FreightStrip', () => {
  it('shows the stages that run and verified each freight', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    const option = within(await list()).getByRole('option', {
      name: /6.5.0/,
    });
    expect(option).toHaveAccessibleName(
      /6\.5\.0.*by origin app.*brave-otter.*Running in prod.*Verified in prod, staging, dev/,
    );
  });

  it('shows a stage in one chip only', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    const option = within(await list()).getByRole('option', { name: /6.5.0/ });
    expect(
      within(option)
        .getAllByText(/^(In|Reached) /)
        .map(chip => chip.textContent),
    ).toEqual(['In prod']);
  });

  it('searches by commit subject', async () => {
    renderOnEntity(<PromotionsTab />, apiWithDecisions());
    await userEvent.type(
      await screen.findByRole('searchbox', { name: 'Search versions' }),
      'health checks',
    );
    expect(screen.getAllByRole('option')).toHaveLength(1);
    expect(screen.getByText('1 of 4')).toBeVisible();
    await userEvent.type(
      screen.getByRole('searchbox', { name: 'Search versions' }),
      ' nothing',
    );
    expect(await screen.findByText('No matching versions')).toBeVisible();
  });

  it('searches freight that is not loaded', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const listFreight = jest.spyOn(api, 'listFreight').mockResolvedValue({
      items: [makeFreight('aged-badger', '1.0.0', { age: 60 * 24 * 90 })],
    });
    renderOnEntity(<PromotionsTab />, api);
    await userEvent.type(
      await screen.findByRole('searchbox', { name: 'Search versions' }),
      '1.0.0',
    );
    expect(
      await screen.findByRole('option', { name: /1\.0\.0/ }),
    ).toBeVisible();
    expect(listFreight).toHaveBeenCalledWith('pipeline-podinfo', {
      search: '1.0.0',
      limit: 100,
    });
  });

  it('lists the exact version first, even if it is beyond the first page', async () => {
    const api = new FakePromotionsApi(straightBoard());
    jest.spyOn(api, 'listFreight').mockResolvedValue({
      items: [makeFreight('young-badger', '1.1.100', { age: 1 })],
      nextCursor: 'more',
    });
    jest
      .spyOn(api, 'getFreight')
      .mockResolvedValue(makeFreight('aged-badger', '1.1.1', { age: 900 }));
    renderOnEntity(<PromotionsTab />, api);
    await fill(
      await screen.findByRole('searchbox', { name: 'Search versions' }),
      '1.1.1',
    );
    await screen.findByRole('option', { name: /^1\.1\.1(?!00)/ });
    const strip = screen.getByRole('listbox', { name: /^Versions/ });
    expect(within(strip).getAllByRole('option')[1]).toHaveAccessibleName(
      /^1\.1\.100/,
    );
  });

  it('loads an old version that is selected in the URL', async () => {
    const api = new FakePromotionsApi(straightBoard());
    const aged = makeFreight('aged-badger', '1.0.0', { age: 60 * 24 * 90 });
    const load = async () => aged;
    renderOnEntity(
      <PromotionsTab />,
      Object.assign(api, { getFreight: load }),
      {
        search: '?freight=id-of-aged-badger',
      },
    );
    expect(
      await screen.findByText('The stages show the status of 1.0.0.'),
    ).toBeVisible();
  });

  it('virtualizes 5,000 freight', async () => {
    renderOnEntity(<PromotionsTab />, new FakePromotionsApi(longBoard(5000)));
    const options = within(await list()).getAllByRole('option');
    expect(options.length).toBeLessThan(20);
    expect(options[0]).toHaveAttribute('aria-setsize', '5004');
    expect(options[2]).toHaveAttribute('aria-posinset', '3');
  });

  it('loads older freight on demand', async () => {
    const api = new FakePromotionsApi(
      straightBoard({ nextFreightCursor: 'page-2', freightTotal: 5 }),
    );
    const listFreight = jest.spyOn(api, 'listFreight').mockResolvedValue({
      items: [makeFreight('aged-badger', '1.0.0', { age: 60 * 24 * 90 })],
    });
    renderOnEntity(<PromotionsTab />, api);
    await userEvent.click(
      await screen.findByRole('button', { name: 'Load older versions' }),
    );
    expect(listFreight).toHaveBeenCalledWith('pipeline-podinfo', {
      cursor: 'page-2',
      limit: 100,
    });
    expect(
      await screen.findByRole('option', { name: /1\.0\.0/ }),
    ).toBeVisible();
    expect(
      screen.queryByRole('button', { name: 'Load older versions' }),
    ).not.toBeInTheDocument();
  });

  it('shows an empty state', async () => {
    renderOnEntity(
      <PromotionsTab />,
      new FakePromotionsApi(straightBoard({ freight: [], freightTotal: 0 })),
    );
    expect(await screen.findByText('No versions yet')).toBeVisible();
  });
});
