import { screen, waitFor, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { ConflictError } from '@backstage/errors';
import { guardedBoard, straightBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  JANE,
  makeApproval,
  makeApprovalRequirement,
  makeDecision,
  makeOverride,
  makePromotion,
  makeRequirement,
  permissions,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { fill } from '../../__testUtils__/fill';
import { openPanel } from '../../__testUtils__/openPanel';

const overridden = () =>
  makeRequirement('freeze/year-end', {
    kind: 'freeze',
    status: 'Overridden',
    message: 'bob has passed over it.',
    until: ago(-55),
    override: makeOverride('freeze/year-end'),
  });

const autoPromotion = { enabled: true, message: 'Promotes automatically.' };

const row = (panel: ReturnType<typeof within>, title: string) =>
  panel.getByText(title).closest('li')!;

describe('WhyTab', () => {
  it('shows a failure in the upstream stage', async () => {
    const board = straightBoard();
    const [, staging, prod] = board.stages;
    const message = 'The smoke test failed.';
    staging.failures = [
      { freight: 'id-of-calm-fox', at: ago(3), what: 'verification', message },
    ];
    prod.suggestion = makeDecision('prod', 'calm-fox', [
      makeRequirement('upstream', { status: 'Unmet', who: ['staging'] }),
    ]);
    const panel = await openPanel(new FakePromotionsApi(board), 'prod');
    expect(panel.getByText(/^Failed in staging/)).toBeVisible();
    expect(panel.getByText(message)).toBeVisible();
  });

  it('calls a failed and a queued rollback a rollback', async () => {
    const board = straightBoard();
    const [, , prod] = board.stages;
    const rollback = { from: ['id-of-quiet-heron'] };
    const failed = makePromotion('prod', 'calm-fox', {
      phase: 'Failed',
      rollback,
    });
    prod.lastPromotion = failed;
    prod.failures = [
      {
        freight: 'id-of-calm-fox',
        at: ago(3),
        what: 'promotion',
        message: 'Push failed.',
        promotionId: failed.id,
      },
    ];
    prod.suggestion = makeDecision('prod', 'calm-fox');
    prod.queue = [
      makePromotion('prod', 'calm-fox', {
        id: 'retry',
        phase: 'Pending',
        rollback,
      }),
    ];
    const api = new FakePromotionsApi(board);
    api.decisions = [prod.suggestion];
    const panel = await openPanel(api, 'prod', { freight: 'id-of-calm-fox' });
    expect(
      await panel.findByRole('link', { name: 'View rollback' }),
    ).toBeVisible();
    await userEvent.click(panel.getByRole('tab', { name: 'Status' }));
    expect(panel.getByText('6.6.0 (rollback from 6.5.1)')).toBeVisible();
  });

  it('shows the remaining time of an override', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [overridden()])),
      'prod',
    );
    const passed = row(panel, 'Freeze: year-end');
    expect(passed).toHaveTextContent(
      /Overridden by bob, 5 minutes ago, for another (55 min|54 min \d+ sec)/,
    );
  });

  it('shows who can meet a requirement and when it can change', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard()),
      'prod',
    );
    expect(row(panel, 'Window closed: office-hours')).toHaveTextContent(
      /next update in (30 min|29 min \d+ sec)$/,
    );
    const approval = within(row(panel, 'Needs approval: release'));
    expect(approval.getByText('Can be resolved by')).toBeVisible();
    expect(approval.getByRole('link', { name: /release/ })).toBeVisible();
    expect(approval.getByText('1 of 2 approved')).toBeVisible();
  });

  it('shows that only its author can resolve a rejection', async () => {
    const rejections = [makeApproval(JANE, { decision: 'reject' })];
    const rejected = makeApprovalRequirement(
      { rejections },
      { status: 'Unmet' },
    );
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [rejected])),
      'prod',
    );
    expect(row(panel, 'Needs approval: release')).toHaveTextContent(
      'Can be resolved byjane',
    );
  });

  it('does not list the type of a check as who can meet it', async () => {
    const message = 'Waiting for the http check.';
    const check = makeRequirement('calendar', {
      kind: 'check',
      status: 'Waiting',
      message,
      who: ['http'],
    });
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [check])),
      'prod',
    );
    expect(row(panel, message)).not.toHaveTextContent('Can be resolved by');
  });

  it('describes the permission that can meet a requirement', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(
        guardedBoard({}, [
          makeRequirement('freeze/year-end', {
            kind: 'freeze',
            status: 'Waiting',
            who: ['permission:promotions.freeze.manage'],
          }),
          makeRequirement('office', {
            kind: 'window',
            status: 'Waiting',
            who: ['permission:acme.office.open'],
          }),
        ]),
      ),
      'prod',
    );
    expect(row(panel, 'Frozen: year-end')).toHaveTextContent(
      'Can be resolved byusers who can manage freezes',
    );
    // Permissions of other plugins are shown by name.
    expect(row(panel, 'Window closed: office')).toHaveTextContent(
      'users who can acme.office.open',
    );
  });

  it('counts down', async () => {
    const until = new Date(Date.now() + 90_500).toISOString();
    const panel = await openPanel(
      new FakePromotionsApi(
        guardedBoard({}, [
          makeRequirement('hours', { kind: 'window', status: 'Met', until }),
        ]),
      ),
      'prod',
    );
    const seconds = () =>
      Number(
        /valid for 1 min (\d+) sec/.exec(
          row(panel, 'Window: hours').textContent ?? '',
        )?.[1],
      );
    const first = seconds();
    expect(first).toBeLessThanOrEqual(31);
    await waitFor(() => expect(seconds()).toBeLessThan(first));
  });

  it('shows the requiring policy and the details link', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(
        guardedBoard({}, [
          makeRequirement('calm/no-incident', {
            kind: 'check',
            status: 'Unmet',
            policy: 'calm',
            message: 'An incident is open.',
            url: 'https://status.example.com/42',
          }),
        ]),
      ),
      'prod',
    );
    expect(panel.getByText('Required by policy calm')).toBeVisible();
    expect(
      panel.getByRole('link', {
        name: /View details of Check not passed: no-incident/,
      }),
    ).toHaveAttribute('href', 'https://status.example.com/42');
  });

  it('shows when the freight becomes eligible', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(straightBoard()),
      'prod',
    );
    expect(panel.getByText(/^Expected to be ready/)).toHaveTextContent(
      /in (20 min|19 min \d+ sec)\.$/,
    );
  });

  it('requires no action for a requirement that resolves on its own', async () => {
    const lock = makeRequirement('db', { kind: 'lock', status: 'Waiting' });
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [lock])),
      'prod',
    );
    expect(panel.getByText('Locked: db')).toBeVisible();
    expect(panel.queryByText('Action required')).not.toBeInTheDocument();
  });

  it('names a freeze by its title, and says when it ends', async () => {
    const freeze = makeRequirement('freeze/year-end', {
      kind: 'freeze',
      status: 'Unmet',
      details: { freeze: { name: 'year-end', title: 'Year end' } },
      until: new Date(Date.now() + 86_400_000).toISOString(),
    });
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [freeze])),
      'prod',
    );
    expect(panel.getByText('Frozen: Year end').closest('li')).toHaveTextContent(
      /ends in/,
    );
    expect(panel.queryByText(/scheduled change/)).toBeNull();
  });

  it('shows that action is required', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard()),
      'prod',
    );
    expect(panel.getByText('Action required')).toBeVisible();
  });
});

