import {
  Board,
  DeliveryMetrics,
  FreightChanges,
  freightVersion,
  TimelineEntry,
} from '@promotions/backstage-plugin-promotions-common';
import { deployed } from '@promotions/demo';
import { HappyPath } from '../../happyPath/HappyPath';
import { Person, waitUntilEnabled } from '../Browser';
import { Demo, until } from '../Demo';
import { expectEqual, expectMatch, expectTrue } from '../expect';
import { commitsOf, withClone } from '../git';
import { Scenario } from '../Scenario';
import { callOrThrow } from '../TestPipeline';
import { Versions } from '../Versions';
import { watchDemo } from '../watchDemo';
import { approveAndMerge } from './recipe';

const DAY = 86_400_000;
/** The newest event of the history is 20 minutes old. */
const LIVE_MS = 15 * 60_000;
const DEPLOYED = deployed.map(({ name }) => name);

/** The problems that the history leaves, and that the tour only shows. */
const REMAINING = [
  /^newsletter warning: /,
  /^wishlist staging (deployFailed|unhealthy): /,
];
/** The problems that the history leaves for the tour to solve, after Orders and Podinfo. */
const UNSOLVED = [
  /^checkout staging-b (unhealthy|stalled): /,
  /^(billing|cart|inventory|mailer) prod needsApproval: /,
  /^search prod rolledBack: /,
];

export const company: Scenario = {
  name: 'the demo is a company with weeks of history, and its tour works',
  history: true,
  async run({ demo, person }) {
    const rita = await person('rita', { isSignedOut: true });
    await signInAsSuggested(rita);
    await expectHistory(demo);
    await expectCommits(demo);
    await expectNothingSinceStart(demo);
    const happyPath = await watchDemo(demo);
    await happyPath.check(
      ...REMAINING,
      ...UNSOLVED,
      /^orders prod needsApproval: /,
    );
    await takeTour(demo, rita, happyPath);
    await overrideFreeze(demo, await person('sam'));
  },
};

async function signInAsSuggested(rita: Person) {
  const { page } = rita;
  await rita.open('/');
  await page
    .getByRole('group', { name: 'Start here' })
    .getByRole('button', { name: 'Sign in as Rita Release' })
    .click();
  await page.waitForURL('**/component/orders/promotions');
  await rita.stage('prod').waitFor();
  await page.getByText(/Argo CD.* are simulated/).waitFor();
}

async function expectHistory(demo: Demo) {
  for (const component of DEPLOYED) {
    const { stages, freight }: Board = await demo.board(component);
    const prod = stages.find(({ name }) => name === 'prod')!;
    expectEqual(prod.run?.state, 'Succeeded', `production of ${component}`);
    expectTrue(
      (
        await commitsOf(
          demo,
          `${component}-deploy`,
          prod.current[0].promotionId!,
        )
      ).length > 0,
      `the promotion of ${component} has a commit`,
    );
    freight.forEach(item =>
      expectMatch(freightVersion(item), /^v?\d+\.\d+\.\d+$/),
    );
  }
  const { total, periods } = await get<DeliveryMetrics>(
    demo,
    '/fleet/metrics?final=true',
  );
  const busyDays = periods.filter(({ deployments }) => deployments > 0);
  expectTrue(busyDays.length >= 10, `${busyDays.length} days with deployments`);
  expectEqual([total.failures, total.rollbacks], [4, 4], 'failures, rollbacks');
  // Argo CD reports no commit for the image of reviews.
  expectEqual(total.leadTime.unknown, 1, 'unknown lead times');

  const { freezes } = await new Versions(demo, 'podinfo').stage('prod');
  expectEqual(freezes.length, 1, 'upcoming freezes');
  const inbox = await get<{ items: unknown[] }>(demo, '/inbox');
  expectEqual(inbox.items.length, 5, "requests for Rita's approval");
}

async function expectCommits(demo: Demo) {
  const { pipeline, freight }: Board = await demo.board('podinfo');
  const { repositories } = await get<FreightChanges>(
    demo,
    `/pipelines/${pipeline.id}/changes?stage=prod&freight=${freight[0].id}`,
  );
  const [{ commits, compareUrl }] = repositories;
  expectEqual(commits.length, 3, 'commits of the newest version');
  for (const { url, subject } of commits) {
    for (const link of [url, compareUrl]) {
      const page = await (await fetch(link!)).text();
      expectTrue(page.includes(subject), `${link} shows "${subject}"`);
    }
  }
  for (const repository of ['podinfo', 'podinfo-deploy', 'orders-deploy']) {
    const log = await withClone(demo, repository, clone =>
      clone.git('log', '--format=%ct'),
    );
    const ages = log.split('\n').map(time => Date.now() - Number(time) * 1000);
    expectTrue(
      Math.min(...ages) > LIVE_MS && Math.max(...ages) > 30 * DAY,
      `the commits of ${repository} are dated in the last weeks`,
    );
  }
}

