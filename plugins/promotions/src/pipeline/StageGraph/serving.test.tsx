import { screen, within } from '@testing-library/react';
import userEvent from '@testing-library/user-event';
import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { guardedBoard } from '../../__testUtils__/boards';
import {
  ago,
  imagesOf,
  makeCondition,
  makeDecision,
  makePromotion,
  makeRun,
  makeServing,
  makeStage,
  makeTargets,
  TargetWithWorkload,
  Workload,
} from '../../__testUtils__/build';
import { FakePromotionsApi } from '../../__testUtils__/FakePromotionsApi';
import { openPanel } from '../../__testUtils__/openPanel';
import { renderOnEntity } from '../../__testUtils__/render';
import { Stages } from '../../__testUtils__/Stages';
import { OverviewCard } from '../OverviewCard/OverviewCard';

/** 6.5.0, 6.5.1 and 6.6.0. */
const OLD = 'id-of-brave-otter';
const PROMOTED = 'id-of-quiet-heron';
const NEW = 'id-of-calm-fox';
const CRASH = 'Deployment web has 0 of 3 new pods ready (CrashLoopBackOff).';

type Pods = NonNullable<Workload['pods']>[number];

const oldPods = (tag: string): Pods => ({
  images: imagesOf(tag),
  ready: 3,
  total: 3,
  isOld: true,
});
const crashingPods = (tag: string): Pods => ({
  images: imagesOf(tag),
  ready: 0,
  total: 1,
  reason: 'CrashLoopBackOff',
});

const resting = (workload?: Partial<Workload>): TargetWithWorkload => ({
  tag: '6.5.1',
  report: { freight: PROMOTED },
  workload,
});

const arriving = (pods: Pods, message: string): Partial<BoardStage> => ({
  ...makeTargets({
    eu: {
      tag: '6.5.1',
      report: { phase: 'Started', freight: PROMOTED, running: OLD },
      workload: {
        state: 'progressing',
        replicas: 3,
        pods: [oldPods('6.5.0'), pods],
      },
      health: { status: 'Unknown', diagnosis: { health: 'notReady' } },
    },
  }),
  run: makeRun('prod', 'quiet-heron', {
    state: 'Progressing',
    deploy: 'Progressing',
    verification: 'Pending',
    message,
  }),
  rollback: makeDecision('prod', 'brave-otter'),
});

/** 6.5.1 has missed its deadline. `running` and `pods` describe its predecessor. */
function failed(running = OLD, pods = [oldPods('6.5.0')]): Partial<BoardStage> {
  const message = `${CRASH} Application shop is Degraded.`;
  return {
    ...makeTargets({
      eu: {
        tag: '6.5.1',
        report: {
          phase: 'Failed',
          freight: PROMOTED,
          running,
          unhealthySince: ago(15),
          message,
        },
        workload: {
          state: 'failed',
          replicas: 3,
          pods: [...pods, crashingPods('6.5.1')],
        },
        health: { status: 'False', message },
      },
    }),
    run: makeRun('prod', 'quiet-heron', {
      state: 'Failed',
      deploy: 'Failed',
      verification: 'Pending',
      finishedAt: ago(10),
    }),
    rollback: makeDecision('prod', 'brave-otter'),
  };
}

const apiWith = (prod: Partial<BoardStage>) =>
  new FakePromotionsApi(guardedBoard(prod));

async function card(stage: Partial<BoardStage>) {
  renderOnEntity(<Stages />, apiWith(stage));
  const article = await screen.findByRole('article', { name: 'prod' });
  const prod = within(article);
  const upper = prod.getByTestId('current-version');
  return { article, prod, upper, headline: upper.firstElementChild };
}

const listTones = (element: Element) => [
  ...new Set(
    [...element.querySelectorAll<HTMLElement>('span[data-tone]')].map(
      it => it.dataset.tone,
    ),
  ),
];

it('adds nothing to a settled and healthy stage', async () => {
  const { upper } = await card(makeTargets({ eu: resting() }));
  expect(upper).toHaveTextContent(
    /^6.5.1Answer[a-z ]+20m agoHealthyDeployedVerified$/,
  );
  expect(listTones(upper)).toEqual(['success']);
});

