/*
 * Installs the packages in a new Backstage app, as the manual says: its commands
 * are typed as they stand there. Then a version goes to production, by the API
 * and by the page.
 *
 *   yarn test:installation [--packed] [--registry | --git] [<app> … | all]
 *
 * `--packed` takes what lies in `release` already. `--registry` publishes the files
 * to a private registry. `--git` takes what is committed, from a git server; that
 * takes ten minutes more. The apps are those of `apps.ts`; without one it is
 * `current`.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { chromium } from 'playwright-core';
import { parse, parseAllDocuments } from 'yaml';
import { Browser, Person } from '../e2e/Browser';
import { FirstVersion } from './FirstVersion';
import { expectSharedCopies } from './copies';
import { GitSource } from './GitSource';
import { AppKind, APPS } from './apps';
import { addToOldFrontend } from './oldFrontend';
import { blocksOf } from './manual';
import { NewApp } from './NewApp';
import { fileSource, PackageSource } from './PackageSource';
import { RegistrySource } from './RegistrySource';

const root = path.resolve(__dirname, '../..');
const INSTALL = 'Install it in your Backstage';
const OLDER = 'Releases of Backstage before 1.55';

function packAll() {
  execFileSync(
    'yarn',
    ['release:pack', '--repository', 'https://git.example.com/promotions'],
    { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] },
  );
}

/** Puts the calls of the example before the one that starts the backend. */
function addToBackend(app: NewApp) {
  const file = 'packages/backend/src/index.ts';
  const [example] = blocksOf('README.md', INSTALL, 'ts');
  const calls = example.match(/^backend\.add\([^]*?\);$/gm) ?? [];
  app.write(
    file,
    app
      .read(file)
      .replace('backend.start();', `${calls.join('\n')}\nbackend.start();`),
  );
}

/** Annotates the component of the examples, and puts the pipeline beside it. */
function addPipeline(app: NewApp) {
  const [component, pipeline] = blocksOf(
    'docs/getting-started.md',
    '1. Add a pipeline',
    'yaml',
  );
  const { name, annotations } = parse(component).metadata;
  const file = 'examples/entities.yaml';
  const entities = parseAllDocuments(app.read(file));
  const entity = entities.find(it => it.getIn(['metadata', 'name']) === name);
  if (!entity) {
    throw new Error(`A new app has no component ${name} any more.`);
  }
  for (const [key, value] of Object.entries(annotations)) {
    entity.setIn(['metadata', 'annotations', key], value);
  }
  app.write(file, entities.join(''));
  app.write('examples/promotions.yaml', pipeline);
}

async function shipByPage(url: string, version: FirstVersion) {
  const pipeline = await version.pipeline();
  const freight = await version.create(pipeline, '2.0.0');
  const browser = await chromium.launch(await Browser.options());
  try {
    const page = await browser.newPage();
    const tab = '/catalog/default/component/example-website/promotions';
    await page.goto(`${url}${tab}`);
    const stages = page.locator('[data-stage]').first();
    const signIn = page.getByRole('button', { name: 'Enter' });
    await stages.or(signIn).waitFor();
    // Some apps sign in by themselves.
    if (await signIn.isVisible()) {
      await signIn.click();
      await stages.waitFor();
    }
    const person = new Person(page, { url });
    for (const stage of ['dev', 'prod']) {
      await person.promote(stage);
      await version.arrived(pipeline, freight, stage);
    }
    await person.screenshot(
      path.join(root, '.test-results/installation/tab.png'),
    );
  } finally {
    await browser.close();
  }
}

async function chosenSource(): Promise<PackageSource> {
  if (process.argv.includes('--git')) {
    return GitSource.serve(root);
  }
  if (!process.argv.includes('--packed')) {
    packAll();
  }
  return process.argv.includes('--registry')
    ? RegistrySource.serve(root)
    : fileSource;
}

async function tryIn(kind: AppKind, source: PackageSource) {
  const app = await NewApp.create(kind);
  try {
    await source.offerTo(app);
    for (const commands of [
      ...(kind.isOlder
        ? blocksOf('docs/operations/install.md', OLDER, 'sh')
        : []),
      ...blocksOf('README.md', INSTALL, 'sh'),
    ]) {
      await app.shell(commands);
    }
    expectSharedCopies(app);
    addToBackend(app);
    if (kind.oldFrontend) {
      addToOldFrontend(app);
    }
    addPipeline(app);
    // The oldest app asks for types of jest that today's packages do not bring.
    if (!kind.isOlder) {
      await app.shell('yarn tsc');
    }
    await app.shell('yarn workspace app build');
    app.start();
    const version = new FirstVersion(app.url);
    const pipeline = await version.pipeline();
    const freight = await version.create(pipeline, '1.0.0');
    await version.ship(pipeline, freight, 'dev');
    await version.ship(pipeline, freight, 'prod');
    console.log('✓ a version goes to production by the API');
    await shipByPage(app.url, version);
    console.log('✓ a version goes to production by the page');
  } catch (error) {
    console.error(app.log());
    throw error;
  } finally {
    await app.remove();
  }
}

async function main() {
  const asked = process.argv.slice(2).filter(arg => !arg.startsWith('--'));
  const kinds: Record<string, AppKind> = APPS;
  const names = asked.includes('all') ? Object.keys(kinds) : asked;
  const unknown = names.filter(name => !kinds[name]);
  if (unknown.length > 0) {
    throw new Error(
      `There is no app ${unknown.join()}, only ${Object.keys(kinds).join()}.`,
    );
  }
  const source = await chosenSource();
  const passed: boolean[] = [];
  for (const name of names.length > 0 ? names : ['current']) {
    console.log(`In the app ${name}:`);
    passed.push(
      await tryIn(kinds[name], source).then(
        () => true,
        error => {
          console.log(`✗ the app ${name}`);
          console.log(error);
          return false;
        },
      ),
    );
  }
  await source.stop?.();
  const failed = passed.filter(it => !it).length;
  console.log(`${passed.length - failed} passed, ${failed} failed`);
  process.exit(failed > 0 ? 1 : 0);
}

process.on('SIGINT', () => process.exit(130));
main().catch(error => {
  console.error(error);
  process.exit(1);
});
