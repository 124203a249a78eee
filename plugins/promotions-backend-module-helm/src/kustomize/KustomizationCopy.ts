import { isRecord } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  FOLDER_LIMITS,
  isTerminal,
  kindOf,
  readTextFile,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { copyFile, mkdir, stat, writeFile } from 'node:fs/promises';
import { dirname, join, posix, relative, sep } from 'node:path';
import { asYaml } from '../programs/asYaml';
import { KustomizationError } from './KustomizationError';
import { parseYaml } from '../programs/parseYaml';
import { Sandbox } from '../programs/Program';
import { HelmCharts } from './HelmCharts';
import { ADDED, assertLocal, resolveReference } from './paths';
import {
  BUILTIN_PLUGINS,
  Fields,
  fold,
  KUSTOMIZATION_FIELDS,
  mapReferences,
  PLAIN_FIELDS,
  ReferenceKind,
} from './references';
import { parseRemoteBase, RemoteBase } from './remoteBase';

const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const MAX_REMOTES = 20;

interface CopyTools {
  /** Absent unless `helmCharts` are allowed. */
  charts?: HelmCharts;
  checkOut(base: RemoteBase, directory: string): Promise<void>;
}

/**
 * Copies a kustomization and the files that it refers to into a sandbox.
 *
 * Kustomize has no option that turns off downloads, so every reference is
 * replaced by a checked relative path. Kustomizations and plugin configurations
 * are written as JSON, so that Kustomize reads exactly what was checked.
 */
export class KustomizationCopy {
  readonly #root: string;
  readonly #visited = new Set<string>();

  /** @param shared - by the copies of the working directory and remote bases */
  constructor(
    private readonly sandbox: Omit<Sandbox, 'logger' | 'withoutSecrets'>,
    private readonly tools: CopyTools,
    private readonly shared = {
      files: 0,
      bytes: 0,
      remotes: new Map<string, KustomizationCopy>(),
    },
    label = '',
  ) {
    this.#root = join(sandbox.folder, 'work');
    sandbox.names.set(`${this.#root}/`, label).set(this.#root, label || '.');
  }

  /**
   * @param path - a directory, relative to the working directory
   * @returns the absolute path of its copy
   * @throws TerminalError if a reference is missing or not allowed
   */
  async add(path: string): Promise<string> {
    const file = await this.#findKustomization(path);
    const copy = join(this.#root, posix.dirname(file));
    // Kustomize reports cycles itself.
    if (!this.#visited.has(file)) {
      this.#visited.add(file);
      const { text } = await readTextFile(this.sandbox.workDir, file);
      const [{ value } = { value: {} }] = parseYaml(text, file);
      await this.#write(file, asYaml(await this.#rewrite(value, file, copy)));
    }
    return copy;
  }

  async #findKustomization(path: string): Promise<string> {
    const folder = await followLinks(this.sandbox.workDir, path);
    const found: string[] = [];
    for (const name of FILE_NAMES) {
      if ((await kindOf(join(folder, name))) !== 'nothing') {
        found.push(name);
      }
    }
    if (found.length !== 1) {
      throw found.length === 0
        ? new KustomizationError(
            `No kustomization.yaml found in '${path}'`,
            'Correct the path, or add the file.',
          )
        : new KustomizationError(
            `'${path}' contains ${found.join(
              ' and ',
            )}, but Kustomize allows only one`,
            'Remove the others.',
          );
    }
    // Kustomize resolves references from the target of a linked directory.
    const real = relative(this.sandbox.workDir, folder).split(sep).join('/');
    return posix.join(resolveReference(found[0], `./${real}`), found[0]);
  }

  async #rewrite(value: unknown, file: string, copy: string) {
    if (!isRecord(value)) {
      throw new TerminalError(
        `${file} is not a kustomization: expected a map.`,
      );
    }
    const { helmCharts, helmGlobals, ...fields } = value;
    for (const key of Object.keys(fields)) {
      if (
        !Object.hasOwn(KUSTOMIZATION_FIELDS, fold(key)) &&
        !PLAIN_FIELDS.includes(fold(key))
      ) {
        throw new KustomizationError(
          `${file} has the unsupported field \`${key}\``,
          /^helm/i.test(key) ? 'Use `helmCharts`.' : 'Correct or remove it.',
        );
      }
    }
    const rewritten = await this.#map(fields, KUSTOMIZATION_FIELDS, file);
    if (!helmCharts || (Array.isArray(helmCharts) && helmCharts.length === 0)) {
      return rewritten;
    }
    if (!this.tools.charts) {
      throw new KustomizationError(
        `${file} has \`helmCharts\``,
        'Set `enableHelm: true` to render them.',
      );
    }
    const helmFields = await this.tools.charts.add(
      { helmCharts, helmGlobals },
      { file, copy, workDir: this.sandbox.workDir },
      reference => this.#addFile(reference, file, { rename: true }),
    );
    return Object.assign(helmFields, rewritten);
  }

