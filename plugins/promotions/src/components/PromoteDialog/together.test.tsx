import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { Decision } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeDecision,
  makeFreight,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../PromotionsTab';

const image = makeDecision('prod', 'calm-fox');

async function openDialog(suggestion: Decision, name: string) {
  const board = guardedBoard({ suggestion });
  const [, prod] = board.stages;
  prod.requests = [...prod.requests, { ...prod.requests[0], origin: 'chart' }];
  board.freight = [
    ...board.freight,
    makeFreight('new-chart', '2.0.0', { origin: 'chart' }),
  ];
  const api = new FakePromotionsApi(board);
  const create = jest.spyOn(api, 'createPromotion');
  renderOnEntity(<PromotionsTab />, api);
  await userEvent.click(await screen.findByRole('button', { name }));
  return { create, dialog: within(await screen.findByRole('dialog')) };
}

describe('promoting versions of several origins', () => {
  it('sends the set that the stage suggests', async () => {
    const { create, dialog } = await openDialog(
      { ...image, with: [makeDecision('prod', 'new-chart')] },
      'Promote 6.6.0, 2.0.0 to prod',
    );
    expect(
      dialog.getByRole('region', { name: 'Changes of chart' }),
    ).toHaveTextContent('2.0.0');
    const button = dialog.getByRole('button', { name: 'Promote' });
    await waitFor(() => expect(button).toBeEnabled());
    await userEvent.click(button);
    expect(create.mock.lastCall?.[1]).toEqual({
      stage: 'prod',
      seen: ['id-of-quiet-heron'],
      freight: 'id-of-calm-fox',
      with: ['id-of-new-chart'],
    });
  });

  it('asks again when a version is added, and says which may not go', async () => {
    const { create, dialog } = await openDialog(image, 'Promote 6.6.0 to prod');
    const refused = makeDecision('prod', 'new-chart', [
      makeRequirement('rejected', { status: 'Unmet', message: 'It leaks.' }),
    ]);
    await userEvent.click(
      dialog.getByRole('button', { name: /Together with chart/ }),
    );
    create.mockResolvedValue({
      outcome: 'dryRun',
      steps: [],
      decision: { ...refused, with: [image] },
    });
    await userEvent.click(await screen.findByRole('option', { name: '2.0.0' }));
    expect(
      await dialog.findByRole('group', { name: 'chart 2.0.0' }),
    ).toHaveTextContent('It leaks.');
    expect(create.mock.lastCall?.[1].with).toEqual(['id-of-new-chart']);
    expect(dialog.queryByRole('button', { name: 'Promote' })).toBeNull();
  });
});
