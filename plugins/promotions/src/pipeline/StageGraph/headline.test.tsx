import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import {
  BoardStage,
  DesiredState,
} from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  makeCondition,
  makeDecision,
  makeFreeze,
  makePromotion,
  makeRequirement,
  makeRun,
  makeStage,
  permissions,
  makeServing,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';
import { PromotionsTab } from '../PromotionsTab';

/** 6.5.0 and 6.5.1. */
const OLD = 'id-of-brave-otter';
const PROMOTED = 'id-of-quiet-heron';
const COMMIT = '4e1c0aa7'.padEnd(40, '0');
const OVERWRITES = 'Sam changed prod to 6.5.0 outside Promotions.';

const desired = (state: Partial<DesiredState>): DesiredState[] => [
  {
    stage: 'prod',
    repository: 'https://github.com/acme/deploy.git',
    branch: 'main',
    fields: [],
    freight: [],
    ...state,
  },
];

const changeOf = (replaced: string) => ({
  commit: COMMIT,
  author: 'Sam',
  committedAt: ago(5),
  replaced: [replaced],
});

function runs(freight: string): Pick<BoardStage, 'targets'> {
  const [target] = makeStage('prod', 'quiet-heron').targets;
  const state = { ...target.state!, freight, drift: freight !== PROMOTED };
  return { targets: [{ ...target, state }] };
}

const reverted: Partial<BoardStage> = {
  ...runs(OLD),
  desired: desired({ freight: [OLD], change: changeOf(PROMOTED) }),
  suggestion: makeDecision('prod', 'quiet-heron', [], {
    overwrites: OVERWRITES,
  }),
  rollback: makeDecision('prod', 'brave-otter'),
};

const apiWith = (prod: Partial<BoardStage>) =>
  new FakePromotionsApi(guardedBoard(prod));

async function card(
  stage: Partial<BoardStage>,
  api = apiWith(stage),
  page = <Stages />,
) {
  renderOnEntity(page, api);
  const prod = within(await screen.findByRole('article', { name: 'prod' }));
  return {
    prod,
    upper: prod.getByTestId('current-version'),
    lower: prod.getByTestId(/upcoming|incident/),
    buttons: within(prod.getByTestId(/upcoming|incident/))
      .queryAllByRole('button')
      .filter(button => button.dataset.variant)
      .map(button => button.textContent),
  };
}

