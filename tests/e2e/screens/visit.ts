import { Page } from 'playwright-core';
import { Person, UserName } from '../Browser';
import { ScenarioContext } from '../Scenario';
import { Screen } from './Screen';

const SCHEMES = ['light', 'dark'] as const;
export type Scheme = (typeof SCHEMES)[number];

export const WIDTHS = { desk: 1440, tablet: 768, phone: 360 };

const API = '**/api/promotions/**';

/**
 * Opens each screen wide, in light and in dark, for `look`. Gives the faults that it
 * finds, and the screens that could not be reached.
 */
export async function visit(
  { demo, person }: ScenarioContext,
  screens: Screen[],
  look: (
    viewer: Person,
    screen: Screen,
    scheme: Scheme,
  ) => Promise<string[] | void>,
): Promise<string[]> {
  const people = new Map<UserName, Person>();
  const faults: string[] = [];
  // Backstage draws the app anew for another theme, which closes dialogs.
  const rounds = SCHEMES.flatMap(scheme =>
    screens.map(screen => ({ scheme, screen })),
  );
  for (const { scheme, screen } of rounds) {
    const { name, user = 'rita', path } = screen;
    const viewer = people.get(user) ?? (await person(user));
    people.set(user, viewer);
    const { page } = viewer;
    try {
      await recolor(page, scheme);
      await open(
        page,
        typeof path === 'string' ? path : await path(demo),
        screen,
      );
      const found = (await look(viewer, screen, scheme)) ?? [];
      // What was looked at was this screen to the end.
      await page.locator(screen.ready).first().waitFor();
      faults.push(...found.map(fault => `${name}, ${scheme}: ${fault}`));
    } catch (error) {
      faults.push(`${name}, ${scheme}: ${error}`);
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
  if (screen.answer) {
    await page.route(API, screen.answer);
  }
  await navigate(page, path);
  await screen.act?.(page);
  await page.locator(screen.ready).first().waitFor();
  if (!screen.isLoading) {
    await page
      .locator('.bui-Skeleton:visible')
      .first()
      .waitFor({ state: 'hidden' });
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

async function recolor(page: Page, colorScheme: Scheme) {
  await page.emulateMedia({ colorScheme });
  await page
    .locator(`body[data-theme-mode=${colorScheme}]`)
    .waitFor({ state: 'attached' });
}

/** What is fading in has another contrast, and what slides another place. */
async function settle(page: Page) {
  await page.evaluate(async () => {
    for (let frame = 0; frame < 2; frame++) {
      await new Promise(requestAnimationFrame);
      document
        .getAnimations()
        .filter(({ timeline }) => timeline === document.timeline)
        .filter(({ effect }) => effect?.getTiming().iterations !== Infinity)
        .forEach(animation => animation.finish());
    }
  });
}
