import fs from 'node:fs/promises';
import { until } from '../Demo';
import { expectMatch, expectTrue, untilMatch } from '../expect';
import { expectMatrixOnFirstScreen } from '../firstScreen';
import { releaseFleet } from '../releaseFleet';
import { Scenario } from '../Scenario';

export const matrix: Scenario = {
  name: 'a platform engineer filters the matrix, saves the view, exports it, and opens a stage by keyboard',
  releaseOnly: true,
  async run({ demo, person }) {
    await until(
      'podinfo runs in dev',
      async () => (await demo.stage('podinfo', 'dev')).current.length > 0,
    );
    await releaseFleet(demo);
    const pia = await person('pia');
    const { page } = pia;
    await expectMatrixOnFirstScreen(demo, pia);
    // An open menu hides the rows from role queries before they are actually
    // removed.
    const link = (name: string) =>
      page
        .locator('[role=grid]')
        .getByRole('link', { name, exact: true, includeHidden: true });
    await pia.open('/promotions');
    await link('Billing').waitFor();
    await untilMatch(
      page.getByRole('row', { name: /Accounts/ }),
      /3\.4\.1.*3\.4\.0.*behind/s,
    );
    await pia.press(pia.button('Filters'));
    for (const [filter, name] of [
      ['System', 'Storefront'],
      ['Environment', 'Development'],
    ]) {
      await pia.press(pia.button(filter));
      await page.getByRole('option', { name, exact: true }).click();
      await page.keyboard.press('Escape');
    }
    await link('Billing').waitFor({ state: 'detached' });

    await pia.press(pia.button('Save view'));
    await pia.type(page.getByRole('textbox', { name: 'Name' }), 'Shop');
    await pia.press(pia.button('Save'));
    await pia.button('Shop').waitFor();
    await pia.open('/promotions');
    await link('Billing').waitFor();
    await pia.press(pia.button('Views'));
    await page.getByRole('menuitem', { name: 'Shop' }).click();
    await pia.button('System: Storefront').waitFor();
    await link('Billing').waitFor({ state: 'detached' });

    const [download] = await Promise.all([
      page.waitForEvent('download'),
      pia.press(pia.button('Export CSV')),
    ]);
    const csv = await fs.readFile(await download.path(), 'utf8');
    expectMatch(
      csv,
      /^component:default\/podinfo,.*storefront,.*,development,dev,/m,
    );
    expectTrue(!csv.includes('billing'), 'the export has only what matches');

    await link('Podinfo').press('Space');
    await page.getByText('1 selected').waitFor();
    await pia.button('Promote').waitFor();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await page.getByRole('tab', { name: 'Requirements' }).waitFor();
    expectMatch(page.url(), /podinfo\/promotions\?.*stage=dev/);
  },
};
