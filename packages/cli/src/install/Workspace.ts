import { minimatch } from 'minimatch';
import { posix } from 'node:path';
import { App } from './App';
import { only, Source } from './Source';

interface Manifest {
  name?: string;
  backstage?: { role?: string };
  dependencies?: Record<string, string>;
}

const DEFAULT_FOLDERS = {
  frontend: 'packages/app',
  backend: 'packages/backend',
};

const SOURCE_FILE = /(?<!\.(test|stories|d))\.[jt]sx?$/;

/** One package of the app's repository. */
export class Workspace {
  /** The path of its package.json. */
  readonly file: string;
  readonly manifest: Manifest;
  /** The files in `src`, without tests, as they were before the installation. */
  #sources?: Source[];

  private constructor(
    private readonly app: App,
    readonly folder: string,
    private readonly siblings: Workspace[],
  ) {
    this.file = `${folder}/package.json`;
    this.manifest = app.parse(this.file, JSON.parse);
  }

  /** Returns the package in the usual folder, or else the only one with the role. */
  static find(app: App, role: 'frontend' | 'backend'): Workspace | undefined {
    if (!app.has('package.json')) {
      return undefined;
    }
    const { workspaces = [] } = app.parse('package.json', JSON.parse);
    const patterns: string[] = workspaces.packages ?? workspaces;
    const all: Workspace[] = [];
    for (const file of app.files()) {
      if (
        patterns.some(it => minimatch(file, posix.join(it, 'package.json')))
      ) {
        all.push(new Workspace(app, posix.dirname(file), all));
      }
    }
    return (
      all.find(({ folder }) => folder === DEFAULT_FOLDERS[role]) ??
      only(all.filter(({ manifest }) => manifest.backstage?.role === role))
    );
  }

  listOthersWithRole(role: string): Workspace[] {
    return this.siblings.filter(
      it => it !== this && it.manifest.backstage?.role === role,
    );
  }

  get sources(): Source[] {
    this.#sources ??= this.app
      .files()
      .filter(
        it => it.startsWith(`${this.folder}/src/`) && SOURCE_FILE.test(it),
      )
      .map(file => new Source(file, this.app.read(file)));
    return this.#sources;
  }

  /** Returns the files that `src/index` imports at any depth, or all if there is no such file. */
  listUsedSources(): Source[] {
    const resolve = (path: string) =>
      this.sources.filter(({ file }) =>
        [path, `${path}/index`].includes(file.replace(/\.\w+$/, '')),
      );
    const used = new Set(resolve(`${this.folder}/src`));
    for (const source of used) {
      source
        .listImports()
        .filter(({ value }) => value.startsWith('.'))
        .map(({ value }) =>
          posix.join(source.file, '..', value.replace(/\.[jt]sx?$|\/$/, '')),
        )
        .flatMap(resolve)
        .forEach(imported => used.add(imported));
    }
    return used.size > 0 ? [...used] : this.sources;
  }

  /** Returns this package, and then the repository's packages that it depends on. */
  withDependencies(): Workspace[] {
    const found = new Set<Workspace>([this]);
    for (const workspace of found) {
      this.siblings
        .filter(({ manifest }) => workspace.dependsOn(manifest.name ?? ''))
        // The backend depends on the frontend only to serve its files.
        .filter(({ manifest }) => manifest.backstage?.role !== 'frontend')
        .forEach(dependency => found.add(dependency));
    }
    return [...found];
  }

  dependsOn(name: string): boolean {
    return name in (this.manifest.dependencies ?? {});
  }

  /** Returns the files that import the module, here and in local dependencies. */
  findImporters(module: string): Source[] {
    return this.withDependencies()
      .flatMap(({ sources }) => sources)
      .filter(source => source.findImports(module).length > 0);
  }

  imports(module: string): boolean {
    return this.findImporters(module).length > 0;
  }
}
