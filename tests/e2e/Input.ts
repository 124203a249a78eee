import { Locator, Page } from 'playwright-core';
import { until } from './Demo';

/** How somebody works the controls of a page. */
export interface Input {
  /** A button, link, tab, option, checkbox or switch. */
  press(control: Locator): Promise<void>;
  /** Replaces the text of the field. */
  type(field: Locator, text: string): Promise<void>;
  close(dialog: Locator): Promise<void>;
  /** Fails if the last action has left the person nowhere on the page. */
  expectPlace(): Promise<void>;
}

class Mouse implements Input {
  async press(control: Locator) {
    // Checkboxes and switches are hidden inside their labels.
    await control.locator('xpath=ancestor::label | .').first().click();
  }

  async type(field: Locator, text: string) {
    await field.click();
    await field.fill(text);
  }

  async close(dialog: Locator) {
    await dialog.getByRole('button', { name: 'Close', exact: true }).click();
  }

  /** A pointer stays where it is. */
  async expectPlace() {}
}

/** More keys than anybody would press to get to one control. */
const MOST_KEYS = 80;

/** Nothing but keys: no script moves the focus, and no pointer. */
class Keyboard implements Input {
  #last?: { visit: string; control: Locator };

  constructor(private readonly page: Page) {}

  async press(control: Locator) {
    await this.#reach(control);
    const isBox = (await control.getAttribute('type')) === 'checkbox';
    await this.page.keyboard.press(isBox ? 'Space' : 'Enter');
  }

  async type(field: Locator, text: string) {
    await this.#reach(field);
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.type(text);
  }

  async close() {
    await this.expectPlace();
    await this.page.keyboard.press('Escape');
  }

  async expectPlace() {
    // A page that is new begins without a focus.
    if (this.#last?.visit === (await this.#visit())) {
      await until(
        `anything to have the focus after ${this.#last.control}`,
        () =>
          this.page.evaluate(() => document.activeElement !== document.body),
        10_000,
      );
    }
  }

  async #reach(control: Locator) {
    await control.waitFor();
    await this.expectPlace();
    const element = (await control.elementHandle())!;
    for (let keys = 0; keys < MOST_KEYS; keys++) {
      const key = await element.evaluate(keyTowards);
      if (!key) {
        this.#last = { visit: await this.#visit(), control };
        return;
      }
      await this.page.keyboard.press(key);
    }
    throw new Error(`${MOST_KEYS} keys do not lead to ${control}.`);
  }

  #visit(): Promise<string> {
    return this.page.evaluate(
      () => `${performance.timeOrigin} ${window.location.pathname}`,
    );
  }
}

/** Runs in the page: the next key on the way, or none once it is reached. */
function keyTowards(goal: Element): string | undefined {
  if (!goal.isConnected) {
    throw new Error('The control went away while the focus was on its way.');
  }
  const focused = document.activeElement ?? document.body;
  const within = focused.getAttribute('aria-activedescendant');
  const at = (within && document.getElementById(within)) || focused;
  if (at === goal) {
    return undefined;
  }
  const isAhead =
    at.compareDocumentPosition(goal) & Node.DOCUMENT_POSITION_FOLLOWING;
  if (goal.closest('[role=tablist], [role=listbox]')?.contains(at)) {
    return isAhead ? 'ArrowRight' : 'ArrowLeft';
  }
  return isAhead ? 'Tab' : 'Shift+Tab';
}

export const INPUTS = {
  mouse: (): Input => new Mouse(),
  keyboard: (page: Page): Input => new Keyboard(page),
};

export type InputName = keyof typeof INPUTS;
