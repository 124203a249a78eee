import { screen, within } from '@testing-library/react';
import { NotAllowedError } from '@backstage/errors';
import { makeApprovalGate, makePolicy } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

function open(...policies: ReturnType<typeof makePolicy>[]) {
  const api = new FakePromotionsApi();
  api.policies = policies;
  renderPage('/promotions/policies', api);
}

describe('PoliciesPage', () => {
  it('lists the policies and their settings in evaluation order', async () => {
    open(
      makePolicy('to-dev', { stages: ['dev'], autoPromotion: true }),
      makePolicy('four-eyes', {
        description: 'Two of the release group see all of it.',
        labels: { risk: 'high' },
        autoPromotion: false,
        autoRollback: true,
        rollbackGracePeriod: 300_000,
        gates: [makeApprovalGate().gate],
        source: 'database',
      }),
      makePolicy('silent'),
    );
    await screen.findByRole('article', { name: 'to-dev' });
    expect(
      screen
        .getAllByRole('article')
        .map(article => article.getAttribute('aria-label')),
    ).toEqual(['to-dev', 'four-eyes', 'silent']);
    const policy = (name: string) =>
      within(screen.getByRole('article', { name }));
    expect(policy('to-dev').getByText('Promotes automatically')).toBeVisible();
    expect(policy('to-dev').getByText('dev')).toBeVisible();
    expect(policy('to-dev').getByText('the configuration')).toBeVisible();

    const eyes = policy('four-eyes');
    expect(eyes.getByText('Does not promote automatically')).toBeVisible();
    expect(eyes.getByText('Rolls back automatically')).toBeVisible();
    expect(
      eyes.getByText('Grace period before a rollback: 5 min'),
    ).toBeVisible();
    expect(eyes.getByText(/^release:/)).toHaveTextContent(
      /^release: 2 approvals from .*release/,
    );
    expect(eyes.getByText('risk=high')).toBeVisible();
    expect(policy('silent').getByText('Has no effect yet')).toBeVisible();
  });

  it('shows warnings', async () => {
    const warning = 'Matches no stage that you can see.';
    open(makePolicy('typo', { warnings: [warning] }));
    expect(await screen.findByText(warning)).toBeVisible();
  });

  it('shows an empty state', async () => {
    open();
    expect(
      await screen.findByRole('heading', { name: 'No policies' }),
    ).toBeVisible();
  });

  it('shows an error when access is denied', async () => {
    const api = new FakePromotionsApi();
    jest.spyOn(api, 'listPolicies').mockRejectedValue(new NotAllowedError(''));
    renderPage('/promotions/policies', api);
    expect(await screen.findByText('You may not see this')).toBeVisible();
  });
});
