import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import {
  BoardStage,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { findingsOf } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  diamondBoard,
  frozenRequirements,
  guardedBoard,
  straightBoard,
} from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  JANE,
  makeApprovalRequirement,
  makeArtifactChanges,
  makeBoard,
  makeChangedCommit,
  makeCondition,
  makeDecision,
  makeDetails,
  makeFreight,
  makePromotion,
  makeRequirement,
  makeRun,
  makeStage,
  makeStep,
  makeTask,
  permissions,
  TOM,
  withFindings,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

/** prod runs 6.5.1, and 6.6.0 is next. */
const apiWith = (prod: Partial<BoardStage> = {}, all?: Requirement[]) =>
  new FakePromotionsApi(guardedBoard(prod, all));

async function card(api: FakePromotionsApi, me = JANE) {
  renderOnEntity(<Stages />, api, { me });
  return within(await screen.findByRole('article', { name: 'prod' }));
}

type Card = Awaited<ReturnType<typeof card>>;

const rows = (of: Card, name: string | RegExp) =>
  [...of.getByRole('list', { name }).children].map(row => row.textContent);

async function menuOf(prod: Card) {
  await userEvent.click(prod.getByRole('button', { name: 'Actions for prod' }));
  return screen.getAllByRole('menuitem').map(item => item.textContent);
}

const choose = (name: string) =>
  userEvent.click(screen.getByRole('menuitem', { name }));

describe('running version', () => {
  it('lists health, targets, tasks and custom conditions', async () => {
    const prod = await card(
      apiWith({
        tasks: [makeTask('smoke', { title: 'Smoke test' })],
        conditions: [
          makeCondition('prod', 'ErrorBudget', { status: 'Low' }),
          makeCondition('prod', 'PromotionTasks'),
          makeCondition('prod', 'Healthy', { target: 'eu' }),
          makeCondition('prod', 'Healthy', { target: 'us' }),
        ],
      }),
    );
    expect(rows(prod, 'Conditions')).toEqual([
      'Healthy 2/2',
      'Deployed',
      'Smoke test',
      'Verified',
      'ErrorBudget: Low',
    ]);
  });

  it('opens the reason and history of a condition', async () => {
    const api = apiWith();
    const history = jest.spyOn(api, 'listConditionTransitions');
    const prod = await card(api);
    await userEvent.click(prod.getByRole('button', { name: 'Healthy' }));
    const panel = within(await screen.findByRole('dialog'));
    expect(panel.getByText(/health endpoint answers 200/)).toBeVisible();
    expect(history.mock.calls[0].slice(1, 3)).toEqual(['prod', 'Healthy']);
  });

  it('shows a health check that fails while deploying in gray', async () => {
    await card(new FakePromotionsApi(diamondBoard()));
    const staging = screen.getByRole('article', { name: 'staging-b' });
    expect(staging).toHaveAttribute('data-health', 'waiting');
    expect(staging).toHaveTextContent(/Not healthy yet.*ECONNREFUSED/);
    await userEvent.click(within(staging).getByText('Investigate'));
    expect(await screen.findByRole('dialog')).toHaveTextContent(
      /^Stage staging-bNot healthy yet/,
    );
  });

  it.each([
    ['policy', 'Rolled back automatically from 6.6.0', /^Smoke test failed/],
    ['person', 'Rolled back from 6.6.0', /^by \w+: Smoke test failed/],
  ] as const)('mentions a rollback by a %s', async (trigger, text, cause) => {
    const lastPromotion = makePromotion('prod', 'quiet-heron', {
      phase: 'Succeeded',
      trigger,
      reason: 'Smoke test failed.',
      rollback: { from: ['id-of-calm-fox'] },
    });
    const { reason } = lastPromotion;
    const prod = await card(
      apiWith({
        lastPromotion,
        autoPromotion: { enabled: true, message: '' },
        holds: [
          {
            stage: 'prod',
            origin: 'app',
            by: 'policy:safe',
            at: ago(1),
            reason,
          },
        ],
      }),
    );
    expect(prod.getByText(text)).toBeVisible();
    expect(prod.getByText('Automation paused')).toBeVisible();
    expect(prod.getByText(cause)).toBeVisible();
  });

  it('shows the color of the environment', async () => {
    const environment = { name: 'production', color: 'red', owners: [] };
    const prod = await card(apiWith({ environment }));
    expect(prod.getByText('production').firstChild).toHaveStyle(
      'background: red',
    );
  });
});

