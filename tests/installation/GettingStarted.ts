import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { parse } from 'yaml';
import { Remote } from '@promotions/testkit/git';
import { Browser, Person } from '../e2e/Browser';
import { until } from '../e2e/Demo';
import { ExamplePipeline } from './ExamplePipeline';
import { blocksOf } from './manual';
import { NewApp, TOKEN } from './NewApp';

const PAGE = 'docs/getting-started.md';
const EXAMPLE_REPOSITORY = 'https://git.example.com/deployments.git';
const EXAMPLE_BACKEND = 'http://localhost:7007';
const REPORT_STEP = '4. Report deployments';

const CONFIG = 'app-config.yaml';
const PIPELINE = 'examples/promotions.yaml';
const SCREENSHOT = path.resolve(
  __dirname,
  '../../.test-results/installation/tab.png',
);

/** Matches the response to a caller who lacks the permission. */
const lacks =
  (permission: string) => (error: { statusCode?: number; cause?: Error }) =>
    error.statusCode === 403 &&
    Boolean(error.cause?.message.includes(permission));

/** Follows Getting started in an app, with the page's own commands and files. */
export class GettingStarted {
  #remote?: Remote;

  constructor(private readonly app: NewApp) {}

  /** Step 1. */
  addPipeline(): void {
    const [component, pipeline] = this.#blocks('1. Add a pipeline', 'yaml');
    const file = 'examples/entities.yaml';
    const entities = this.app.read(file).split(/^---\n/m);
    const index = entities.findIndex(
      text => parse(text)?.metadata.name === parse(component).metadata.name,
    );
    assert.ok(index >= 0, 'A new app does not have the example component.');
    entities[index] = `${component}\n`;
    this.app.write(file, entities.join('---\n'));
    this.app.write(PIPELINE, pipeline);
  }

  /** Step 2. */
  async promoteInBrowser(): Promise<void> {
    const pipeline = await this.#restart();
    const browser = await chromium.launch(await Browser.options());
    try {
      const page = await browser.newPage();
      const person = new Person(page, this.app);
      await page.goto(
        `${this.app.url}/catalog/default/component/example-website/promotions`,
      );
      const stages = page.locator('[data-stage]').first();
      const signIn = page.getByRole('button', { name: 'Enter' });
      await stages.or(signIn).waitFor();
      // Some apps sign in automatically.
      if (await signIn.isVisible()) {
        await signIn.click();
      }
      await page.getByRole('button', { name: 'New version' }).first().click();
      const dialog = page.getByRole('dialog');
      await dialog.getByLabel('Repository').fill('ghcr.io/example/website');
      await dialog.getByLabel('Tag').fill('1.0.0');
      await person.press(person.button('Create'));
      await dialog.waitFor({ state: 'detached' });
      const { items } = await pipeline.api.listFreight(pipeline.id, {});
      for (const stage of ['dev', 'prod']) {
        await person.promote(stage);
        await pipeline.waitUntilVerified(items[0].id, stage);
      }
      await person.screenshot(SCREENSHOT);
    } finally {
      await browser.close();
    }
  }

