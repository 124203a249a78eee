import {
  Board,
  Freight,
  freightVersion,
} from '@promotions/backstage-plugin-promotions-common';
import { Demo } from '../Demo';
import { expectEqual, expectTrue } from '../expect';
import { withClone } from '../git';
import { Scenario, Story } from '../Scenario';
import { Versions } from '../Versions';

export const goingBack: Story = {
  name: 'a release fails in production and is rolled back with one click',
  async run({ demo, person }) {
    const podinfo = new Versions(demo, 'podinfo');
    const [good] = await verifiedInProd(demo, 1);
    const bad = await podinfo.newTo('prod');
    const rita = await person('rita');
    await rita.openPromotions('podinfo');
    await podinfo.bring(bad, 'dev', 'staging');
    await rita.button(`Promote ${freightVersion(bad)} to prod`).waitFor();

    const card = rita.stage('prod');
    await demo.setDeployments('podinfo', 'prod', false);
    try {
      await rita.promote('prod');
      await card.getByText('Deployment failed', { exact: true }).waitFor();
    } finally {
      await demo.setDeployments('podinfo', 'prod', true);
    }
    expectEqual(await rita.promoteButton('prod').count(), 0, 'its buttons');

    await rita.press(
      rita.button(`Roll back to ${freightVersion(good)} in prod`),
    );
    const { lastPromotion } = await podinfo.verified(good, 'prod');
    expectEqual(
      lastPromotion?.reason,
      `${freightVersion(bad)} is not good in prod.`,
      'the reason',
    );
    await rita.page.getByText(`Rollback from ${freightVersion(bad)}`).waitFor();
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
  name: 'a production that loses its health offers the last good version',
  async run({ demo, person }) {
    const [, before] = await verifiedInProd(demo, 2);
    await demo.setHealth('podinfo', 'prod', false);
    try {
      const rita = await person('rita');
      await rita.openPromotions('podinfo');
      await rita
        .stage('prod')
        .getByText('Not healthy', { exact: true })
        .waitFor();
      await rita
        .button(`Roll back to ${freightVersion(before)} in prod`)
        .waitFor();
    } finally {
      await demo.setHealth('podinfo', 'prod', true);
    }
  },
};

/** At least so many versions that production has verified, newest first. */
async function verifiedInProd(demo: Demo, least: number): Promise<Freight[]> {
  const podinfo = new Versions(demo, 'podinfo');
  for (;;) {
    const { freight }: Board = await demo.board('podinfo');
    const good = freight.filter(({ status }) => status.verifiedIn.prod);
    if (good.length >= least) {
      return good;
    }
    await podinfo.bring(await podinfo.newTo('prod'), 'dev', 'staging', 'prod');
  }
}
