import {
  isFormat,
  readFormat,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { matchesGlob } from '@promotions/backstage-plugin-promotions-common';
import {
  formatOfFile,
  isRecord,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { posix } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { InputFile } from '../generate/readInputs';

export type Key = (string | number)[];
export type Fields = Record<string, unknown>;

/** One YAML document, or a file in another format. `file` is relative to the root of the repository. */
export interface Manifest {
  file: string;
  /** Position in the file, from zero. */
  index: number;
  value: Fields;
}

/** The limit of `yaml-update`. Larger files are vendored definitions. */
const MAX_FILE_LENGTH = 1024 * 1024;

export function valueAt(value: unknown, ...key: Key): unknown {
  return key.reduce((parent, part) => (parent as Fields)?.[part], value);
}

export function textAt(value: unknown, ...key: Key): string | undefined {
  const found = valueAt(value, ...key);
  // The failsafe schema reads null as text.
  const isText = typeof found === 'string' && !/^(|null|~)$/.test(found);
  return isText ? found : undefined;
}

export const nameIn = (object: unknown) => textAt(object, 'metadata', 'name');

export function listAt(value: unknown, ...key: Key): unknown[] {
  const found = valueAt(value, ...key);
  return Array.isArray(found) ? found : [];
}

/** Joins paths, without a leading or trailing slash. The root is `.`. */
export function joinPath(...parts: string[]): string {
  return posix.join('.', ...parts).replace(/\/$/, '');
}

export function isInside(path: string, folder: string): boolean {
  return folder === '.' || path === folder || path.startsWith(`${folder}/`);
}

/** As in Argo CD, a wildcard does not match `/`. */
export const matchesPath = (glob: string, path: string) =>
  glob.split('/').length === path.split('/').length && matchesGlob(glob, path);

/** The YAML documents of a repository. All scalars are strings. */
export class Manifests {
  readonly all: Manifest[];
  readonly #byFile = new Map<string, Manifest[]>();

  constructor(
    readonly inputs: InputFile[],
    maxLength = MAX_FILE_LENGTH,
  ) {
    for (const { file, text } of inputs) {
      this.#byFile.set(file, text.length > maxLength ? [] : parse(file, text));
    }
    this.all = [...this.#byFile.values()].flat();
  }

  get files(): string[] {
    return [...this.#byFile.keys()];
  }

  inFile(file: string): Manifest[] {
    return this.#byFile.get(file) ?? [];
  }

  ofKind(kind: string, group: string): Manifest[] {
    return this.all.filter(
      ({ value }) =>
        value.kind === kind && textAt(value, 'apiVersion')?.includes(group),
    );
  }

  kustomization(folder: string): Manifest | undefined {
    return ['kustomization.yaml', 'kustomization.yml']
      .flatMap(name => this.inFile(joinPath(folder, name)))
      .find(({ value }) => !value.spec);
  }
}

/** Returns nothing for a file that is not YAML, such as a Helm template. */
function parse(file: string, text: string): Manifest[] {
  const isTemplate = /(^|\/)templates\//.test(file) && text.includes('{{');
  if (isTemplate) {
    return [];
  }
  // The failsafe schema keeps the tag `1.10` from becoming the number 1.1.
  const options = { schema: 'failsafe', merge: true, logLevel: 'silent' };
  const format = formatOfFile(file);
  try {
    if (isFormat(format)) {
      const read = readFormat({ format, text, withAsWritten: false });
      const { document } = read.lossless ?? read.variables;
      return [{ file, index: 0, value: document as Fields }];
    }
    return parseAllDocuments(text, options as { schema: string }).flatMap(
      (document, index) => {
        const value = document.errors.length === 0 && document.toJS();
        // Anchors can form a cycle, for which this throws.
        JSON.stringify(value);
        return isRecord(value) ? [{ file, index, value }] : [];
      },
    );
  } catch {
    return [];
  }
}
