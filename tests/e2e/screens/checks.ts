import type Axe from 'axe-core';
import fs from 'node:fs/promises';
import { Page } from 'playwright-core';
import { NAMES } from '../Browser';
import { brokenWords } from './brokenWords';
import { DIALOG } from './Screen';
import { resize, Scheme, WIDTHS } from './visit';

/** A global of the page, once it has been injected. */
declare const axe: typeof Axe;

/** The plugin's part of the page. The rest belongs to Backstage. */
function pluginRoot(page: Page) {
  if (page.url().endsWith('/home')) {
    return page.locator('.react-grid-item .MuiCardContent-root');
  }
  const title = page.url().includes('/group/')
    ? 'Delivery metrics'
    : 'Promotions';
  const card = `.bui-Card:has(> .bui-CardHeader h3:text-is("${title}"))`;
  return page.locator(`main, ${card}, ${DIALOG}`).last();
}

/** Returns the accessibility and layout problems of the open screen. */
export async function findProblems(
  page: Page,
  scheme: Scheme,
): Promise<string[]> {
  const problems = await lastingViolations(page);
  // These checks do not depend on the color scheme.
  if (scheme === 'light') {
    problems.push(...(await motion(page)));
    // A link shows the user name until the catalog has responded.
    problems.push(...(await lasting(userNames, page)));
    problems.push(...(await wordBreaks(page)));
    await resize(page, WIDTHS.laptop);
    problems.push(...(await wordBreaks(page)));
    await resize(page, WIDTHS.phone);
    // The home page's grid takes a moment to follow a resized window.
    problems.push(...(await lasting(overflow, page)));
    // The buttons of an alert can leave no room for its text.
    for (const alert of await page.locator('.bui-Alert').all()) {
      problems.push(...(await wordBreaks(page, alert)));
    }
    // Menus only run out of space at this width.
    if (await page.locator('.bui-MenuPopover').count()) {
      problems.push(...(await lastingViolations(page)));
    }
  }
  return [...new Set(problems)];
}

/** A button that has just been enabled passes through the colors of a disabled one. */
async function lastingViolations(page: Page): Promise<string[]> {
  if ((await violations(page)).length === 0) {
    return [];
  }
  await page.waitForTimeout(1_000);
  return violations(page);
}

async function violations(page: Page): Promise<string[]> {
  if (await page.evaluate(() => typeof axe === 'undefined')) {
    await page.evaluate(
      await fs.readFile(require.resolve('axe-core/axe.min.js'), 'utf8'),
    );
  }
  return pluginRoot(page).evaluate(async root => {
    const found = await axe.run(root, {
      resultTypes: ['violations'],
      // Voice control users say a button's visible label.
      rules: { 'label-content-name-mismatch': { enabled: true } },
    });
    return found.violations.flatMap(({ id, nodes }) =>
      nodes.map(
        ({ html, failureSummary }) =>
          `${id}: ${html.slice(0, 200)} ${failureSummary}`,
      ),
    );
  });
}

async function wordBreaks(page: Page, root = pluginRoot(page)) {
  const words = await brokenWords(root);
  return words.map(
    word => `breaks at ${page.viewportSize()!.width} px: ${word}`,
  );
}

/** Finds users who are shown without their display name. */
async function userNames(page: Page): Promise<string[]> {
  const byline = new RegExp(`\\b[Bb]y (${Object.keys(NAMES).join('|')})\\b`);
  const lines = (await pluginRoot(page).innerText()).split('\n');
  return lines.filter(it => byline.test(it)).map(it => `user name: ${it}`);
}

/** Finds elements that animate despite prefers-reduced-motion. */
function motion(page: Page): Promise<string[]> {
  return pluginRoot(page).evaluate(root =>
    [root, ...root.querySelectorAll('*')]
      .filter(element => {
        const style = getComputedStyle(element);
        const slides =
          /transform|translate|width|height/.test(style.transitionProperty) &&
          parseFloat(style.transitionDuration) > 0;
        const plays =
          style.animationName !== 'none' &&
          parseFloat(style.animationDuration) > 0;
        return slides || plays;
      })
      .map(element => `moves: ${element.getAttribute('class')}`),
  );
}

/** Returns the problems that a check still finds after three seconds. */
async function lasting(
  check: (page: Page) => Promise<string[]>,
  page: Page,
): Promise<string[]> {
  const end = Date.now() + 3_000;
  for (;;) {
    const problems = await check(page);
    if (problems.length === 0 || Date.now() > end) {
      return problems;
    }
    await page.waitForTimeout(200);
  }
}

/**
 * Finds horizontal overflow. On a phone, only the version list may scroll
 * sideways.
 */
function overflow(page: Page): Promise<string[]> {
  return pluginRoot(page).evaluate(root => {
    const scrolling = [...root.querySelectorAll('*')].filter(
      element =>
        /auto|scroll/.test(getComputedStyle(element).overflowX) &&
        !element.matches('[role=listbox], :has(> [role=listbox])'),
    );
    return [document.documentElement, root, ...scrolling]
      .filter(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth + 1)
      .map(
        ({ tagName, className, scrollWidth }) =>
          `scrolls sideways: ${tagName} ${className} is ${scrollWidth} px wide`,
      );
  });
}
