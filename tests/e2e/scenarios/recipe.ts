import { FreightWithStatus } from '@promotions/backstage-plugin-promotions-common';
import { Person } from '../Browser';
import { Demo, until } from '../Demo';
import { expectMatch, expectTrue } from '../expect';
import { withClone } from '../git';
import { Scenario } from '../Scenario';
import { Versions } from '../Versions';

export const recipe: Scenario = {
  name: 'the recipe: a new image reaches staging through Argo CD, and production after an approval and a pull request',
  async run({ demo, person }) {
    const orders = new Versions(demo, 'orders');
    await until(
      'staging has the first image',
      async () => (await orders.stage('staging')).current.length > 0,
    );
    const freight = await orders.notYetIn('staging');
    const [image, commit] = freight.artifacts;
    if (
      image.kind !== 'image' ||
      commit?.kind !== 'commit' ||
      !commit.subject
    ) {
      throw new Error(`No image with its commit: ${JSON.stringify(freight)}`);
    }
    const [rolf, rita] = [await person('rolf'), await person('rita')];
    await rolf.openPromotions('orders');
    await orders.verified(freight, 'staging');

    await rolf.press(rolf.button(`Request promotion of ${image.tag} to prod`));
    const dialog = rolf.page.getByRole('dialog');
    await dialog.getByText(commit.subject).first().waitFor();
    await rolf.press(dialog.getByRole('button', { name: 'Request approval' }));
    await dialog.waitFor({ state: 'detached' });

    await rita.openPromotions('orders');
    await approveAndMerge(demo, rita, freight);
    await withClone(demo, 'orders-deploy', async clone =>
      expectMatch(
        await clone.read('prod/kustomization.yaml'),
        new RegExp(`${image.tag}.*${image.digest}`, 's'),
      ),
    );

    await rita.openPromotions('orders');
    const link = rita.stage('prod').getByRole('link', { name: /Argo CD/ });
    await rita.page.goto((await link.getAttribute('href'))!);
    await rita.page.getByText('orders-prod: Synced, Healthy').waitFor();
  },
};

/** Takes a requested version to production, starting on the tab of orders. */
export async function approveAndMerge(
  demo: Demo,
  rita: Person,
  freight: FreightWithStatus,
) {
  const orders = new Versions(demo, 'orders');
  const card = rita.stage('prod');
  await rita.press(card.getByRole('button', { name: /^Review/ }));
  await rita.press(rita.page.getByRole('button', { name: /^Approve/ }));
  // The dialog must not hide the next step.
  await rita.page.getByRole('dialog').waitFor({ state: 'detached' });
  const link = card.getByRole('link', { name: /^View pull request/ });
  await rita.page.goto((await link.getAttribute('href'))!);
  await rita.page.getByText('This GitHub is simulated').waitFor();
  const { current } = await orders.stage('prod');
  expectTrue(current[0]?.freight !== freight.id, 'prod waits for the merge');
  await rita.press(rita.button('Merge'));
  await rita.page.getByText('Merged as').waitFor();
  await orders.verified(freight, 'prod');
}
