import {
  isolatedEnvironment,
  KustomizationCopy,
  KustomizationError,
} from '@promotions/backstage-plugin-promotions-backend-module-helm/internal';
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdtemp, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { stringify } from 'yaml';
import { Io } from '../../io';
import { findControllers } from '../controllers';
import { joinPath, listAt, Manifest, Manifests, textAt } from '../Manifests';
import { Checkout } from '../model';
import { HelmInputs, RenderTarget } from './targets';

const TIMEOUT_MS = 60_000;

/** The documents that were rendered, and why others are missing. */
export interface Rendering {
  documents: Manifest[];
  problem?: string;
  /** The values files and dependencies that the charts were rendered without. */
  omitted: string[];
}

/** Renders a copy of the checkout without network access or plugins. */
export class Renderer {
  constructor(
    private readonly checkout: Checkout,
    private readonly folders: { workDir: string; scratch: string },
    private readonly releaseName: string,
    private readonly io: Io,
  ) {}

  /** @param objects - names of HelmReleases and Applications whose charts to render too */
  async render(target: RenderTarget, objects: string[]): Promise<Rendering> {
    const { path, release, isOverlay } = target;
    const documents: Manifest[] = [];
    const omitted: string[] = [];
    const add = (text: string) => {
      const manifests = new Manifests([{ file: '', text }], Infinity);
      documents.push(...manifests.all);
      return findControllers(manifests, this.checkout.url);
    };
    try {
      if (release) {
        add(await this.#helm(release, omitted));
        return { documents, omitted };
      }
      const controllers = add(
        isOverlay
          ? await this.#kustomize(path)
          : await readFile(join(this.folders.workDir, path), 'utf8'),
      );
      for (const controller of controllers) {
        if (
          controller.kind !== 'Kustomization' &&
          objects.includes(controller.name)
        ) {
          add(await this.#helm(controller, omitted));
        }
      }
      return { documents, omitted };
    } catch (error) {
      // Omit the advice in the error's message, which applies only to the
      // `kustomize-build` step.
      const problem =
        error instanceof KustomizationError
          ? error.problem
          : (error as Error).message;
      return { documents, omitted, problem };
    }
  }

  async #kustomize(path: string): Promise<string> {
    const folder = await this.#newFolder();
    const { workDir } = this.folders;
    const copy = new KustomizationCopy(
      { folder, workDir, names: new Map(), signal: this.io.signal },
      {
        checkOut: async ({ url }) => {
          throw new Error(`${path} has the remote base ${url}`);
        },
      },
    );
    const root = await copy.add(path);
    return this.#run('kustomize', ['build', root], folder);
  }

  async #helm(release: HelmInputs, omitted: string[]) {
    const { folders, valueFiles, values = [], parameters = [] } = release;
    const { workDir } = this.folders;
    const source = folders.find(it => this.#chartAt(it));
    if (!source) {
      throw new Error(
        'rendering needs a chart that was not found in this repository',
      );
    }
    const folder = await this.#newFolder();
    const dropped = await this.#copyChart(source, join(folder, 'chart'));
    const exists = (file: string) => this.checkout.files.includes(file);
    omitted.push(...dropped, ...valueFiles.filter(file => !exists(file)));
    const files = valueFiles.filter(exists).map(file => join(workDir, file));
    for (const [index, value] of values.entries()) {
      files.push(join(folder, `values-${index}.yaml`));
      // Scalars were read as strings. Unquoted, they get their types back.
      const text = textAt(value) ?? stringify(value, { schema: 'failsafe' });
      await writeFile(files.at(-1)!, text);
    }
    const args = [
      'template',
      this.releaseName,
      join(folder, 'chart'),
      // A schema can refer to URLs.
      '--skip-schema-validation',
      ...files.map(file => `--values=${file}`),
      ...parameters.map(parameter => `--set=${parameter}`),
    ];
    return this.#run('helm', args, folder);
  }

  #chartAt(folder: string): Manifest | undefined {
    return this.checkout.manifests.inFile(joinPath(folder, 'Chart.yaml'))[0];
  }

  /** Adds the local dependencies, and returns those that need a download. */
  async #copyChart(source: string, copy: string, parents: string[] = []) {
    // Otherwise writing Chart.yaml could follow a link out of the copy.
    const options = { recursive: true, dereference: true };
    await cp(join(this.folders.workDir, source), copy, options);
    const charts = join(copy, 'charts');
    const vendored = existsSync(charts) ? await readdir(charts) : [];
    // The trial can have changed its `appVersion`.
    const text = await readFile(join(copy, 'Chart.yaml'), 'utf8');
    const [{ value }] = new Manifests([{ file: '', text }]).all;
    const dependencies = [];
    const dropped: string[] = [];
    for (const dependency of listAt(value, 'dependencies')) {
      const [, path] = textAt(dependency, 'repository')?.split('file://') ?? [];
      const local = path && joinPath(source, path);
      if (vendored.some(it => it.startsWith(`${textAt(dependency, 'name')}`))) {
        dependencies.push(dependency);
      } else if (local && this.#chartAt(local) && !parents.includes(local)) {
        const target = join(charts, `local-${dependencies.length}`);
        const chain = [...parents, source];
        dropped.push(...(await this.#copyChart(local, target, chain)));
        dependencies.push(dependency);
      } else {
        dropped.push(`the dependency ${textAt(dependency, 'name')}`);
      }
    }
    await writeFile(
      join(copy, 'Chart.yaml'),
      stringify({ ...value, dependencies }, { schema: 'failsafe' }),
    );
    return dropped;
  }

  #newFolder(): Promise<string> {
    return mkdtemp(join(this.folders.scratch, 'render-'));
  }

  async #run(program: string, args: string[], cwd: string): Promise<string> {
    const { env, signal } = this.io;
    try {
      const { stdout } = await promisify(execFile)(program, args, {
        cwd,
        env: { ...isolatedEnvironment(cwd), PATH: env.PATH ?? '' },
        signal,
        timeout: TIMEOUT_MS,
        maxBuffer: Infinity,
      });
      return stdout;
    } catch (error) {
      const { code, stderr = '' } = error as { code?: string; stderr?: string };
      if (stderr.includes('unknown flag: --skip-schema-validation')) {
        throw new Error('helm 3.16 or later is required');
      }
      // Helm continues an error until an empty line.
      const cause = /^Error: (.*(\n.+)*)/m
        .exec(stderr)?.[1]
        .replaceAll(cwd, '')
        .replace(/\s+/g, ' ');
      throw new Error(
        code === 'ENOENT'
          ? `${program} is not installed`
          : `${program} failed: ${cause?.slice(0, 300) ?? 'no result'}`,
      );
    }
  }
}