describe('a stage that was changed outside Promotions', () => {
  it('leads with what runs, and offers to keep it or to restore the promoted version', async () => {
    const { prod, upper, lower, buttons } = await card(reverted);
    expect(upper).toHaveTextContent(/^6.5.0.*runningHealthy$/);
    expect(lower).toHaveTextContent(
      /^Changed outside Promotions5m agoSam replaced 6.5.1 with 6.5.0 in 4e1c0aa7/,
    );
    expect(prod.getByRole('link', { name: '4e1c0aa7' })).toHaveAttribute(
      'href',
      `https://github.com/acme/deploy/commit/${COMMIT}`,
    );
    expect(buttons).toEqual(['Keep 6.5.0']);
  });

  it('warns before it is overwritten', async () => {
    const api = apiWith(reverted);
    jest.spyOn(api, 'createPromotion').mockResolvedValue({
      outcome: 'dryRun',
      steps: [],
      decision: reverted.suggestion!,
    });
    const { prod } = await card(reverted, api);
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    await userEvent.click(screen.getByText('Restore 6.5.1'));
    expect(await screen.findByText(OVERWRITES)).toBeVisible();
    expect(screen.getByText('Restore anyway')).toBeVisible();
    expect(screen.getByRole('dialog')).toHaveTextContent(/6.5.0→6.5.1/);
  });

  it('is compared by what runs, while the request names the promoted version', async () => {
    const stage = {
      ...reverted,
      suggestion: makeDecision('prod', 'calm-fox'),
    };
    const api = apiWith(stage);
    const create = jest.spyOn(api, 'createPromotion');
    const { prod } = await card(stage, api);
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    await userEvent.click(screen.getByText('Promote 6.6.0'));
    await screen.findByText('Steps');
    expect(screen.getByRole('dialog')).toHaveTextContent('6.5.0→6.6.0');
    await userEvent.click(screen.getByText('Promote'));
    expect(create.mock.lastCall?.[1]).toMatchObject({ seen: [PROMOTED] });
  });

  it('is kept without a warning', async () => {
    const api = apiWith(reverted);
    api.decisions = [reverted.rollback!];
    const { prod } = await card(reverted, api);
    await userEvent.click(prod.getByText('Keep 6.5.0'));
    await screen.findByText('Steps');
    expect(screen.getByRole('button', { name: 'Keep' })).toBeVisible();
    expect(screen.getByRole('dialog')).toHaveTextContent(
      /6.5.0already in prod/,
    );
    expect(screen.getByRole('dialog')).not.toHaveTextContent('→');
  });

  it('is kept with an override during a freeze', async () => {
    const stage = {
      ...reverted,
      freezes: [makeFreeze('incident', { windows: [{ from: ago(5) }] })],
      permissions: permissions('promote', 'override'),
    };
    const api = apiWith(stage);
    const frozen = makeRequirement('freeze/incident', {
      kind: 'freeze',
      status: 'Unmet',
    });
    api.decisions = [makeDecision('prod', 'brave-otter', [frozen])];
    const { prod } = await card(stage, api);
    await userEvent.click(prod.getByText('Keep 6.5.0'));
    expect(await screen.findByText('Override and keep')).toBeVisible();
  });

  it('is kept without another override if the freeze is already overridden', async () => {
    const stage = {
      ...reverted,
      freezes: [makeFreeze('incident', { windows: [{ from: ago(5) }] })],
      permissions: permissions('promote', 'override'),
    };
    const api = apiWith(stage);
    const overridden = makeRequirement('freeze/incident', {
      kind: 'freeze',
      status: 'Overridden',
    });
    api.decisions = [makeDecision('prod', 'brave-otter', [overridden])];
    const { prod } = await card(stage, api);
    await userEvent.click(prod.getByText('Keep 6.5.0'));
    expect(await screen.findByRole('button', { name: 'Keep' })).toBeVisible();
  });

  it('has the change in its history, and no longer has the version', async () => {
    await card(reverted, apiWith(reverted), <PromotionsTab />);
    expect(
      await screen.findByText(/^Sam changed prod to 6.5.0 .*commit 4e1c0aa7/),
    ).toBeVisible();
    expect(
      screen.getByText(/^In .*prod/).closest('[role=option]'),
    ).toHaveTextContent('6.5.0');
  });

  it('shows the health of the target, but no checks of the replaced version', async () => {
    const { upper, lower } = await card({
      ...reverted,
      ...runs(PROMOTED),
      desired: desired({ value: 'hotfix', change: changeOf(PROMOTED) }),
    });
    expect(lower).toHaveTextContent('Sam replaced 6.5.1 with hotfix');
    expect(upper).toHaveTextContent('Healthy');
    expect(upper).not.toHaveTextContent(/Deployed|Verified/);
  });

  it('says that the digest still selects the version, and offers no rollback for a higher tag', async () => {
    const ineffective = { tag: '6.6.0', freight: PROMOTED };
    const change = { ...changeOf(PROMOTED), replaced: [], ineffective };
    const { upper, lower, buttons } = await card({
      ...reverted,
      ...runs(PROMOTED),
      desired: desired({ freight: [PROMOTED], change }),
    });
    expect(lower).toHaveTextContent(/the digest still selects 6.5.1/);
    expect(upper).not.toHaveTextContent(/Verified|Set by|Changed outside/);
    expect(buttons).toEqual(['Restore 6.5.1']);
  });

  it('shows bad health, without a rollback', async () => {
    const conditions = [makeCondition('prod', 'Healthy', { status: 'False' })];
    const { lower, buttons } = await card({ ...reverted, conditions });
    expect(lower).toHaveTextContent('Unhealthy');
    expect(buttons).toEqual(['Investigate']);
  });

  it('is quiet if the change only undid a failed promotion', async () => {
    const { prod, upper } = await card({
      desired: desired({
        freight: [PROMOTED],
        change: changeOf('id-of-calm-fox'),
      }),
      lastPromotion: makePromotion('prod', 'calm-fox', {
        phase: 'Failed',
        finishedAt: ago(10),
        desiredState: 'Changed',
      }),
    });
    expect(upper).toHaveTextContent(/^6.5.1.*Healthy/);
    expect(prod.queryByText(/partly|Roll back|Restore|outside/)).toBeNull();
  });

  it('does not treat a force push as a name', async () => {
    const change = { ...changeOf(PROMOTED), author: 'A force push' };
    const api = apiWith({ desired: desired({ freight: [OLD], change }) });
    const panel = await openPanel(api, 'prod', { view: 'Status' });
    expect(panel.getByText(/^Set by a force push in/)).toBeVisible();
  });

  it('says in its panel why the pods are not visible', async () => {
    const unread = 'Promotions may not read deployments.';
    const facts = [{ origin: 'main', agreement: 'settled' as const, unread }];
    const serving = {
      freight: [PROMOTED],
      source: 'given' as const,
      agreement: 'settled' as const,
      given: { freight: [PROMOTED] },
      facts,
    };
    const panel = await openPanel(apiWith({ serving }), 'prod', {
      view: 'Status',
    });
    expect(panel.getByText(unread)).toBeVisible();
  });

  it('has the four facts in its panel', async () => {
    const api = apiWith({ ...reverted, ...runs(PROMOTED) });
    const panel = await openPanel(api, 'prod', { view: 'Status' });
    expect(panel.getByText('In git').parentElement).toHaveTextContent(
      'Promoted6.5.1In git6.5.0Set by Sam in 4e1c0aa7Applied6.5.1ServingUnknown (pods not visible)',
    );
  });
});

