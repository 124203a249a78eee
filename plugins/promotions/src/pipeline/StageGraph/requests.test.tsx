import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  CreatePromotionResponse,
  PromotionRefusedError,
  RequestStatus,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeApprovalRequirement,
  makeCondition,
  makeDecision,
  makeOverride,
  makePromotion,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { findRequest, openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const rollbackIn = (request: Omit<RequestStatus, 'since'>) =>
  makePromotion('prod', 'brave-otter', {
    phase: 'Pending',
    rollback: { from: ['id-of-quiet-heron'] },
    request: { ...request, since: ago(1) },
  });

async function render(prod: Partial<BoardStage>) {
  const rollback = makeDecision('prod', 'brave-otter', [
    makeApprovalRequirement(),
  ]);
  const api = new FakePromotionsApi(
    guardedBoard({
      permissions: permissions('promote', 'abort', 'override'),
      rollback,
      ...prod,
    }),
  );
  api.decisions = [rollback];
  renderOnEntity(<Stages />, api);
  const card = within(await screen.findByRole('article', { name: 'prod' }));
  return { api, card };
}

const press = async (text: string) =>
  userEvent.click(await screen.findByText(text));

describe('a request on the card', () => {
  it.each([
    ['needsApproval', 'Needs approval', 'Details'],
    ['needsOverride', 'Needs override', 'Review'],
    ['rejected', 'Rejected', 'Review'],
    ['declined', 'Declined', 'Review'],
    ['unattainable', 'Cannot be met', 'Review'],
    ['outdated', 'Request outdated', 'Review'],
  ] as const)(
    'in the state %s says "%s", and opens with %s',
    async (state, label, button) => {
      const { card } = await render({ queue: [rollbackIn({ state })] });
      expect(card.getByText(label)).toBeVisible();
      expect(
        card.queryByText(/^(View request|Override|Decline|Withdraw)$/),
      ).toBeNull();
      await userEvent.click(
        card.getByRole('button', {
          name: new RegExp(`^${button} .*request for 6.5.0`),
        }),
      );
      expect((await findRequest()).getByText(label)).toBeVisible();
    },
  );

  it('shows a rejected request after the live one, not in its count', async () => {
    const live = makePromotion('prod', 'calm-fox', {
      id: 'live',
      phase: 'Pending',
      request: { state: 'needsApproval', since: ago(1) },
    });
    const queue = [live, rollbackIn({ state: 'rejected' })];
    const { card } = await render({ queue });
    const { textContent } = card.getByTestId('upcoming');
    expect(textContent).toMatch(/6.6.0Needs approval.*6.5.0Rejected/);
    expect(textContent).not.toMatch('more waiting');
  });

  describe('next to an earlier request', () => {
    const release = makePromotion('prod', 'calm-fox', {
      id: 'release',
      phase: 'Pending',
      request: { state: 'needsApproval', since: ago(9) },
    });
    const suggestion = makeDecision('prod', 'calm-fox', [
      makeApprovalRequirement(),
    ]);
    const both = {
      permissions: permissions('promote'),
      queue: [release, rollbackIn({ state: 'needsOverride' })],
      suggestion,
    };

    const notReady = {
      status: 'Unknown',
      diagnosis: { health: 'notReady' as const },
      lastTransitionAt: ago(1),
    };

    it.each([
      ['healthy', { status: 'True' }],
      ['not ready', notReady],
      ['unhealthy', { status: 'False' }],
    ])('is the rollback while the stage is %s', async (_, health) => {
      const conditions = [makeCondition('prod', 'Healthy', health)];
      const { card } = await render({ ...both, conditions });
      expect(card.getByTestId(/upcoming|incident/)).toHaveTextContent(
        /Rollback to6.5.0.*Needs override.*1 more waiting|Needs override: 6.5.0/,
      );
    });

    it('is the rollback in the requirements of the panel', async () => {
      const api = new FakePromotionsApi(guardedBoard(both));
      api.decisions = [makeDecision('prod', 'brave-otter'), suggestion];
      const panel = await openPanel(api, 'prod', { view: 'Requirements' });
      await waitFor(() =>
        expect(panel.getByRole('tabpanel')).toHaveTextContent('6.5.0'),
      );
    });

    it('counts only its own overrides', async () => {
      const { card } = await render({
        ...both,
        overrides: [
          makeOverride('freeze/end', { freight: 'id-of-brave-otter' }),
          makeOverride('office-hours'),
        ],
      });
      expect(card.getByText('1 requirement overridden')).toBeVisible();
    });
  });

  it('asks for no approvals in the panel once it is rejected', async () => {
    const message = 'Rejected by ben.';
    const request = { ...rollbackIn({ state: 'rejected' }), message };
    const suggestion = makeDecision('prod', 'brave-otter', [
      makeApprovalRequirement(),
    ]);
    const api = new FakePromotionsApi(
      guardedBoard({ queue: [request], suggestion }),
    );
    const panel = await openPanel(api, 'prod', { view: 'Status' });
    const item = panel.getByRole('region', { name: 'Requests' });
    expect(item).toHaveTextContent(message);
    expect(item).not.toHaveTextContent(/approval/);
  });
});

it('does not warn of a withdrawn version that the stage has copied', async () => {
  const board = guardedBoard({ suggestion: makeDecision('prod', 'calm-fox') });
  const withdrawn = { at: ago(1), reason: 'The tag was deleted.' };
  board.freight = board.freight.map(it =>
    it.alias === 'calm-fox' ? { ...it, withdrawn } : it,
  );
  renderOnEntity(<Stages />, new FakePromotionsApi(board));
  const card = await screen.findByRole('article', { name: 'prod' });
  expect(card).toHaveTextContent('6.6.0');
  expect(card).not.toHaveTextContent(withdrawn.reason);
});

it('previews a rollback again if it would no longer do what the dialog said', async () => {
  const { api } = await render({
    permissions: permissions('promote'),
    conditions: [makeCondition('prod', 'Healthy', { status: 'False' })],
  });
  const eligible = makeDecision('prod', 'brave-otter');
  const preview = (
    decision: typeof eligible,
    effect: CreatePromotionResponse['effect'],
  ) => ({ outcome: 'dryRun' as const, decision, effect, steps: [] });
  const create = jest
    .spyOn(api, 'createPromotion')
    .mockResolvedValueOnce(
      preview(api.decisions[0], { kind: 'wait', message: 'Waiting.' }),
    )
    .mockRejectedValueOnce(new PromotionRefusedError('It differs.', eligible))
    .mockResolvedValueOnce(
      preview(eligible, { kind: 'start', message: 'The rollback starts now.' }),
    );

  await press('Roll back to 6.5.0');
  await press('Request rollback');

  expect(await screen.findByText('Ready')).toBeVisible();
  expect(screen.queryByText('The rollback starts now.')).toBeNull();
  expect(screen.getByText(/requirements have changed/)).toBeVisible();
  expect(create.mock.calls[1][1]).toMatchObject({ expect: 'wait' });
});
