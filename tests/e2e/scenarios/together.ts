import { appAndChart } from '../appAndChart';
import { until } from '../Demo';
import { expectEqual } from '../expect';
import { Scenario } from '../Scenario';
import { Versions } from '../Versions';

export const together: Scenario = {
  name: 'an app and its chart are requested together, and promoted once both are approved',
  releaseOnly: true,
  async run({ demo, person }) {
    const { app, chart } = await appAndChart(demo, 'packing');
    const running = async () =>
      (await new Versions(demo, 'packing').stage('asia')).current;
    const rolf = await person('rolf');
    await rolf.openPromotions('packing');
    await rolf.press(
      rolf.page.getByRole('button', {
        name: /^Request promotion of .+ to asia/,
      }),
    );
    await rolf.press(
      rolf.page
        .getByRole('dialog')
        .getByRole('button', { name: 'Request approval' }),
    );
    await rolf.page.getByText('to asia requested').waitFor();

    const rita = await person('rita');
    await rita.openPromotions('packing');
    await rita.press(
      rita.stage('asia').getByRole('button', { name: /^Review/ }),
    );
    await rita.press(rita.button('Approve app 3.1.0 for asia (release)'));
    await rita.page.getByText('1 of 1 approved').first().waitFor();
    expectEqual(await running(), [], 'what runs after one approval');
    await rita.press(rita.button('Approve chart 0.9.2 for asia (release)'));

    await until(
      'asia runs something',
      async () => (await running()).length > 0,
    );
    expectEqual(
      new Set((await running()).map(({ freight }) => freight)),
      new Set([app, chart]),
      'what runs after both',
    );
  },
};
