import { didYouMean } from '@promotions/backstage-plugin-promotions-common/internal';
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CliError } from '../exitCodes';

export const FRONTEND = '@promotions/backstage-plugin-promotions';
export const BACKEND = `${FRONTEND}-backend`;
export const CLI = '@promotions/cli';

/** Strategies and the modules for forges build on it. */
const GIT_MODULE = `${BACKEND}-module-git`;

/** A file of `npm run release:pack`, and fields of its package.json. */
export interface PackedPackage {
  content: Buffer;
  name: string;
  version: string;
  dependencies?: Record<string, string>;
  peerDependencies?: Record<string, string>;
  peerDependenciesMeta?: Record<string, { optional?: boolean }>;
  backstage?: { role?: string; pluginId?: string; pluginPackage?: string };
}

export interface PackageSet {
  /** The packages that an app can depend on. */
  packages: PackedPackage[];
  frontend: PackedPackage;
  backend: PackedPackage;
  git: PackedPackage;
  /** By short name, such as `git` or `search`. */
  modules: Map<string, PackedPackage>;
}

/** @throws CliError unless the folder has the packed files */
export function readRelease(folder: string): PackageSet {
  const packages = (existsSync(join(folder, '/')) ? readdirSync(folder) : [])
    .filter(file => /^(backstage-plugin-.*|cli(\.\w+)?)\.tgz$/.test(file))
    .sort()
    .map(file => readPackage(folder, file));
  const required = (name: string) => {
    const found = packages.find(each => each.name === name);
    if (!found) {
      throw new CliError(
        'usage',
        `${folder} does not contain ${name}. Specify the folder that \`npm run release:pack\` wrote.`,
      );
    }
    return found;
  };
  const modules = packages
    .filter(({ backstage }) => backstage?.role === 'backend-plugin-module')
    .map(module => [shortName(module), module] as const);
  return {
    packages,
    backend: required(BACKEND),
    frontend: required(FRONTEND),
    git: required(GIT_MODULE),
    modules: new Map(modules),
  };
}

/** @param names - defaults to all modules that extend Promotions itself */
export function selectModules(
  { modules, git }: PackageSet,
  names?: string[],
): PackedPackage[] {
  const available = [...modules.keys()];
  const selected =
    names?.map(name => {
      const module = modules.get(name);
      if (!module) {
        throw new CliError(
          'usage',
          `Unknown module \`${name}\`.${
            didYouMean(name, available) || ` Modules: ${available.join(', ')}.`
          }`,
        );
      }
      return module;
    }) ?? [...modules.values()].filter(module => !hostPlugin(module));
  return [...new Set([git, ...selected])];
}

/** The package of another plugin that the module extends, such as search. */
export function hostPlugin({ backstage }: PackedPackage): string | undefined {
  return backstage?.pluginPackage === BACKEND
    ? undefined
    : backstage?.pluginPackage;
}

function shortName(module: PackedPackage): string {
  return hostPlugin(module)
    ? String(module.backstage?.pluginId)
    : module.name.replace(`${BACKEND}-module-`, '');
}

function readPackage(folder: string, file: string): PackedPackage {
  try {
    // A relative path, because GNU tar takes `C:` for a host.
    const manifest = execFileSync(
      'tar',
      ['-xzOf', file, 'package/package.json'],
      { cwd: folder, encoding: 'utf8', stdio: 'pipe' },
    );
    const content = readFileSync(join(folder, file));
    return { ...JSON.parse(manifest), content };
  } catch (error) {
    const cause = (error as Error).message.trim();
    throw new CliError('usage', `Cannot read the package ${file}. ${cause}`);
  }
}
