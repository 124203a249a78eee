/*
 * Runs the demo services next to Backstage: git server, registry, simulated
 * cluster and periodic releases. Stops on SIGTERM and SIGINT.
 */
import { Releases } from './releases/Releases';
import { startServices } from './services';
import { addresses, readSettings } from './shared/settings';

async function main(): Promise<void> {
  const settings = readSettings(process.env);
  const { git, cluster } = addresses(settings);
  const services = await startServices(settings);
  const releases = new Releases({
    gitUrl: git,
    every: settings.releaseEvery,
    onRelease: ({ component, version }) =>
      log(`${component} ${version} was pushed`),
    onError: error => log(`release failed: ${error.message}`),
  });
  releases.start();
  log(`git repositories at ${git}, simulated cluster at ${cluster}`);

  const stop = async () => {
    releases.stop();
    await services.stop();
    process.exit(0);
  };
  process.once('SIGTERM', stop);
  process.once('SIGINT', stop);
}

function log(text: string): void {
  process.stdout.write(`${text}\n`);
}

main().catch(error => {
  process.stderr.write(`${error.message}\n`);
  process.exit(1);
});