describe('checklist', () => {
  it('lists the requirements with their progress and approvers', async () => {
    const prod = await card(apiWith(), TOM);
    expect(rows(prod, 'Requirements for 6.6.0 in prod')).toEqual([
      'Met: Upstream verification',
      expect.stringMatching(
        /^Waiting: Window closed: office-hours(30|29) min.* left$/,
      ),
      expect.stringMatching(
        /^Waiting: Not approved yet1 of 2Approvers: .*release$/,
      ),
    ]);
    expect(
      prod.getByRole('button', { name: 'Request promotion of 6.6.0 to prod' }),
    ).toHaveAttribute('data-variant', 'primary');
  });

  it('starts a long list with the unmet requirements', async () => {
    const met = ['a', 'b', 'c', 'd', 'e', 'f'].map(id => makeRequirement(id));
    const freeze = makeRequirement('freeze/end', {
      kind: 'freeze',
      status: 'Unmet',
      until: ago(-60 * 24 * 7),
      details: { freeze: { title: 'Year end' } },
    });
    const prod = await card(apiWith({}, [...met, freeze]));
    const all = rows(prod, /^Requirements/);
    expect(all[0]).toMatch(/^Not met: Frozen: Year enduntil \w+ \d+/);
    expect(all.slice(5)).toEqual(['Met: Condition: e', 'Show 1 more']);
  });

  it.each([
    [makeApprovalRequirement(), 'Checked after approval'],
    [makeRequirement('healthy', { status: 'Waiting' }), 'Checked last'],
  ])('says when checks and locks are evaluated: %#', async (first, text) => {
    const later = (['check', 'lock'] as const).map(kind =>
      makeRequirement(kind, { kind, status: 'NotEvaluated' }),
    );
    const prod = await card(apiWith({}, [first, ...later]));
    expect(prod.getAllByText(text)).toHaveLength(2);
  });

  it('omits a requirement whose state is not known yet', async () => {
    const unknown = makeRequirement('upstream-ok', {
      kind: 'noUpstreamFailure',
      status: 'NotEvaluated',
    });
    const prod = await card(apiWith({}, [makeApprovalRequirement(), unknown]));
    expect(rows(prod, /^Requirements/)).toHaveLength(1);
  });

  it('names a rejection as a reason not to ship', async () => {
    const rejection = makeRequirement('rejected', {
      kind: 'rejected',
      status: 'Unmet',
      details: { reason: 'It leaks' },
    });
    const prod = await card(apiWith({}, [rejection]));
    expect(prod.getByText('Do not ship: 6.6.0 was rejected')).toBeVisible();
    expect(prod.getByText(/^It leaks. It cannot be promoted/)).toBeVisible();
  });

  it('says that an earlier stage has passed the version over', async () => {
    const upstream = makeRequirement('upstream', {
      kind: 'upstream',
      status: 'Unmet',
      who: ['staging'],
    });
    const board = guardedBoard({
      suggestion: makeDecision('prod', 'skipped', [upstream]),
    });
    board.freight.push(makeFreight('skipped', '6.5.2'));
    const prod = await card(new FakePromotionsApi(board));
    expect(rows(prod, 'Root cause')).toEqual(['staging runs a newer version']);
  });

  it('links to the root cause in another stage', async () => {
    const prod = await card(new FakePromotionsApi(diamondBoard()));
    // Red is for health.
    expect(prod.getByText('Blocked').closest('[data-tone]')).toHaveAttribute(
      'data-tone',
      'warning',
    );
    expect(rows(prod, 'Root cause')).toEqual([
      'staging-b is unhealthyconnect ECONNREFUSED 10.0.3.7:9898',
    ]);
    await userEvent.click(prod.getByRole('button', { name: /^Why not/ }));
    await userEvent.click(
      within(await screen.findByRole('dialog')).getByRole('button', {
        name: 'staging-b is unhealthy',
      }),
    );
    const panel = await screen.findByRole('dialog', { name: /staging-b/ });
    expect(
      within(panel).getByRole('tab', { selected: true }),
    ).toHaveTextContent('Status');
  });
});

