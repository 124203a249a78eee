import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDecision } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

const REASON = 'Tag 6.6.0 was deleted.';

/** prod runs 6.5.1, and 6.6.0 is newer. */
function render(id: string, more: Partial<Board> = {}, search?: string) {
  const board = guardedBoard({
    suggestion: makeDecision('prod', 'quiet-heron'),
  });
  const withdrawn = { at: ago(5), reason: REASON };
  const api = new FakePromotionsApi({
    ...board,
    ...more,
    freight: board.freight.map(item =>
      item.id === id ? { ...item, withdrawn } : item,
    ),
  });
  api.decisions = [
    makeDecision('prod', 'calm-fox', undefined, {
      warnings: [{ kind: 'withdrawn', message: REASON }],
    }),
  ];
  renderOnEntity(<PromotionsTab />, api, { search });
}

const prod = async () =>
  within(await screen.findByRole('article', { name: 'prod' }));

describe('a withdrawn version', () => {
  it('is marked in the strip and in the promote dialog', async () => {
    render('id-of-calm-fox', {}, '?freight=id-of-calm-fox');
    const tile = await screen.findByRole('option', { name: /^6.6.0/ });
    expect(tile.querySelector('[data-kind=problem]')).toHaveTextContent(
      'Removed at source',
    );
    expect(screen.getByText(/^Removed at source.*was deleted/)).toBeVisible();
    await userEvent.click(
      await screen.findByLabelText('Promote 6.6.0 to prod'),
    );
    const dialog = within(await screen.findByRole('dialog'));
    expect(
      await dialog.findByText('Do not ship: 6.6.0 was removed at its source'),
    ).toBeVisible();
    expect(dialog.getByText(REASON)).toBeVisible();
    expect(dialog.getByText('Promote anyway')).toBeVisible();
  });

  it('is named on the card of a stage that skips it', async () => {
    render('id-of-calm-fox');
    expect(
      (await prod()).getByText('Skips 6.6.0 (Removed at source)'),
    ).toBeVisible();
  });

  it('is marked on the card of a stage that runs it', async () => {
    render('id-of-quiet-heron');
    const card = await prod();
    expect(card.getByTitle(REASON)).toHaveTextContent('Removed at source');
    expect(screen.queryByText(/Do not ship/)).toBeNull();
  });

  it('has only a short mark on the card of an upstream stage', async () => {
    render('id-of-calm-fox');
    const staging = await screen.findByRole('article', { name: 'staging' });
    expect(staging).toHaveTextContent('Removed at source');
    expect(staging).not.toHaveTextContent('Do not ship');
  });
});

it('explains what the subscriptions leave out or wait for', async () => {
  render('', {
    originNotes: [
      { origin: 'app', message: 'Waiting.', failed: false, waiting: true },
    ],
    excludedVersions: [
      {
        origin: 'app',
        reason: 'Not a version.',
        versions: ['a', 'b'],
        count: 5,
      },
    ],
  });
  expect(
    await screen.findByText('Waiting for matching artifacts in app'),
  ).toBeVisible();
  await userEvent.click(screen.getByText('Left out by subscriptions (5)'));
  expect(
    (await screen.findByText('a, b and 3 more')).closest('li'),
  ).toHaveTextContent('Not a version.');
});
