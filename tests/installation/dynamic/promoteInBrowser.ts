import assert from 'node:assert/strict';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { BareRemote } from '@promotions/testkit/git';
import { Browser, Person } from '../../e2e/Browser';
import { until } from '../../e2e/Demo';
import { PrebuiltImage } from './PrebuiltImage';

const SCREENSHOTS = path.resolve(__dirname, '../../../.test-results/dynamic');

/** Creates version 1.1.0 and promotes it to `dev`, as the component's owner. */
export async function promoteInBrowser(
  image: PrebuiltImage,
  remote: BareRemote,
): Promise<void> {
  const browser = await chromium.launch(await Browser.options());
  const page = await browser.newPage({
    viewport: { width: 1440, height: 1000 },
  });
  const errors: Error[] = [];
  page.on('pageerror', error => errors.push(error));
  const person = new Person(page, image);
  try {
    await person.open('/catalog/default/component/example-website/promotions');
    await person.press(person.button('Enter'));
    await createVersion(person, '1.1.0');
    await person.promote('dev');
    await until('dev to have 1.1.0 in git', async () =>
      (await remote.file('dev/values.yaml')).includes('tag: 1.1.0'),
    );
    await person.stage('dev').getByText('Committed').first().waitFor();
    await person.screenshot(path.join(SCREENSHOTS, 'tab.png'));
    await expectStyles(person);
    await openPage(person);
    assert.deepEqual(errors, []);
  } catch (error) {
    await person.screenshot(path.join(SCREENSHOTS, 'failure.png'));
    throw error;
  } finally {
    await browser.close();
  }
}

async function createVersion(person: Person, version: string) {
  await person.press(person.button('New version').first());
  const dialog = person.page.getByRole('dialog');
  await dialog.getByText('Other artifact').click();
  await dialog.getByRole('textbox', { name: 'Name' }).fill('example-website');
  await dialog.getByRole('textbox', { name: 'Version' }).fill(version);
  await person.press(person.button('Create'));
  await dialog.waitFor({ state: 'detached' });
}

async function expectStyles(person: Person) {
  // A button's corners need both the bundle's rules and the image's design tokens.
  const radius = await person
    .button('New version')
    .first()
    .evaluate(button => getComputedStyle(button).borderRadius);
  assert.notEqual(radius, '0px');
  // A repeated stylesheet would move the app's logo, and the owner in its header.
  const logo = person.page
    .getByRole('navigation', { name: 'sidebar nav' })
    .locator('svg')
    .first();
  assert.equal((await logo.boundingBox())?.x, 24);
  const display = await person.page
    .locator('[class*=HeaderMetadataUsers_single]')
    .evaluate(owner => getComputedStyle(owner).display);
  assert.equal(display, 'flex');
}

/** Opens the plugin's page from the sidebar, and follows its link back to the tab. */
async function openPage(person: Person) {
  const { page } = person;
  let loads = 0;
  page.on('load', () => loads++);
  await page
    .getByRole('navigation', { name: 'sidebar nav' })
    .getByRole('link', { name: 'Promotions' })
    .click();
  const link = page.getByRole('link', { name: 'example-website' }).first();
  await page.waitForURL(url => url.pathname.startsWith('/promotions'));
  await link.waitFor();
  await person.screenshot(path.join(SCREENSHOTS, 'page.png'));
  await link.click();
  await person.stage('dev').waitFor();
  // The bundle has its own copy of the UI library, whose links must use the app's router.
  assert.equal(loads, 0, 'A link reloaded the app.');
}
