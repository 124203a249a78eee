import { screen, within } from '@testing-library/react';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { straightBoard } from '../../__testUtils__/boards';
import { FakeMatrix, makeRow } from '../../__testUtils__/fake/FakeMatrix';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

describe('fleet navigation', () => {
  it('hides the freezes and policies links without permission', async () => {
    renderPage(
      '/promotions',
      new FakePromotionsApi(straightBoard()),
      {
        authorize: AuthorizeResult.DENY,
      },
      new FakeMatrix([makeRow('podinfo')]),
    );
    await screen.findByRole('row', { name: /podinfo/ });
    expect(
      within(screen.getByRole('navigation', { name: 'Promotions' }))
        .getAllByRole('link')
        .map(link => link.textContent),
    ).toEqual([
      'Pipelines',
      'Trains',
      'Find a version',
      'Calendar',
      'Needs my approval',
      'Metrics',
    ]);
  });
});
