/* Takes the manual's pictures of the demo: yarn screenshots [directory] */
import path from 'node:path';
import { Browser } from './Browser';
import { Demo } from './Demo';
import { expectFonts, preferFonts } from './fonts';
import { Picture, pictures } from './manualPictures';
import { savePicture } from './picture';

const images = path.resolve(
  process.argv[2] ?? path.join(__dirname, '../../docs/images'),
);

async function main() {
  const demo = await Demo.start({
    logFile: path.resolve(__dirname, '../../.test-results/screenshots.log'),
    history: true,
  });
  let browser: Browser | undefined;
  try {
    browser = await Browser.launch(demo);
    for (const picture of pictures) {
      // Take the remaining pictures too, so that one run shows every problem.
      await take(picture, demo, browser).then(
        () => console.log(`✓ ${picture.name}`),
        error => fail(`✗ ${picture.name}: ${error}`),
      );
    }
  } finally {
    await browser?.close();
    await demo.stop();
  }
}

async function take(picture: Picture, demo: Demo, browser: Browser) {
  const { name, user = 'rita', scale = 2 } = picture;
  const person = await browser.person(user, {
    width: 1400,
    height: 1200,
    ...picture.browser,
  });
  const { page } = person;
  try {
    await preferFonts(page);
    const subject = await picture.open(person, demo);
    await expectFonts(page);
    await savePicture(
      subject,
      path.join(images, `${name}.png`),
      undefined,
      scale,
    );
  } finally {
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    await person.leave();
  }
}

function fail(error: unknown) {
  console.error(error);
  process.exitCode = 1;
}

main().catch(fail);