describe('approval', () => {
  const REVIEW = { name: 'Review 6.6.0 for prod (release)' };
  const requested = (requestedBy: string) => ({
    queue: [
      makePromotion('prod', 'calm-fox', { phase: 'Pending', requestedBy }),
    ],
  });
  const waiting = makeDecision(
    'prod',
    'calm-fox',
    [makeApprovalRequirement()],
    {
      plan: 'digest',
    },
  );

  it('shows the change before the button, and approves its plan', async () => {
    const api = apiWith({ suggestion: waiting });
    api.changes = [makeArtifactChanges([makeChangedCommit('Add a cart')])];
    const approve = jest.spyOn(api, 'approve');
    const prod = await card(api);
    await userEvent.click(await prod.findByRole('button', REVIEW));
    await screen.findByText('Add a cart');
    await screen.findByText('Approve');
    expect(screen.getByRole('dialog')).toHaveTextContent(
      /6\.5\.1.*6\.6\.0.*Add a cart.*Files changed.*RejectApprove/,
    );
    expect(approve).not.toHaveBeenCalled();
    await userEvent.click(screen.getByRole('button', { name: /^Approve 6/ }));
    expect(approve).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      gate: 'release',
      decision: 'approve',
      plan: 'digest',
    });
  });

  it.each([
    ['a user who is not an approver', TOM, {}],
    ['a user who has approved', BOB, {}],
    ['the requester', JANE, requested(JANE)],
  ])('has no button for %s', async (_, me, changes) => {
    // In staging, anyone can approve, which shows that the user has loaded.
    const board = guardedBoard(changes);
    const open = makeApprovalRequirement({ approvals: [] }, { who: [] });
    board.stages[0] = makeStage('staging', 'quiet-heron', {
      gates: board.stages[1].gates,
      permissions: permissions('approve'),
      suggestion: makeDecision('staging', 'calm-fox', [open]),
    });
    const prod = await card(new FakePromotionsApi(board), me);
    await screen.findByRole('button', { name: /^Review .* staging/ });
    expect(prod.queryByRole('button', REVIEW)).toBeNull();
  });

  it('needs a review if the earlier approval of the user is stale', async () => {
    const [given] = makeApprovalRequirement().approval!.approvals;
    const ignored = [{ ...given, by: JANE, stale: true, why: 'Stale.' }];
    const prod = await card(
      apiWith({}, [makeApprovalRequirement({ ignored })]),
    );
    expect(await prod.findByRole('button', { name: /^Review/ })).toBeVisible();
  });

  it('warns that the requested version was rolled back', async () => {
    const suggestion = makeDecision('prod', 'calm-fox', waiting.requirements, {
      warnings: [{ kind: 'rolledBack', message: 'Rolled back in dev.' }],
    });
    const prod = await card(apiWith({ ...requested(TOM), suggestion }));
    expect(prod.getByText('Do not ship: 6.6.0 was rolled back')).toBeVisible();
  });

  it('is for the requested version, even if another is suggested', async () => {
    const api = apiWith({
      ...requested(TOM),
      suggestion: makeDecision('prod', 'loud-magpie', waiting.requirements),
    });
    api.decisions = [waiting];
    const prod = await card(api);
    expect(await prod.findByRole('button', REVIEW)).toBeVisible();
    expect(prod.getAllByRole('button', { name: /^Review/ })).toHaveLength(1);
  });

  it('is offered for a step that waits for it', async () => {
    const step = makeApprovalRequirement(
      {},
      { id: 'step:review', details: { message: 'Check the dashboard.' } },
    );
    const prod = await card(
      apiWith({
        promotion: makePromotion('prod', 'calm-fox', { requestedBy: TOM }),
        asks: [makeDecision('prod', 'calm-fox', [step])],
      }),
    );
    expect(await prod.findByRole('button', { name: /^Review/ })).toBeVisible();
    expect(prod.getByText('Check the dashboard.')).toBeVisible();
  });

  const asking = (requestedBy: string, changes: Partial<Requirement>) =>
    apiWith({
      promotion: makePromotion('prod', 'calm-fox', { requestedBy }),
      asks: [
        makeDecision('prod', 'calm-fox', [
          makeApprovalRequirement({}, { id: 'step:review', ...changes }),
        ]),
      ],
    });

  it('is offered to the requester if the step allows that', async () => {
    const details = { preventSelfApproval: false };
    const prod = await card(asking(JANE, { details }));
    expect(await prod.findByRole('button', { name: /^Review/ })).toBeVisible();
  });

  it('warns if the step runs an outdated plan', async () => {
    const runningPlanChanges = [{ path: 'freight.alias', before: '"a"' }];
    const prod = await card(asking(TOM, { runningPlanChanges }));
    expect(await prod.findByRole('button', { name: /^Review/ })).toBeVisible();
    expect(
      prod.getByText('This promotion runs an outdated plan'),
    ).toBeVisible();
    expect(prod.queryByRole('button', { name: /^Approve/ })).toBeNull();
  });

  it('is linked above the cards on a phone', async () => {
    jest.spyOn(Element.prototype, 'clientWidth', 'get').mockReturnValue(330);
    await card(apiWith(requested(TOM)));
    await userEvent.click(
      await screen.findByRole('button', { name: 'prod: Needs your approval' }),
    );
    expect(screen.getByLabelText('Details of prod')).toHaveFocus();
  });
});

