import { Page } from 'playwright-core';
import { Person, UserName } from '../Browser';
import { ScenarioContext } from '../Scenario';
import { Screen } from './Screen';

const SCHEMES = ['light', 'dark'] as const;
export type Scheme = (typeof SCHEMES)[number];

export const WIDTHS = { desk: 1440, laptop: 1024, tablet: 768, phone: 360 };

const API = '**/api/promotions/**';

/**
 * Opens each screen at desktop width, in each color scheme, and calls `inspect`.
 * Returns the problems it finds, including screens that could not be reached.
 */
export async function visit(
  { demo, person }: ScenarioContext,
  screens: Screen[],
  inspect: (
    viewer: Person,
    screen: Screen,
    scheme: Scheme,
  ) => Promise<string[] | void>,
  schemes: readonly Scheme[] = SCHEMES,
): Promise<string[]> {
  const people = new Map<UserName, Person>();
  const problems: string[] = [];
  // Backstage remounts the app when the theme changes, which closes dialogs.
  const rounds = schemes.flatMap(scheme =>
    screens.map(screen => ({ scheme, screen })),
  );
  for (const { scheme, screen } of rounds) {
    const { name, user = 'rita', path } = screen;
    const viewer = people.get(user) ?? (await loadApp(await person(user)));
    people.set(user, viewer);
    const { page } = viewer;
    try {
      await setColorScheme(page, scheme);
      await open(
        page,
        typeof path === 'string' ? path : await path(demo),
        screen,
      );
      const found = (await inspect(viewer, screen, scheme)) ?? [];
      // Check that the screen was still shown at the end of the inspection.
      await page.locator(screen.ready).first().waitFor();
      problems.push(...found.map(fault => `${name}, ${scheme}: ${fault}`));
    } catch (error) {
      problems.push(`${name}, ${scheme}: ${error}`);
    }
    // Go to an empty route, so that no state carries over to the next screen.
    await navigate(page, '/nowhere');
    await page.unrouteAll({ behavior: 'ignoreErrors' });
  }
  await Promise.all([...people.values()].map(viewer => viewer.leave()));
  return problems;
}

async function loadApp(viewer: Person): Promise<Person> {
  await viewer.open('/catalog');
  await viewer.page
    .getByRole('heading', { name: /catalog/i })
    .first()
    .waitFor();
  return viewer;
}

async function open(page: Page, path: string, screen: Screen) {
  await resize(page, WIDTHS.desk);
  if (screen.mockApi) {
    await page.route(API, screen.mockApi);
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

/**
 * Navigates client-side, because loading the app takes longer than checking a
 * screen.
 */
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
  // Backstage's home page grid measures itself before the sidebar has moved.
  await page.evaluate(() => window.dispatchEvent(new Event('resize')));
  await settle(page);
}

async function setColorScheme(page: Page, colorScheme: Scheme) {
  await page.emulateMedia({ colorScheme });
  await page
    .locator(`body[data-theme-mode=${colorScheme}]`)
    .waitFor({ state: 'attached' });
}

/** Finishes animations, which would distort contrast and position checks. */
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
