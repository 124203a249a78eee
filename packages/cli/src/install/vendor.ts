import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { App } from './App';
import { usesYarn1 } from './lockfile';
import { setEntries } from './manifests';
import { BACKEND, PackageSet, PackedPackage } from './packages';
import { Workspace } from './Workspace';

/**
 * The folder for the packed files. Backstage's Dockerfiles copy `.yarn`, and its
 * .gitignore keeps `patches`, so most apps need no edit of either.
 */
const IN_YARN_FOLDER = '.yarn/patches/promotions';

/** The folder in apps on Yarn 1, and in apps that already have the files there. */
export const VENDOR = 'vendor/promotions';

/** A common limit of git hosts and of pre-commit hooks. */
const LARGE_FILE_KB = 500;

const HASHED_NAME = /\.[0-9a-f]{8}\.tgz$/;

export function findVendorFolder(app: App): string {
  const isInUse =
    app.has('package.json') && app.read('package.json').includes(`/${VENDOR}/`);
  return isInUse || usesYarn1(app) ? VENDOR : IN_YARN_FOLDER;
}

/** Whether the app already takes the packages from a registry or from git. */
export function hasOtherSource(app: App, backend: Workspace): boolean {
  const { resolutions = {} } = app.parse('package.json', JSON.parse);
  return (
    backend.dependsOn(BACKEND) && !resolutions[BACKEND]?.startsWith('file:')
  );
}

/** Copies the files into the app, and makes Yarn use them for their packages. */
export function vendorPackages(app: App, { packages }: PackageSet): string {
  const folder = findVendorFolder(app);
  const pathOf = (packed: PackedPackage) =>
    `${folder}/${fileNameOf(app, packed)}`;
  app
    .files()
    .filter(file => file.startsWith(`${folder}/`) && HASHED_NAME.test(file))
    .forEach(file => app.remove(file));
  packages.forEach(packed => app.write(pathOf(packed), packed.content));
  app.write(
    `${folder}/.gitignore`,
    '# Yarn installs Promotions from these files, so they must be committed.\n!*.tgz\n',
  );
  setEntries(
    app,
    'package.json',
    'resolutions',
    packages.map(packed => [packed.name, `file:./${pathOf(packed)}`]),
  );
  if (isIgnoredByGit(app, `${folder}/.gitignore`)) {
    app.manualSteps.push(
      `Git ignores the packed files, and other checkouts cannot be installed without them. Add them, also after each upgrade:\n  git add --force ${folder}`,
    );
  }
  const large = app
    .changes()
    .filter(({ file }) => file.startsWith(`${folder}/`))
    .map(({ file, after }) => ({ file, kB: (after?.length ?? 0) / 1000 }))
    .filter(({ kB }) => kB > LARGE_FILE_KB)
    .map(({ file, kB }) => `  ${file} (${Math.ceil(kB)} kB)`);
  if (large.length > 0) {
    app.manualSteps.push(
      [
        `These files are larger than ${LARGE_FILE_KB} kB. If your git host or a commit hook refuses them, exempt them, or see "From your own registry" in docs/operations/install-options.md:`,
        ...large,
      ].join('\n'),
    );
  }
  return folder;
}

/** Yarn 1 caches a file by its path, so it installs an upgrade only under a new name. */
function fileNameOf(app: App, { name, content }: PackedPackage): string {
  const hash = createHash('sha256').update(content).digest('hex').slice(0, 8);
  return `${name.split('/')[1]}${usesYarn1(app) ? `.${hash}` : ''}.tgz`;
}

function isIgnoredByGit({ root }: App, file: string): boolean {
  const args = ['check-ignore', '--quiet', '--no-index', file];
  return spawnSync('git', args, { cwd: root }).status === 0;
}