/** The running demo continues the history: nothing is discovered, deployed or sent again. */
async function expectNothingSinceStart(demo: Demo) {
  const since = new Date(Date.now() - LIVE_MS).toISOString();
  for (const component of DEPLOYED) {
    const { id } = await demo.pipeline(component);
    await new Versions(demo, component).post('refresh');
    await until(`fresh conditions of ${component}`, async () => {
      const { stages }: Board = await demo.board(component);
      return stages
        .flatMap(({ conditions }) => conditions)
        .filter(({ type }) => type === 'Healthy')
        .every(({ observedAt }) => observedAt > since);
    });
    const { items } = await get<{ items: TimelineEntry[] }>(
      demo,
      `/pipelines/${id}/timeline?limit=100`,
    );
    expectEqual(
      items.filter(({ at, kind }) => at > since || kind === 'target.drifted'),
      [],
      `new entries of ${component}`,
    );
  }
  for (const user of ['rita', 'ada']) {
    const { body } = await demo.api(user, '/', { plugin: 'notifications' });
    expectEqual(body.totalCount, 0, `notifications of ${user}`);
  }
}

async function takeTour(demo: Demo, rita: Person, happyPath: HappyPath) {
  const shipNewest = async (component: string, ...stages: string[]) => {
    const [newest] = (await demo.board(component)).freight;
    for (const stage of stages) {
      await rita.promote(stage);
      await new Versions(demo, component).verified(newest, stage);
    }
  };
  await rita.page.getByRole('link', { name: 'Start the tour' }).click();
  const follow = (name: string | RegExp) =>
    rita.page.getByRole('link', { name }).first().click();
  await follow('Open Orders');
  await approveAndMerge(demo, rita, (await demo.board('orders')).freight[0]);

  await rita.open('/tour');
  await follow('Open Podinfo');
  await shipNewest('podinfo', 'staging', 'prod');

  await rita.open('/tour');
  await rita.page.getByText(/^2 of \d+ done$/).waitFor();
  await follow(/^Search for/);
  // The commits of the history are indexed half a minute after the start.
  await rita.page
    .getByRole('row', { name: /Fix the content type.*podinfo v1.*In prod/i })
    .waitFor({ timeout: 90_000 });

  await happyPath.check(...REMAINING, ...UNSOLVED);

  await rita.page.goto(demo.clusterUrl);
  await rita.button('Revert in git: podinfo in prod').click();
  await rita.openPromotions('podinfo');
  await rita.press(rita.stage('prod').getByRole('button', { name: /^Keep/ }));
  const dialog = rita.page.getByRole('dialog');
  await waitUntilEnabled(dialog.getByRole('button').last());
  expectEqual(await dialog.getByText(/Do not ship/).count(), 0, 'warnings');

  await rita.openPromotions('checkout');
  await rita.stage('prod').getByText(/503/).first().waitFor();
  await rita.page.goto(demo.clusterUrl);
  await rita.button('Fix: the health check of checkout in staging-b').click();
  await rita.openPromotions('checkout');
  await waitUntilEnabled(rita.promoteButton('prod'));

  const [invoices] = (await demo.board('billing')).freight;
  await rita.open('/promotions/approvals');
  await rita.press(rita.page.getByRole('link', { name: /^Review Billing/ }));
  await rita.press(rita.page.getByRole('button', { name: /^Approve/ }));
  await new Versions(demo, 'billing').verified(invoices, 'prod');

  await approveTrain(demo, rita);

  await rita.openPromotions('search');
  await shipNewest('search', 'prod');
  await happyPath.check(
    ...REMAINING,
    // The revert in git.
    /^podinfo prod (changedOutside|drifted): /,
    /^podinfo \w+ warning: Rolled back/,
    /^alarm changed-outside: podinfo/i,
  );
}

async function approveTrain(demo: Demo, rita: Person) {
  const { page } = rita;
  await rita.open('/tour');
  await page.getByRole('link', { name: 'Open Shop' }).click();
  await rita.press(page.getByRole('link', { name: 'Shop, weekly release' }));
  await rita.press(page.getByRole('button', { name: /^Review/ }));
  await rita.press(
    page.getByRole('dialog').getByRole('button', { name: /^Approve/ }),
  );
  for (const component of ['inventory', 'cart', 'mailer']) {
    const [newest] = (await demo.board(component)).freight;
    await new Versions(demo, component).verified(newest, 'prod');
  }
  await page.getByText('Released to production.').waitFor();
}

async function overrideFreeze(demo: Demo, sam: Person) {
  await callOrThrow(demo, 'sam', '/freezes', {
    body: {
      name: 'tour',
      reason: 'The tour.',
      environments: ['production'],
      windows: [{ from: new Date().toISOString() }],
    },
  });
  await sam.openPromotions('accounts');
  await sam.press(
    sam.stage('prod').getByRole('button', { name: /^Why not\?/ }),
  );
  await sam.press(
    sam.page.getByRole('button', { name: /^Override requirements/ }),
  );
  await sam.page
    .getByRole('heading', { name: /^Override requirements/ })
    .waitFor();
}

function get<T>(demo: Demo, route: string): Promise<T> {
  return callOrThrow<T>(demo, 'rita', route);
}
