import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { parse } from 'yaml';
import { Remote } from '@promotions/testkit/git';
import { readPage } from '../docs/lib/pages';
import { Browser, Person } from '../e2e/Browser';
import { until } from '../e2e/Demo';
import { watchApp } from '../happyPath/watchApp';
import { App, TOKEN } from './App';
import { ExamplePipeline } from './ExamplePipeline';
import { blocksOf, sidesOf } from './manual';

const PAGE = 'docs/getting-started.md';
const EXAMPLE_REPOSITORY = 'https://git.example.com/deployments.git';

const CONFIG = 'app-config.yaml';
const DOCUMENT = 'examples/promotions.yaml';
const SCREENSHOT = path.resolve(
  __dirname,
  '../../.test-results/installation/tab.png',
);

/** Backstage logs this for each plugin that uses events, because a new app has no such backend. */
const NO_EVENTS_BACKEND = /^log .* events backend not found/;

/** Matches a 403 response that gives the reason. */
const isForbidden =
  (reason: string) => (error: { statusCode?: number; cause?: Error }) =>
    error.statusCode === 403 && Boolean(error.cause?.message.includes(reason));

/** The numbered next steps that a command printed. */
const nextStepsIn = (output: string) =>
  output
    .split('Next steps:')[1]
    .split(/^ {2}\d+\. /m)
    .slice(1);

/**
 * Follows Getting started in an app, with the page's own commands and files.
 * After each step, the user must see no warning that the page does not mention.
 */
export class GettingStarted {
  /** The tokens of the users who have signed in. */
  readonly #tokens: string[] = [];

  private constructor(
    private readonly app: App,
    private readonly remote: Remote,
  ) {}

  /** Starts the git server that the page expects. */
  static async create(app: App): Promise<GettingStarted> {
    const credentials = { username: 'promotions', password: randomUUID() };
    const [example] = /(?<=`)image: [^`]+/.exec(readPage(PAGE).text)!;
    const values = `${example}\n`;
    const remote = await Remote.start(
      { credentials },
      { 'dev/values.yaml': values, 'prod/values.yaml': values },
    );
    Object.assign(app.environment, {
      GIT_TOKEN: credentials.password,
      // The user's own login, for `git clone`.
      GIT_CONFIG_COUNT: '1',
      GIT_CONFIG_KEY_0: `http.${remote.url}.extraHeader`,
      GIT_CONFIG_VALUE_0: `Authorization: Basic ${btoa(
        `${credentials.username}:${credentials.password}`,
      )}`,
    });
    return new GettingStarted(app, remote);
  }

  /** Step 1. */
  async install(options: string): Promise<void> {
    const section = '1. Install the plugin';
    const [command] = this.#blocks(section, 'sh');
    const steps = nextStepsIn(await this.app.shell(`${command} ${options}`));
    assert.match(steps.join(''), /userEntityRef[^]*yarn promotions init /);
    this.app.patch(CONFIG, this.#blocks(section, 'diff')[0]);
  }

  /** Step 2. The page must cover each of the next steps that `init` prints. */
  async generatePipeline(): Promise<void> {
    const [commands] = this.#blocks('2. Generate the pipeline', 'sh');
    const [credentials] = this.#blocks('Add the credentials', 'diff');
    const [start] = this.#blocks('3. Start the app', 'sh');
    const expected = [
      'Add group:default/release to the catalog',
      sidesOf(credentials).after.split('\n')[1].trim(),
      start,
    ];
    const steps = nextStepsIn(await this.app.shell(commands));
    assert.deepEqual(
      steps.map(step => expected.find(text => step.includes(text)) ?? step),
      expected,
    );
    const [document] = this.#blocks('2. Generate the pipeline', 'yaml');
    assert.deepEqual(parse(this.app.read(DOCUMENT)), parse(document));
    this.app.patch(DOCUMENT, this.#blocks('Turn off discovery', 'diff')[0]);
    this.app.append(
      'examples/org.yaml',
      this.#blocks('Add the approvers', 'yaml').join('\n'),
    );
    this.app.patch(CONFIG, credentials);
    await this.app.shell(
      `yarn promotions validate --strict ${DOCUMENT} ${CONFIG}`,
    );
  }

  /** Step 3. The backend serves the built frontend, unlike with `yarn start`. */
  async start(): Promise<void> {
    this.app.start();
    await ExamplePipeline.open(this.app.url, TOKEN);
  }

  /** Step 4, as the owner. */
  async requestPromotion(): Promise<void> {
    const owner = await this.#signIn('guest', 'guests');
    await this.#inBrowser(async person => {
      const { page } = person;
      await this.#checkHappyPath(person);
      await page.getByRole('button', { name: 'New version' }).first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByText('Other artifact').click();
      await dialog
        .getByRole('textbox', { name: 'Name' })
        .fill('example-website');
      await dialog.getByRole('textbox', { name: 'Version' }).fill('1.1.0');
      await person.press(person.button('Create'));
      await dialog.waitFor({ state: 'detached' });
      await person.promote('dev');
      await this.#waitForTag('dev', '1.1.0');
      await this.#waitForBaseline(owner, 'dev');
      await person.stage('dev').getByText('Committed').first().waitFor();
      await this.#checkHappyPath(person);
      await person.press(person.button('Request promotion of 1.1.0 to prod'));
      await person.press(person.button('Request approval anyway'));
      await person.stage('prod').getByText('Requested by').waitFor();
      await this.#checkHappyPath(person, / prod needsApproval: /);
      await person.screenshot(SCREENSHOT);
    });
    await this.#expectOwnerCannotApprove(owner);
  }

