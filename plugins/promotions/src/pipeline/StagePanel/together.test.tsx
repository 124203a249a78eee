import { waitFor } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeApprovalRequirement,
  makeDecision,
  makeFreight,
  makePromotion,
  makeRequirement,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel, openRequest } from '../../__testUtils__/openPanel';

const [image, chart] = ['calm-fox', 'new-chart'].map(alias =>
  makeDecision('prod', alias, [
    makeRequirement('wait', { status: 'Waiting', message: `${alias} waits.` }),
    makeApprovalRequirement(),
  ]),
);
const next = { suggestion: { ...image, with: [chart] } };
const waiting = {
  suggestion: image,
  queue: [
    makePromotion('prod', 'calm-fox', {
      phase: 'Pending',
      freight: [image.freight, chart.freight],
    }),
  ],
};

function apiWith(stage: Partial<BoardStage>) {
  const board = guardedBoard(stage);
  board.freight = [
    ...board.freight,
    makeFreight('new-chart', '2.0.0', { origin: 'chart' }),
  ];
  const api = new FakePromotionsApi(board);
  api.getDecisions = async (_, { freight }) => ({
    at: image.at,
    items: [image, chart].filter(own => own.freight === freight),
  });
  return api;
}

describe('StagePanel for a set', () => {
  it.each([
    ['is suggested', next, undefined],
    ['is suggested, with one member selected', next, chart.freight],
    ['waits', waiting, undefined],
    ['waits, with one member selected', waiting, chart.freight],
  ])('explains each member of a set that %s', async (_, stage, freight) => {
    const panel = await openPanel(apiWith(stage), 'prod', { freight });
    expect(await panel.findByLabelText('chart 2.0.0')).toHaveTextContent(
      'new-chart waits.',
    );
    expect(panel.getByLabelText('app 6.6.0')).toHaveTextContent(
      'calm-fox waits.',
    );
  });

  it('overrides rules for the queued set', async () => {
    const api = apiWith({
      ...waiting,
      permissions: permissions('promote', 'override'),
    });
    const create = jest.spyOn(api, 'createPromotion');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      await panel.findByRole('button', {
        name: /^Override requirements for .*chart/,
      }),
    );
    await waitFor(() =>
      expect(create.mock.lastCall?.[1].with).toEqual([chart.freight]),
    );
  });

  it('approves the member whose button is pressed', async () => {
    const api = apiWith(next);
    const approve = jest.spyOn(api, 'approve').mockResolvedValue(chart);
    const view = await openRequest(api);
    await userEvent.click(
      await view.findByRole('button', { name: /^Approve.*chart/ }),
    );
    expect(approve.mock.lastCall?.[1].freight).toBe(chart.freight);
  });
});