  #map(value: unknown, fields: Fields, file: string): Promise<unknown> {
    return mapReferences(value, fields, (reference, kind) =>
      this.#replace(reference, kind, file),
    );
  }

  async #replace(
    reference: string,
    kind: ReferenceKind,
    file: string,
  ): Promise<string> {
    const base = kind === 'resource' && parseRemoteBase(reference);
    if (base) {
      return this.#pathTo(file, await this.#addRemote(base, file));
    }
    assertLocal(file, reference);
    const isInline = /\n|^\s*\{/.test(reference);
    if (kind === 'plugin') {
      return this.#addPlugins(reference, isInline, file);
    }
    if (kind === 'patch' && isInline) {
      // Kustomize treats text that is not a valid patch as a path. With a YAML
      // comment in front, that path is always relative.
      return `#\n${reference}`;
    }
    if (kind === 'source') {
      const start = reference.indexOf('=') + 1;
      const path = await this.#addFile(reference.slice(start), file);
      return reference.slice(0, start) + path;
    }
    const path = resolveReference(file, reference);
    if (kind === 'resource' && (await this.#kindOf(path)) === 'folder') {
      return this.#pathTo(file, await this.add(path));
    }
    return this.#addFile(reference, file);
  }

  /** A remote base has its own copy, so it cannot refer to other files. */
  async #addRemote(base: RemoteBase, file: string): Promise<string> {
    const { remotes } = this.shared;
    const name = `${base.url}?ref=${base.ref}`;
    try {
      let remote = remotes.get(name);
      if (!remote) {
        if (remotes.size >= MAX_REMOTES) {
          throw new KustomizationError(
            `The kustomization exceeds the limit of ${MAX_REMOTES} remote revisions`,
            'Use fewer.',
          );
        }
        const folder = join(this.sandbox.folder, `remote-${remotes.size}`);
        const sandbox = {
          ...this.sandbox,
          folder,
          workDir: join(folder, 'clone'),
        };
        await this.tools.checkOut(base, sandbox.workDir);
        remote = new KustomizationCopy(
          sandbox,
          this.tools,
          this.shared,
          `${base.url}//`,
        );
        remotes.set(name, remote);
      }
      return await remote.add(base.path);
    } catch (error) {
      throw isTerminal(error)
        ? new TerminalError(
            `Failed to load the base ${name} of ${file}. ${
              (error as Error).message
            }`,
          )
        : error;
    }
  }

  /** @param copy - the absolute path of a copied directory */
  #pathTo(file: string, copy: string): string {
    return relativeTo(join(this.#root, file), copy);
  }

  /**
   * Kustomize reads only files below the kustomization's directory, so others
   * are moved there.
   *
   * @param options - `rename` gives the file a name that is safe to pass to Helm
   */
  async #addFile(reference: string, file: string, { rename = false } = {}) {
    const path = resolveReference(file, reference);
    if ((await this.#kindOf(path)) !== 'file') {
      throw new KustomizationError(
        `${file} refers to '${reference}', which is missing or not a file`,
        'Correct the path.',
      );
    }
    const name = posix.basename(path);
    const isMoved =
      rename ||
      relativeTo(file, path).startsWith('../') ||
      // Under its own name, the file could overwrite a checked kustomization or
      // be loaded next to one.
      /^kustomization(\.ya?ml)?$/.test(fold(name));
    const target = isMoved
      ? this.#addedPath(file, rename ? 'values.yaml' : name, path)
      : path;
    const source = join(this.sandbox.workDir, path);
    await copyFile(
      source,
      await this.#reserve(target, (await stat(source)).size),
    );
    return relativeTo(file, target);
  }

  /**
   * A directory is not accepted, because its kustomization could patch a URL
   * into a configuration after the check.
   */
  async #addPlugins(reference: string, isInline: boolean, file: string) {
    const path = isInline ? file : resolveReference(file, reference);
    if ((await this.#kindOf(path)) === 'folder') {
      throw new KustomizationError(
        `${file} loads generators or transformers from the directory '${reference}', which is not supported`,
        'List their files instead.',
      );
    }
    const text = isInline
      ? reference
      : (await readTextFile(this.sandbox.workDir, path)).text;
    const documents: string[] = [];
    for (const { value } of parseYaml(text, path, { yesIsText: true })) {
      const plugin = isRecord(value) ? value : {};
      const fields = BUILTIN_PLUGINS.get(plugin.kind);
      if (plugin.apiVersion !== 'builtin' || !fields) {
        throw new KustomizationError(
          `${path} uses the plugin ${String(
            plugin.kind,
          )}, which is not allowed`,
          "Use Kustomize's built-in generators and transformers, and `helmCharts` for charts.",
        );
      }
      documents.push(asYaml(await this.#map(plugin, fields, file)));
    }
    const target = this.#addedPath(file, 'plugins.yaml', path);
    await this.#write(target, documents.join('\n---\n'));
    return relativeTo(file, target);
  }

  #addedPath(file: string, name: string, original: string): string {
    const path = posix.join(
      posix.dirname(file),
      ADDED,
      `${this.shared.files}`,
      name,
    );
    this.sandbox.names
      .set(join(this.#root, path), original)
      .set(relativeTo(file, path), original);
    return path;
  }

  async #kindOf(path: string) {
    return kindOf(await followLinks(this.sandbox.workDir, path));
  }

  async #write(path: string, text: string): Promise<void> {
    await writeFile(await this.#reserve(path, text.length), text);
  }

  /** Counts a file towards the limits, and returns its absolute path. */
  async #reserve(path: string, size: number): Promise<string> {
    this.sandbox.signal.throwIfAborted();
    const { files, bytes } = FOLDER_LIMITS;
    this.shared.bytes += size;
    if (++this.shared.files > files || this.shared.bytes > bytes) {
      throw new KustomizationError(
        `The kustomization exceeds the limit of ${files} files or ${bytes} bytes`,
        'Split it into several.',
      );
    }
    const target = join(this.#root, path);
    await mkdir(dirname(target), { recursive: true });
    return target;
  }
}

/** Starts with a dot, so that Kustomize cannot take it for a URL. */
function relativeTo(file: string, path: string): string {
  const result = posix.relative(`/${posix.dirname(file)}`, `/${path}`);
  return /^\.\.(\/|$)/.test(result) ? result : `./${result}`;
}
