import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { FreightWithStatus } from '@promotions/backstage-plugin-promotions-common';
import {
  ago,
  BOB,
  makeBoard,
  makeFreight,
  makeStage,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

/** dev runs a mistyped 31.2.0, and 3.1.3 arrived after it. */
async function openDev(typo: Partial<FreightWithStatus> = {}) {
  const dev = makeStage('dev', 'typo', {
    permissions: { ...permissions('promote'), retract: true },
  });
  const board = makeBoard(
    [dev, makeStage('prod', undefined, { upstreams: ['dev'] })],
    [
      {
        ...makeFreight('typo', '31.2.0'),
        createdBy: BOB,
        createdAt: ago(9),
        madeAt: ago(9),
        ...typo,
      },
      { ...makeFreight('fix', '3.1.3'), createdAt: ago(1), madeAt: ago(10) },
    ],
  );
  const retractFreight = jest.fn(async () => {});
  const api = Object.assign(new FakePromotionsApi(board), { retractFreight });
  renderOnEntity(<PromotionsTab />, api);
  const card = within(await screen.findByRole('article', { name: 'dev' }));
  return { card, retractFreight };
}

describe('a mistyped version', () => {
  it('is retracted from the card, after a confirmation', async () => {
    const { card, retractFreight } = await openDev();
    expect(
      card.getByText(/3.1.3 was built later, but has a lower/),
    ).toBeVisible();

    await userEvent.click(card.getByRole('button', { name: /^Retract 31/ }));
    expect(retractFreight).not.toHaveBeenCalled();
    await userEvent.click(card.getByRole('button', { name: 'Retract' }));

    expect(retractFreight).toHaveBeenCalledWith(expect.any(String), {
      freight: 'id-of-typo',
    });
  });

  it('is then marked as retracted, not as removed at its source', async () => {
    const { card } = await openDev({
      withdrawn: { at: ago(0), reason: 'Retracted by bob.', retractedBy: BOB },
    });

    expect(card.getByText('Retracted')).toBeVisible();
  });
});
