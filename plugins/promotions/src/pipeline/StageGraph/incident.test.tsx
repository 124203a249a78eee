import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  BOB,
  makeApprovalRequirement,
  makeCondition,
  makeDecision,
  makePromotion,
  makeRun,
  makeTask,
  permissions,
  waitingRollback,
  makeServing,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';

const health = (target: string, status: string) =>
  makeCondition('prod', 'Healthy', { target, status, message: 'HTTP 503' });

const link = (title: string, target?: string) => ({
  title,
  target,
  url: `https://example.com/${target ?? title}`,
});

const targets = ['eu', 'us'].map(name => ({ name, labels: {} }));
const links = [link('Argo CD', 'eu'), link('Argo CD', 'us'), link('Logs')];

/** prod runs 6.5.1, can return to 6.5.0, and 6.6.0 is ready. */
async function card(prod: Partial<BoardStage>) {
  const board = guardedBoard({
    tasks: [makeTask('smoke', { title: 'Smoke test' })],
    rollback: makeDecision('prod', 'brave-otter'),
    suggestion: makeDecision('prod', 'calm-fox'),
    ...prod,
  });
  renderOnEntity(<Stages />, new FakePromotionsApi(board));
  return within(await screen.findByRole('article', { name: 'prod' }));
}

const textsOf = (elements: HTMLElement[]) => elements.map(it => it.textContent);

describe('the card of an incident', () => {
  const unhealthy = {
    conditions: [
      health('eu', 'True'),
      health('us', 'False'),
      makeCondition('prod', 'Scan', { status: 'False' }),
    ],
  };

  it('has one sentence, the last change and one button, and the next version in its menu', async () => {
    const prod = await card(unhealthy);
    expect(prod.getByTestId('incident')).toHaveTextContent(
      /^Unhealthyon us for 15 minHTTP 503\.Last change: release of 6.5.1.*Roll back to 6.5.0InvestigateHelp$/,
    );
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    await userEvent.click(
      screen.getByRole('menuitem', { name: 'Promote 6.6.0' }),
    );
    const dialog = within(await screen.findByRole('dialog'));
    expect(
      await dialog.findByRole('heading', { name: 'Promote 6.6.0 to prod' }),
    ).toBeInTheDocument();
  });

  const primaryOf = (scope: Awaited<ReturnType<typeof card>>) =>
    textsOf(
      scope
        .getAllByRole('button')
        .filter(it => it.dataset.variant === 'primary'),
    );

  it('leads with Investigate if the failure began long after the release', async () => {
    const since = ago(13 * 24 * 60);
    const prod = await card({
      ...unhealthy,
      current: [
        {
          stage: 'prod',
          origin: 'app',
          freight: 'id-of-quiet-heron',
          promotionId: 'old',
          since,
        },
      ],
      run: makeRun('prod', 'quiet-heron', {
        startedAt: since,
        finishedAt: since,
      }),
      lastPromotion: undefined,
    });
    expect(prod.getByText('No change for 12 days.')).toBeVisible();
    expect(primaryOf(prod)).toEqual(['Investigate']);
    await userEvent.click(prod.getByText('Investigate'));
    const panel = within(await screen.findByRole('dialog'));
    expect(panel.getByText('Roll back to 6.5.0')).toBeVisible();
    expect(primaryOf(panel)).toEqual([]);
  });

  it.each([
    ['verification', 'Verify again'],
    ['promotionTasks', 'Rerun tasks'],
  ] as const)(
    'leads with Roll back if %s failed, and has %s in the panel',
    async (phase, label) => {
      const prod = await card({
        run: makeRun('prod', 'quiet-heron', {
          state: 'Failed',
          [phase]: 'Failed',
        }),
        rerunnable: [phase],
      });
      expect(primaryOf(prod)).toEqual(['Roll back to 6.5.0']);
      await userEvent.click(prod.getByText('Investigate'));
      const panel = within(await screen.findByRole('dialog'));
      expect(panel.getByText(label)).toBeVisible();
    },
  );

  it('names further findings, whose causes are in the panel', async () => {
    const prod = await card({
      ...unhealthy,
      permissions: permissions('promote', 'hold'),
      lastPromotion: makePromotion('prod', 'loud-magpie', {
        phase: 'Failed',
        finishedAt: ago(1),
        message: 'The branch is protected.',
      }),
      queue: [makePromotion('prod', 'calm-fox', { phase: 'Pending' })],
      holds: [{ stage: 'prod', origin: 'app', by: BOB, at: ago(3) }],
    });
    const lines = within(prod.getByRole('list', { name: 'Other findings' }));
    expect(textsOf(lines.getAllByRole('listitem'))).toEqual([
      'Promotion failed: 6.4.9',
      expect.stringMatching(/: 6.6.0$/),
      'Automation paused',
    ]);
    await userEvent.click(prod.getByText('Investigate'));
    expect(await screen.findByRole('dialog')).toHaveTextContent(
      'The branch is protected.',
    );
  });

  it('has the links to its targets in the panel', async () => {
    const prod = await card({ ...unhealthy, targets, links });
    await userEvent.click(
      prod.getByRole('button', { name: 'Details of prod' }),
    );
    const panel = within(await screen.findByRole('dialog'));
    expect(
      panel.getByRole('list', { name: 'Links of prod' }),
    ).toHaveTextContent('Argo CD (eu)Argo CD (us)Logs');
  });
});

