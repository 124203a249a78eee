import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { parse } from 'yaml';
import { Remote } from '@promotions/testkit/git';
import { TestServer } from '@promotions/testkit/net';
import { readPage } from '../docs/lib/pages';
import { Browser, Person } from '../e2e/Browser';
import { until } from '../e2e/Demo';
import { ExamplePipeline } from './ExamplePipeline';
import { blocksOf, sidesOf } from './manual';
import { NewApp, TOKEN } from './NewApp';

const PAGE = 'docs/getting-started.md';
const EXAMPLE_REPOSITORY = 'https://git.example.com/deployments.git';
const EXAMPLE_REGISTRY = 'registry.example.com';

const CONFIG = 'app-config.yaml';
const SCREENSHOT = path.resolve(
  __dirname,
  '../../.test-results/installation/tab.png',
);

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

/** Follows Getting started in an app, with the page's own commands and files. */
export class GettingStarted {
  private constructor(
    private readonly app: NewApp,
    private readonly remote: Remote,
    private readonly registry: TestServer,
  ) {}

  /** Starts the git server that the page expects, and a registry without images. */
  static async create(app: NewApp): Promise<GettingStarted> {
    const credentials = { username: 'promotions', password: randomUUID() };
    const registry = await TestServer.start(() => ({ status: 404 }));
    const [example] = /(?<=`)image: [^`]+/.exec(readPage(PAGE).text)!;
    const values = `${example.replace(EXAMPLE_REGISTRY, registry.host)}\n`;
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
    return new GettingStarted(app, remote, registry);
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
    const written = this.app
      .read('examples/promotions.yaml')
      .replace(new RegExp(`(http://)?${this.registry.host}`), EXAMPLE_REGISTRY);
    assert.deepEqual(parse(written), parse(document));
    this.app.append(
      'examples/org.yaml',
      this.#blocks('Add the approvers', 'yaml').join('\n'),
    );
    this.app.patch('app-config.promotions.yaml', credentials);
    await this.app.shell(
      `yarn promotions validate --strict examples/promotions.yaml ${CONFIG}`,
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
      await page.getByRole('button', { name: 'New version' }).first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('Tag').fill('1.1.0');
      await person.press(person.button('Create'));
      await person.press(person.button('Create anyway'));
      await dialog.waitFor({ state: 'detached' });
      await person.promote('dev');
      await this.#waitForTag('dev', '1.1.0');
      await person.press(person.button('Request promotion of 1.1.0 to prod'));
      await person.press(person.button('Request approval'));
      await person.stage('prod').getByText('Requested by').waitFor();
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
    await this.#signIn('rita', 'release');
    await this.#inBrowser(async person => {
      const { page } = person;
      const button = (name: RegExp) => page.getByRole('button', { name });
      await person.press(button(/^Review 1\.1\.0 for prod/));
      await person.press(button(/^Approve 1\.1\.0 for prod/));
      await this.#waitForTag('prod', '1.1.0');

      await person.openPromotions('example-website');
      await person.stage('prod').getByText('Verified').first().waitFor();
      await person.press(person.button('Actions for prod'));
      await page.getByRole('menuitem', { name: 'Roll back to 1.0.0' }).click();
      await person.button('Override and roll back').waitFor();
      await page.getByRole('dialog').getByRole('textbox').fill('A first test.');
      await person.press(person.button('Override and roll back'));
      await this.#waitForTag('prod', '1.0.0');
    });
  }

  async stop(): Promise<void> {
    await Promise.all([this.remote.stop(), this.registry.stop()]);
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

  /** Opens the component's tab in a new session of the guest provider. */
  async #inBrowser(use: (person: Person) => Promise<void>): Promise<void> {
    const browser = await chromium.launch(await Browser.options());
    const page = await browser.newPage();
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

  /** Waits until the guest provider signs in as this user of the catalog. */
  async #signIn(user: string, group: string): Promise<ExamplePipeline> {
    const token = await until(`${user} to sign in`, async () => {
      const response = await fetch(`${this.app.url}/api/auth/guest/refresh`);
      const { backstageIdentity } = await response.json();
      const refs: string[] = backstageIdentity.identity.ownershipEntityRefs;
      return (
        refs.includes(`user:default/${user}`) &&
        refs.includes(`group:default/${group}`) &&
        (backstageIdentity.token as string)
      );
    });
    return ExamplePipeline.open(this.app.url, token);
  }
}
