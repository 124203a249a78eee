import fs from 'node:fs/promises';
import { Locator, Page } from 'playwright-core';
import { expectTrue } from './expect';

/** Backstage's loading bar is hidden at first, so it counts while it exists. */
const LOADING =
  '[data-testid=progress], [role=progressbar]:visible, .bui-Skeleton:visible';

/** The demo's banner, its sidebar item and the addresses of its servers. */
const DEMO_TEXT = /simulated|\btour\b|localhost|127\.0\.0\.1/i;

/** Long enough for a response to start the next request. */
const SETTLE_MS = 1500;

/** A window, a single element, or the area around several elements. */
export type Subject = Page | Locator | Locator[];

interface Area {
  x: number;
  y: number;
  width: number;
  height: number;
}

/** Background around several elements. No wider than the gap to their neighbors. */
const MARGIN = 12;

/**
 * Saves a picture of the subject once its page has loaded.
 *
 * @param scale - image pixels per CSS pixel
 * @throws Error if the page keeps loading, or if the subject is cut off or
 * shows the demo's banner or addresses
 */
export async function savePicture(
  subject: Subject,
  file: string,
  timeoutMs = 30_000,
  scale = 1,
): Promise<void> {
  const [first] = [subject].flat();
  const page = 'goto' in first ? first : first.page();
  await waitUntilLoaded(page, timeoutMs);
  const area = await measure(subject);
  const { width, height } = page.viewportSize()!;
  expectTrue(
    area.y >= 0 &&
      area.x + area.width <= width &&
      area.y + area.height <= height,
    'the picture fits in the window',
  );
  const demoText = (await readTexts(page, area)).find(text =>
    DEMO_TEXT.test(text),
  );
  expectTrue(!demoText, `the picture does not show "${demoText}"`);

  // Unlike Playwright, the protocol takes a scale for each picture.
  const session = await page.context().newCDPSession(page);
  const { cssVisualViewport: scroll } = await session.send(
    'Page.getLayoutMetrics',
  );
  const { data } = await session.send('Page.captureScreenshot', {
    clip: { ...area, y: area.y + scroll.pageY, scale },
  });
  await fs.writeFile(file, data, 'base64');
}

async function waitUntilLoaded(page: Page, timeoutMs: number) {
  const end = Date.now() + timeoutMs;
  for (;;) {
    await page.waitForTimeout(SETTLE_MS);
    if ((await page.locator(LOADING).count()) === 0) {
      return;
    }
    if (Date.now() > end) {
      throw new Error(`${page.url()} shows a loading bar or a skeleton.`);
    }
  }
}

async function measure(subject: Subject): Promise<Area> {
  if ('goto' in subject) {
    return { x: 0, y: 0, ...subject.viewportSize()! };
  }
  const margin = Array.isArray(subject) ? MARGIN : 0;
  const boxes = await Promise.all(
    [subject].flat().map(async part => (await part.boundingBox())!),
  );
  const x = Math.round(Math.min(...boxes.map(box => box.x))) - margin;
  const y = Math.round(Math.min(...boxes.map(box => box.y))) - margin;
  const right = Math.max(...boxes.map(box => box.x + box.width));
  const bottom = Math.max(...boxes.map(box => box.y + box.height));
  return {
    x,
    y,
    width: Math.round(right) + margin - x,
    height: Math.round(bottom) + margin - y,
  };
}

/** Returns the visible texts that overlap the area. */
function readTexts(page: Page, area: Area): Promise<string[]> {
  return page.evaluate(({ x, y, width, height }) => {
    // A dialog covers the page behind it.
    const root = document.querySelector('.bui-DialogOverlay') ?? document.body;
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    const range = document.createRange();
    const texts: string[] = [];
    while (walker.nextNode()) {
      const node = walker.currentNode;
      range.selectNode(node);
      const box = range.getBoundingClientRect();
      if (
        node.parentElement!.checkVisibility() &&
        box.right > x &&
        box.left < x + width &&
        box.bottom > y &&
        box.top < y + height
      ) {
        texts.push(node.textContent!);
      }
    }
    return texts;
  }, area);
}
