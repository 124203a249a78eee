import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import { ago, JANE, makeDecision } from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel, openRequest } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { PromotionsTab } from '../../pipeline/PromotionsTab';

const SUSPECT = 'id-of-calm-fox';
const WARNING = 'Rolled back in staging by jane: It leaks memory.';
const SKIPPED = 'Skips 6.6.0 (Rolled back in staging)';
const EMPTY = { current: [], run: undefined, suggestion: undefined };

/** prod runs 6.5.1, and staging was rolled back from 6.6.0. */
function apiWith(prod: Partial<BoardStage> = {}) {
  const board = guardedBoard({
    suggestion: makeDecision('prod', 'quiet-heron'),
    ...prod,
  });
  const [newest, ...older] = board.freight;
  const rolledBackFrom = {
    staging: {
      at: ago(5),
      by: JANE,
      promotionId: 'p',
      reason: 'It leaks memory.',
    },
  };
  const api = new FakePromotionsApi({
    ...board,
    freight: [
      { ...newest, status: { ...newest.status, rolledBackFrom } },
      ...older,
    ],
  });
  api.decisions = [
    makeDecision('prod', 'calm-fox', undefined, {
      warnings: [{ kind: 'rolledBack', stage: 'staging', message: WARNING }],
    }),
  ];
  return api;
}

/** Selects the version, opens the dialog of prod and returns the spy on its requests. */
async function openDialog(freight: string, button: string) {
  const api = apiWith();
  const create = jest.spyOn(api, 'createPromotion');
  renderOnEntity(<PromotionsTab />, api, { search: `?freight=${freight}` });
  await userEvent.click(await screen.findByLabelText(button));
  await screen.findByText('Steps');
  return create;
}

describe('withdrawn version', () => {
  it('is promoted with force after its warning', async () => {
    const api = apiWith();
    api.decisions[0].warnings = [
      { kind: 'withdrawn', missing: true, message: 'It is gone.' },
    ];
    const create = jest.spyOn(api, 'createPromotion');
    renderOnEntity(<PromotionsTab />, api, { search: `?freight=${SUSPECT}` });
    await userEvent.click(
      await screen.findByLabelText('Promote 6.6.0 to prod'),
    );
    const dialog = within(await screen.findByRole('dialog'));
    expect(await dialog.findByText('It is gone.')).toBeVisible();
    await userEvent.click(dialog.getByRole('button', { name: /anyway/ }));
    expect(create.mock.lastCall?.[1]).toMatchObject({ force: true });
  });
});

describe('rolled-back version', () => {
  it('is marked in the strip and explained when selected', async () => {
    renderOnEntity(<PromotionsTab />, apiWith(), {
      search: `?freight=${SUSPECT}`,
    });
    const tile = await screen.findByRole('option', { name: /^6.6.0/ });
    expect(within(tile).getByText('Rolled back in staging')).toBeVisible();
    expect(
      screen.getByText(/^Rolled back in staging by.*: It leaks memory.$/),
    ).toBeVisible();
  });

  it.each([
    ['runs an older one', {}],
    ['is empty', EMPTY],
  ])('is named on the card of a stage that %s', async (_, prod) => {
    renderOnEntity(<PromotionsTab />, apiWith(prod));
    const card = within(await screen.findByRole('article', { name: 'prod' }));
    expect(card.getByText(SKIPPED)).toBeVisible();
    expect(card.queryByText(/no version|^Promote/)).toBeNull();
  });

  it('warns of a later version that contains its image', async () => {
    const message = `It contains web 6.6.0. ${WARNING}`;
    const suggestion = makeDecision('prod', 'calm-fox', undefined, {
      warnings: [
        {
          kind: 'rolledBack',
          stage: 'staging',
          artifacts: ['web 6.6.0'],
          message,
        },
      ],
    });
    const api = new FakePromotionsApi(guardedBoard({ suggestion }));
    renderOnEntity(<PromotionsTab />, api);
    const card = within(await screen.findByRole('article', { name: 'prod' }));
    expect(
      card.getByText('6.6.0 contains a rolled-back artifact'),
    ).toBeVisible();
    expect(
      card.getByText(
        `${message} Promote it manually only if it fixes the problem.`,
      ),
    ).toBeVisible();
  });

  it('is named in the panel of an empty stage', async () => {
    const panel = await openPanel(apiWith(EMPTY), 'prod');
    expect(panel.getByText(SKIPPED)).toBeVisible();
    expect(panel.queryByText('No version to promote.')).toBeNull();
  });

  it('shows a warning to approvers', async () => {
    const view = await openRequest(apiWith(), `?stage=prod&request=${SUSPECT}`);
    expect(view.getByText(WARNING)).toBeVisible();
  });

  it('can be promoted after a warning', async () => {
    const create = await openDialog(SUSPECT, 'Promote 6.6.0 to prod');
    expect(within(screen.getByRole('dialog')).getByText(WARNING)).toBeVisible();
    await userEvent.click(screen.getByText('Promote anyway'));
    expect(create.mock.lastCall?.[1]).toMatchObject({
      freight: SUSPECT,
      rollback: false,
    });
  });
});

it('sends an older version as a rollback', async () => {
  const create = await openDialog(
    'id-of-brave-otter',
    'Roll back to 6.5.0 in prod',
  );
  await userEvent.click(screen.getByText('Roll back'));
  expect(create.mock.lastCall?.[1]).toMatchObject({ rollback: true });
  await screen.findByText('Rolling back prod to 6.5.0.');
});
