/*
 * Measures the tab in Chromium, for a demo pipeline with 50 stages and 5,000
 * versions: the time until the first stage appears, the longest task while
 * scrolling and selecting, and the memory after live updates. The peer is the
 * catalog's overview page of the same component.
 *
 *   yarn bench ui [stages] [versions] [--minutes 10]
 */
import path from 'node:path';
import { parseArgs } from 'node:util';
import {
  Browser,
  Demo,
  TestPipeline,
  createLargePipeline,
  Person,
} from '@promotions/tests/e2e';
import { line } from './lib/measure';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { minutes: { type: 'string', default: '10' } },
});
const [stages = 50, versions = 5000] = positionals.map(Number);
const minutes = Number(values.minutes);
if (!(stages >= 5 && versions >= 2 && minutes > 0) || positionals.length > 2) {
  throw new Error(
    'Expected at least 5 stages and 2 versions, for example: yarn bench ui 50 5000 --minutes 1',
  );
}

const COMPONENT = 'many-stages';
const PAGE = `/catalog/default/component/${COMPONENT}`;
const LOADS = 7;
const UPDATE_EVERY_MS = 3000;
const MB = 2 ** 20;

/** Returns the milliseconds from navigation until the selector appears. */
async function timeTo({ page }: Person, url: string, selector: string) {
  await page.goto('about:blank');
  const start = performance.now();
  await page.goto(url, { waitUntil: 'commit' });
  await page.locator(selector).first().waitFor();
  return performance.now() - start;
}

/** Alternates the two pages, so that changes in machine load affect both. */
async function medianLoadTimes(person: Person, url: string) {
  const overview: number[] = [];
  const tab: number[] = [];
  for (let load = 0; load < LOADS; load++) {
    overview.push(await timeTo(person, url, 'main h3'));
    tab.push(await timeTo(person, `${url}/promotions`, '[data-stage]'));
  }
  return [overview, tab].map(
    samples => samples.sort((a, b) => a - b)[Math.floor(LOADS / 2)],
  );
}

/** Returns the page's longest task during `use`, in milliseconds. */
async function longestTask({ page }: Person, use: () => Promise<void>) {
  const durations = await page.evaluateHandle(() => {
    const seen: number[] = [];
    new PerformanceObserver(list =>
      seen.push(...list.getEntries().map(({ duration }) => duration)),
    ).observe({ entryTypes: ['longtask'] });
    return seen;
  });
  await use();
  return Math.max(0, ...(await durations.jsonValue()));
}

async function heap({ page }: Person): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await session.detach();
  return usedSize / MB;
}

async function scrollAndSelect({ page }: Person) {
  const list = page.getByRole('listbox');
  await list.hover();
  for (let n = 0; n < 20; n++) {
    await page.mouse.wheel(1200, 0);
    await page.waitForTimeout(50);
  }
  for (let n = 0; n < 5; n++) {
    await list.press('ArrowRight');
    await list.press('Enter');
    await page.waitForTimeout(300);
  }
}

/** Promotes new versions while the page is open, and returns their number. */
async function updateLive(person: Person, pipeline: TestPipeline) {
  const end = Date.now() + minutes * 60_000;
  let updates = 0;
  while (Date.now() < end) {
    const version = `3.${updates++}.0`;
    await pipeline.promote(await pipeline.addVersion(version), 'dev');
    await person.stage('dev').getByText(version).first().waitFor();
    await person.page.waitForTimeout(UPDATE_EVERY_MS);
  }
  return updates;
}

async function main() {
  const demo = await Demo.start({
    logFile: path.resolve(__dirname, '../.test-results/bench-ui.log'),
  });
  try {
    const pipeline = await createLargePipeline(demo, COMPONENT, {
      stages,
      versions,
    });
    const browser = await Browser.launch(demo);
    const rita = await browser.person('rita');
    const [overview, tab] = await medianLoadTimes(rita, `${demo.url}${PAGE}`);
    line(
      'first stage after opening the tab',
      `${tab.toFixed(0)} ms`,
      `${(tab / overview).toFixed(2)} × the catalog's overview page`,
    );
    const longest = await longestTask(rita, () => scrollAndSelect(rita));
    line(
      'longest task while scrolling and selecting',
      // Browsers do not report shorter tasks.
      longest > 0 ? `${longest.toFixed(0)} ms` : 'below 50 ms',
    );
    const before = await heap(rita);
    const updates = await updateLive(rita, pipeline);
    const after = await heap(rita);
    line(
      `memory after ${minutes} minutes of live updates`,
      `${after.toFixed(0)} MB`,
      `${(after / before).toFixed(
        2,
      )} × the memory before these ${updates} promotions`,
    );
    await browser.close();
  } finally {
    await demo.stop();
  }
}

main().then(
  () => process.exit(0),
  error => {
    console.error(error);
    process.exit(1);
  },
);
