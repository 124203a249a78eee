import fs from 'node:fs/promises';
import { expectMatch, untilMatch } from '../expect';
import { Scenario } from '../Scenario';

export const generated: Scenario = {
  name: 'a board that is generated from annotations follows Argo CD, and offers its document',
  async run({ demo, person }) {
    await demo.pipeline('reviews');
    const guest = await person('guest');
    const { page } = guest;
    await guest.openPromotions('reviews');
    await untilMatch(guest.stage('dev'), /2\.4\.0/);
    await page.getByRole('link', { name: 'reviews-ci' }).waitFor();

    await demo.deployHosted('reviews-dev');
    await untilMatch(guest.stage('dev'), /2\.5\.0/);
    await untilMatch(guest.stage('prod'), /2\.4\.0/);

    await guest.press(guest.button('Customize'));
    const [download] = await Promise.all([
      page.waitForEvent('download'),
      guest.press(guest.button('Download')),
    ]);
    const document = await fs.readFile(await download.path(), 'utf8');
    expectMatch(document, /strategy: external/);
    expectMatch(document, /reviews-prod-us/);
  },
};
