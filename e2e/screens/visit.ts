import { Page } from 'playwright-core';
import { Person, UserName } from '../Browser';
import { ScenarioContext } from '../Scenario';
import { Screen } from './Screen';

export const SCHEMES = ['light', 'dark'] as const;
export const WIDTHS = { desk: 1440, tablet: 768, phone: 360 };

const API = '**/api/promotions/**';

/**
 * Opens each screen once, wide and light, for `look`. Gives the faults that it
 * finds, and the screens that could not be reached.
 */
export async function visit(
  { demo, person }: ScenarioContext,
  screens: Screen[],
  look: (viewer: Person, screen: Screen) => Promise<string[] | void>,
): Promise<string[]> {
  const people = new Map<UserName, Person>();
  const faults: string[] = [];
  for (const screen of screens) {
    const { name, user = 'rita', path } = screen;
    const viewer = people.get(user) ?? (await person(user));
    people.set(user, viewer);
    const { page } = viewer;
    try {
      await open(page, typeof path === 'string' ? path : await path(demo), screen);
      const found = (await look(viewer, screen)) ?? [];
      faults.push(...found.map(fault => `${name}: ${fault}`));
    } catch (error) {
      faults.push(`${name}: ${error}`);
    }
    // No page is there, so that nothing of this screen is left for the next.
    await navigate(page, '/nowhere');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  }
  await Promise.all([...people.values()].map(viewer => viewer.leave()));
  return faults;
}

async function open(page: Page, path: string, screen: Screen) {
  await resize(page, WIDTHS.desk);
  await recolor(page, 'light');
  if (screen.answer) {
    await page.route(API, screen.answer);
  }
  await navigate(page, path);
  await screen.act?.(page);
  await page.locator(screen.ready).first().waitFor();
  if (!screen.isLoading) {
    await page.locator('.bui-Skeleton:visible').first().waitFor({ state: 'hidden' });
  }
  await page.mouse.move(WIDTHS.desk - 1, 0);
  await settle(page);
}

/** Within the app, which takes longer to start than a screen to be checked. */
async function navigate(page: Page, path: string) {
  await page.evaluate(to => {
    window.history.pushState(null, '', to);
    window.dispatchEvent(new PopStateEvent('popstate'));
  }, path);
  await settle(page);
}

export async function resize(page: Page, width: number) {
  await page.setViewportSize({ width, height: 900 });
  await settle(page);
}

export async function recolor(page: Page, colorScheme: (typeof SCHEMES)[number]) {
  await page.emulateMedia({ colorScheme });
  await page.locator(`body[data-theme-mode=${colorScheme}]`).waitFor({ state: 'attached' });
  await settle(page);
}

/** What is fading in has another contrast, and what slides another place. */
async function settle(page: Page) {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 3; frame++) {
      await new Promise(requestAnimationFrame);
      document
        .getAnimations()
        .filter(({ effect }) => effect?.getTiming().iterations !== Infinity)
        .forEach(animation => animation.finish());
    }
  });
}
