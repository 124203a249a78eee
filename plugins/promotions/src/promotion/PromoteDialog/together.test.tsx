import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  Decision,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  makeDecision,
  makeFreight,
  makeRequirement,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const image = makeDecision('prod', 'calm-fox');

function apiWith(stage: Partial<BoardStage>) {
  const board = guardedBoard(stage);
  const [, prod] = board.stages;
  prod.requests = [...prod.requests, { ...prod.requests[0], origin: 'chart' }];
  board.freight = [
    ...board.freight,
    makeFreight('new-chart', '2.0.0', { origin: 'chart' }),
  ];
  return new FakePromotionsApi(board);
}

async function openDialog(suggestion: Decision, name: string) {
  const api = apiWith({ suggestion });
  const create = jest.spyOn(api, 'createPromotion');
  renderOnEntity(<Stages />, api);
  await userEvent.click(await screen.findByRole('button', { name }));
  return { create, dialog: within(await screen.findByRole('dialog')) };
}

describe('promoting freight of multiple origins', () => {
  it('sends the suggested set', async () => {
    const { create, dialog } = await openDialog(
      { ...image, with: [makeDecision('prod', 'new-chart')] },
      'Promote 6.6.0, 2.0.0 to prod',
    );
    expect(
      dialog.getByRole('region', { name: 'Changes in chart' }),
    ).toHaveTextContent('2.0.0');
    const button = await dialog.findByRole('button', { name: 'Promote' });
    await waitFor(() => expect(button).toBeEnabled());
    await userEvent.click(button);
    expect(create.mock.lastCall?.[1]).toEqual({
      stage: 'prod',
      expect: 'start',
      request: true,
      seen: ['id-of-quiet-heron'],
      rollback: false,
      freight: 'id-of-calm-fox',
      with: ['id-of-new-chart'],
    });
  });

  it('overrides the blockers of all members without the promote permission', async () => {
    const refusedBy = (id: string) => [
      makeRequirement('expression', { id, status: 'Unmet' }),
    ];
    const api = apiWith({
      permissions: permissions('override'),
      suggestion: {
        ...makeDecision('prod', 'calm-fox', refusedBy('scanned')),
        plan: 'app,chart',
        with: [
          {
            ...makeDecision('prod', 'new-chart', refusedBy('signed')),
            plan: 'chart,app',
          },
        ],
      },
    });
    const override = jest.spyOn(api, 'overrideGates');
    const panel = await openPanel(api, 'prod', { view: 'Requirements' });
    await userEvent.click(panel.getByRole('button', { name: /^Override/ }));
    await userEvent.type(
      await screen.findByRole('textbox', { name: /^Reason/ }),
      'Fire',
    );
    expect(
      screen.getByRole('region', { name: 'Changes in chart' }),
    ).toHaveTextContent('2.0.0');
    await userEvent.click(screen.getByRole('button', { name: 'Override' }));
    expect(override.mock.lastCall?.[1]).toMatchObject({
      freight: 'id-of-calm-fox',
      with: ['id-of-new-chart'],
      gates: ['scanned', 'signed'],
      plan: 'app,chart',
    });
  });

  it('repeats the dry run when a member is added and shows which is blocked', async () => {
    const { create, dialog } = await openDialog(image, 'Promote 6.6.0 to prod');
    const refused = makeDecision('prod', 'new-chart', [
      makeRequirement('rejected', { status: 'Unmet', message: 'It leaks.' }),
    ]);
    await userEvent.click(
      dialog.getByRole('button', { name: /Also promote chart/ }),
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
