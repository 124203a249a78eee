/*
 * Takes screenshots of the screens, in light and dark and at four widths.
 *
 * - `yarn screenshots:all`: all screens
 * - `yarn screenshots:all dialog`: the screens whose name contains that word
 */
import path from 'node:path';
import { screens } from '.';
import { Browser, Person } from '../Browser';
import { Demo } from '../Demo';
import { preferFonts } from '../fonts';
import { DIALOG, Screen } from './Screen';
import { resize, Scheme, visit, WIDTHS } from './visit';

const results = path.resolve(__dirname, '../../../.test-results/screens');

async function take(viewer: Person, { name }: Screen, scheme: Scheme) {
  const { page } = viewer;
  const isWholePage = (await page.locator(DIALOG).count()) === 0;
  for (const width of Object.values(WIDTHS)) {
    await resize(page, width);
    const file = `${name.replace(/\W+/g, '-')}-${scheme}-${width}.png`;
    await viewer.screenshot(path.join(results, file), isWholePage);
  }
  console.log(`✓ ${name}, ${scheme}`);
}

async function main(): Promise<string[]> {
  const words = process.argv.slice(2);
  const chosen = screens.filter(
    ({ name }) => words.length === 0 || words.some(word => name.includes(word)),
  );
  if (chosen.length === 0) {
    const names = screens.map(({ name }) => name).join(', ');
    return [`No screen matches. Available screens: ${names}.`];
  }
  const demo = await Demo.start({ logFile: path.join(results, 'demo.log') });
  try {
    const browser = await Browser.launch(demo);
    const person: Browser['person'] = async (...args) => {
      const viewer = await browser.person(...args);
      await preferFonts(viewer.page);
      return viewer;
    };
    const faults = await visit({ demo, person }, chosen, take);
    await browser.close();
    console.log(`Screenshots are in ${results}.`);
    return faults;
  } finally {
    await demo.stop();
  }
}

main().then(
  faults => {
    faults.forEach(fault => console.error(`✗ ${fault}`));
    process.exit(faults.length > 0 ? 1 : 0);
  },
  error => {
    console.error(error);
    process.exit(1);
  },
);
