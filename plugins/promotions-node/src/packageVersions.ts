import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The entry file of the backend plugin or of a module. Group 1 is the package's folder. */
const ENTRY_FILE =
  /^(.*promotions-backend(?:-module-[\w-]+)?)[\\/](?:dist|src)[\\/]index\.[\w.]+$/;

/**
 * Throws unless the backend plugin and this project's modules have the same
 * version, which the `/internal` entry points require. Other modules
 * use only the public API, and fit any version.
 */
export function assertSameVersion(): void {
  const packages = Object.keys(require.cache)
    .filter(file => file.includes('promotions-backend'))
    .flatMap(file => ENTRY_FILE.exec(file)?.[1] ?? [])
    .map(readManifest)
    .filter(({ name }) => name?.startsWith('@promotions/'))
    .sort((a, b) => a.name.localeCompare(b.name));
  const [first] = packages;
  const others = packages.filter(({ version }) => version !== first.version);
  if (others.length > 0) {
    const list = others.map(({ name, version }) => `${name} ${version}`);
    throw new Error(
      `${first.name} ${first.version} does not work with ${list.join(
        ', ',
      )}. Install the same version of all @promotions packages.`,
    );
  }
}

function readManifest(folder: string): { name: string; version: string } {
  return JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8'));
}