it('counts the pods of a healthy release once, without an alarm', async () => {
  const pods = { images: imagesOf('6.5.1'), ready: 1, total: 2 };
  const { upper } = await card(
    arriving(pods, 'Deployment web has 1 of 3 new pods ready.'),
  );
  expect(upper).toHaveTextContent(
    /^6.5.03 pods serving6.5.1 is starting: 1 of 3 podsDeploying: 6.5.1$/,
  );
  expect(listTones(upper)).toEqual(['info']);
});

describe('a crashing release whose predecessor still serves', () => {
  it('names the reason and the workload before its deadline', async () => {
    const { article, upper } = await card(
      arriving(crashingPods('6.5.1'), CRASH),
    );
    expect(upper).toHaveTextContent(
      /^6.5.03 pods serving6.5.1 is not starting: CrashLoopBackOff, 0 of 3 pods Deployment webPods failing: 6.5.1Check the logs.*pods in prod\.$/,
    );
    expect(article.textContent!.match(/CrashLoopBackOff/g)).toHaveLength(1);
  });

  it('says once that it has failed, and what the deployment tool adds', async () => {
    const { prod, upper } = await card(failed());
    expect(upper).toHaveTextContent(
      /^6.5.03 pods serving6.5.1 failed: CrashLoopBackOff, 0 of 3 pods Deployment web$/,
    );
    const incident = prod.getByTestId('incident');
    expect(incident).toHaveTextContent(
      /^Deployment failed: 6.5.1.*Application shop is Degraded\./,
    );
    expect(incident).not.toHaveTextContent('CrashLoopBackOff');
  });

  it('is rolled back from the version that leaves, which the dialog replaces', async () => {
    const { prod } = await card(failed());
    await userEvent.click(prod.getByLabelText('Actions for prod'));
    expect(
      screen.getByRole('menuitem', { name: 'Roll back from 6.5.1' }),
    ).toBeVisible();
    await userEvent.keyboard('{Escape}');
    await userEvent.click(prod.getByText('Roll back from 6.5.1'));
    const dialog = await screen.findByRole('dialog');
    expect(dialog).toHaveTextContent(/Leaves6.5.1.*Returns6.5.0/);
    expect(dialog).not.toHaveTextContent('already in prod');
  });

  it('has its facts in the panel', async () => {
    const panel = await openPanel(apiWith(failed()), 'prod', {
      view: 'Status',
    });
    expect(panel.getByText('Serving').parentElement).toHaveTextContent(
      /^Promoted6.5.1In git6.5.1Applied6.5.1Serving6.5.0Pods6.5.0: 3 pods ready6.5.1: 0 pods ready, 1 not ready$/,
    );
    expect(panel.getByText('Unhealthy: 6.5.1')).toBeVisible();
    expect(panel.queryByText('Checks of 6.5.0')).toBeNull();
  });
});

describe('a crashing release that has replaced all pods', () => {
  it('says that its version is only applied, and names the way back', async () => {
    const { prod, headline } = await card(failed(OLD, []));
    expect(headline).toHaveTextContent(/^6.5.1.*applied, 20m ago$/);
    expect(prod.getByText('Roll back to 6.5.0')).toBeVisible();
  });

  it('explains the headline in the panel', async () => {
    const api = apiWith(failed(OLD, []));
    const panel = await openPanel(api, 'prod', { view: 'Status' });
    expect(panel.getByText('Serving').parentElement).toHaveTextContent(
      'ServingNone (no ready pods)The card shows the applied version instead.',
    );
  });
});

it('offers to promote the version that serves if its rollback crashes', async () => {
  const stage = failed(NEW, [oldPods('6.6.0')]);
  const lastPromotion = makePromotion('prod', 'quiet-heron', {
    phase: 'Succeeded',
    finishedAt: ago(20),
    rollback: { from: [NEW] },
  });
  const { prod, headline } = await card({
    ...stage,
    lastPromotion,
    run: { ...stage.run!, promotionId: lastPromotion.id },
    current: [
      {
        ...makeStage('prod', 'quiet-heron').current[0],
        promotionId: lastPromotion.id,
      },
    ],
  });
  expect(headline).toHaveTextContent(/^6.6.0.*serving$/);
  await userEvent.click(prod.getByText('Promote 6.6.0 again'));
  expect(await screen.findByRole('dialog')).toHaveTextContent(/6.5.1.*→6.6.0/);
});

