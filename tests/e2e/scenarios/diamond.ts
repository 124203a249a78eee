import { waitUntilEnabled } from '../Browser';
import { until } from '../Demo';
import { expectEqual } from '../expect';
import { Scenario } from '../Scenario';

export const diamond: Scenario[] = [
  {
    name: 'the diamond blocks production until the second staging is healthy',
    async run({ demo, person }) {
      const rita = await person('rita');
      await rita.openPromotions('checkout');
      const { id } = await demo.pipeline('checkout');
      await until(
        'staging-a is verified and staging-b is deployed but not healthy',
        async () => {
          const board = await demo.board('checkout');
          const [a, b] = ['staging-a', 'staging-b'].map(name =>
            board.stages.find((s: any) => s.name === name),
          );
          for (const stage of [a, b]) {
            if (
              stage.suggestion?.verdict === 'Eligible' &&
              stage.current.length === 0 &&
              !stage.promotion
            ) {
              await demo.api('rita', `/pipelines/${id}/promotions`, {
                body: { stage: stage.name, freight: stage.suggestion.freight },
              });
            }
          }
          return (
            a.run?.state === 'Succeeded' &&
            b.run?.state === 'Progressing' &&
            b.conditions.some(
              (c: any) => c.type === 'Healthy' && c.status === 'False',
            )
          );
        },
        120_000,
      );
      const prodCard = rita.stage('prod');
      await prodCard
        .getByRole('listitem')
        .filter({ hasText: 'Not verified in staging-b' })
        .getByText('1 of 2')
        .waitFor();
      await rita
        .stage('staging-b')
        .getByText(/^(Not healthy yet|Unhealthy)$/)
        .waitFor();

      // "Why not" leads to the health check of staging-b.
      await rita.press(prodCard.getByRole('button', { name: /^Why not/ }));
      await rita.press(
        rita.page
          .getByRole('dialog', { name: 'Stage prod' })
          .getByRole('button', { name: 'staging-b is unhealthy' }),
      );
      const panel = rita.page.getByRole('dialog', { name: 'Stage staging-b' });
      await panel
        .getByRole('tab', { name: 'Status', selected: true })
        .waitFor();
      await panel.locator('details[open]').getByText(/503/).first().waitFor();

      // Back closes the panel. The card names the same cause.
      await rita.page.goBack();
      await panel.waitFor({ state: 'detached' });
      await prodCard
        .getByRole('list', { name: 'Root cause' })
        .getByText(/503/)
        .waitFor();
      const button = rita.promoteButton('prod');
      expectEqual(await button.count(), 0, 'buttons of prod');

      await demo.setHealth('checkout', 'staging-b', true);
      await waitUntilEnabled(button);
      await rita.promote('prod');
      await until('checkout is verified in prod', async () => {
        const prod = await demo.stage('checkout', 'prod');
        return prod.run?.state === 'Succeeded';
      });
    },
  },
];
