import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';

const ROOT = path.resolve(__dirname, '../../..');
const PLUGINS = [
  'common',
  'node',
  'backend',
  'backend-module-git',
  'backend-module-github',
].map(name => `promotions-${name}`);

/**
 * Extracts the source of the packages that a replica loads from an earlier
 * commit, and returns their folder. They use today's third-party packages.
 */
export function extractRelease(commit: string): string {
  const folder = path.join(ROOT, 'node_modules/.cache/promotions', commit);
  const scope = path.join(folder, 'node_modules/@promotions');
  fs.rmSync(folder, { recursive: true, force: true });
  fs.mkdirSync(scope, { recursive: true });
  const paths = PLUGINS.map(name => `plugins/${name}`);
  const archive = execFileSync('git', ['archive', commit, ...paths], {
    cwd: ROOT,
    maxBuffer: Infinity,
  });
  execFileSync('tar', ['-x'], { cwd: folder, input: archive });
  for (const name of PLUGINS) {
    const plugin = path.join(folder, 'plugins', name);
    fs.symlinkSync(plugin, path.join(scope, `backstage-plugin-${name}`));
    const dependencies = path.join(ROOT, 'plugins', name, 'node_modules');
    if (fs.existsSync(dependencies)) {
      fs.symlinkSync(dependencies, path.join(plugin, 'node_modules'));
    }
  }
  return folder;
}
