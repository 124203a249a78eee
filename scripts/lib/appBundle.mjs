import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { fromRoot } from './root.mjs';
import { hashOf, isDone, markDone, markUndone } from './stamps.mjs';

/** The inputs of the bundle of an app in packages/. */
const sourcesOf = app => [
  'app-config.yaml',
  'yarn.lock',
  ...[
    `packages/${app}`,
    'packages/demo-sign-in',
    'plugins/promotions',
    'plugins/promotions-common',
  ].flatMap(dir =>
    ['package.json', 'config.d.ts', 'public', 'src'].map(
      name => `${dir}/${name}`,
    ),
  ),
];

/** Builds the frontend that the backend serves, unless it is up to date. */
export function ensureAppBundle(app = 'app') {
  const stamp = `${app}-bundle`;
  const hash = hashOf(
    sourcesOf(app).map(path => fromRoot(path)),
    { ignore: path => /\.test\.tsx?$/.test(path) },
  );
  if (existsSync(fromRoot(`packages/${app}/dist/index.html`))) {
    if (isDone(stamp, hash)) {
      return;
    }
  }
  console.log(`Building the ${app} ...`);
  markUndone(stamp);
  const build = spawnSync(
    process.execPath,
    [
      fromRoot('node_modules/@backstage/cli/bin/backstage-cli'),
      'package',
      'build',
    ],
    {
      cwd: fromRoot(`packages/${app}`),
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  );
  if (build.status !== 0) {
    console.error(build.stdout + build.stderr);
    console.error(`Failed to build the ${app}.`);
    process.exit(1);
  }
  markDone(stamp, hash);
}
