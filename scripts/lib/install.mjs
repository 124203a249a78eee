import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fromRoot, root } from './root.mjs';
import { runDownloading } from './runDownloading.mjs';
import { hashOf, isDone, markDone, markUndone } from './stamps.mjs';

const STAMP = 'install';

/** Installs the locked dependencies, unless they are up to date. */
export async function ensureInstalled() {
  const hash = dependencyHash();
  if (existsSync(fromRoot('node_modules/.yarn-state.yml'))) {
    if (isDone(STAMP, hash)) {
      return;
    }
  }
  console.log('Installing dependencies ...');
  markUndone(STAMP);
  const installed = await runDownloading('yarn', ['install', '--immutable'], {
    cwd: root,
    shell: process.platform === 'win32',
    print: console.log,
  });
  if (!installed) {
    console.error('Failed to install the dependencies.');
    process.exit(1);
  }
  markDone(STAMP, hash);
}

/** Hash of the files that determine the installed dependencies. */
export function dependencyHash() {
  const { workspaces } = JSON.parse(
    readFileSync(fromRoot('package.json'), 'utf8'),
  );
  const manifests = ['.', ...workspaces.flatMap(foldersOf)]
    .sort()
    .map(folder => `${folder}/package.json`);
  return hashOf(
    ['.yarnrc.yml', 'yarn.lock', ...manifests].map(path => fromRoot(path)),
  );
}

function foldersOf(workspace) {
  if (!workspace.endsWith('/*')) {
    return [workspace];
  }
  const parent = workspace.slice(0, -2);
  return readdirSync(fromRoot(parent)).map(name => `${parent}/${name}`);
}