describe('the card after an automatic rollback', () => {
  const rolledBack = {
    lastPromotion: makePromotion('prod', 'quiet-heron', {
      phase: 'Succeeded',
      trigger: 'policy',
      rollbackOf: 'id-of-loud-magpie',
      rollback: {
        from: ['id-of-loud-magpie'],
        evidence: {
          cause: 'verification',
          since: ago(6),
          message: 'HTTP 500.',
          detail: 'The verification task Smoke test failed. HTTP 500.',
        },
      },
      reason:
        '6.4.9 failed in prod. The verification task Smoke test failed. HTTP 500.',
    }),
    conditions: [
      makeCondition('prod', 'Healthy'),
      makeCondition('prod', 'RolledBack', { reason: 'Promoted' }),
    ],
    holds: [{ stage: 'prod', origin: 'app', by: 'policy:safe', at: ago(5) }],
  };

  it('says what failed, and offers the fix', async () => {
    const prod = await card(rolledBack);
    expect(prod.getByTestId('current-version')).toHaveTextContent(
      /agoHealthy$/,
    );
    expect(prod.getByTestId('incident')).toHaveTextContent(
      /^Rolled back automatically from 6.4.9[^.]*The verification task Smoke test failed\.Promote 6.6.0InvestigateHelp$/,
    );
  });

  it('shows only the running one of two rollbacks', async () => {
    const promotion = makePromotion('prod', 'brave-otter', {
      rollback: { from: ['id-of-quiet-heron'] },
    });
    await card({ ...rolledBack, promotion });
    const prod = screen.getByTestId('stage-prod');
    expect(prod).toHaveTextContent('Rolling back');
    expect(prod).not.toHaveTextContent('Rolled back');
  });

  it.each([
    [
      false,
      'Release a fixed version, or the same one if the cause was elsewhere.',
    ],
    [
      true,
      'Release a fixed version, or the same one if the cause was elsewhere. Then resume automation in prod.',
    ],
  ])(
    'advises to resume only with automatic promotion: %s',
    async (enabled, advice) => {
      const autoPromotion = { enabled, message: '' };
      const prod = await card({ ...rolledBack, autoPromotion });
      await userEvent.click(prod.getByText('Investigate'));
      expect(await screen.findByText(advice)).toBeVisible();
    },
  );
});

it('shows the error of an expression as the step stored it', async () => {
  const prod = await card({
    lastPromotion: makePromotion('prod', 'calm-fox', {
      phase: 'Errored',
      finishedAt: ago(1),
      message:
        "Cannot evaluate `image.digest` in `with.set.image`: Field 'digest' not found.",
    }),
  });
  expect(prod.getByTestId('incident')).toHaveTextContent(
    "Cannot evaluate image.digest in with.set.image: Field 'digest' not found.",
  );
});

it('says in one clause why automation is paused', async () => {
  const hold = { stage: 'prod', origin: 'app', by: BOB, at: ago(1) };
  const prod = await card({ holds: [{ ...hold, after: 'rollback' }] });
  await userEvent.click(prod.getByLabelText('Details of prod'));
  expect(await screen.findByRole('dialog')).toHaveTextContent(
    'Automation is paused in prod after a rollback.',
  );
});

it('does not repeat the cause of an incident in the conditions', async () => {
  const message = 'The check returned 503 (Service Unavailable).';
  const progress = `Unhealthy (${message.slice(
    0,
    -1,
  )}). Waiting for it to recover.`;
  const prod = await card({
    run: makeRun('prod', 'quiet-heron', {
      state: 'Progressing',
      deploy: 'Progressing',
      message: progress,
    }),
    conditions: [
      makeCondition('prod', 'Healthy', { status: 'False', message }),
      makeCondition('prod', 'Deployed', {
        status: 'Unknown',
        reason: 'Progressing',
        message: progress,
      }),
    ],
  });
  await userEvent.click(prod.getByText('Investigate'));
  const panel = await screen.findByRole('dialog');
  await userEvent.click(within(panel).getByText('Conditions'));
  await within(panel).findByText('In progress');
  // Once in the summary, and once in the list of changes.
  expect(panel.textContent!.match(/503/g)).toHaveLength(2);
  expect(
    within(panel).getByRole('list', { name: 'Targets' }),
  ).toHaveTextContent('has the version');
});

it.each([
  ['False', 'Unhealthy', 'A health check fails'],
  ['True', 'Verified', 'The stage has its promoted version'],
])('links to the manual if Healthy is %s', async (status, label, text) => {
  const prod = await card({ conditions: [health('eu', status)] });
  await userEvent.click(
    prod.getByRole('link', { name: `Help for prod: ${label}` }),
  );
  expect(await screen.findByRole('tabpanel')).toHaveTextContent(text);
});

