import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, makeDecision } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

/** 6.6.0 failed in production, where 6.5.0 was good. */
const failed = () =>
  new FakePromotionsApi(
    guardedBoard({
      current: [
        {
          stage: 'prod',
          origin: 'app',
          freight: 'id-of-calm-fox',
          since: ago(5),
        },
      ],
      failures: [
        {
          freight: 'id-of-calm-fox',
          at: ago(3),
          what: 'verification',
          message: 'The smoke test failed.',
        },
      ],
      suggestion: makeDecision('prod', 'calm-fox'),
      rollback: makeDecision('prod', 'brave-otter'),
    }),
  );

const prod = async () =>
  within(await screen.findByRole('article', { name: 'prod' }));
const rollBack = { name: 'Roll back to 6.5.0 in prod' };

describe('stage with a bad version', () => {
  it('rolls back to the last good version in one click', async () => {
    const api = failed();
    const create = jest.spyOn(api, 'createPromotion');
    const { actions } = renderOnEntity(<PromotionsTab />, api);
    await userEvent.click((await prod()).getByRole('button', rollBack));
    expect(create).toHaveBeenCalledTimes(1);
    expect(actions()).toMatchObject([{ action: 'roll-back', subject: 'prod' }]);
    expect(create).toHaveBeenCalledWith(
      'pipeline-guarded',
      {
        stage: 'prod',
        rollback: true,
        seen: ['id-of-calm-fox'],
        freight: 'id-of-brave-otter',
        reason: '6.6.0 failed in prod.',
      },
      { idempotencyKey: expect.any(String) },
    );
    expect(await screen.findByText('Promoting 6.5.0 to prod.')).toBeVisible();
  });

  it('emphasizes the rollback and does not suggest the failed version', async () => {
    renderOnEntity(<PromotionsTab />, failed());
    const card = await prod();
    expect(card.getByRole('button', rollBack)).toHaveAttribute(
      'data-variant',
      'primary',
    );
    expect(
      card.queryByRole('button', { name: /^Promote/ }),
    ).not.toBeInTheDocument();
  });

  it('shows the error when the rollback fails', async () => {
    const api = failed();
    jest
      .spyOn(api, 'createPromotion')
      .mockRejectedValue(new ConflictError('prod is frozen.'));
    renderOnEntity(<PromotionsTab />, api);
    await userEvent.click((await prod()).getByRole('button', rollBack));
    expect(await screen.findByRole('alert')).toHaveTextContent(
      'prod is frozen.',
    );
  });
});
