/* Follows Getting started without installing an app: npm test -- tutorial */
import { importScript } from '../../e2e/Demo';
import { GettingStarted } from '../GettingStarted';
import { WorkspaceApp } from './WorkspaceApp';

async function main() {
  const { ensureAppBundle } = await importScript('scripts/lib/appBundle.mjs');
  ensureAppBundle();
  const app = await WorkspaceApp.create();
  const guide = await GettingStarted.create(app);
  try {
    await guide.install('--skip-install');
    await guide.generatePipeline();
    await guide.start();
    await guide.requestPromotion();
    await guide.approveAndRollBack();
  } catch (error) {
    console.error(app.log());
    throw error;
  } finally {
    await app.remove();
    await guide.stop();
  }
}

main().then(
  () => {
    console.log('1 passed, 0 failed');
    process.exit(0);
  },
  error => {
    console.log('✗ Getting started');
    console.log(error);
    console.log('0 passed, 1 failed');
    process.exit(1);
  },
);
