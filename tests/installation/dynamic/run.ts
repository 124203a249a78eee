/*
 * Adds the dynamic plugin bundles to a built Backstage that has no package of
 * Promotions, with the manual's configuration, and promotes a version in a browser.
 * The backend loader is Backstage's own. The frontend loader is a stand-in.
 *
 *   npm test -- dynamic -- [--packed] [newest]
 *
 * `--packed` reuses the bundles in `release`. `newest` builds the image from
 * the newest Backstage packages in the registry.
 */
import { execFileSync } from 'node:child_process';
import path from 'node:path';
import { APPS } from '../apps';
import { blocksOf } from '../manual';
import { NewApp } from '../NewApp';
import { buildImage } from './buildImage';
import { PAGE, PrebuiltImage, TITLE } from './PrebuiltImage';
import {
  expectSharedPackages,
  extendOtherPlugins,
  promoteInProduction,
  promoteWithRecommendedPolicy,
} from './scenarios';

async function main() {
  if (!process.argv.includes('--packed')) {
    execFileSync('bash', ['-ec', blocksOf(PAGE, TITLE, 'sh')[0]], {
      cwd: path.resolve(__dirname, '../../..'),
      stdio: ['ignore', 'inherit', 'inherit'],
    });
  }
  const app = await NewApp.create(
    process.argv.includes('newest') ? APPS.newest : APPS.current,
  );
  let image: PrebuiltImage | undefined;
  try {
    image = await PrebuiltImage.open(await buildImage(app));
    await image.addBundles();
    expectSharedPackages(image);
    console.log('✓ the backend bundle has no second copy of a shared package');
    await promoteWithRecommendedPolicy(image);
    console.log('✓ an owner promotes to git, under the recommended policy');
    await extendOtherPlugins(image);
    console.log('✓ the modules load in an image that has its own policy');
    await promoteInProduction(image);
    console.log('✓ the backend bundle promotes on PostgreSQL, locked down');
  } catch (error) {
    console.error(image?.log() ?? '');
    throw error;
  } finally {
    await image?.stop();
    await app.remove();
  }
}

process.on('SIGINT', () => process.exit(130));
main().then(
  () => {
    console.log('1 passed, 0 failed');
    process.exit(0);
  },
  error => {
    console.log('✗ Dynamic plugins');
    console.log(error);
    console.log('0 passed, 1 failed');
    process.exit(1);
  },
);
