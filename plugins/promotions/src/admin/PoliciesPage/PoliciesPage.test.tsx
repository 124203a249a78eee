import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { NotAllowedError } from '@backstage/errors';
import { AuthorizeResult } from '@backstage/plugin-permission-common';
import { makeApprovalGate, makePolicy } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

function open(...policies: ReturnType<typeof makePolicy>[]) {
  const api = new FakePromotionsApi();
  api.policies = policies;
  renderPage('/promotions/policies', api);
  return api;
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
        rollbackOn: ['health', 'deployment'],
        rollbackGracePeriod: 300_000,
        gates: [makeApprovalGate().gate],
        source: 'database',
      }),
      makePolicy('silent'),
    );
    expect(
      (await screen.findAllByRole('rowheader')).map(it => it.textContent),
    ).toEqual(['to-dev', 'four-eyes', 'silent']);
    const policy = (name: string) =>
      within(screen.getByRole('row', { name: new RegExp(`^${name}`) }));
    expect(
      policy('to-dev').getByText('Automatic promotion is on'),
    ).toBeVisible();
    expect(policy('to-dev').getByText('dev')).toBeVisible();
    expect(policy('to-dev').getByText('Read-only')).toBeVisible();

    expect(policy('to-dev').queryByText(/Edit|Delete/)).toBeNull();

    const eyes = policy('four-eyes');
    expect(eyes.getByText('Automatic promotion is off')).toBeVisible();
    expect(eyes.getByText('Automatic rollback is on')).toBeVisible();
    expect(
      eyes.getByText('Rolls back on: failed deployment, failed health check'),
    ).toBeVisible();
    expect(eyes.getByText('Rollback grace period: 5 min')).toBeVisible();
    expect(eyes.getByText(/^release:/)).toHaveTextContent(
      /^release: 2 approvals from .*release/,
    );
    expect(eyes.getByText('risk is high')).toBeVisible();
    await userEvent.click(eyes.getByRole('button', { name: 'Details' }));
    expect(screen.getByText(/^Two of the release group/)).toBeVisible();
    expect(policy('silent').getByText('No effect')).toBeVisible();
  });

  it('deletes a policy after confirmation', async () => {
    const api = open(makePolicy('ours', { source: 'database' }));
    await userEvent.click(
      await screen.findByRole('button', { name: 'Delete ours' }),
    );
    expect(api.policies).toHaveLength(1);
    await userEvent.click(screen.getByRole('button', { name: 'Delete' }));
    expect(await screen.findByText('No policies')).toBeVisible();
  });

  it('has no buttons without the permission', async () => {
    const api = new FakePromotionsApi();
    api.policies = [makePolicy('ours', { source: 'database' })];
    renderPage('/promotions/policies', api, {
      authorize: AuthorizeResult.DENY,
    });
    await screen.findByRole('rowheader', { name: 'ours' });
    expect(
      screen.queryByRole('button', { name: /New policy|Edit|Delete/ }),
    ).toBeNull();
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
    expect(await screen.findByText('Access denied')).toBeVisible();
  });
});
