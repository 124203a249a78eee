import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { NewApp } from './NewApp';

/** The packages that the README adds, and the part of the app that has each. */
const INSTALLED = {
  '@promotions/backstage-plugin-promotions': 'packages/app',
  '@promotions/backstage-plugin-promotions-backend': 'packages/backend',
};

/**
 * What the plugins share with the app has to be the same copy of a package: a
 * second one would have contexts and registries of its own.
 */
export function expectSharedCopies(app: NewApp): void {
  const wrong: string[] = [];
  for (const [name, part] of Object.entries(INSTALLED)) {
    const folderOf = (wanted: string, from: string) => {
      const look = createRequire(path.join(from, 'package.json'));
      const found = (look.resolve.paths(wanted) ?? [])
        .map(folder => path.join(folder, wanted))
        .find(folder => fs.existsSync(folder));
      return found && fs.realpathSync(found);
    };
    const home = path.join(app.folder, part);
    const plugin = folderOf(name, home);
    if (!plugin) {
      throw new Error(`${name} is not installed in ${part}.`);
    }
    const manifest = path.join(plugin, 'package.json');
    const { peerDependencies } = JSON.parse(fs.readFileSync(manifest, 'utf8'));
    wrong.push(
      ...Object.keys(peerDependencies).filter(
        peer =>
          !folderOf(peer, plugin) ||
          folderOf(peer, plugin) !== folderOf(peer, home),
      ),
    );
  }
  if (wrong.length > 0) {
    throw new Error(
      `The app and the plugins do not share ${wrong.join(', ')}.`,
    );
  }
}
