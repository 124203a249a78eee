import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { rsort, satisfies } from 'semver';
import { HOST_PACKAGES } from '../architecture/hostPackages';
import { NewApp } from './NewApp';

const root = path.resolve(__dirname, '../..');

/** The installed packages, and the workspace that depends on each. */
const INSTALLED = {
  '@promotions/backstage-plugin-promotions': 'packages/app',
  '@promotions/backstage-plugin-promotions-backend': 'packages/backend',
};

/** Lists the app's copies of a package, the newest first. */
function listVersions(app: NewApp, name: string): string[] {
  const entries = app
    .read('yarn.lock')
    .matchAll(/^ {2}version: (.+)\n {2}resolution: "(.+)"$/gm);
  return rsort(
    [...entries]
      .filter(([, , resolution]) => resolution.startsWith(`${name}@`))
      .map(([, version]) => version),
  );
}

/** Lists the locked versions of the packages that only the app may bring. */
export function listHostVersions(app: NewApp): string[][] {
  return HOST_PACKAGES.map(name => [name, ...listVersions(app, name)]);
}

/**
 * Checks that each peer range accepts the app's newest copy of a Backstage package.
 * Otherwise, the installation gives the plugin an older copy than the app uses.
 */
export function expectAcceptedPeers(app: NewApp): void {
  const rejected = fs
    .globSync('plugins/*/package.json', { cwd: root })
    .map(file => JSON.parse(fs.readFileSync(path.join(root, file), 'utf8')))
    .flatMap(({ peerDependencies = {} }) =>
      Object.entries<string>(peerDependencies),
    )
    .filter(([name]) => name.startsWith('@backstage/'))
    .flatMap(([name, range]) => {
      const [newest] = listVersions(app, name);
      return newest && !satisfies(newest, range) ? [`${name} ${newest}`] : [];
    });
  if (rejected.length > 0) {
    throw new Error(`The peer ranges exclude ${rejected.join(', ')}.`);
  }
}

/**
 * Checks that the app and the plugins resolve each peer dependency to the same
 * copy. A second copy would have its own React contexts and registries.
 */
export function expectSharedCopies(app: NewApp): void {
  const unshared: string[] = [];
  for (const [name, workspace] of Object.entries(INSTALLED)) {
    const folderOf = (dependency: string, from: string) => {
      const resolver = createRequire(path.join(from, 'package.json'));
      const found = (resolver.resolve.paths(dependency) ?? [])
        .map(folder => path.join(folder, dependency))
        .find(folder => fs.existsSync(folder));
      return found && fs.realpathSync(found);
    };
    const home = path.join(app.folder, workspace);
    const plugin = folderOf(name, home);
    if (!plugin) {
      throw new Error(`${name} is not installed in ${workspace}.`);
    }
    const manifest = path.join(plugin, 'package.json');
    const { peerDependencies, peerDependenciesMeta = {} } = JSON.parse(
      fs.readFileSync(manifest, 'utf8'),
    );
    unshared.push(
      ...Object.keys(peerDependencies).filter(
        peer =>
          (!folderOf(peer, plugin) && !peerDependenciesMeta[peer]?.optional) ||
          folderOf(peer, plugin) !== folderOf(peer, home),
      ),
    );
  }
  if (unshared.length > 0) {
    throw new Error(
      `The app and the plugins do not share ${unshared.join(', ')}.`,
    );
  }
}
