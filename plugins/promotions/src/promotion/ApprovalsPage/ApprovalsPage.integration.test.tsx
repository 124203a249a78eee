import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError, NotAllowedError } from '@backstage/errors';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  JANE,
  makeApproval,
  makeApprovalRequirement,
  makeArtifactChanges,
  makeChangedCommit,
  makeDecision,
  makeFreight,
  makeInboxItem,
  makePromotion,
  makeRequirement,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderPage } from '../../__testUtils__/render';

const HEADING = 'podinfo 6.6.0 to prod';
const APPROVE = 'Approve 6.6.0 for prod (release)';

function apiWith(...items: ReturnType<typeof makeInboxItem>[]) {
  const api = new FakePromotionsApi(guardedBoard());
  api.inbox = items;
  return api;
}

const item = async () =>
  within(await screen.findByRole('article', { name: HEADING }));

describe('approval request link', () => {
  const LINK =
    '/promotions/approvals?pipeline=pipeline-guarded&stage=prod&freight=id-of-calm-fox';
  const other = () => ({ ...makeInboxItem(), stage: 'staging' });

  it('shows only the linked approval, with a button to show all', async () => {
    renderPage(LINK, apiWith(other(), makeInboxItem()));
    expect((await item()).getByRole('button', { name: APPROVE })).toBeVisible();
    expect(screen.getAllByRole('article')).toHaveLength(1);
    await userEvent.click(screen.getByText('View all approvals'));
    expect(
      await screen.findByRole('article', { name: 'podinfo 6.6.0 to staging' }),
    ).toBeVisible();
  });

  it('links to the pipeline when the approval is not pending', async () => {
    renderPage(LINK, apiWith(other()));
    expect(
      await screen.findByRole('link', { name: 'View pipeline' }),
    ).toHaveAttribute(
      'href',
      expect.stringContaining('stage=prod&freight=id-of-calm-fox'),
    );
    expect(screen.getByText('Your approval is not needed')).toBeVisible();
  });
});

describe('a requested rollback', () => {
  const promotion = makePromotion('prod', 'calm-fox', {
    phase: 'Pending',
    reason: 'HTTP 503',
    rollback: { from: ['id-of-quiet-heron'] },
  });
  const rollback = async () =>
    within(
      await screen.findByRole('article', {
        name: 'Roll back podinfo in prod to 6.6.0',
      }),
    );

  it("is overridden with one click and the requester's reason", async () => {
    const id = 'freeze/incident';
    const freeze = makeRequirement(id, { kind: 'freeze', status: 'Unmet' });
    const decision = makeDecision('prod', 'calm-fox', [freeze], { plan: 'p1' });
    const api = apiWith(
      makeInboxItem({ promotion, decision, gates: [], overridable: [id] }),
    );
    const override = jest.spyOn(api, 'overrideGates');
    renderPage('/promotions/approvals', api);

    await userEvent.click(
      (await rollback()).getByText('Override and roll back'),
    );

    expect(await screen.findByText(/^Requirements overridden/)).toBeVisible();
    expect(screen.getByRole('link', { name: 'View rollback' })).toBeVisible();
    expect(override.mock.lastCall?.[1]).toMatchObject({
      promotionId: promotion.id,
      gates: [id],
      reason: 'HTTP 503',
      plan: 'p1',
    });
  });

  it('can be approved again after the approval has expired', async () => {
    const ignored = [{ ...makeApproval(JANE), why: 'It expired after 7d.' }];
    const decision = makeDecision('prod', 'calm-fox', [
      makeApprovalRequirement({ approvals: [], ignored }),
    ]);
    renderPage(
      '/promotions/approvals',
      apiWith(makeInboxItem({ promotion, decision })),
    );
    expect(
      (await rollback()).getByRole('button', { name: APPROVE }),
    ).toBeVisible();
  });
});

