/*
 * Runs the end-to-end scenarios against the demo in a real browser.
 *
 * - `npm test -- e2e`: all scenarios but those that are marked `releaseOnly`
 * - `npm test -- more-e2e`: those that are marked `releaseOnly`
 * - `npm test -- more-e2e -- diamond`: the scenarios whose name contains that word
 */
import fs from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { Browser, Person } from './Browser';
import { Demo } from './Demo';
import { Scenario } from './Scenario';
import { scenarios } from './scenarios';

const results = path.resolve(__dirname, '../../.test-results/e2e');

async function main(): Promise<boolean> {
  const { values, positionals: words } = parseArgs({
    allowPositionals: true,
    options: { short: { type: 'boolean' } },
  });
  const chosen = scenarios.filter(({ name, releaseOnly }) =>
    words.length > 0
      ? words.some(word => name.includes(word))
      : Boolean(values.short) !== Boolean(releaseOnly),
  );
  await fs.rm(results, { recursive: true, force: true });
  await fs.mkdir(results, { recursive: true });
  let failed = 0;
  // History first, so that its simulation overlaps the build of the app.
  for (const history of [true, false]) {
    const group = chosen.filter(item => Boolean(item.history) === history);
    failed += group.length > 0 ? await runGroup(group, history) : 0;
  }
  console.log(`${chosen.length - failed} passed, ${failed} failed`);
  return failed === 0 && chosen.length > 0;
}

/** Runs scenarios against one demo, and returns the number of failures. */
async function runGroup(group: Scenario[], history: boolean): Promise<number> {
  const logFile = path.join(results, history ? 'history.log' : 'demo.log');
  const demo = await Demo.start({ logFile, history });
  let failed = 0;
  try {
    const browser = await Browser.launch(demo);
    for (const scenario of group) {
      failed += (await runOne(scenario, demo, browser)) ? 0 : 1;
    }
    await browser.close();
  } finally {
    await demo.stop();
  }
  return failed;
}

async function runOne(
  scenario: Scenario,
  demo: Demo,
  browser: Browser,
): Promise<boolean> {
  const start = Date.now();
  const people: Person[] = [];
  try {
    await scenario.run({
      demo,
      person: async (...args) => {
        const person = await browser.person(...args);
        people.push(person);
        return person;
      },
    });
    await Promise.all(people.map(({ input }) => input.expectFocus()));
    console.log(`✓ ${scenario.name} (${seconds(start)} s)`);
    return true;
  } catch (error) {
    console.log(`✗ ${scenario.name} (${seconds(start)} s)`);
    console.log(error);
    for (const [index, person] of people.entries()) {
      const file = `${scenario.name.replace(/\W+/g, '-')}-${index}.png`;
      await person
        .screenshot(path.join(results, file))
        .catch(cause => console.error('No screenshot:', cause.message));
    }
    return false;
  } finally {
    // Open pages keep polling, which slows down later scenarios.
    await Promise.all(people.map(person => person.leave()));
  }
}

function seconds(start: number): string {
  return ((Date.now() - start) / 1000).toFixed(1);
}

main().then(
  passed => process.exit(passed ? 0 : 1),
  error => {
    console.error(error);
    console.log('0 passed, 1 failed');
    process.exit(1);
  },
);