  /** The rest of step 4, and step 5, as the approver. */
  async approveAndRollBack(): Promise<void> {
    this.app.write(
      CONFIG,
      this.app.read(CONFIG).replace('user:default/guest', 'user:default/rita'),
    );
    const approver = await this.#signIn('rita', 'release');
    await this.#inBrowser(async person => {
      const { page } = person;
      const button = (name: RegExp) => page.getByRole('button', { name });
      await person.press(button(/^Review 1\.1\.0 for prod/));
      await person.press(button(/^Approve 1\.1\.0 for prod/));
      await this.#waitForTag('prod', '1.1.0');
      await this.#waitForBaseline(approver, 'prod');

      await person.openPromotions('example-website');
      await person.stage('prod').getByText('Committed').first().waitFor();
      await this.#checkHappyPath(person);
      await person.press(person.button('Actions for prod'));
      await page.getByRole('menuitem', { name: 'Roll back to 1.0.0' }).click();
      await person.button('Override and roll back').waitFor();
      const dialog = page.getByRole('dialog');
      await dialog.getByRole('textbox').fill('A first test.');
      await person.press(person.button('Override and roll back'));
      // A closing dialog goes back in the history, which would cancel the next navigation.
      await dialog.waitFor({ state: 'detached' });
      await this.#waitForTag('prod', '1.0.0');
      await person.openPromotions('example-website');
      await person.stage('prod').getByText('Rolled back').first().waitFor();
      await this.#checkHappyPath(
        person,
        / prod rolledBack: /,
        / warning: Rolled back in prod/,
        /^alarm rolled-back: /,
      );
    });
  }

  async openFromSidebar(): Promise<void> {
    await this.#inBrowser(async ({ page }) => {
      const name = { name: 'Promotions', exact: true };
      const sidebar = page.getByRole('navigation', { name: 'sidebar nav' });
      await sidebar.getByRole('link', name).press('Enter');
      await page.getByRole('heading', { ...name, level: 1 }).waitFor();
    });
  }

  async stop(): Promise<void> {
    await this.remote.stop();
  }

  async #checkHappyPath({ page }: Person, ...expected: RegExp[]) {
    const { url, logFile } = this.app;
    await watchApp({ url, logFile, tokens: this.#tokens }).check(
      NO_EVENTS_BACKEND,
      ...expected,
    );
    const banners = page.locator(
      '.bui-Alert:is([data-status=warning], [data-status=danger])',
    );
    assert.deepEqual(await banners.allInnerTexts(), []);
  }

  /** The version that a first promotion replaced is recorded shortly after the push. */
  async #waitForBaseline({ api, id }: ExamplePipeline, stage: string) {
    await until(`the baseline of ${stage}`, async () =>
      (await api.getBoard(id)).freight.some(
        it => it.status.baselineOf?.[stage],
      ),
    );
  }

  async #expectOwnerCannotApprove({ api, id }: ExamplePipeline) {
    const { stages } = await api.getBoard(id);
    const { freight, requirements } = stages[1].suggestion!;
    const promotion = { stage: 'prod', freight };
    const gate = requirements.find(it => it.kind === 'approval')!.id;
    await assert.rejects(
      api.approve(id, { ...promotion, gate, decision: 'approve' }),
      isForbidden('not an approver'),
    );
    await assert.rejects(
      api.overrideGates(id, {
        ...promotion,
        gates: [gate],
        reason: 'Urgent',
        expiresAt: new Date(Date.now() + 600_000).toISOString(),
      }),
      isForbidden('promotions.gate.override'),
    );
    assert.match(await this.remote.file('prod/values.yaml'), /1\.0\.0/);
  }

  /** Opens the component's tab in a new session. */
  async #inBrowser(use: (person: Person) => Promise<void>): Promise<void> {
    const browser = await chromium.launch(await Browser.options());
    const { localStorage } = this.app.signIn();
    const origins = [{ origin: this.app.url, localStorage }];
    const page = await browser.newPage({
      storageState: { cookies: [], origins },
    });
    const person = new Person(page, this.app);
    try {
      await person.open(
        '/catalog/default/component/example-website/promotions',
      );
      const stages = page.locator('[data-stage]').first();
      const signIn = page.getByRole('button', { name: 'Enter' });
      await stages.or(signIn).waitFor();
      // Some apps sign in automatically.
      if (await signIn.isVisible()) {
        await signIn.click();
      }
      await use(person);
    } catch (error) {
      await person.screenshot(SCREENSHOT);
      throw error;
    } finally {
      await browser.close();
    }
  }

  async #waitForTag(stage: string, tag: string): Promise<void> {
    await until(`${stage} to have ${tag} in git`, async () =>
      (await this.remote.file(`${stage}/values.yaml`)).includes(`tag: ${tag}`),
    );
  }

  /** The section's code blocks, with the test's repository for the example one. */
  #blocks(heading: string, language: string): string[] {
    return blocksOf(PAGE, heading, language).map(text =>
      text.replaceAll(EXAMPLE_REPOSITORY, this.remote.url),
    );
  }

  /** Waits until the app signs in as this user of the catalog. */
  async #signIn(user: string, group: string): Promise<ExamplePipeline> {
    const token = await until(`${user} to sign in`, async () => {
      const { provider, headers } = this.app.signIn();
      const response = await fetch(
        `${this.app.url}/api/auth/${provider}/refresh`,
        { headers },
      );
      const { backstageIdentity } = await response.json();
      const refs: string[] = backstageIdentity.identity.ownershipEntityRefs;
      return (
        refs.includes(`user:default/${user}`) &&
        refs.includes(`group:default/${group}`) &&
        (backstageIdentity.token as string)
      );
    });
    this.#tokens.push(token);
    return ExamplePipeline.open(this.app.url, token);
  }
}
