import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { straightBoard } from '../../__testUtils__/boards';
import { makeBoard, makePromotion, makeStage } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

it('offers the evidence and a retry on a compact card, without a request until it is pressed', async () => {
  const failed = makePromotion('ring-0', 'calm-fox', { phase: 'Failed' });
  const stages = Array.from({ length: 13 }, (_, n) =>
    makeStage(`ring-${n}`, 'quiet-heron', {
      upstreams: n > 0 ? [`ring-${n - 1}`] : [],
      lastPromotion: n === 0 ? failed : undefined,
    }),
  );
  const previewRetry = jest.fn().mockResolvedValue({
    permitted: true,
    decision: failed.decision,
    effect: { kind: 'start' },
    start: { continuesAt: { id: 'step-4', uses: 'git-push' } },
  });
  const retryPromotion = jest.fn().mockResolvedValue({ promotion: failed });
  const api = new FakePromotionsApi(makeBoard(stages, straightBoard().freight));
  renderOnEntity(
    <Stages />,
    Object.assign(api, { previewRetry, retryPromotion }),
  );
  const card = within(await screen.findByTestId('stage-ring-0'));
  expect(card.getByText('Investigate')).toBeVisible();
  expect(previewRetry).not.toHaveBeenCalled();

  await userEvent.click(card.getByRole('button', { name: 'Retry in ring-0' }));
  const dialog = within(await screen.findByRole('dialog'));
  expect(dialog.getByText('Continues at git-push')).toBeVisible();
  expect(retryPromotion).not.toHaveBeenCalled();
  await userEvent.click(dialog.getByRole('button', { name: 'Retry' }));
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull());
  expect(retryPromotion.mock.calls).toEqual([
    [failed.id, { expect: 'start', request: true }],
  ]);
});
