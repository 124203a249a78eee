/*
 * Installs the packages in a new Backstage app and follows Getting started,
 * using the commands and files of the manual.
 *
 *   npm test -- installation -- [--packed] [--registry | --git] [<app> … | all]
 *
 * `--packed` reuses the files in `release`. `--registry` publishes them to a
 * private registry. `--git` installs the committed state from a git server, which
 * builds each package separately. The apps are defined in `apps.ts`; the default
 * is `current`.
 */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { globSync } from 'node:fs';
import path from 'node:path';
import { importScript } from '../e2e/Demo';
import { AppKind, APPS } from './apps';
import { promoteInContainer } from './container/promoteInContainer';
import {
  expectAcceptedPeers,
  expectSharedCopies,
  listHostVersions,
} from './copies';
import { GettingStarted } from './GettingStarted';
import { GitSource } from './GitSource';
import { blocksOf } from './manual';
import { NewApp } from './NewApp';
import { addToOldFrontend } from './oldFrontend';
import { fileSource, PackageSource } from './PackageSource';
import { RegistrySource } from './RegistrySource';

const root = path.resolve(__dirname, '../..');
const INSTALL = 'docs/operations/install.md';

/** Packs once for all stages that test the same code. */
async function packAll() {
  const stamps = await importScript('scripts/lib/stamps.mjs');
  // The packages contain their READMEs, and others may have replaced the files.
  const hash = (): string =>
    stamps.hashSources() +
    stamps.hashOf(
      globSync(['release', '{plugins,packages}/*/README.md'], {
        cwd: root,
      }).map(it => path.join(root, it)),
    );
  if (stamps.isDone('packed', hash())) {
    return;
  }
  execFileSync(
    'yarn',
    ['release:pack', '--repository', 'https://git.example.com/promotions'],
    { cwd: root, stdio: ['ignore', 'inherit', 'inherit'] },
  );
  stamps.markDone('packed', hash());
}

async function selectSource(): Promise<PackageSource> {
  if (!process.argv.includes('--packed')) {
    await packAll();
  }
  if (process.argv.includes('--git')) {
    return GitSource.serve(root);
  }
  return process.argv.includes('--registry')
    ? RegistrySource.serve(root)
    : fileSource;
}

/** Builds the backend, and installs its bundle as the app's Dockerfile does. */
async function testImage(app: NewApp) {
  await app.shell(`
    yarn build:backend
    mkdir ../image
    cp -r .yarn .yarnrc.yml backstage.json package.json yarn.lock app-config*.yaml ../image
    if [ -d vendor ]; then cp -r vendor ../image; fi
    dist=$PWD/packages/backend/dist
    cd ../image
    tar xzf "$dist/skeleton.tar.gz"
    yarn workspaces focus --all --production
    tar xzf "$dist/bundle.tar.gz"`);
  await promoteInContainer(
    path.join(app.folder, '../image'),
    [
      'packages/backend',
      '--config',
      path.join(app.folder, '../image/app-config.yaml'),
    ],
    app.environment,
  );
}

async function testApp(kind: AppKind, source: PackageSource) {
  const app = await NewApp.create(kind);
  const guide = await GettingStarted.create(app);
  try {
    await source.configure?.(app);
    const hostVersions = listHostVersions(app);
    await guide.install(source.installOptions);
    assert.deepEqual(listHostVersions(app), hostVersions);
    // Moves the app's own packages to any newer copy that the plugin has brought.
    if (kind.isOlder) {
      await app.shell('yarn dedupe');
    }
    expectSharedCopies(app);
    expectAcceptedPeers(app);
    if (kind.oldFrontend) {
      addToOldFrontend(app);
    }
    console.log('✓ step 1: the command installs the plugin');
    await guide.generatePipeline();
    console.log(
      '✓ step 2: init lists what is missing, and its files are valid',
    );
    await app.shell('yarn workspace app build');
    await guide.start();
    console.log('✓ step 3: the app starts');
    await guide.requestPromotion();
    await guide.approveAndRollBack();
    console.log('✓ steps 4 and 5: production needs approval, and rolls back');
    if (kind.isOlder) {
      await guide.openFromSidebar();
      console.log('✓ the sidebar has an entry, and the page a title');
    }
    for (const diff of blocksOf(INSTALL, 'Docker image', 'diff')) {
      app.patch('packages/backend/Dockerfile', diff);
    }
    console.log('✓ the Dockerfile changes apply');
    await app.stop();
    const [withRoles] = blocksOf(INSTALL, 'Install it', 'sh');
    await app.shell(`${withRoles} ${source.installOptions}`);
    console.log('✓ the command can run again');
    // The oldest app needs Jest types that current packages no longer include.
    if (!kind.isOlder) {
      await app.shell('yarn tsc');
    }
    // The frontend system makes no difference to the backend's bundle.
    if (!kind.isOlder && !kind.oldFrontend) {
      await testImage(app);
      console.log('✓ the bundle promotes in a locked-down container');
    }
  } catch (error) {
    console.error(app.log());
    throw error;
  } finally {
    await app.remove();
    await guide.stop();
  }
}

async function main() {
  const requested = process.argv.slice(2).filter(arg => !arg.startsWith('--'));
  const kinds: Record<string, AppKind> = APPS;
  const names = requested.includes('all') ? Object.keys(kinds) : requested;
  const unknown = names.filter(name => !kinds[name]);
  if (unknown.length > 0) {
    throw new Error(
      `Unknown app ${unknown.join()}. Apps: ${Object.keys(kinds).join()}.`,
    );
  }
  const source = await selectSource();
  const passed: boolean[] = [];
  for (const name of names.length > 0 ? names : ['current']) {
    console.log(`App ${name}:`);
    passed.push(
      await testApp(kinds[name], source).then(
        () => true,
        error => {
          console.log(`✗ app ${name}`);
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
