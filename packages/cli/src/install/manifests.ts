import { App, UnknownAppError } from './App';
import { BACKEND, CLI, PackedPackage, PackageSet } from './packages';

export const VENDOR = 'vendor/promotions';

const UI = '@backstage/ui';

/** Minor versions of Backstage 1. */
const OLDEST_RELEASE = 46;
const FIRST_RELEASE_WITH_CURRENT_UI = 55;

/** @throws UnknownAppError unless this is the root of a supported app */
export function checkApp(app: App): void {
  if (!app.has('backstage.json')) {
    throw new UnknownAppError(
      `${app.root} has no backstage.json. Run the command in the root folder of the app.`,
    );
  }
  if (!(releaseOf(app) >= OLDEST_RELEASE)) {
    throw new UnknownAppError(
      `Promotions needs Backstage 1.${OLDEST_RELEASE} or later. Upgrade the app first.`,
    );
  }
  if (!app.has('.yarnrc.yml')) {
    throw new UnknownAppError('The app does not use Yarn 4.');
  }
}

/** Copies the files into the app, and makes Yarn use them for their packages. */
export function vendorPackages(app: App, { packages }: PackageSet): void {
  for (const { file, content } of packages) {
    app.write(`${VENDOR}/${file}`, content);
  }
  setEntries(
    app,
    'package.json',
    'resolutions',
    packages.map(({ name, file }) => [name, `file:./${VENDOR}/${file}`]),
  );
}

/** Adds the packages, and updates those of the release that were added before. */
export function addDependencies(
  app: App,
  { packages, frontend }: PackageSet,
  backendPackages: PackedPackage[],
): void {
  const add = (file: string, added: PackedPackage[]) => {
    const { dependencies = {} } = app.parse(file, JSON.parse);
    const wanted = packages
      .filter(each => added.includes(each) || each.name in dependencies)
      .map(({ name, version }) => [name, `^${version}`]);
    setEntries(app, file, 'dependencies', wanted);
  };
  add('packages/backend/package.json', backendPackages);
  add('packages/app/package.json', [frontend]);
  upgradeUi(app, 'packages/app/package.json', frontend);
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
  setEntries(app, 'package.json', 'devDependencies', [
    [CLI, `^${cli.version}`],
  ]);
}

/** The pages need a newer `@backstage/ui` than older releases have. */
function upgradeUi(app: App, file: string, frontend: PackedPackage): void {
  const versionIn = (range = '') => /\d+\.\d+\.\d+/.exec(range)?.[0];
  const minimum = versionIn(frontend.peerDependencies?.[UI]);
  const range = app.parse(file, JSON.parse).dependencies[UI];
  // Backstage's Yarn plugin writes `backstage:^` instead of a version.
  const current = versionIn(range);
  const isOutdated = current
    ? current.localeCompare(minimum ?? '', 'en', { numeric: true }) < 0
    : !range || releaseOf(app) < FIRST_RELEASE_WITH_CURRENT_UI;
  if (minimum && isOutdated) {
    setEntries(app, file, 'dependencies', [[UI, `^${minimum}`]]);
  }
}

function releaseOf(app: App): number {
  const { version } = app.parse('backstage.json', JSON.parse);
  const [major, minor] = String(version).split('.').map(Number);
  return major > 1 ? Infinity : minor;
}

/** Keeps the file's indentation. Dependencies are sorted, as Yarn sorts them. */
function setEntries(
  app: App,
  file: string,
  key: 'dependencies' | 'devDependencies' | 'resolutions',
  entries: string[][],
): void {
  const manifest = app.parse(file, JSON.parse);
  if (entries.every(([name, value]) => manifest[key]?.[name] === value)) {
    return;
  }
  const all = [...Object.entries(manifest[key] ?? {}), ...entries];
  if (key !== 'resolutions') {
    all.sort(([a], [b]) => Number(a > b) - Number(a < b));
  }
  manifest[key] = Object.fromEntries(all);
  const indent = /^[ \t]+/m.exec(app.read(file))?.[0] ?? 2;
  app.write(file, `${JSON.stringify(manifest, undefined, indent)}\n`);
}