  /** Step 3. */
  async commitToGit(): Promise<void> {
    await this.app.stop();
    const credentials = { username: 'promotions', password: randomUUID() };
    this.#remote = await Remote.start(
      { credentials },
      { 'dev/values.yaml': 'tag: none\n', 'prod/values.yaml': 'tag: none\n' },
    );
    const step = '3. Commit each promotion to git';
    const [document, grant] = this.#blocks(step, 'yaml');
    await this.app.shell(this.#blocks(step, 'sh')[0]);
    this.app.addToBackend(this.#blocks(step, 'diff')[0]);
    this.app.write(PIPELINE, document);
    // Unlike the reader's git server, this one has a loopback address.
    this.app.append(
      CONFIG,
      grant.replace(/^( *)credentials:/m, '$1allowLoopback: true\n$&'),
    );
    this.app.environment.DEPLOYMENTS_TOKEN = credentials.password;

    const pipeline = await this.#restart();
    await pipeline.promote(await pipeline.createVersion('1.1.0'), 'dev');
    assert.equal((await this.#remote.subjects())[0], 'Deploy 1.1.0 to dev');
  }

  /** Step 4. */
  async reportDeployments(): Promise<void> {
    await this.app.stop();
    this.app.patch(PIPELINE, this.#blocks(REPORT_STEP, 'diff')[0]);
    this.#extendConfig(this.#blocks(REPORT_STEP, 'yaml')[0]);
    this.app.environment.CLUSTER_SECRET = randomUUID();

    await this.#deployToDev(await this.#restart(), '1.2.0');
  }

  /** Step 5. */
  async protectProduction(): Promise<void> {
    await this.app.stop();
    const [rules, ...entities] = this.#blocks('Require an approval', 'yaml');
    this.#extendConfig(rules);
    this.app.append('examples/org.yaml', entities.join('\n'));
    const section = 'Add a permission policy';
    this.app.write(
      'packages/backend/src/permissionPolicy.ts',
      this.#blocks(section, 'ts')[0],
    );
    this.app.patch(
      'packages/backend/src/index.ts',
      this.#blocks(section, 'diff')[0],
    );
    this.app.patch(CONFIG, this.#blocks('Try it', 'diff')[0]);
    await this.#restart();

    const owner = await this.#signIn('guest', 'guests');
    const freight = await this.#deployToDev(owner, '1.3.0');
    const promotion = { stage: 'prod', freight };
    await assert.rejects(owner.api.createPromotion(owner.id, promotion), {
      name: 'PromotionRefusedError',
    });
    const { decision } = await owner.api.createPromotion(owner.id, {
      ...promotion,
      request: true,
    });
    const gate = decision.requirements.find(it => it.kind === 'approval')!.id;
    const approval = { ...promotion, gate, decision: 'approve' as const };
    await assert.rejects(
      owner.api.approve(owner.id, approval),
      lacks('promotions.gate.approve'),
    );
    await assert.rejects(
      owner.api.overrideGates(owner.id, {
        ...promotion,
        gates: [gate],
        reason: 'Urgent',
        expiresAt: new Date(Date.now() + 600_000).toISOString(),
      }),
      lacks('promotions.gate.override'),
    );
    assert.match(await this.#remote!.file('prod/values.yaml'), /none/);

    this.app.write(
      CONFIG,
      this.app.read(CONFIG).replace('user:default/guest', 'user:default/rita'),
    );
    const approver = await this.#signIn('rita', 'release');
    await approver.api.approve(approver.id, approval);
    await approver.waitUntilVerified(freight, 'prod');
    assert.match(await this.#remote!.file('prod/values.yaml'), /1\.3\.0/);
  }

  async stop(): Promise<void> {
    await this.#remote?.stop();
  }

  /** The section's code blocks, with the test's addresses for the example ones. */
  #blocks(heading: string, language: string): string[] {
    return blocksOf(PAGE, heading, language).map(text =>
      text
        .replaceAll(EXAMPLE_REPOSITORY, this.#remote?.url ?? EXAMPLE_REPOSITORY)
        .replaceAll(EXAMPLE_BACKEND, this.app.url),
    );
  }

  /** Adds the block's keys under `promotions`, the last key of the file. */
  #extendConfig(block: string): void {
    this.app.append(CONFIG, block.replace(/^promotions:\n/, ''));
  }

  async #restart(): Promise<ExamplePipeline> {
    await this.app.stop();
    this.app.start();
    return ExamplePipeline.open(this.app.url, TOKEN);
  }

  /** @returns the ID of the freight */
  async #deployToDev(pipeline: ExamplePipeline, version: string) {
    const freight = await pipeline.createVersion(version);
    await pipeline.promote(freight, 'dev');
    assert.equal(await pipeline.isVerified(freight, 'dev'), false);
    const [report] = this.#blocks(REPORT_STEP, 'sh');
    await this.app.shell(report.replace(/^version=.*/, `version=${version}`));
    await pipeline.waitUntilVerified(freight, 'dev');
    return freight;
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
