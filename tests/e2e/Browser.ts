import fs from 'node:fs/promises';
import path from 'node:path';
import {
  Browser as Chromium,
  chromium,
  LaunchOptions,
  Locator,
  Page,
} from 'playwright-core';
import { Demo, importScript } from './Demo';
import { Input, InputName, INPUTS } from './Input';

const FLAGS = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Names of the demo's users on their sign-in buttons. */
export const NAMES = {
  guest: 'Gil Guest',
  ada: 'Ada Owner',
  ben: 'Ben Builder',
  rita: 'Rita Release',
  rolf: 'Rolf Release',
  sam: 'Sam SRE',
  pia: 'Pia Platform',
} as const;

export type UserName = keyof typeof NAMES;

export async function isEnabled(button: Locator): Promise<boolean> {
  return (
    (await button.isEnabled()) &&
    (await button.getAttribute('aria-disabled')) !== 'true'
  );
}

export async function waitUntilEnabled(
  button: Locator,
  timeoutMs = 60_000,
): Promise<void> {
  const end = Date.now() + timeoutMs;
  while (!((await button.count()) === 1 && (await isEnabled(button)))) {
    if (Date.now() > end) {
      throw new Error(`The button ${button} was not enabled in time.`);
    }
    await new Promise(resolve => setTimeout(resolve, 200));
  }
}

/** A signed-in user's browser session. */
export class Person {
  constructor(
    readonly page: Page,
    private readonly demo: Pick<Demo, 'url'>,
    readonly input: Input = INPUTS.mouse(),
  ) {}

  async press(control: Locator): Promise<void> {
    await waitUntilEnabled(control);
    await this.input.press(control);
  }

  async type(field: Locator, text: string): Promise<void> {
    await this.input.type(field, text);
  }

  async close(dialog: Locator): Promise<void> {
    await this.input.close(dialog);
    await dialog.waitFor({ state: 'detached' });
  }

  /** Navigates to a path of the app. */
  async open(address: string): Promise<void> {
    await this.input.expectFocus();
    await this.page.goto(`${this.demo.url}${address}`);
  }

  button(name: string): Locator {
    return this.page.getByRole('button', { name, exact: true });
  }

  /** The version's tile in the list of versions. */
  version(name: string): Locator {
    return this.page.getByRole('option', { name });
  }

  async openPromotions(component: string): Promise<void> {
    await this.open(`/catalog/default/component/${component}/promotions`);
    await this.page.locator('[data-stage]').first().waitFor();
  }

  stage(name: string): Locator {
    return this.page.getByTestId(`stage-${name}`);
  }

  /** The stage's promote button, for any freight. */
  promoteButton(stage: string): Locator {
    return this.stage(stage).getByRole('button', {
      name: new RegExp(`^Promote (.+ )?to ${stage}$`),
    });
  }

  /** Opens the stage's panel on the given tab. */
  async openStage(name: string, tab: string): Promise<void> {
    await this.press(this.button(`Details of ${name}`));
    await this.press(this.page.getByRole('tab', { name: tab }));
  }

  /** Presses the promote button and confirms the dialog. */
  async promote(stage: string, reason?: string): Promise<void> {
    await this.press(this.promoteButton(stage));
    const dialog = this.page.getByRole('dialog');
    await dialog.waitFor();
    if (reason) {
      await this.type(dialog.getByRole('textbox'), reason);
    }
    await this.press(this.button('Promote'));
    await dialog.waitFor({ state: 'detached' });
  }

  async screenshot(file: string, fullPage = true): Promise<void> {
    await fs.mkdir(path.dirname(file), { recursive: true });
    const size = this.page.viewportSize()!;
    if (fullPage) {
      // Resize the viewport instead of using fullPage, so that fixed elements
      // are placed correctly.
      const height = await this.page.evaluate(
        () => document.documentElement.scrollHeight,
      );
      await this.page.setViewportSize({ ...size, height });
    }
    await this.page.screenshot({ path: file });
    await this.page.setViewportSize(size);
  }

  async leave() {
    await this.page.context().close();
  }
}

/** A real Chromium that runs against the demo. */
export class Browser {
  private constructor(
    private readonly browser: Chromium,
    private readonly demo: Demo,
  ) {}

  /** Launch options for the installed Chromium. */
  static async options(): Promise<LaunchOptions> {
    const { ensurePrograms, findProgram } = await importScript(
      'scripts/lib/programs.mjs',
    );
    ensurePrograms(['chromium']);
    return { executablePath: findProgram('chromium'), args: FLAGS };
  }

  static async launch(demo: Demo): Promise<Browser> {
    return new Browser(await chromium.launch(await Browser.options()), demo);
  }

  /** Opens a blank page in a new browser context, with the user signed in. */
  async person(
    user: UserName,
    options: {
      width?: number;
      height?: number;
      colorScheme?: 'light' | 'dark';
      input?: InputName;
      /** Starts without a session, to test the sign-in page. */
      isSignedOut?: boolean;
    } = {},
  ): Promise<Person> {
    const { width = 1440, height = 1000, colorScheme = 'light' } = options;
    // Loading the app only to sign in would take seconds for each person.
    const localStorage = options.isSignedOut
      ? []
      : [{ name: 'promotions.demo.user', value: `user:default/${user}` }];
    const context = await this.browser.newContext({
      viewport: { width, height },
      colorScheme,
      reducedMotion: 'reduce',
      storageState: {
        cookies: [],
        origins: [{ origin: this.demo.url, localStorage }],
      },
    });
    const page = await context.newPage();
    page.setDefaultTimeout(30_000);
    return new Person(page, this.demo, INPUTS[options.input ?? 'mouse'](page));
  }

  async close() {
    await this.browser.close();
  }
}
