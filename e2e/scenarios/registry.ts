import { expectTrue } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';
import { Versions } from '../Versions';
import { until } from '../Demo';

export const registry: Scenario = {
  name: 'an image in a registry becomes a version with its commit, is verified in staging, and goes to production by request',
  async run({ demo, person }) {
    const receipts = new Versions(demo, 'receipts');
    await until(
      'staging has the first image',
      async () => (await receipts.stage('staging')).current.length > 0,
    );
    const freight = await receipts.newTo('staging');
    const [image, commit] = freight.artifacts;
    if (
      image.kind !== 'image' ||
      commit?.kind !== 'commit' ||
      !commit.subject
    ) {
      throw new Error(`No image with its commit: ${JSON.stringify(freight)}`);
    }
    const rita = await person('rita');
    const ben = await person('ben');
    await rita.openPromotions('receipts');
    await receipts.verified(freight, 'staging');

    await rita.press(rita.button(`Request ${image.tag} for prod`));
    const request = rita.page.getByRole('dialog');
    await request.getByText(commit.subject).first().waitFor();
    await rita.press(request.getByRole('button', { name: 'Request' }));
    await rita.stage('prod').getByText('waits for 1 more approval').waitFor();
    await ben.open('/promotions/approvals');
    await ben.press(ben.button(`Approve ${image.tag} for prod (team)`));

    await receipts.verified(freight, 'prod');
    await withClone(demo, 'receipts-deploy', async clone => {
      const values = await clone.read('prod/values.yaml');
      expectTrue(
        values.includes(`@${image.digest}`),
        `the digest is in ${values}`,
      );
    });
  },
};