describe('promotion', () => {
  it('waits for the merge, with a link to the pull request', async () => {
    const promotion = makePromotion('prod', 'calm-fox', { startedAt: ago(60) });
    const url = 'https://git.example.com/pull/7';
    const request = makeCondition('prod', 'PullRequestOpen', {
      source: 'promotion:git-wait-for-pr',
      url,
    });
    const prod = await card(apiWith({ promotion, conditions: [request] }));
    expect(prod.getByText('Waiting for merge')).toBeVisible();
    expect(
      prod.getByRole('link', { name: /^View pull request/ }),
    ).toHaveAttribute('href', url);
  });

  describe('during a freeze', () => {
    const blocked = (...may: Parameters<typeof permissions>) => {
      const mergeBlockers = [{ gate: 'freeze/year-end', message: 'Frozen.' }];
      const promotion = makePromotion('prod', 'calm-fox', {
        startedAt: ago(60),
        progress: { at: ago(1), milestone: '', mergeBlockers },
      });
      const request = makeCondition('prod', 'PullRequestOpen', {
        source: 'promotion:git-wait-for-pr',
        url: 'https://git.example.com/pull/7',
      });
      const stage = {
        promotion,
        conditions: [request],
        permissions: permissions(...may),
      };
      return { promotion, api: apiWith(stage, frozenRequirements()) };
    };

    it('asks nobody to merge', async () => {
      const prod = await card(blocked('promote').api);
      expect(prod.getByText('Merge blocked')).toBeVisible();
      expect(prod.getByText(/Frozen\./)).toBeVisible();
      expect(prod.queryByTestId('situation-actions')).toBeNull();
    });

    it('overrides only what blocks the merge, for this promotion', async () => {
      const { api, promotion } = blocked('promote', 'override');
      const override = jest.spyOn(api, 'overrideGates');
      const prod = await card(api);
      await userEvent.click(
        prod.getByRole('button', { name: /^Override for/ }),
      );
      const dialog = within(await screen.findByRole('dialog'));
      await fill(
        await dialog.findByRole('textbox', { name: /^Reason/ }),
        'Fix',
      );
      expect(dialog.getAllByRole('checkbox')).toHaveLength(1);
      await userEvent.click(dialog.getByRole('button', { name: 'Override' }));
      expect(override.mock.calls[0][1]).toMatchObject({
        gates: ['freeze/year-end'],
        promotionId: promotion.id,
      });
    });
  });

  it('shows a failure below the healthy version, and retries it', async () => {
    const failed = makePromotion('prod', 'calm-fox', {
      phase: 'Failed',
      finishedAt: ago(1),
      message: "Step 'git-push': The branch is protected.",
      cause: 'The branch is protected.',
    });
    const api = apiWith({
      lastPromotion: failed,
      suggestion: makeDecision('prod', 'calm-fox'),
    });
    const steps = [
      makeStep(0, 'lint', 'http', { state: 'Failed' }),
      makeStep(1, 'step-2', 'git-push', {
        state: 'Failed',
        message: 'The branch is protected.',
      }),
    ];
    api.promotions.set(
      failed.id,
      makeDetails({ ...failed, steps, passedOver: ['lint'] }),
    );
    const retryPromotion = jest.fn().mockResolvedValue({ promotion: failed });
    const previewRetry = async () => ({
      permitted: true,
      decision: failed.decision,
      start: { restartReason: 'NothingToReuse' },
    });
    const prod = await card(
      Object.assign(api, { retryPromotion, previewRetry }),
    );
    expect(prod.getByTestId('current-version')).toHaveTextContent(
      /^6\.5\.1.*Healthy$/,
    );
    expect(prod.getByTestId('incident')).toHaveTextContent(
      /^Promotion failed: 6\.6\.0.*agoThe branch is protected\./,
    );
    expect(prod.queryByText('Promote 6.6.0')).toBeNull();
    await userEvent.click(await prod.findByRole('button', { name: /^Retry/ }));
    expect(retryPromotion).toHaveBeenCalledWith(failed.id, expect.anything());

    await userEvent.click(prod.getByText('Investigate'));
    expect(await screen.findByText('Step 2 of 2')).toBeVisible();
    expect(screen.getByRole('link', { name: /^View log/ })).toHaveAttribute(
      'href',
      `/promotions/runs/${failed.id}`,
    );
  });

  it('says what the running step waits for', async () => {
    const promotion = makePromotion('prod', 'calm-fox', { phase: 'Running' });
    const board = withFindings(guardedBoard({ promotion }));
    const stage = board.stages.find(({ name }) => name === 'prod')!;
    stage.findings = findingsOf(stage).map(it =>
      it.kind === 'promoting' ? { ...it, cause: { message: 'No key.' } } : it,
    );
    const prod = await card(new FakePromotionsApi(board));
    expect(prod.getByTestId('promotion-status')).toHaveTextContent('No key.');
  });

  it('has one badge after a failed verification, and verifies again', async () => {
    const api = apiWith({
      run: makeRun('prod', 'quiet-heron', {
        state: 'Failed',
        verification: 'Failed',
      }),
      tasks: [makeTask('smoke', { state: 'Failed', message: 'HTTP 500' })],
      rerunnable: ['verification'],
      suggestion: makeDecision('prod', 'quiet-heron'),
    });
    const rerun = jest.spyOn(api, 'rerun');
    const prod = await card(api);
    expect(prod.getByText('Verification failed')).toBeVisible();
    expect(prod.getByText(/smoke failed \(HTTP 500\)/)).toBeVisible();
    expect(prod.queryByText(/^Promote/)).toBeNull();
    await userEvent.click(prod.getByText('Verify again'));
    expect(rerun).toHaveBeenCalledWith('run-of-prod', {
      phase: 'verification',
    });
  });

  it('calls a version Deploying until it is healthy, as the matrix does', async () => {
    const run = makeRun('prod', 'quiet-heron', {
      state: 'Progressing',
      deploy: 'Progressing',
    });
    expect(rows(await card(apiWith({ run })), 'Conditions')).toContain(
      'Deploying',
    );
  });

  it('does not call the current version next after it has failed', async () => {
    const prod = await card(
      apiWith({
        run: makeRun('prod', 'quiet-heron', {
          state: 'Failed',
          verification: 'Failed',
        }),
        suggestion: makeDecision('prod', 'quiet-heron'),
      }),
    );
    expect(prod.getByRole('button', { name: /^Verify again/ })).toBeVisible();
    expect(prod.queryByText('Next')).toBeNull();
  });

  it('offers a newer version in the menu after a failure', async () => {
    const prod = await card(
      apiWith({
        current: makeStage('prod', 'brave-otter').current,
        lastPromotion: makePromotion('prod', 'quiet-heron', {
          phase: 'Failed',
        }),
        suggestion: makeDecision('prod', 'calm-fox'),
      }),
    );
    expect(prod.queryByText('Promote 6.6.0')).toBeNull();
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    expect(
      screen.getByRole('menuitem', { name: 'Promote 6.6.0' }),
    ).toBeVisible();
  });
});

