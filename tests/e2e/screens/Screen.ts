import { Page, Route } from 'playwright-core';
import { UserName } from '../Browser';
import { Demo } from '../Demo';

/** A page, panel or dialog in one state, and the way there. */
export interface Screen {
  name: string;
  /** Default: rita. */
  user?: UserName;
  /** A function first brings about what is to be seen. */
  path: string | ((demo: Demo) => Promise<string>);
  /** Answers in place of the plugin's API, for states that the demo is never in. */
  answer?(route: Route): unknown;
  /** What the person does there. It changes nothing for other screens. */
  act?(page: Page): Promise<void>;
  /** Selector of something that only this state shows. */
  ready: string;
  /** Its placeholders stay. */
  isLoading?: boolean;
  /** Takes too long for the tests: there are only pictures of it. */
  isCostly?: boolean;
}

export const DIALOG = '[role=dialog]';

export const entityPage = (component: string) =>
  `/catalog/default/component/${component}`;

export const tabOf = (component: string) =>
  `${entityPage(component)}/promotions`;

/** Presses these buttons, one after the other. */
export function press(...names: Array<string | RegExp>) {
  return async (page: Page) => {
    for (const name of names) {
      await page.getByRole('button', { name }).first().click();
    }
  };
}