it('leads with the running version after a change in the cluster', async () => {
  const { upper, lower, buttons } = await card({
    ...runs(OLD),
    suggestion: makeDecision('prod', 'quiet-heron'),
  });
  expect(upper).toHaveTextContent(/^6.5.0.*running/);
  expect(lower).toHaveTextContent(/^Drifted/);
  expect(upper).not.toHaveTextContent('Verified');
  expect(buttons).toEqual(['Restore 6.5.1']);
});

it('shows what git has before the first promotion, without targets', async () => {
  const { upper } = await card({
    ...makeStage('prod', undefined, { targets: [] }),
    desired: desired({ value: '5.0.0' }),
  });
  expect(upper).toHaveTextContent(/^5.0.0in gitNothing promoted yet.$/);
});

it('names the cause of an unknown desired state, and keeps the health', async () => {
  const api = apiWith({ desired: desired({ error: 'app.yaml is missing.' }) });
  const panel = await openPanel(api, 'prod', { view: 'Status' });
  expect(panel.getByText('Unknown. app.yaml is missing.')).toBeVisible();
  const prod = screen.getByTestId('stage-prod');
  expect(prod).toHaveTextContent(/6.5.1.*Healthy/);
  expect(prod).toHaveTextContent('Manifests unreadable app.yaml is missing.');
});

it('raises no alarm while the targets catch up with a promotion', async () => {
  const { upper, buttons } = await card({
    ...makeStage('prod', 'quiet-heron'),
    ...runs(OLD),
    run: makeRun('prod', 'quiet-heron', {
      state: 'Progressing',
      deploy: 'Progressing',
      verification: 'Pending',
    }),
  });
  expect(upper).toHaveTextContent(/^6.5.0appliedHealthyDeploying: 6.5.1/);
  expect(
    upper.querySelector('[data-tone=warning], [data-tone=danger]'),
  ).toBeNull();
  expect(buttons).toEqual([]);
});

it('shows each version if the targets differ', async () => {
  const targets = [
    { name: 'eu', freight: [PROMOTED] },
    { name: 'us', freight: [PROMOTED] },
    { name: 'asia', freight: [], value: 'hotfix' },
  ];
  const { upper } = await card({
    serving: makeServing([PROMOTED], { value: 'hotfix', targets }),
  });
  expect(upper).toHaveTextContent(/^6.5.1.*on 2 targetshotfixon asia/);
});

it('says that no running image confirms the version', async () => {
  const { upper } = await card({
    serving: makeServing([PROMOTED], { unconfirmed: true }),
  });
  expect(upper).toHaveTextContent(/No running image confirms it.*Verified/);
  expect(
    within(upper).getByText('Verified').closest('[data-tone]'),
  ).toHaveAttribute('data-tone', 'neutral');
});

it.each([
  ['5.0.0', '5.0.0'],
  [undefined, 'Unknown'],
])('compares a first promotion with the value %s', async (value, text) => {
  const { prod, upper } = await card({
    ...makeStage('prod', undefined),
    desired: desired({ value }),
    suggestion: makeDecision('prod', 'calm-fox'),
  });
  expect(upper).toHaveTextContent(value ?? 'Version unknown');
  await userEvent.click(prod.getByText('Promote 6.6.0'));
  await screen.findByText('Steps');
  expect(screen.getByRole('dialog')).toHaveTextContent(`${text}→6.6.0`);
  expect(screen.getByRole('dialog')).not.toHaveTextContent('None');
});

it('distinguishes a rollback in the cluster from one that had no effect', async () => {
  const board = guardedBoard({});
  const mark = { at: ago(5), promotionId: '' };
  const rolledBackFrom = {
    dev: { ...mark, by: 'target:eu' },
    prod: { ...mark, by: 'Sam', ineffective: true },
  };
  const freight = board.freight.map(it =>
    it.id === PROMOTED
      ? { ...it, status: { ...it.status, rolledBackFrom } }
      : it,
  );
  await card(
    {},
    new FakePromotionsApi({ ...board, freight }),
    <PromotionsTab />,
  );
  await userEvent.click(screen.getByText('Rollback attempted'));
  expect(
    await screen.findByText(
      /^Rolled back in dev outside Promotions on target eu/,
    ),
  ).toBeVisible();
  expect(
    screen.getByText(/^Rollback attempted in prod outside Promotions by Sam/),
  ).toBeVisible();
});
