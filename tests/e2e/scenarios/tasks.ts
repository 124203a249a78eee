import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from '../Demo';
import { expectEqual, expectMatch, expectTrue } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';

export const tasks: Scenario[] = [
  {
    name: 'production is promoted target by target, a failed verification is rerun, and a non-blocking task only warns',
    async run({ demo, person }) {
      const freight: any = await until(
        'search is verified in staging',
        async () => {
          const [newest] = (await demo.board('search')).freight;
          return newest?.status.verifiedIn.staging && newest;
        },
        120_000,
      );
      await demo.setSmokeTests('search', 'us', false);
      const rita = await person('rita');
      await rita.openPromotions('search');
      await rita.promote('prod', 'The new index.');
      const failed: any = await until(
        'the verification of search in prod has failed',
        async () => {
          const stage = await demo.stage('search', 'prod');
          return (
            stage.current[0]?.freight === freight.id &&
            stage.run?.state === 'Failed' &&
            stage
          );
        },
        120_000,
      );
      expectEqual(failed.run.verification, 'Failed', 'the verification');
      expectEqual(
        failed.run.promotionTasks,
        'Deprecated',
        'the promotion tasks',
      );
      await rita
        .stage('prod')
        .getByText('Verification failed')
        .first()
        .waitFor();
      expectEqual(await announcements(demo), [], 'the chat messages');

      // The promotion's page lists the steps per target, then the tasks.
      const { page } = rita;
      await page.goto(
        `${demo.url}/promotions/runs/${failed.current[0].promotionId}`,
      );
      const steps = page.getByRole('region', { name: 'Steps' });
      await steps.getByRole('heading', { name: 'Target eu' }).waitFor();
      await steps.getByRole('heading', { name: 'Target us' }).waitFor();
      await steps.getByRole('button', { name: /push/ }).last().click();
      await steps.getByRole('log').getByRole('listitem').first().waitFor();
      const run = page.getByRole('region', {
        name: 'Deployment and verification',
      });
      const smoke = run.getByTestId('task-smoke-us');
      expectMatch(
        await smoke.textContent(),
        /Smoke test in us.*Failed.*The server reported "failed"/,
      );
      expectMatch(
        await run.getByTestId('task-smoke-eu').textContent(),
        /Smoke test in eu.*Succeeded/,
      );
      await smoke
        .getByTestId(/^step-/)
        .first()
        .waitFor();

      // Only the verification is rerun; nothing is redeployed.
      await demo.setSmokeTests('search', 'us', true);
      await page.getByRole('button', { name: 'Verify again' }).click();
      await run.getByText('Attempt 2').first().waitFor();
      const verified: any = await until(
        'search is verified in prod',
        async () => {
          const stage = await demo.stage('search', 'prod');
          return stage.run?.state === 'Succeeded' && stage;
        },
        60_000,
      );
      expectEqual(verified.run.verification, 'Succeeded', 'the verification');
      expectEqual(
        verified.targets.map(({ state }: any) => state?.phase),
        ['Succeeded', 'Succeeded'],
        'the phases of its targets',
      );
      expectEqual(
        verified.run.promotionTasks,
        'Warning',
        'the promotion tasks',
      );
      expectEqual(
        verified.current[0].promotionId,
        failed.current[0].promotionId,
        'the promotion',
      );
      const announce = run.getByTestId('task-announce');
      await announce.getByText('Succeeded with warnings').waitFor();
      expectMatch(
        await announce.textContent(),
        /Announce in chat.*Non-blocking/,
      );
      await run.getByText('Attempt 1').click();
      await run.getByText('Failed', { exact: true }).first().waitFor();

      // Once the chat is available, only that task is rerun.
      await fetch(`${demo.clusterUrl}/admin/chat`, {
        method: 'POST',
        headers: { 'Content-Type': 'application/json' },
        body: JSON.stringify({ component: 'search', open: true }),
      });
      await run.getByRole('button', { name: 'Rerun promotion tasks' }).click();
      await until('the announcement has been sent', async () => {
        const stage = await demo.stage('search', 'prod');
        return stage.run?.promotionTasks === 'Succeeded';
      });
      expectTrue(
        (await announcements(demo)).length === 1,
        'exactly one announcement',
      );

      // Every event is in the timeline.
      const entries = await demo.timeline('search', { stage: 'prod' });
      const kinds = entries.map(({ kind }: any) => kind);
      for (const kind of [
        'promotion.succeeded',
        'stage.failed',
        'run.rerun',
        'stage.verified',
        'stage.warned',
      ]) {
        expectTrue(kinds.includes(kind), `${kind} is in the timeline`);
      }
    },
  },
  {
    name: 'a failed version in production is rolled back automatically, and the stage stays on hold',
    async run({ demo, person }) {
      const before = await demo.stage('search', 'prod');
      const good = before.current[0].freight;
      expectEqual(before.run?.verification, 'Succeeded', 'what runs in prod');
      await demo.release('search');
      const bad: any = await until(
        'the next version of search is verified in staging',
        async () => {
          const [newest] = (await demo.board('search')).freight;
          return (
            newest.id !== good && newest.status.verifiedIn.staging && newest
          );
        },
        120_000,
      );
      await demo.setSmokeTests('search', 'eu', false);
      const rita = await person('rita');
      await rita.openPromotions('search');
      await rita.promote('prod', 'The next one.');
      const rollback: any = await until(
        'prod is rolled back',
        async () => {
          const stage = await demo.stage('search', 'prod');
          // It may have finished between two polls.
          const promotion = stage.promotion ?? stage.lastPromotion;
          return promotion?.rollbackOf === bad.id && promotion;
        },
        120_000,
      );
      await demo.setSmokeTests('search', 'eu', true);
      expectEqual(
        rollback.requestedBy,
        'policy:search-heals-itself',
        'the requester',
      );
      await until(
        'prod is verified again',
        async () => {
          const { current, run } = await demo.stage('search', 'prod');
          return current[0]?.freight === good && run?.state === 'Succeeded';
        },
        120_000,
      );

      // Both the stage and the promotion explain the rollback.
      const card = rita.stage('prod');
      await card
        .getByText(`Rolled back automatically from ${freightVersion(bad)}`)
        .waitFor();
      await rita.page.goto(`${demo.url}/promotions/runs/${rollback.id}`);
      await rita.page
        .getByText(`Automatic rollback of prod from ${freightVersion(bad)}`)
        .waitFor();
      await rita.page
        .getByRole('list', { name: 'Evidence' })
        .getByText('Verification failed on')
        .waitFor();
      await withClone(demo, 'search-deploy', async clone => {
        for (const target of ['eu', 'us']) {
          const values = await clone.read(`${target}/values.yaml`);
          expectTrue(
            !values.includes(bad.artifacts[0].commit),
            `${target}/values.yaml names the version before:\n${values}`,
          );
        }
      });
      const entries = await demo.timeline('search', { stage: 'prod' });
      const held = entries.find(({ kind }: any) => kind === 'hold.set');
      expectEqual(
        held?.actor,
        'policy:search-heals-itself',
        'the actor of the hold',
      );
    },
  },
];

/** The announcements shown on the simulated cluster's page. */
async function announcements(demo: Demo): Promise<string[]> {
  const text = await (await fetch(demo.clusterUrl)).text();
  return text.match(/search v?[\d.]+ is in production/g) ?? [];
}
