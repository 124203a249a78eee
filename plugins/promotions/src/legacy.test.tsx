import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from './__testUtils__/boards';
import { catalogRows } from './__testUtils__/catalogRows';
import { FakeMatrix, makeRow } from './__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from './__testUtils__/FakePromotionsApi';
import { renderLegacyApp } from './__testUtils__/legacyApp';

const PODINFO = '/catalog/default/component/podinfo';

const link = (name: string) => screen.findByRole('link', { name });

// These tests compile Backstage's catalog pages on first use.
jest.setTimeout(120_000);

describe('legacy frontend system', () => {
  it('shows the tab for an entity with a pipeline', async () => {
    renderLegacyApp(
      `${PODINFO}/promotions`,
      new FakePromotionsApi(straightBoard()),
    );
    expect(
      await screen.findByRole('article', { name: 'staging' }),
    ).toBeVisible();
  });

  it('hides the tab for an entity without a pipeline', async () => {
    renderLegacyApp(
      '/catalog/default/component/handbook',
      new FakePromotionsApi(),
    );
    await screen.findByRole('tab', { name: 'Overview' });
    expect(
      screen.queryByRole('tab', { name: 'Promotions' }),
    ).not.toBeInTheDocument();
  });

  it('explains how to add a pipeline if the app always shows the tab', async () => {
    renderLegacyApp(
      '/catalog/default/component/handbook/promotions',
      new FakePromotionsApi(),
      new FakeMatrix(),
      'always',
    );
    expect(
      await screen.findByRole('heading', { name: 'Add a pipeline' }),
    ).toBeVisible();
  });

  it('shows a card that links to the tab', async () => {
    renderLegacyApp(PODINFO, new FakePromotionsApi(straightBoard()));
    expect(
      await screen.findByRole('list', { name: 'Stages of podinfo' }),
    ).toBeVisible();
    await userEvent.click(await link('View promotions'));
    expect(
      await screen.findByRole('article', { name: 'staging' }),
    ).toBeVisible();
  });

  it('renders the pages with navigation links', async () => {
    renderLegacyApp(
      '/promotions',
      new FakePromotionsApi(),
      new FakeMatrix([makeRow('broken', { broken: true, cells: [] })]),
    );
    const row = within(await screen.findByRole('row', { name: /broken/ }));
    expect(row.getByRole('link', { name: 'broken' })).toHaveAttribute(
      'href',
      '/catalog/default/component/broken/promotions?pipeline=pipeline-broken',
    );
    for (const [name, path] of [
      ['Pipelines', '/promotions'],
      ['Needs my approval', '/promotions/approvals'],
      ['Policies', '/promotions/policies'],
      ['Environments', '/promotions/environments'],
      ['Freezes', '/promotions/freezes'],
    ]) {
      expect(await link(name)).toHaveAttribute('href', path);
    }
    await userEvent.click(await link('Freezes'));
    expect(
      await screen.findByRole('heading', { name: /^Freezes/ }),
    ).toBeVisible();
  });

  it('links to the pages from the sidebar', async () => {
    renderLegacyApp(PODINFO, new FakePromotionsApi(straightBoard()));
    expect(await link('Promotions')).toHaveAttribute('href', '/promotions');
  });

  it('shows the not-found page for an unknown path', async () => {
    renderLegacyApp('/promotions/nothing', new FakePromotionsApi());
    expect(await screen.findByText(/PAGE NOT FOUND/)).toBeVisible();
  });

  it('filters the catalog by entities with a pipeline', async () => {
    renderLegacyApp('/catalog', new FakePromotionsApi());
    await waitFor(() => expect(catalogRows()).toEqual(['handbook', 'podinfo']));
    await userEvent.click(
      screen.getByRole('checkbox', { name: 'Has a pipeline' }),
    );
    await waitFor(() => expect(catalogRows()).toEqual(['podinfo']));
    await userEvent.click(
      screen.getByRole('checkbox', { name: 'Has a pipeline' }),
    );
    await waitFor(() => expect(catalogRows()).toEqual(['handbook', 'podinfo']));
  });

  it('reads the catalog filter from the URL', async () => {
    renderLegacyApp(
      '/catalog?filters[hasPipeline]=true',
      new FakePromotionsApi(),
    );
    await waitFor(() => expect(catalogRows()).toEqual(['podinfo']));
    expect(
      screen.getByRole('checkbox', { name: 'Has a pipeline' }),
    ).toBeChecked();
  });
});
