import { act, screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { ApprovalGate } from '@promotions/backstage-plugin-promotions-common';
import { frozenRequirements, guardedBoard } from '../../__testUtils__/boards';
import {
  BOB,
  JANE,
  makeApproval,
  makeApprovalGate,
  makeApprovalRequirement,
  makeDecision,
  makeFreight,
  makeInboxItem,
  makePromotion,
  makeRequirement,
  permissions,
  TOM,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import {
  findRequest,
  openPanel,
  openRequest as open,
} from '../../__testUtils__/openPanel';

const APPROVE = 'Approve 6.6.0 for prod (release)';
const REJECT = 'Reject 6.6.0 for prod (release)';
const WITHDRAW = 'Withdraw approval: 6.6.0 for prod (release)';

type View = Awaited<ReturnType<typeof open>>;

/**
 * Waits for the given reason, then returns whether the approve button is
 * absent.
 */
async function offersNothing(view: View, why: string): Promise<boolean> {
  await view.findByText(why);
  return view.queryByRole('button', { name: APPROVE }) === null;
}

describe('an approval in the request view', () => {
  it('shows the progress, decisions and approvers', async () => {
    const view = await open(new FakePromotionsApi(guardedBoard()));
    expect(view.getByText('1 of 2 approved')).toBeVisible();
    const decisions = within(view.getByRole('list', { name: 'Decisions' }));
    expect(decisions.getByRole('listitem')).toHaveTextContent(
      /^bob approved, 10 minutes ago.*Notes are written\.$/,
    );
    expect(decisions.getByRole('link', { name: 'bob' })).toHaveAttribute(
      'href',
      '/catalog/default/user/bob',
    );
    expect(view.getAllByRole('link', { name: /release/ })[0]).toHaveAttribute(
      'href',
      '/catalog/default/group/release',
    );
  });

  it.each([true, false])('says whether a request is open: %s', async isOpen => {
    const board = guardedBoard();
    const prod = board.stages.find(({ name }) => name === 'prod')!;
    const request = makePromotion('prod', 'calm-fox', { phase: 'Pending' });
    prod.queue = isOpen ? [request] : [];
    const view = await open(new FakePromotionsApi(board));
    expect(view.queryByText(/^No request for this/) === null).toBe(isOpen);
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
    const view = await open(new FakePromotionsApi({ ...board, freight }));
    expect(
      within(view.getByRole('list', { name: 'Decisions' })).getByRole(
        'listitem',
      ),
    ).toHaveTextContent(/^jane approved, 10 minutes ago.*Looks fine\.$/);
    // It can be withdrawn, but not given again.
    expect(await view.findByRole('button', { name: WITHDRAW })).toBeVisible();
    expect(
      view.queryByRole('button', { name: APPROVE }),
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
    const view = await open(
      new FakePromotionsApi(guardedBoard({}, [requirement])),
    );
    const items = within(
      view.getByRole('list', { name: 'Decisions' }),
    ).getAllByRole('listitem');
    expect(items[0]).toHaveTextContent(/^bob rejected.*Too soon\.$/);
    expect(items[1]).toHaveTextContent(
      /^tom approved.*not counted.*tom is not asked\.$/,
    );
    expect(view.getByText('Not found in the catalog:')).toBeVisible();
    expect(view.getByRole('link', { name: /gone/ })).toBeVisible();
  });

  it('lets members of nested groups approve', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const view = await open(api);
    await fill(
      await view.findByRole('textbox', { name: 'Comment' }),
      'Looks good',
    );
    await userEvent.click(view.getByRole('button', { name: APPROVE }));
    expect(approve).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
      decision: 'approve',
      comment: 'Looks good',
    });
    expect(await view.findByText('2 of 2 approved')).toBeVisible();
    expect(view.queryByRole('button', { name: APPROVE })).toBeNull();
    expect(view.getByRole('button', { name: WITHDRAW })).toBeVisible();
  });

  it('has its decisions in the footer of the dialog', async () => {
    const view = await open(new FakePromotionsApi(guardedBoard()));
    const approve = await view.findByRole('button', { name: APPROVE });
    const footer = within(approve.closest<HTMLElement>('.bui-DialogFooter')!);
    expect(footer.getByRole('button', { name: REJECT })).toBeVisible();
    expect(footer.getByRole('textbox', { name: 'Comment' })).toBeVisible();
  });

  it('requires a comment to reject', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const view = await open(api);
    await userEvent.click(await view.findByRole('button', { name: REJECT }));
    expect(view.getByRole('alert')).toHaveTextContent(
      'Enter a comment to reject.',
    );
    expect(approve).not.toHaveBeenCalled();
    await fill(view.getByRole('textbox', { name: 'Comment' }), 'Too soon');
    await userEvent.click(view.getByRole('button', { name: REJECT }));
    expect(approve.mock.lastCall?.[1]).toMatchObject({
      decision: 'reject',
      comment: 'Too soon',
    });
    expect(
      await view.findByRole('button', { name: /^Withdraw rejection/ }),
    ).toBeVisible();
  });

  it('does not approve on Enter in the comment field', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const approve = jest.spyOn(api, 'approve');
    const view = await open(api);
    await userEvent.type(
      await view.findByRole('textbox', { name: 'Comment' }),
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
    const view = await open(api);
    await userEvent.click(await view.findByRole('button', { name: WITHDRAW }));
    expect(withdraw).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
    });
    expect(await view.findByText('1 of 2 approved')).toBeVisible();
  });

  it('hides the buttons without permission', async () => {
    const view = await open(
      new FakePromotionsApi(
        guardedBoard({ permissions: permissions('promote') }),
      ),
    );
    expect(
      await offersNothing(
        view,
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
    const view = await open(new FakePromotionsApi({ ...board, freight }));
    expect(
      await offersNothing(
        view,
        'You created this version, so you can approve it only when another user requests it.',
      ),
    ).toBe(true);
  });

  it('prevents self-approval', async () => {
    const waiting = makePromotion('prod', 'calm-fox', {
      phase: 'Pending',
      requestedBy: JANE,
    });
    const view = await open(
      new FakePromotionsApi(guardedBoard({ queue: [waiting] })),
    );
    expect(
      await offersNothing(view, 'You cannot approve your own request.'),
    ).toBe(true);
  });

  it('refreshes after a conflict', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const view = await open(api);
    const button = await view.findByRole('button', { name: APPROVE });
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
    expect(await view.findByRole('alert')).toHaveTextContent(
      'The freight is gone.',
    );
    expect(await view.findByText('2 of 2 approved')).toBeVisible();
  });

  it('counts the approval of a user who has not requested the version', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    const decisions = jest.spyOn(api, 'getDecisions');
    await open(api);
    expect(decisions).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      forApprovers: true,
    });
  });

  it('is offered to an approver whose groups only the backend can read', async () => {
    const api = new FakePromotionsApi(guardedBoard());
    api.me = TOM;
    api.inbox = [makeInboxItem()];
    const view = await open(api);
    expect(await view.findByRole('button', { name: APPROVE })).toBeVisible();
  });

  it('can be given again after it has expired', async () => {
    const ignored = [{ ...makeApproval(JANE), why: 'It has expired.' }];
    const { gate } = makeApprovalGate();
    const gates = [
      makeApprovalGate({
        gate: { ...(gate as ApprovalGate), expiresAfter: 60_000 },
      }),
    ];
    const view = await open(
      new FakePromotionsApi(
        guardedBoard({ gates }, [makeApprovalRequirement({ ignored })]),
      ),
    );
    expect(await view.findByRole('button', { name: APPROVE })).toBeVisible();
  });

  it('is reached from the panel before it is evaluated', async () => {
    const api = new FakePromotionsApi(guardedBoard({}, frozenRequirements()));
    const panel = await openPanel(api, 'prod');
    await userEvent.click(panel.getByRole('button', { name: /^Review 6.6.0/ }));
    const view = await findRequest();
    expect(await view.findByRole('button', { name: APPROVE })).toBeVisible();
  });

  it('is not offered for a version that the stage never takes', async () => {
    await open(
      new FakePromotionsApi(
        guardedBoard({}, [
          makeRequirement('origin', { status: 'Unmet' }),
          makeApprovalRequirement(),
        ]),
      ),
    );
    await act(() => jest.advanceTimersByTimeAsync(1000));
    expect(screen.getByText('1 of 2 approved')).toBeVisible();
    expect(screen.queryByRole('button', { name: APPROVE })).toBeNull();
  });

  it('covers the whole set at a step', async () => {
    const chart = makeFreight('new-chart', '2.0.0', { origin: 'chart' });
    const step = makeApprovalRequirement({}, { id: 'step:ask' });
    const board = guardedBoard({
      promotion: makePromotion('prod', 'calm-fox', {
        requestedBy: TOM,
        freight: ['id-of-calm-fox', chart.id],
        decision: {
          ...makeDecision('prod', 'calm-fox'),
          with: [makeDecision('prod', 'new-chart')],
        },
      }),
      asks: [makeDecision('prod', 'calm-fox', [step], { plan: 'attempt' })],
    });
    const api = new FakePromotionsApi({
      ...board,
      freight: [...board.freight, chart],
    });
    const approve = jest.spyOn(api, 'approve');
    const view = await open(api);
    expect(view.getByText(/covers all versions/)).toBeVisible();
    await userEvent.click(
      await view.findByRole('button', { name: /^Approve/ }),
    );
    expect(approve.mock.lastCall?.[1]).toMatchObject({
      gate: 'step:ask',
      with: [chart.id],
      plan: 'attempt',
    });
  });
});
