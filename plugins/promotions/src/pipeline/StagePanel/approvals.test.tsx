import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { frozenRequirements, guardedBoard } from '../../__testUtils__/boards';
import {
  BOB,
  JANE,
  makeApproval,
  makeApprovalGate,
  makeApprovalRequirement,
  makePromotion,
  permissions,
  TOM,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { openPanel } from '../../__testUtils__/openPanel';

const APPROVE = 'Approve 6.6.0 for prod (release)';
const REJECT = 'Reject 6.6.0 for prod (release)';
const WITHDRAW = 'Withdraw approval: 6.6.0 for prod (release)';

const open = (api: FakePromotionsApi) =>
  openPanel(api, 'prod', { view: 'Approvals' });

type Panel = Awaited<ReturnType<typeof open>>;

/**
 * Waits for the given reason, then returns whether the approve button is
 * absent.
 */
async function offersNothing(panel: Panel, why: string): Promise<boolean> {
  await panel.findByText(why);
  return panel.queryByRole('button', { name: APPROVE }) === null;
}

describe('ApprovalsTab', () => {
  it('shows the progress, decisions and approvers', async () => {
    const panel = await open(new FakePromotionsApi(guardedBoard()));
    expect(panel.getByText('Approvals for 6.6.0 in prod')).toBeVisible();
    expect(panel.getByText('1 of 2 approved')).toBeVisible();
    expect(panel.getByText('1 more required')).toBeVisible();
    const decisions = within(panel.getByRole('list', { name: 'Decisions' }));
    expect(decisions.getByRole('listitem')).toHaveTextContent(
      /^bob approved, 10 minutes ago.*Notes are written\.$/,
    );
    expect(decisions.getByRole('link', { name: 'bob' })).toHaveAttribute(
      'href',
      '/catalog/default/user/bob',
    );
    expect(panel.getAllByRole('link', { name: /release/ })[0]).toHaveAttribute(
      'href',
      '/catalog/default/group/release',
    );
    expect(
      panel.getByText('Requesters cannot approve their own promotions.'),
    ).toBeVisible();
  });

  it.each([true, false])('says whether a request is open: %s', async isOpen => {
    const board = guardedBoard();
    const prod = board.stages.find(({ name }) => name === 'prod')!;
    const request = makePromotion('prod', 'calm-fox', { phase: 'Pending' });
    prod.queue = isOpen ? [request] : [];
    const panel = await open(new FakePromotionsApi(board));
    expect(panel.queryByText(/^No request for this/) === null).toBe(isOpen);
  });

  it('shows approvals given before the gate is evaluated', async () => {
    const board = guardedBoard({}, frozenRequirements());
    const freight = board.freight.map(item =>
      item.alias === 'calm-fox'
        ? {
            ...item,
            status: {
              ...item.status,
              approvals: [
                makeApproval(JANE, { comment: 'Looks fine.' }),
                makeApproval(TOM, { stage: 'staging' }),
              ],
            },
          }
        : item,
    );
    const panel = await open(new FakePromotionsApi({ ...board, freight }));
    expect(
      within(panel.getByRole('list', { name: 'Decisions' })).getByRole(
        'listitem',
      ),
    ).toHaveTextContent(/^jane approved, 10 minutes ago.*Looks fine\.$/);
    // It can be withdrawn, but not given again.
    expect(await panel.findByRole('button', { name: WITHDRAW })).toBeVisible();
    expect(
      panel.queryByRole('button', { name: APPROVE }),
    ).not.toBeInTheDocument();
  });

  it('shows ignored approvals and approvers missing from the catalog', async () => {
    const requirement = makeApprovalRequirement({
      approvals: [],
      rejections: [
        makeApproval(BOB, { decision: 'reject', comment: 'Too soon.' }),
      ],
      ignored: [{ ...makeApproval(TOM), why: 'tom is not asked.' }],
      unknown: ['group:default/gone'],
    });
    const panel = await open(
      new FakePromotionsApi(guardedBoard({}, [requirement])),
    );
    const items = within(
      panel.getByRole('list', { name: 'Decisions' }),
    ).getAllByRole('listitem');
    expect(items[0]).toHaveTextContent(/^bob rejected.*Too soon\.$/);
    expect(items[1]).toHaveTextContent(
      /^tom approved.*not counted.*tom is not asked\.$/,
    );
    expect(panel.getByText('Not found in the catalog:')).toBeVisible();
    expect(panel.getByRole('link', { name: /gone/ })).toBeVisible();
  });

  it('lets members of nested groups approve', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const panel = await open(api);
    await fill(
      await panel.findByRole('textbox', { name: 'Comment' }),
      'Looks good',
    );
    await userEvent.click(panel.getByRole('button', { name: APPROVE }));
    expect(approve).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
      decision: 'approve',
      comment: 'Looks good',
    });
    expect(await panel.findByText('2 of 2 approved')).toBeVisible();
    expect(panel.queryByRole('button', { name: APPROVE })).toBeNull();
    expect(panel.getByRole('button', { name: WITHDRAW })).toBeVisible();
  });

  it('requires a comment to reject', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const panel = await open(api);
    await userEvent.click(await panel.findByRole('button', { name: REJECT }));
    expect(panel.getByRole('alert')).toHaveTextContent(
      'Enter a comment to reject.',
    );
    expect(approve).not.toHaveBeenCalled();
    await fill(panel.getByRole('textbox', { name: 'Comment' }), 'Too soon');
    await userEvent.click(panel.getByRole('button', { name: REJECT }));
    expect(approve.mock.lastCall?.[1]).toMatchObject({
      decision: 'reject',
      comment: 'Too soon',
    });
    expect(await panel.findByText(/rejected/)).toBeVisible();
  });

  it('does not approve on Enter in the comment field', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const panel = await open(api);
    await userEvent.type(
      await panel.findByRole('textbox', { name: 'Comment' }),
      'Hm{Enter}',
    );
    expect(approve).not.toHaveBeenCalled();
  });

  it('withdraws an approval', async () => {
    const requirement = makeApprovalRequirement({
      approvals: [makeApproval(BOB), makeApproval(JANE)],
      missing: 0,
    });
    const api = new FakePromotionsApi(guardedBoard({}, [requirement]));
    const withdraw = jest.spyOn(api, 'withdrawApproval');
    const panel = await open(api);
    await userEvent.click(await panel.findByRole('button', { name: WITHDRAW }));
    expect(withdraw).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
    });
    expect(await panel.findByText('1 of 2 approved')).toBeVisible();
  });

  it('hides the buttons without permission', async () => {
    const panel = await open(
      new FakePromotionsApi(
        guardedBoard({ permissions: permissions('promote') }),
      ),
    );
    expect(
      await offersNothing(
        panel,
        'You do not have permission to approve in this stage.',
      ),
    ).toBe(true);
  });

  it('hides the buttons from users who are not approvers', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    api.me = TOM;
    expect(
      await offersNothing(
        await open(api),
        'You are not an approver for this requirement.',
      ),
    ).toBe(true);
  });

  it('does not offer to approve a version that the user created', async () => {
    const board = guardedBoard();
    const freight = board.freight.map(it => ({ ...it, createdBy: JANE }));
    const panel = await open(new FakePromotionsApi({ ...board, freight }));
    expect(
      await offersNothing(
        panel,
        'You created this version, so you can approve it only when another user requests it.',
      ),
    ).toBe(true);
  });

  it('prevents self-approval', async () => {
    const waiting = makePromotion('prod', 'calm-fox', {
      phase: 'Pending',
      requestedBy: JANE,
    });
    const panel = await open(
      new FakePromotionsApi(guardedBoard({ queue: [waiting] })),
    );
    expect(
      await offersNothing(panel, 'You cannot approve your own request.'),
    ).toBe(true);
  });

  it('refreshes after a conflict', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const panel = await open(api);
    const button = await panel.findByRole('button', { name: APPROVE });
    jest.spyOn(api, 'approve').mockImplementation(async () => {
      api.boards.set(
        'pipeline-guarded',
        guardedBoard({}, [
          makeApprovalRequirement({
            approvals: [makeApproval(BOB), makeApproval(TOM)],
            missing: 0,
          }),
        ]),
      );
      throw new ConflictError('The freight is gone.');
    });
    await userEvent.click(button);
    expect(await panel.findByRole('alert')).toHaveTextContent(
      'The freight is gone.',
    );
    expect(await panel.findByText('2 of 2 approved')).toBeVisible();
  });

  it('shows unevaluated gates and their policies', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({
        gates: [
          makeApprovalGate({ id: 'four-eyes/release', policy: 'four-eyes' }),
        ],
      }),
    );
    const panel = await open(api);
    expect(panel.getByText('Required by policy four-eyes')).toBeVisible();
    expect(await panel.findByRole('button', { name: APPROVE })).toBeVisible();
  });

  it('shows an empty state without approval gates', async () => {
    const panel = await open(
      new FakePromotionsApi(guardedBoard({ gates: [] })),
    );
    expect(
      panel.getByText('This stage does not require approval.'),
    ).toBeVisible();
    await waitFor(() => expect(screen.queryByRole('status')).toBeNull());
  });
});
