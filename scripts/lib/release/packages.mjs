import { readdirSync, readFileSync } from 'node:fs';
import { fromRoot } from '../root.mjs';

/** The manifests of the published packages, each with its directory and the name of its tarball. */
export function publishedPackages() {
  const plugins = readdirSync(fromRoot('plugins')).map(
    entry => `plugins/${entry}`,
  );
  return [...plugins, 'packages/cli']
    .map(folder => ({
      folder,
      ...JSON.parse(readFileSync(fromRoot(folder, 'package.json'), 'utf8')),
    }))
    .filter(({ private: isPrivate }) => !isPrivate)
    .map(each => ({ ...each, tarball: `${each.name.split('/')[1]}.tgz` }));
}
