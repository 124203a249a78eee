import {
  Board,
  Freight,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { Demo, until } from '../Demo';
import { expectEqual, expectMatch, expectTrue } from '../expect';
import { withClone } from '../git';
import { createIncident } from '../incident';
import { TestPipeline, stageAfter } from '../TestPipeline';
import { Scenario, Story } from '../Scenario';
import { Versions } from '../Versions';
import { linkSentTo } from './approving';

export const rollback: Story = {
  name: 'a release fails in production and is rolled back from its card',
  async run({ demo, person }) {
    const podinfo = new Versions(demo, 'podinfo');
    const [good] = await verifiedInProd(demo, 1);
    const bad = await podinfo.notYetIn('prod');
    const rita = await person('rita');
    await rita.openPromotions('podinfo');
    await podinfo.promoteThrough(bad, 'dev', 'staging');
    await rita.button(`Promote ${freightVersion(bad)} to prod`).waitFor();

    const card = rita.stage('prod');
    await demo.setDeployments('podinfo', 'prod', false);
    try {
      await rita.promote('prod');
      await card.getByText(/^Deployment failed/).waitFor();
    } finally {
      await demo.setDeployments('podinfo', 'prod', true);
    }
    await card
      .getByTestId('current-version')
      .getByText(freightVersion(good), { exact: true })
      .waitFor();
    expectEqual(await rita.promoteButton('prod').count(), 0, 'its buttons');

    await rita.press(
      rita.button(`Roll back to ${freightVersion(good)} in prod`),
    );
    await rita.page.getByRole('dialog').getByText('Leaves').waitFor();
    await rita.press(rita.button('Roll back'));
    const { lastPromotion } = await podinfo.verified(good, 'prod');
    expectMatch(lastPromotion?.reason ?? null, /failed to deploy to prod/);
    await rita.page.getByText(`Rollback from ${freightVersion(bad)}`).waitFor();
    await card.getByText(`Rolled back from ${freightVersion(bad)}`).waitFor();
    await withClone(demo, 'podinfo-deploy', async clone => {
      const values = await clone.read('prod/values.yaml');
      expectTrue(
        values.includes(freightVersion(good)),
        `prod/values.yaml names the good version:\n${values}`,
      );
    });
  },
};

export const losingHealth: Scenario = {
  name: 'an unhealthy production offers a rollback to the last good version',
  async run({ demo, person }) {
    const [, before] = await verifiedInProd(demo, 2);
    await demo.setHealth('podinfo', 'prod', false);
    try {
      const rita = await person('rita');
      await rita.openPromotions('podinfo');
      await rita
        .stage('prod')
        .getByText('Unhealthy', { exact: true })
        .waitFor();
      await rita
        .button(`Roll back to ${freightVersion(before)} in prod`)
        .waitFor();
    } finally {
      await demo.setHealth('podinfo', 'prod', true);
    }
  },
};

export const duringFreeze: Scenario = {
  name: "an unhealthy production is rolled back during a freeze at a release manager's request",
  releaseOnly: true,
  async run({ demo, person }) {
    const { good } = await createIncident(demo, 'compare');
    const rita = await person('rita');
    await rita.openPromotions('compare');
    await rita.stage('prod').getByText('Frozen: Year end').waitFor();
    await rita.press(rita.button('Roll back to 1.0.0 in prod'));
    await rita.page.getByRole('dialog').getByText('Notifies:').waitFor();
    await rita.press(rita.button('Request rollback'));
    await rita
      .stage('prod')
      .getByText(/^Needs override/)
      .waitFor();

    const sam = await person('sam');
    await sam.open(await linkSentTo(demo, 'sam', good));
    await sam.press(sam.button('Override and roll back'));
    await until('prod runs 1.0.0', async () => {
      const { current } = await demo.stage('compare', 'prod');
      return current[0].freight === good;
    });
  },
};

export const suspect: Scenario = {
  name: 'a version that was rolled back in staging is not suggested for production',
  releaseOnly: true,
  async run({ demo, person }) {
    const pipeline = await TestPipeline.create(demo, 'loyalty', [
      stageAfter([], 'staging'),
      stageAfter(['staging'], 'prod'),
    ]);
    const good = await pipeline.addVersion('1.0.0');
    await pipeline.ship(good, 'staging');
    await pipeline.ship(good, 'prod');
    await pipeline.ship(await pipeline.addVersion('1.1.0'), 'staging');
    const rita = await person('rita');
    const dialog = rita.page.getByRole('dialog');
    await rita.openPromotions('loyalty');
    await rita.button('Promote 1.1.0 to prod').waitFor();

    await rita.press(rita.button('Actions for staging'));
    await rita.press(
      rita.page.getByRole('menuitem', { name: 'Roll back to 1.0.0' }),
    );
    await rita.type(dialog.getByRole('textbox'), 'It leaks memory.');
    await rita.press(rita.button('Roll back'));
    await rita
      .version('1.1.0')
      .getByText('Rolled back in staging', { exact: true })
      .waitFor();
    await rita
      .stage('prod')
      .getByText('Skips 1.1.0 (Rolled back in staging)')
      .waitFor();
    expectEqual(await rita.promoteButton('prod').count(), 0, 'its buttons');

    await rita.press(rita.version('1.1.0'));
    await rita.press(rita.button('Promote 1.1.0 to prod'));
    await dialog
      .getByText(/Rolled back in staging .*It leaks memory/)
      .waitFor();
    await rita.press(rita.button('Promote anyway'));
    await until('prod runs 1.1.0', async () => {
      const { current } = await demo.stage('loyalty', 'prod');
      return current[0].freight !== good;
    });
  },
};

/**
 * Ensures that production has verified at least `count` versions, and returns
 * them newest first.
 */
async function verifiedInProd(demo: Demo, count: number): Promise<Freight[]> {
  const podinfo = new Versions(demo, 'podinfo');
  for (;;) {
    const { freight }: Board = await demo.board('podinfo');
    const good = freight.filter(({ status }) => status.verifiedIn.prod);
    // After a failed promotion, the card offers the next version only in its menu.
    const { findings = [], noWayBack } = await podinfo.stage('prod');
    const isSettled =
      !noWayBack?.rollback && !findings.some(it => it.tone === 'danger');
    if (good.length >= count && isSettled) {
      return good;
    }
    await podinfo.promoteThrough(
      await podinfo.notYetIn('prod'),
      'dev',
      'staging',
      'prod',
    );
  }
}
