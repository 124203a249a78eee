import { importScript, until } from '../Demo';
import { Scenario } from '../Scenario';

export const legacy: Scenario[] = [
  {
    name: 'an app on the old frontend system finds a component, promotes it, and lists its pipeline',
    releaseOnly: true,
    async run({ demo, person }) {
      const { ensureAppBundle } = await importScript(
        'scripts/lib/appBundle.mjs',
      );
      ensureAppBundle('app-legacy');
      await demo.serveApp('app-legacy');
      const { freightTotal } = await demo.board('podinfo');
      await demo.release('podinfo');
      const freight: string = await until('dev has verified it', async () => {
        const board = await demo.board('podinfo');
        const dev = board.stages.find((stage: any) => stage.name === 'dev');
        return (
          board.freightTotal > freightTotal &&
          dev.current[0]?.freight === board.freight[0].id &&
          dev.run?.state === 'Succeeded' &&
          board.freight[0].id
        );
      });

      const rita = await person('rita', { isSignedOut: true });
      await rita.open('/catalog');
      await rita.button('Sign in as Rita Release').click();
      const link = (name: string) =>
        rita.page.getByRole('link', { name, exact: true }).first();
      // Other scenarios add components, which push these off the first page.
      const search = rita.page.getByPlaceholder(/^(Filter|Search)$/);
      await search.fill('handbook');
      await link('Handbook').waitFor();
      await rita.page.getByRole('checkbox', { name: 'Has a pipeline' }).check();
      await link('Handbook').waitFor({ state: 'detached' });
      await search.fill('podinfo');
      await link('Billing').waitFor({ state: 'detached' });
      await link('Podinfo').click();
      await rita.page.getByRole('tab', { name: 'Promotions' }).click();
      await rita.promote('staging', 'It looks good.');
      await until('staging has it', async () => {
        const { current, run } = await demo.stage('podinfo', 'staging');
        return current[0]?.freight === freight && run?.state === 'Succeeded';
      });
      await rita
        .stage('staging')
        .getByText('Verified', { exact: true })
        .waitFor();

      await link('Promotions').click();
      await rita.page.getByRole('grid').getByText('Billing').first().waitFor();
      const { current } = await demo.stage('podinfo', 'staging');
      await rita.page.goto(
        `${demo.url}/promotions/runs/${current[0].promotionId}`,
      );
      await rita.page.getByText('git-push').first().waitFor();

      await rita.page.goto(`${demo.url}/catalog/default/group/team-web`);
      await link('View metrics').click();
      await rita.page.getByRole('button', { name: /Last 30 days/ }).waitFor();
    },
  },
];
