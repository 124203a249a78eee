import { freightVersion } from '@promotions/backstage-plugin-promotions-common';
import { waitUntilEnabled } from '../Browser';
import { expectEqual } from '../expect';
import { Story } from '../Scenario';
import { Versions } from '../Versions';

export const refused: Story = {
  name: 'production explains why a version is blocked, and both causes are fixed',
  async run({ demo, person }) {
    const podinfo = new Versions(demo, 'podinfo');
    const freight = await podinfo.notYetIn('staging');
    const version = freightVersion(freight);
    const reason = 'Its migration has not been reviewed.';
    await podinfo.post('rejections', {
      stage: 'prod',
      freight: freight.id,
      reason,
    });

    const rita = await person('rita');
    await rita.openPromotions('podinfo');
    await rita.press(rita.version(version));
    await rita.stage('prod').getByText('Blocked', { exact: true }).waitFor();
    expectEqual(await rita.promoteButton('prod').count(), 0, 'its buttons');
    await rita.press(
      rita.button(`Why not? Requirements for ${version} in prod`),
    );
    const panel = rita.page.getByRole('dialog', { name: 'Stage prod' });
    await panel.getByText(reason).waitFor();

    // The first cause can be fixed in the panel.
    await rita.press(
      panel.getByRole('button', {
        name: `Withdraw rejection of ${version} for prod`,
      }),
    );
    await panel.getByText(reason).waitFor({ state: 'detached' });

    // The second names the stage that must verify the version first.
    await panel
      .getByRole('listitem')
      .filter({ hasText: /Not verified upstream.*staging/ })
      .waitFor();
    await rita.close(panel);
    await podinfo.verified(freight, 'dev');
    await rita.promote('staging');
    await podinfo.verified(freight, 'staging');
    await waitUntilEnabled(rita.button(`Promote ${version} to prod`));
  },
};
