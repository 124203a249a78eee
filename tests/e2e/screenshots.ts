/* Takes the README's screenshots of the demo: yarn screenshots [directory] */
import path from 'node:path';
import { Browser, Person, waitUntilEnabled } from './Browser';
import { Demo } from './Demo';
import { expectTrue } from './expect';
import { expectFonts, preferFonts } from './fonts';
import { takeOnCall } from './onCallScreenshots';

const images = path.resolve(
  process.argv[2] ?? path.join(__dirname, '../../docs/images'),
);
const LAPTOP = { width: 1440, height: 900 };
const SETTLE_MS = 1500;

async function main() {
  const demo = await Demo.start({
    logFile: path.resolve(__dirname, '../../.test-results/screenshots.log'),
    history: true,
  });
  let browser: Browser | undefined;
  try {
    browser = await Browser.launch(demo);
    for (const colorScheme of ['light', 'dark'] as const) {
      const rita = await browser.person('rita', { colorScheme, ...LAPTOP });
      await preferFonts(rita.page);
      await takeThemed(demo, rita, name => `${name}-${colorScheme}`);
      await rita.leave();
    }
    const rita = await browser.person('rita', LAPTOP);
    await preferFonts(rita.page);
    await rita.open('/promotions/approvals');
    await rita.press(rita.page.getByRole('link', { name: /^Review Billing/ }));
    await rita.page.getByRole('button', { name: /^Approve/ }).waitFor();
    await take(rita, 'approvals');

    await rita.page.setViewportSize({ width: 380, height: 900 });
    await rita.openPromotions('checkout');
    await take(rita, 'tab-narrow', true);
    await openFailedPromotion(demo, rita);
    await take(rita, 'run-narrow', true);
    await takeOnCall(demo, browser, images);
  } finally {
    await browser?.close();
    await demo.stop();
  }
}

async function takeThemed(
  demo: Demo,
  rita: Person,
  named: (name: string) => string,
) {
  await rita.openPromotions('podinfo');
  await waitUntilEnabled(rita.promoteButton('staging'));
  await take(rita, named('tab'));
  for (const stage of ['dev', 'staging', 'prod']) {
    const box = (await rita.stage(stage).boundingBox())!;
    expectTrue(
      box.x + box.width <= LAPTOP.width && box.y + box.height <= LAPTOP.height,
      `the card of ${stage} fits in the first picture`,
    );
  }

  await rita.promoteButton('staging').click();
  await rita.page.getByText('Files changed').click();
  await rita.page
    .getByRole('dialog')
    .getByText('values.yaml')
    .first()
    .waitFor();
  await take(rita, named('dialog'));

  await rita.open('/catalog/default/component/podinfo');
  await rita.page.getByText('Podinfo', { exact: true }).first().waitFor();
  await take(rita, named('card'));

  await rita.openPromotions('checkout');
  await rita.openStage('prod', 'Requirements');
  await take(rita, named('why'));

  await openFailedPromotion(demo, rita);
  await take(rita, named('run'), true);

  await rita.open('/promotions');
  await rita.page.getByRole('grid').waitFor();
  await take(rita, named('matrix'));
}

async function take(person: Person, name: string, fullPage = false) {
  await person.page.waitForTimeout(SETTLE_MS);
  await person.screenshot(path.join(images, `${name}.png`), fullPage);
  // Take the remaining pictures too, so that one run shows every problem.
  await expectFonts(person.page).catch(fail);
}

/** Opens the promotion of search that failed its smoke test, with a log expanded. */
async function openFailedPromotion(demo: Demo, person: Person) {
  const { id } = await demo.pipeline('search');
  const { body } = await demo.api(
    'rita',
    `/pipelines/${id}/promotions?stage=prod`,
  );
  // The newest promotion is the rollback.
  const failed = body.items[1];
  await person.open(`/promotions/runs/${failed.id}`);
  await person.page
    .getByRole('region', { name: 'Steps' })
    .getByRole('button', { name: /push/ })
    .last()
    .click();
}

function fail(error: unknown) {
  console.error(error);
  process.exitCode = 1;
}

main().catch(fail);
