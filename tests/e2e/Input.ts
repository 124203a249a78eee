import { Locator, Page } from 'playwright-core';
import { until } from './Demo';

/** An input device that operates the controls of a page. */
export interface Input {
  /** Activates a button, link, tab, option, checkbox or switch. */
  press(control: Locator): Promise<void>;
  /** Replaces the text of the field. */
  type(field: Locator, text: string): Promise<void>;
  close(dialog: Locator): Promise<void>;
  /** Fails if the last action lost the keyboard focus. */
  expectFocus(): Promise<void>;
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

  /** A mouse does not depend on focus. */
  async expectFocus() {}
}

/** More key presses than any user would accept to reach a control. */
const MAX_KEY_PRESSES = 80;

/** Uses only key presses: no mouse, and no scripted focus changes. */
class Keyboard implements Input {
  #last?: { visit: string; control: Locator };

  constructor(private readonly page: Page) {}

  async press(control: Locator) {
    await this.#moveFocusTo(control);
    const type = await control.getAttribute('type');
    const isToggle = type === 'checkbox' || type === 'radio';
    await this.page.keyboard.press(isToggle ? 'Space' : 'Enter');
  }

  async type(field: Locator, text: string) {
    await this.#moveFocusTo(field);
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.type(text);
  }

  async close() {
    await this.expectFocus();
    await this.page.keyboard.press('Escape');
  }

  async expectFocus() {
    // A newly loaded page starts without focus.
    if (this.#last?.visit === (await this.#pageLoadId())) {
      await until(
        `an element to have focus after ${this.#last.control}`,
        () =>
          this.page.evaluate(() => document.activeElement !== document.body),
        10_000,
      );
    }
  }

  async #moveFocusTo(control: Locator) {
    await control.waitFor();
    await this.expectFocus();
    const element = (await control.elementHandle())!;
    for (let keys = 0; keys < MAX_KEY_PRESSES; keys++) {
      const key = await element.evaluate(keyTowards);
      if (!key) {
        this.#last = { visit: await this.#pageLoadId(), control };
        return;
      }
      await this.page.keyboard.press(key);
    }
    throw new Error(
      `${control} is not reachable within ${MAX_KEY_PRESSES} key presses.`,
    );
  }

  #pageLoadId(): Promise<string> {
    return this.page.evaluate(
      () => `${performance.timeOrigin} ${window.location.pathname}`,
    );
  }
}

/**
 * Runs in the page. Returns the next key that moves focus towards the goal, or
 * undefined once it has focus.
 */
function keyTowards(goal: Element): string | undefined {
  if (!goal.isConnected) {
    throw new Error('The control was removed before it received focus.');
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
