import { screen } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDetails, permissions } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openRequest } from '../../__testUtils__/openPanel';

const request = (plan: string) =>
  makeDetails({
    id: 'one',
    phase: 'Pending',
    request: { state: 'outdated', outdatedBy: 'plan', since: ago(1) },
    planChange: {
      plan,
      changes: [{ path: 'vars.replicas', before: '3', after: `"${plan}"` }],
    },
  });

async function open(mayPromote: boolean) {
  const api = new FakePromotionsApi(
    guardedBoard({
      queue: [request('shown')],
      permissions: mayPromote ? permissions('promote') : permissions(),
    }),
  );
  api.promotions.set('one', request('shown'));
  await openRequest(api);
  return api;
}

describe('a request whose plan has changed', () => {
  it('confirms the plan that was shown, and the latest after a conflict', async () => {
    const api = await open(true);
    const create = jest
      .spyOn(api, 'createPromotion')
      .mockRejectedValue(new ConflictError('The plan has changed.'));
    const button = await screen.findByRole('button', { name: 'Confirm plan' });
    api.promotions.set('one', request('edited'));
    await screen.findByText('"edited"', {}, { timeout: 60_000 });

    await userEvent.click(button);
    await screen.findByText('Could not confirm the plan');
    await userEvent.click(button);
    expect(create.mock.calls.map(([, { plan }]) => plan)).toEqual([
      'shown',
      'edited',
    ]);
  });

  it('shows only the changes to a user who may not promote', async () => {
    await open(false);
    expect(
      await screen.findByRole('list', { name: 'Changes since the request' }),
    ).toHaveTextContent('vars.replicas');
    expect(screen.queryByRole('button', { name: 'Confirm plan' })).toBeNull();
  });
});
