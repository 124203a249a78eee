import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import { makeInboxItem } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const nav = async () =>
  within(await screen.findByRole('navigation', { name: 'Promotions' }));

describe('fleet navigation', () => {
  it('counts pending approvals and links to them', async () => {
    const api = new FakePromotionsApi(straightBoard());
    api.inbox = [makeInboxItem(), makeInboxItem({ stage: 'other' })];
    renderPage('/promotions', api);
    const links = await nav();
    expect(links.getByRole('link', { name: 'Pipelines' })).toHaveAttribute(
      'aria-current',
      'page',
    );
    await userEvent.click(
      await links.findByRole('link', { name: 'Needs my approval (2)' }),
    );
    expect(
      await screen.findByRole('link', {
        name: /^Review podinfo 6.6.0 for prod/,
      }),
    ).toBeVisible();
    expect(
      (await nav()).getByRole('link', { name: 'Needs my approval (2)' }),
    ).toHaveAttribute('aria-current', 'page');
  });

  it('links to freezes and policies for permitted users', async () => {
    renderPage('/promotions', new FakePromotionsApi(straightBoard()));
    const links = await nav();
    expect(await links.findByRole('link', { name: 'Freezes' })).toHaveAttribute(
      'href',
      '/promotions/freezes',
    );
    expect(
      await links.findByRole('link', { name: 'Policies' }),
    ).toHaveAttribute('href', '/promotions/policies');
  });
});
