import fs from 'node:fs/promises';
import { expectEqual, expectMatch } from '../expect';
import { deliverLastQuarter } from '../lastQuarter';
import { Scenario } from '../Scenario';

export const metrics: Scenario = {
  name: "a lead reads last quarter's lead time, and opens the slowest deployment",
  async run({ demo, person }) {
    await deliverLastQuarter(demo);
    const lead = await person('guest');
    const { page } = lead;
    const choose = async (select: RegExp, name: string) => {
      await page.getByRole('button', { name: select }).click();
      await page.getByRole('option', { name }).click();
    };
    await lead.open('/catalog/default/group/team-web');
    await page.getByRole('link', { name: 'View metrics' }).click();
    await choose(/Date range/, 'Last quarter');
    const leadTime = page.getByRole('region', {
      name: 'Lead time for changes',
    });
    await leadTime
      .getByText(
        'Median. 90% are within 2 days 2 hr. Measured: 5. 1 deployment has no commit time.',
      )
      .waitFor();
    expectMatch(await leadTime.innerText(), /changes\s+20 hr/);

    await choose(/Compare/, 'By owner');
    await page.getByRole('row', { name: /Team Web 6 .* 16.7%/ }).waitFor();
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      page.getByRole('button', { name: /CSV/ }).click(),
    ]);
    expectMatch(
      await fs.readFile(await download.path(), 'utf8'),
      /\ngroup:default\/team-web,.*Z,6,0\.06\d+,72\d{3}\b/,
    );

    const listed = page.getByRole('link', { name: 'to live' });
    await leadTime.getByRole('button').first().focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('Enter');
    await listed.first().getByText('2.1.0').waitFor();
    expectEqual(await listed.count(), 1, 'deployments behind the second bar');

    await page.getByRole('button', { name: 'View failures' }).click();
    await listed.first().getByText('2.2.0').waitFor();

    await page.getByRole('button', { name: 'View slowest' }).click();
    await listed.nth(5).waitFor();
    await listed.first().click();
    await page.getByRole('heading', { name: '2.0.0 to live' }).waitFor();
  },
};