describe('menu', () => {
  const automatic = { enabled: true, message: '' };
  const everything = {
    autoPromotion: automatic,
    rerunnable: ['verification' as const],
    rollback: makeDecision('prod', 'brave-otter'),
  };

  it.each([
    ['without permissions', { ...everything, permissions: permissions() }],
    [
      'if the backend allows no rerun of the verification',
      { tasks: [makeTask('smoke')], rerunnable: ['promotionTasks' as const] },
    ],
    ['in a manual stage', { permissions: permissions('promote', 'hold') }],
  ])('is omitted %s', async (_, changes) => {
    const prod = await card(apiWith(changes));
    expect(prod.queryByLabelText('Actions for prod')).toBeNull();
  });

  it('confirms the rollback of a healthy version', async () => {
    const prod = await card(apiWith(everything));
    expect(await menuOf(prod)).toEqual([
      'Roll back to 6.5.0',
      'Verify again',
      'Details',
    ]);
    await choose('Roll back to 6.5.0');
    expect(
      await screen.findByRole('dialog', { name: /^Roll .*6\.5\.0/ }),
    ).toBeVisible();
  });

  it('verifies again, and shows why that failed', async () => {
    const api = apiWith(everything);
    const rerun = jest
      .spyOn(api, 'rerun')
      .mockRejectedValue(new ConflictError('Tasks are still running.'));
    const prod = await card(api);
    await menuOf(prod);
    await choose('Verify again');
    expect(rerun).toHaveBeenCalledWith('run-of-prod', {
      phase: 'verification',
    });
    expect(await prod.findByRole('alert')).toHaveTextContent('still running');
  });

  it('pauses and resumes automation', async () => {
    const prod = await card(
      apiWith({ autoPromotion: automatic, permissions: permissions('hold') }),
    );
    await menuOf(prod);
    await choose('Pause automation');
    expect(await prod.findByText('Automation paused')).toBeVisible();
    expect(await menuOf(prod)).toEqual(['Resume automation', 'Details']);
    await choose('Resume automation');
    await waitFor(() => expect(prod.queryByText(/paused/)).toBeNull());
  });
});