describe('the card of a stage with a requested rollback', () => {
  const conditions = [health('eu', 'False')];
  const rollback = { from: ['id-of-quiet-heron'] };

  it('leaves the advice to the request', async () => {
    const request = makePromotion('prod', 'brave-otter', {
      phase: 'Pending',
      rollback,
      request: { state: 'needsOverride', since: ago(1) },
    });
    const prod = await card({ conditions, queue: [request] });
    expect(prod.getByText('Needs override: 6.5.0')).toBeVisible();
    expect(prod.queryByText(/to override the requirement/)).toBeNull();
  });

  it('calls it a rollback once it runs', async () => {
    const promotion = makePromotion('prod', 'brave-otter', { rollback });
    const prod = await card({ conditions, promotion });
    expect(prod.getByText('Rolling back: 6.5.0')).toBeVisible();
  });
});

describe('a calm card', () => {
  it('has one primary button if the user may request and approve', async () => {
    const approval = makeApprovalRequirement();
    const prod = await card({
      suggestion: makeDecision('prod', 'calm-fox', [approval]),
    });
    await prod.findByText('Review');
    const primary = prod
      .getAllByRole('button')
      .filter(it => it.dataset.variant === 'primary');
    expect(textsOf(primary)).toEqual(['Request promotion of 6.6.0']);
  });

  it('does not offer the version that runs, after a rejection', async () => {
    const rejected = makePromotion('prod', 'calm-fox', {
      phase: 'Pending',
      request: { state: 'rejected', since: ago(1) },
    });
    const prod = await card({
      current: [],
      serving: makeServing(['id-of-quiet-heron']),
      suggestion: makeDecision('prod', 'quiet-heron'),
      queue: [rejected],
    });
    expect(prod.getByText('Rejected')).toBeVisible();
    expect(prod.queryByText(/^Promote 6.5.1/)).toBeNull();
  });

  it("warns that a promotion will close a rollback's pull request", async () => {
    const prod = await card(waitingRollback());
    await userEvent.click(prod.getByText('Promote 6.6.0'));
    expect(
      await screen.findByText(/it stops the rollback to 6.5.0 and closes its/),
    ).toBeVisible();
  });

  it('names a request that a promotion can supersede, in its dialog', async () => {
    const request = makePromotion('prod', 'brave-otter', { phase: 'Pending' });
    const prod = await card({ queue: [request] });
    await userEvent.click(prod.getByText('Promote 6.6.0'));
    expect(
      await screen.findByText(/^prod also has a request for 6.5.0/),
    ).toBeVisible();
  });

  it('lists its links, and says why one is missing', async () => {
    const broken = { title: 'Runbook', error: 'There is no such label.' };
    const prod = await card({ targets, links: [...links, broken] });
    expect(prod.getByRole('list', { name: 'Links of prod' })).toHaveTextContent(
      'Argo CD (eu)Argo CD (us)LogsNo link to Runbook. There is no such label.',
    );
  });

  it("calls the checks of Argo CD's steps health", async () => {
    const conditions = ['eu', 'us'].map(target =>
      makeCondition('prod', `ArgoCD.shop-${target}.0a1b2c`, {
        target,
        source: 'step:argocd',
      }),
    );
    const healthy = conditions.map(({ type }) => type);
    const prod = await card({ conditions, healthy });
    expect(prod.getByRole('list', { name: 'Conditions' })).toHaveTextContent(
      /^Healthy 2\/2DeployedSmoke testVerified$/,
    );
  });

  it('says that the pods of a rollout are not ready', async () => {
    const starting = makeCondition('prod', 'Healthy', {
      status: 'Unknown',
      diagnosis: { health: 'notReady' },
      lastTransitionAt: ago(1),
    });
    const run = makeRun('prod', 'quiet-heron', {
      state: 'Progressing',
      deploy: 'Progressing',
      verification: 'Pending',
      promotionTasks: 'Pending',
    });
    const prod = await card({ conditions: [starting], run, tasks: [] });
    expect(prod.getByRole('list', { name: 'Conditions' })).toHaveTextContent(
      /^Not readyDeploying$/,
    );
  });

  it('keeps its conditions and the next version while pods are replaced', async () => {
    const replaced = makeCondition('prod', 'Healthy', {
      status: 'Unknown',
      diagnosis: { health: 'notReady' },
      lastTransitionAt: ago(1),
    });
    const prod = await card({ conditions: [replaced] });
    expect(prod.getByText('Not ready')).toBeVisible();
    expect(screen.getByTestId('stage-prod')).toHaveAttribute(
      'data-health',
      'waiting',
    );
    expect(prod.getByText('Smoke test')).toBeVisible();
    expect(prod.getByText('Promote 6.6.0')).toBeVisible();
  });
});
