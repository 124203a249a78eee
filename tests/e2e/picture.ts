import { Locator, Page } from 'playwright-core';

/** Backstage's loading bar is hidden at first, so it counts while it exists. */
const LOADING =
  '[data-testid=progress], [role=progressbar]:visible, .bui-Skeleton:visible';

/** Long enough for a response to start the next request. */
const SETTLE_MS = 1500;

/**
 * Saves a picture of a page, or of one of its parts, once it has loaded.
 *
 * @throws Error if it keeps showing a loading bar or a skeleton
 */
export async function savePicture(
  subject: Page | Locator,
  file: string,
  timeoutMs = 30_000,
): Promise<void> {
  const page = 'goto' in subject ? subject : subject.page();
  const end = Date.now() + timeoutMs;
  for (;;) {
    await page.waitForTimeout(SETTLE_MS);
    if ((await page.locator(LOADING).count()) === 0) {
      await subject.screenshot({ path: file });
      return;
    }
    if (Date.now() > end) {
      throw new Error(
        `${file} was not saved: ${page.url()} shows a loading bar or a skeleton.`,
      );
    }
  }
}
