import { appendFile, cp, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fromRoot } from '../../root.mjs';
import { headCommit } from '../commit.mjs';
import { publishedPackages } from '../packages.mjs';
import { yarn } from '../yarn.mjs';

const ENTRY = 'dist/remoteEntry.js';

/**
 * Builds the frontend as a module federation remote, which is the form of a
 * dynamic frontend plugin.
 *
 * @param {string} folders.bundle - the folder to create
 */
export async function bundleFrontend({ bundle }) {
  const { name, version, license, backstage, folder } =
    publishedPackages().find(it => it.backstage.role === 'frontend-plugin');
  await yarn(['workspace', name, 'build', '--module-federation']);
  const dist = fromRoot(folder, 'dist');
  await cp(dist, join(bundle, 'dist'), {
    recursive: true,
    filter: path => !path.endsWith('.map'),
  });
  // The remote has replaced the package's own build, and must not be packed as that.
  await rm(dist, { recursive: true });
  const script = new URL('disableRepeatedStyles.js', import.meta.url);
  await appendFile(join(bundle, ENTRY), `\n;${await readFile(script, 'utf8')}`);
  await cp(fromRoot('LICENSE'), join(bundle, 'LICENSE'));
  const manifest = {
    name,
    version,
    gitHead: headCommit(),
    license,
    main: ENTRY,
    backstage,
  };
  await writeFile(
    join(bundle, 'package.json'),
    `${JSON.stringify(manifest, null, 2)}\n`,
  );
}
