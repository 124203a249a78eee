// npm start: installs, builds and starts the demo.
//
//   --fresh           deletes the demo's data first
//   PROMOTIONS_PORT   port of the app and the API. Defaults to 7007.
//   PROMOTIONS_HOST   listen address. Defaults to 127.0.0.1.
//   PROMOTIONS_DATA   data directory. Defaults to .demo.
//
// demo/README.md lists the other variables.
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { ensureInstalled } from './lib/install.mjs';
import { ensurePortsAreFree } from './lib/ports.mjs';
import { prepareDemo } from './lib/prepareDemo.mjs';
import { environment, history, processes, url } from './lib/processes.mjs';
import { dataDir, fromRoot } from './lib/root.mjs';
import { rememberTools, withTools } from './lib/tools.mjs';

await ensurePortsAreFree(processes);
await withTools();
await ensureInstalled();
rememberTools();

if (process.argv.includes('--fresh')) {
  if (dataDir !== fromRoot('.demo')) {
    console.error(
      '--fresh cannot be used with PROMOTIONS_DATA. Empty that directory manually.',
    );
    process.exit(2);
  }
  rmSync(dataDir, { recursive: true, force: true });
}

await prepareDemo(history, { ...process.env, ...environment }).catch(error => {
  console.error(error.message);
  process.exit(1);
});

// This imports a dependency, so it must follow the installation.
const { runProcesses } = await import('./lib/runProcesses.mjs');
void runProcesses(processes, environment).then(process.exit);
for (const { ready } of processes) {
  while (!(await ready())) {
    await sleep(150);
  }
}
console.log(`\nPromotions for Backstage is at ${url} (Ctrl-C ends it)\n`);
