import { expectTrue } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';
import { Versions } from '../Versions';
import { until } from '../Demo';

export const registry: Scenario = {
  name: 'an image in a registry becomes a version with its commit, is verified in staging, and goes to production by pull request',
  async run({ demo, person }) {
    const receipts = new Versions(demo, 'receipts');
    await until(
      'staging has the first image',
      async () => (await receipts.stage('staging')).current.length > 0,
    );
    const freight = await receipts.notYetIn('staging');
    const [image, commit] = freight.artifacts;
    if (
      image.kind !== 'image' ||
      commit?.kind !== 'commit' ||
      !commit.subject
    ) {
      throw new Error(`No image with its commit: ${JSON.stringify(freight)}`);
    }
    const rita = await person('rita');
    await rita.openPromotions('receipts');
    await receipts.verified(freight, 'staging');

    await rita.press(rita.button(`Promote ${image.tag} to prod`));
    await rita.page
      .getByRole('dialog')
      .getByText(commit.subject)
      .first()
      .waitFor();
    await rita.press(rita.button('Promote'));
    await rita.page.getByRole('dialog').waitFor({ state: 'detached' });
    await rita.openStage('prod', 'Status');
    await rita.press(rita.page.locator('summary', { hasText: 'Conditions' }));
    const link = rita.page
      .getByRole('tabpanel')
      .locator('a[href*="/pull/"]')
      .first();
    await rita.page.goto((await link.getAttribute('href'))!);
    await rita.page.getByText('This GitHub is simulated').waitFor();
    await rita.press(rita.page.getByRole('link', { name: 'Diff' }));
    await rita.page.locator('ins', { hasText: image.digest }).waitFor();
    await rita.page.goBack();
    const { current } = await receipts.stage('prod');
    expectTrue(current[0]?.freight !== freight.id, 'prod waits for the merge');
    await rita.press(rita.button('Merge'));
    await rita.page.getByText('Merged as').waitFor();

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
