import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fromRoot } from './root.mjs';

const PENDING = 'history.pending';
const DONE = 'history.done';

/** Everything that the demo stores. The data directory may contain other files. */
const DATA = [
  'db',
  'git',
  'work',
  'cluster.json',
  'registry.json',
  'pushes.jsonl',
];

export function hasHistory(dataDir) {
  return existsSync(join(dataDir, DONE));
}

/**
 * Simulates the demo's history, unless it has data or PROMOTIONS_DEMO_HISTORY
 * is off. The demo also works without history, so a simulation that fails is
 * only reported. Its data is discarded, like that of an interrupted one.
 *
 * @param spec - the process that simulates the history
 * @param env - its environment
 */
export async function ensureHistory({ args, cwd }, env) {
  const setting = env.PROMOTIONS_DEMO_HISTORY ?? 'on';
  if (setting !== 'on' && setting !== 'off') {
    throw new Error(
      `PROMOTIONS_DEMO_HISTORY must be "on" or "off", not "${setting}".`,
    );
  }
  const path = name => join(env.PROMOTIONS_DATA, name);
  const discard = () => {
    for (const name of [...DATA, DONE, PENDING]) {
      rmSync(path(name), { recursive: true, force: true, maxRetries: 3 });
    }
  };
  if (existsSync(path(PENDING))) {
    discard();
  }
  if (setting === 'off' || DATA.some(name => existsSync(path(name)))) {
    return;
  }
  console.log('Simulating five weeks of history ...');
  mkdirSync(env.PROMOTIONS_DATA, { recursive: true });
  writeFileSync(path(PENDING), '');
  const child = spawn(
    process.execPath,
    ['--require', fromRoot('scripts/lib/endWithParent.cjs'), ...args],
    { cwd, env, stdio: ['pipe', 'inherit', 'inherit'] },
  );
  const [code] = await once(child, 'exit');
  if (code === 0) {
    renameSync(path(PENDING), path(DONE));
    return;
  }
  discard();
  console.warn(
    'The history could not be simulated, so the demo starts without it. To try again when the machine is less busy, run: npm start -- --fresh',
  );
}