describe('approvals inbox', () => {
  it('warns approvers about a rolled-back version', async () => {
    const decision = makeDecision('prod', 'calm-fox', [], {
      warnings: [{ kind: 'rolledBack', message: 'Rolled back in staging.' }],
    });
    renderPage('/promotions/approvals', apiWith(makeInboxItem({ decision })));
    const card = await item();
    expect(card.getByText('Do not ship: 6.6.0 was rolled back')).toBeVisible();
    expect(card.getByText('Rolled back in staging.')).toBeVisible();
  });

  it('describes a version that still runs after an attempted rollback', async () => {
    const decision = makeDecision('prod', 'calm-fox', [], {
      warnings: [{ kind: 'rolledBack', ineffective: true, message: 'Edited.' }],
    });
    const entry = makeInboxItem({
      decision,
      replaces: undefined,
      unchanged: true,
    });
    renderPage('/promotions/approvals', apiWith(entry));
    const card = await item();
    expect(card.getByText(/a rollback of 6.6.0 was attempted/)).toBeVisible();
    expect(card.getAllByRole('cell', { name: '6.6.0' })).toHaveLength(2);
  });

  it('explains a stale approval and approves the displayed plan', async () => {
    const stale = {
      ...makeApproval(JANE),
      plan: 'old',
      stale: true,
      why: 'The approval of jane is stale: the plan has changed.',
      changes: [{ path: 'vars.tag', before: '"1.0.0"', after: '"6.6.6"' }],
    };
    const decision = makeDecision(
      'prod',
      'calm-fox',
      [makeApprovalRequirement({ ignored: [stale] })],
      { plan: 'new' },
    );
    const api = apiWith(makeInboxItem({ decision }));
    const approve = jest.spyOn(api, 'approve');
    renderPage('/promotions/approvals', api);
    const card = await item();
    expect(
      card.getAllByRole('list', { name: 'Changes since approval' })[0],
    ).toHaveTextContent('vars.tagBefore: "1.0.0"After: "6.6.6"');
    await userEvent.click(card.getByRole('button', { name: APPROVE }));
    expect(approve.mock.lastCall?.[1].plan).toBe('new');
  });

  it('shows the changes, requester and status', async () => {
    renderPage('/promotions/approvals', apiWith(makeInboxItem()));
    const card = await item();
    expect(
      within(card.getByRole('row', { name: /^podinfo/ }))
        .getAllByRole('cell')
        .map(cell => cell.textContent),
    ).toEqual(['6.5.1', '6.6.0']);
    expect(card.getByText(/^Requested by/)).toHaveTextContent(
      /bob, 1 minute ago: Release of the week$/,
    );
    expect(card.getAllByText('0 of 2 approved')[0]).toBeVisible();
    expect(card.getByText('Waiting')).toBeVisible();
    expect(
      card.getByRole('link', {
        name: 'View pipeline guarded: 6.6.0 to prod',
      }),
    ).toHaveAttribute(
      'href',
      '/catalog/default/component/podinfo/promotions?pipeline=pipeline-guarded&freight=id-of-calm-fox&stage=prod',
    );
    await userEvent.click(card.getByText('All requirements'));
    expect(await card.findByText('staging has verified it.')).toBeVisible();
  });

  it('shows a running value that matches no version', async () => {
    const entry = makeInboxItem({
      replaces: undefined,
      replacesValue: 'hotfix',
    });
    renderPage('/promotions/approvals', apiWith(entry));
    expect((await screen.findAllByText('hotfix'))[0]).toBeVisible();
  });

  it('shows every member of an automatically promoted set', async () => {
    const chart = {
      freight: makeFreight('new-chart', '2.0.0', { origin: 'chart' }),
      replaces: makeFreight('old-chart', '1.0.0', { origin: 'chart' }),
    };
    const api = apiWith(makeInboxItem({ promotion: undefined, with: [chart] }));
    const commits = jest.spyOn(api, 'getChanges');
    const files = jest.spyOn(api, 'previewPromotion');
    renderPage('/promotions/approvals', api);
    const other = await screen.findByRole('group', {
      name: 'Ships with chart 2.0.0',
    });
    expect(other).toHaveTextContent(/1\.0\.0.*2\.0\.0/);
    expect(screen.getByText(/approved separately/)).toBeVisible();
    await userEvent.click(screen.getByText('Files changed'));
    await screen.findByText('No file changes.');
    expect(commits.mock.lastCall).toMatchObject([
      'pipeline-guarded',
      { freight: chart.freight.id },
    ]);
    expect(files.mock.lastCall).toMatchObject([
      'pipeline-guarded',
      { with: [chart.freight.id] },
    ]);
  });

  it('approves the displayed set at an approval step', async () => {
    const freight = makeFreight('new-chart', '2.0.0', { origin: 'chart' });
    const api = apiWith(
      makeInboxItem({ gates: ['step:ask'], with: [{ freight }] }),
    );
    const approve = jest.spyOn(api, 'approve');
    renderPage('/promotions/approvals', api);
    expect(await screen.findByText(/covers all versions/)).toBeVisible();
    await userEvent.click(screen.getByRole('button', { name: /^Approve/ }));
    expect(approve.mock.lastCall?.[1].with).toEqual([freight.id]);
  });

  it('shows the commits before Approve, and file changes on demand', async () => {
    const api = apiWith(makeInboxItem());
    api.changes = [makeArtifactChanges([makeChangedCommit('Add a cart')])];
    const commits = jest.spyOn(api, 'getChanges');
    const files = jest.spyOn(api, 'previewPromotion');
    renderPage('/promotions/approvals', api);
    const card = await item();
    expect(files).not.toHaveBeenCalled();
    const about = { stage: 'prod', freight: 'id-of-calm-fox' };
    expect(await card.findByText('Add a cart')).toBeVisible();
    expect(screen.getByRole('article')).toHaveTextContent(
      /6\.5\.1.*Add a cart.*0 of 2.*ApproveReject/,
    );
    expect(commits).toHaveBeenCalledWith('pipeline-guarded', about);
    await userEvent.click(card.getByText('Files changed'));
    expect(await card.findByText('No file changes.')).toBeVisible();
    expect(files).toHaveBeenCalledWith('pipeline-guarded', about);
  });

  it('lists other unmet requirements and still allows a decision', async () => {
    renderPage(
      '/promotions/approvals',
      apiWith(
        makeInboxItem({
          decision: makeDecision('prod', 'calm-fox', [
            makeApprovalRequirement(),
            makeRequirement('freeze/winter', {
              status: 'Unmet',
              message: 'Frozen until Monday.',
            }),
          ]),
        }),
      ),
    );
    const card = await item();
    expect(card.getByText(/Also waiting for/)).toBeVisible();
    expect(card.getAllByText('Frozen until Monday.')[0]).toBeVisible();
    expect(card.getByRole('button', { name: APPROVE })).toBeEnabled();
  });

  it('shows that a policy promotes when there is no requester', async () => {
    renderPage(
      '/promotions/approvals',
      apiWith(makeInboxItem({ promotion: undefined })),
    );
    expect(
      (await item()).getByText('Promotes automatically after approval.'),
    ).toBeVisible();
  });

  it('approves inline and allows withdrawing', async () => {
    const api = apiWith(makeInboxItem());
    const approve = jest.spyOn(api, 'approve').mockImplementation(async () => {
      api.inbox = [];
      return makeDecision('prod', 'calm-fox', [
        makeApprovalRequirement({ approvals: [makeApproval(JANE)] }),
      ]);
    });
    const withdraw = jest.spyOn(api, 'withdrawApproval');
    renderPage('/promotions/approvals', api);
    const card = await item();
    await userEvent.type(
      card.getByRole('textbox', { name: 'Comment' }),
      'Fine',
    );
    await userEvent.click(card.getByRole('button', { name: APPROVE }));
    expect(approve).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
      decision: 'approve',
      comment: 'Fine',
    });
    expect(
      await screen.findByText('You approved podinfo 6.6.0 for prod.'),
    ).toBeVisible();
    expect(screen.getByText('1 more approval required.')).toBeVisible();
    expect(
      await screen.findByRole('heading', {
        name: 'No pending approvals',
      }),
    ).toBeVisible();
    await userEvent.click(
      screen.getByRole('button', {
        name: 'Undo your decision on podinfo 6.6.0 for prod',
      }),
    );
    expect(withdraw).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
    });
    expect(
      await screen.findByText(
        'You withdrew your decision on podinfo 6.6.0 for prod.',
      ),
    ).toBeVisible();
  });

  it('rejects inline with a comment', async () => {
    const api = apiWith(makeInboxItem());
    const approve = jest.spyOn(api, 'approve');
    renderPage('/promotions/approvals', api);
    const card = await item();
    await userEvent.type(
      card.getByRole('textbox', { name: 'Comment' }),
      'Too soon',
    );
    await userEvent.click(
      card.getByRole('button', { name: 'Reject 6.6.0 for prod (release)' }),
    );
    expect(approve.mock.lastCall?.[1]).toMatchObject({ decision: 'reject' });
    expect(
      await screen.findByText('You rejected podinfo 6.6.0 for prod.'),
    ).toBeVisible();
  });

  it('hides the approve button after the user has approved', async () => {
    renderPage(
      '/promotions/approvals',
      apiWith(
        makeInboxItem({
          decision: makeDecision('prod', 'calm-fox', [
            makeApprovalRequirement({ approvals: [makeApproval(JANE)] }),
          ]),
        }),
      ),
    );
    const card = await item();
    expect(
      await card.findByRole('button', { name: /^Withdraw approval: 6/ }),
    ).toBeVisible();
    expect(
      card.queryByRole('button', { name: APPROVE }),
    ).not.toBeInTheDocument();
  });

  it('refreshes after a conflict', async () => {
    const api = apiWith(makeInboxItem());
    jest.spyOn(api, 'approve').mockImplementation(async () => {
      api.inbox = [
        makeInboxItem({
          decision: makeDecision('prod', 'calm-fox', [
            makeApprovalRequirement(),
          ]),
        }),
      ];
      throw new ConflictError('The freight has changed.');
    });
    renderPage('/promotions/approvals', api);
    const card = await item();
    await userEvent.click(card.getByRole('button', { name: APPROVE }));
    expect(await card.findByRole('alert')).toHaveTextContent(
      'The freight has changed.',
    );
    const [progress] = await card.findAllByText('1 of 2 approved');
    expect(progress).toBeVisible();
  });

  it('loads more items and preserves typed comments', async () => {
    const api = apiWith(
      ...Array.from({ length: 21 }, (_, index) =>
        makeInboxItem({ stage: `prod-${index}` }),
      ),
    );
    renderPage('/promotions/approvals', api);
    expect(
      await screen.findByRole('article', { name: 'podinfo 6.6.0 to prod-19' }),
    ).toBeVisible();
    const [comment] = screen.getAllByLabelText('Comment');
    await userEvent.type(comment, 'OK');
    await userEvent.click(screen.getByRole('button', { name: 'Load more' }));
    expect(
      await screen.findByRole('article', { name: 'podinfo 6.6.0 to prod-20' }),
    ).toBeVisible();
    expect(comment).toBeVisible();
    expect(comment).toHaveValue('OK');
  });

  it('shows an error when access is denied', async () => {
    const api = apiWith();
    jest.spyOn(api, 'listInbox').mockRejectedValue(new NotAllowedError(''));
    renderPage('/promotions/approvals', api);
    expect(await screen.findByText('Access denied')).toBeVisible();
  });
});