describe('overridden gate', () => {
  it('shows the actor, reason and expiry', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({}, [overridden()])),
      'prod',
    );
    const item = row(panel, 'Freeze: year-end');
    expect(item).toHaveTextContent(/Overridden/);
    expect(item).toHaveTextContent(/Overridden by bob, 5 minutes ago/);
    expect(item).toHaveTextContent(/Reason: The shop is down\./);
    expect(item).toHaveTextContent(/valid for (55 min|54 min \d+ sec)/);
    expect(
      panel.queryByRole('button', { name: /^Withdraw override/ }),
    ).not.toBeInTheDocument();
  });

  it('can be withdrawn with permission', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ permissions: permissions('override') }, [overridden()]),
    );
    const revoke = jest.spyOn(api, 'revokeOverride');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', { name: 'Withdraw override of year-end' }),
    );
    expect(revoke).toHaveBeenCalledWith(
      'pipeline-guarded',
      'override-of-freeze/year-end',
    );
    await waitFor(() =>
      expect(row(panel, 'Frozen: year-end')).toHaveTextContent(/Not met/),
    );
  });
});

describe('stage actions', () => {
  it('are hidden without permissions', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(guardedBoard({ permissions: permissions() })),
      'prod',
    );
    expect(panel.queryByText('Actions')).not.toBeInTheDocument();
  });

  it('reject freight for the stage with a reason', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ permissions: permissions('reject') }),
    );
    const reject = jest.spyOn(api, 'rejectFreight');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', { name: 'Reject version 6.6.0 for prod' }),
    );
    const reason = panel.getByRole('textbox', { name: /^Reason/ });
    expect(reason).toHaveFocus();
    await userEvent.click(panel.getByRole('button', { name: 'Reject' }));
    expect(reject).not.toHaveBeenCalled();
    await fill(reason, 'Leaks memory');
    await userEvent.click(panel.getByRole('button', { name: 'Reject' }));
    expect(reject).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
      reason: 'Leaks memory',
    });
  });

  it('lift a rejection', async () => {
    const board = guardedBoard({ permissions: permissions('reject') }, [
      makeRequirement('rejected', {
        status: 'Unmet',
        message: 'bob has rejected it for prod: Leaks memory.',
      }),
    ]);
    const [fox, ...others] = board.freight;
    const rejections = [
      { stage: 'prod', reason: 'Leaks memory.', by: BOB, at: ago(3) },
    ];
    const api = new FakePromotionsApi({
      ...board,
      freight: [{ ...fox, status: { ...fox.status, rejections } }, ...others],
    });
    const lift = jest.spyOn(api, 'liftRejection');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Withdraw rejection of 6.6.0 for prod',
      }),
    );
    expect(lift).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      freight: 'id-of-calm-fox',
    });
    await waitFor(() =>
      expect(
        panel.queryByRole('button', { name: /^Withdraw rejection/ }),
      ).not.toBeInTheDocument(),
    );
  });

  it('do not include pausing a manual stage', async () => {
    const board = guardedBoard({ permissions: permissions('hold', 'reject') });
    const panel = await openPanel(new FakePromotionsApi(board), 'prod');
    expect(
      panel.getByRole('button', { name: /^Reject version/ }),
    ).toBeVisible();
    expect(
      panel.queryByRole('button', { name: /^Pause/ }),
    ).not.toBeInTheDocument();
  });

  it('do not include deciding on a version that the stage never takes', async () => {
    const board = guardedBoard(
      { permissions: permissions('approve', 'reject') },
      [makeRequirement('origin', { status: 'Unmet' })],
    );
    const panel = await openPanel(new FakePromotionsApi(board), 'prod');
    expect(
      panel.queryByRole('button', { name: /^Reject/ }),
    ).not.toBeInTheDocument();
  });

  it('set and lift a hold', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ permissions: permissions('hold'), autoPromotion }),
    );
    const hold = jest.spyOn(api, 'setHold');
    const panel = await openPanel(api, 'prod');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Pause automation for app in prod',
      }),
    );
    await fill(
      panel.getByRole('textbox', { name: 'Reason' }),
      'Until the fair is over',
    );
    await userEvent.click(panel.getByRole('button', { name: 'Pause' }));
    expect(hold).toHaveBeenCalledWith('pipeline-guarded', {
      stage: 'prod',
      origin: 'app',
      reason: 'Until the fair is over',
    });
    await userEvent.click(
      await panel.findByRole('button', {
        name: 'Resume automation for app in prod',
      }),
    );
    expect(
      await panel.findByRole('button', {
        name: 'Pause automation for app in prod',
      }),
    ).toBeVisible();
  });

  it('withdraw a clearing', async () => {
    const api = new FakePromotionsApi(straightBoard());
    await api.clearFreight('pipeline-podinfo', {
      stage: 'prod',
      freight: 'id-of-quiet-heron',
      reason: 'Fixes the outage',
    });
    const withdraw = jest.spyOn(api, 'withdrawClearing');
    const panel = await openPanel(api, 'prod');
    expect(panel.getByText('Fixes the outage')).toBeVisible();
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Require upstream stages for 6.5.1 in prod',
      }),
    );
    expect(withdraw).toHaveBeenCalledWith('pipeline-podinfo', {
      stage: 'prod',
      freight: 'id-of-quiet-heron',
    });
    await waitFor(() =>
      expect(panel.queryByText('Fixes the outage')).not.toBeInTheDocument(),
    );
  });

  it('show a failure and restore the focus on cancel', async () => {
    const api = new FakePromotionsApi(
      guardedBoard({ permissions: permissions('hold'), autoPromotion }),
    );
    jest
      .spyOn(api, 'setHold')
      .mockRejectedValue(new ConflictError('It is on hold already.'));
    const panel = await openPanel(api, 'prod');
    const button = { name: 'Pause automation for app in prod' };
    await userEvent.click(panel.getByRole('button', button));
    await userEvent.keyboard('{Enter}');
    expect(await panel.findByRole('alert')).toHaveTextContent(
      'It is on hold already.',
    );
    await userEvent.click(panel.getByRole('button', { name: 'Cancel' }));
    expect(panel.getByRole('button', button)).toHaveFocus();
  });

  it('open the break-glass dialog when gates block', async () => {
    const board = guardedBoard({ permissions: permissions('override') });
    const panel = await openPanel(new FakePromotionsApi(board), 'prod');
    await userEvent.click(
      panel.getByRole('button', {
        name: 'Override requirements for 6.6.0 in prod',
      }),
    );
    expect(
      await screen.findByRole('dialog', {
        name: 'Override requirements: 6.6.0 to prod',
      }),
    ).toBeVisible();
  });

  it('do not offer an override when availability is not met', async () => {
    const panel = await openPanel(
      new FakePromotionsApi(
        guardedBoard({
          permissions: permissions('override'),
          suggestion: makeDecision('prod', 'calm-fox', [
            makeRequirement('upstream', { status: 'Unmet' }),
            makeApprovalRequirement({}, { status: 'NotEvaluated' }),
          ]),
        }),
      ),
      'prod',
    );
    expect(
      panel.getByText(/^Some requirements cannot be overridden/),
    ).toBeVisible();
    expect(
      panel.queryByRole('button', { name: /^Override requirements/ }),
    ).not.toBeInTheDocument();
  });
});