describe('a commit that nobody syncs', () => {
  const behind = makeTargets({
    eu: resting({ outOfSync: 'behind', imagesInGit: imagesOf('6.6.0') }),
  });

  it('says once what git has, in gray', async () => {
    const { article, upper } = await card(behind);
    expect(upper).toHaveTextContent(
      /serving, 20m agoGit has 6.6.0. The next sync deploys it.HealthyDeployedVerifiedNot synced$/,
    );
    expect(article.textContent!.match(/Git has/g)).toHaveLength(1);
    expect(listTones(upper)).toEqual(['neutral']);
  });

  it('gives the whole warning if that version has failed', async () => {
    const message =
      'Git has 6.6.0. 6.6.0 failed in prod. The next sync deploys it';
    const { prod } = await card({
      ...behind,
      findings: [
        {
          kind: 'badVersionInGit',
          tone: 'warning',
          needs: 'owners',
          freight: [NEW],
          cause: { message },
          label: '',
          title: '',
          summary: '',
          links: [],
          actions: [],
        },
      ],
    });
    expect(prod.getByTestId('incident')).toHaveTextContent(message);
  });
});

describe('a stage that is scaled to zero', () => {
  const idle = makeTargets({ eu: resting({ state: 'idle' }) });

  it('is gray, and raises no alarm', async () => {
    const { upper, headline } = await card(idle);
    expect(headline).toHaveTextContent(/^6.5.1.*scaled to zero$/);
    expect(listTones(upper)).toEqual(['neutral']);
  });

  it('says so on the overview card', async () => {
    renderOnEntity(<OverviewCard />, apiWith(idle));
    const note = await screen.findByText('scaled to zero');
    expect(note.closest('li')).toHaveTextContent(/^prod6.5.1/);
  });

  it('stays green if it is only a standby region', async () => {
    const { upper } = await card(
      makeTargets({ eu: resting(), us: resting({ state: 'idle' }) }),
    );
    expect(upper).not.toHaveTextContent(/scaled to zero|applied/);
    expect(listTones(upper)).toEqual(['success']);
  });
});

it('lists the facts of each region in the panel if they differ', async () => {
  const us = { tag: '6.5.0', report: { freight: OLD } };
  const api = apiWith(makeTargets({ eu: resting(), us }));
  const panel = await openPanel(api, 'prod', { view: 'Status' });
  expect(panel.getByText('Serving').parentElement).toHaveTextContent(
    /Appliedeu: 6.5.1us: 6.5.0Servingeu: 6.5.1us: 6.5.0$/,
  );
});

describe('a promotion that has pushed, in a stage without targets', () => {
  const pushed: Partial<BoardStage> = {
    targets: [],
    promotion: makePromotion('prod', 'calm-fox', { phase: 'Running' }),
    desired: [
      {
        stage: 'prod',
        repository: 'https://github.com/acme/deploy.git',
        branch: 'main',
        fields: [],
        freight: [NEW],
      },
    ],
  };

  it("shows no result of the previous version beside git's", async () => {
    const { upper, headline } = await card(pushed);
    expect(headline).toHaveTextContent(/^6.6.0.*in git$/);
    expect(upper).not.toHaveTextContent('Verified');
    expect(listTones(upper)).not.toContain('success');
  });

  it('names the verified version on the overview card', async () => {
    renderOnEntity(<OverviewCard />, apiWith(pushed));
    const badge = await screen.findByText('Verified: 6.5.1');
    expect(badge.parentElement).toHaveAttribute('data-tone', 'neutral');
  });
});

it('says that a version is only promoted if nothing reports it', async () => {
  const { headline } = await card({ targets: [] });
  expect(headline).toHaveTextContent(/promoted, 20m ago$/);
});

it('names the version of a passed condition that is not in the headline', async () => {
  const { prod } = await card({
    ...makeStage('prod', 'quiet-heron'),
    serving: makeServing([OLD]),
    conditions: [makeCondition('prod', 'Scan', { freight: PROMOTED })],
  });
  expect(prod.getByText('Scan (for 6.5.1)').parentElement).toHaveAttribute(
    'data-tone',
    'neutral',
  );
});