it('counts conditions in a large pipeline, without a request per card', async () => {
  const stages = Array.from({ length: 13 }, (_, n) => {
    const name = n === 0 ? 'prod' : `ring-${n}`;
    return makeStage(name, 'quiet-heron', {
      upstreams: n > 1 ? [`ring-${n - 1}`] : [],
      conditions: [
        makeCondition(name, n ? 'Healthy' : 'Scan', { status: 'False' }),
      ],
      promotion: n % 2 ? makePromotion(name, 'calm-fox') : undefined,
      lastPromotion: n
        ? makePromotion(name, 'calm-fox', { phase: 'Failed' })
        : undefined,
      queue: [makePromotion(name, 'brave-otter', { phase: 'Pending' })],
    });
  });
  const api = new FakePromotionsApi(makeBoard(stages, straightBoard().freight));
  const promotions = jest.spyOn(api, 'getPromotion');
  const decisions = jest.spyOn(api, 'getDecisions');
  const prod = await card(api);
  expect(prod.getByText('1 failing')).toBeVisible();
  expect(prod.getByText('2 passing')).toBeVisible();
  expect(screen.getByTestId('stage-ring-2')).toHaveTextContent(
    /Unhealthy.*Investigate/,
  );
  expect(promotions).not.toHaveBeenCalled();
  expect(decisions).not.toHaveBeenCalled();
});
