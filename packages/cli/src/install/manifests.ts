import { posix } from 'node:path';
import { intersects, validRange } from 'semver';
import { App, UnsupportedAppError } from './App';
import {
  findLockedRange,
  isInstalledByPromotions,
  isLocked,
  usesYarn1,
} from './lockfile';
import { BACKEND, CLI, PackedPackage, PackageSet } from './packages';
import { Workspace } from './Workspace';

/** A minor version of Backstage 1. */
const OLDEST_RELEASE = 46;

/** @throws UnsupportedAppError unless this is the root of a supported app */
export function checkApp(app: App): void {
  if (!app.has('backstage.json')) {
    const below = app.files().filter(it => it.endsWith('/backstage.json'));
    const hint = below.length === 1 ? `, ${posix.dirname(below[0])}` : '';
    throw new UnsupportedAppError(
      `${app.root} has no backstage.json. Run the command in the root folder of the app${hint}.`,
    );
  }
  const { version } = app.parse('backstage.json', JSON.parse);
  const [major, minor] = String(version).split('.').map(Number);
  if (!(major > 1 || minor >= OLDEST_RELEASE)) {
    throw new UnsupportedAppError(
      `Promotions needs Backstage 1.${OLDEST_RELEASE} or later, and the app has ${version}. Upgrade the app first.`,
    );
  }
  if (!app.has('.yarnrc.yml') && !app.has('yarn.lock')) {
    throw new UnsupportedAppError(
      'The app does not use Yarn. See "Install by hand" in docs/operations/install-options.md.',
    );
  }
}

/** Adds the packages, and updates those of the release that were added before. */
export function addDependencies(
  app: App,
  workspace: Workspace,
  { packages }: PackageSet,
  added: PackedPackage[],
): void {
  const wanted = packages.filter(
    each => added.includes(each) || workspace.dependsOn(each.name),
  );
  setEntries(app, workspace.file, 'dependencies', [
    ...wanted.map(({ name, version }) => [name, `^${version}`]),
    ...(isLocked(app) ? listMissingPeers(app, workspace, wanted) : []),
  ]);
}

/**
 * Lists the peer dependencies to add, because Yarn does not install them. A peer that
 * the workspace does not list resolves to whichever copy Yarn hoists, which can be an
 * old one that another plugin needs.
 *
 * Each gets a range that is already in the lockfile. Any other range would install the
 * newest Backstage, and `yarn dedupe` would then upgrade only a part of the app.
 */
function listMissingPeers(
  app: App,
  workspace: Workspace,
  packages: PackedPackage[],
): string[][] {
  const missing = new Map<string, string>();
  for (const { peerDependencies = {}, peerDependenciesMeta } of packages) {
    for (const [name, wanted] of Object.entries(peerDependencies)) {
      if (
        name.startsWith('@backstage/') &&
        !workspace.dependsOn(name) &&
        !missing.has(name)
      ) {
        const range = findLockedRange(app, name, wanted);
        if (range) {
          missing.set(name, range);
        } else if (!peerDependenciesMeta?.[name]?.optional) {
          missing.set(name, wanted);
          app.manualSteps.push(
            `The app has no ${name}, so Yarn installs the newest. In ${workspace.file}, set it to the version of your Backstage release.`,
          );
        } else if (isInstalledByPromotions(app, name)) {
          app.manualSteps.push(
            `Promotions no longer installs ${name}. If its plugin runs in another backend, add the package to ${workspace.file}, at the version of your Backstage release. Otherwise Promotions stops sending to that plugin.`,
          );
        }
      }
    }
  }
  return [...missing];
}

/** Makes `yarn promotions` available in the app. */
export function addCommandLine(app: App, { packages }: PackageSet): void {
  const cli = packages.find(({ name }) => name === CLI);
  const { resolutions = {} } = app.parse('package.json', JSON.parse);
  // Without a resolution of its own, Yarn would search the public registry.
  if (!cli || (resolutions[BACKEND] && !resolutions[CLI])) {
    app.manualSteps.push(
      `To get \`yarn promotions\`, add ${CLI} to devDependencies, from the same source as the other packages.`,
    );
    return;
  }
  // Yarn 1 does not apply resolutions to the root's own dependencies.
  const range = (usesYarn1(app) && resolutions[CLI]) || `^${cli.version}`;
  setEntries(app, 'package.json', 'devDependencies', [[CLI, range]]);
}

/**
 * Exempts our packages from those of the app's resolutions that would give them
 * an incompatible dependency, such as an older `@backstage/ui`. The app's own
 * packages keep their versions. Yarn applies the first resolution that matches.
 */
export function keepOwnDependencies(app: App, { packages }: PackageSet): void {
  const { resolutions = {} } = app.parse('package.json', JSON.parse);
  const anywhere = usesYarn1(app) ? '**/' : '';
  const exemptions = packages.flatMap(({ name, dependencies = {} }) =>
    Object.entries(dependencies)
      .filter(([dependency]) => !packages.some(it => it.name === dependency))
      .filter(([dependency, range]) => {
        const forced =
          resolutions[dependency] ?? resolutions[`**/${dependency}`];
        return forced && !(validRange(forced) && intersects(forced, range));
      })
      .map(([dependency, range]) => [
        `${anywhere}${name}/${dependency}`,
        range,
      ]),
  );
  setEntries(app, 'package.json', 'resolutions', exemptions, { isFirst: true });
}

/** Keeps the file's indentation. Dependencies are sorted, as Yarn sorts them. */
export function setEntries(
  app: App,
  file: string,
  key: 'dependencies' | 'devDependencies' | 'resolutions',
  entries: string[][],
  { isFirst = false } = {},
): void {
  const manifest = app.parse(file, JSON.parse);
  if (entries.every(([name, value]) => manifest[key]?.[name] === value)) {
    return;
  }
  const existing = Object.entries(manifest[key] ?? {});
  const all = [...(isFirst ? entries : []), ...existing, ...entries];
  if (key !== 'resolutions') {
    all.sort(([a], [b]) => Number(a > b) - Number(a < b));
  }
  manifest[key] = Object.fromEntries(all);
  const indent = /^[ \t]+/m.exec(app.read(file))?.[0] ?? 2;
  app.write(file, `${JSON.stringify(manifest, undefined, indent)}\n`);
}
