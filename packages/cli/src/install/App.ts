import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, posix } from 'node:path';

/** Nothing can be installed in the app, so no file is changed. */
export class UnsupportedAppError extends Error {}

const SKIPPED_FOLDERS = /^(node_modules|dist|dist-types|\.git|\.yarn|\.venv)$/;

export interface AppFileEdit {
  file: string;
  /** Undefined for a new file. */
  before?: Buffer;
  /** Undefined for a removed file. */
  after?: Buffer;
}

/**
 * The files of a Backstage app. Changes stay in memory until `save`, so that a
 * dry run and a refusal change nothing. Paths are relative to the app's root.
 */
export class App {
  /** Steps that the user must do by hand. */
  readonly manualSteps: string[] = [];
  readonly #written = new Map<string, Buffer | undefined>();
  #files?: string[];

  constructor(readonly root: string) {}

  has(file: string): boolean {
    return this.#current(file) !== undefined;
  }

  /** Returns the text, with line feeds as line endings. */
  read(file: string): string {
    const content = this.#current(file);
    if (!content) {
      throw new UnsupportedAppError(`${file} does not exist.`);
    }
    return content.toString().replaceAll('\r\n', '\n');
  }

  /** Returns the parsed file. `parse` throws if the text is invalid. */
  parse<T>(file: string, parse: (text: string) => T): T {
    const text = this.read(file);
    try {
      return parse(text);
    } catch (error) {
      const [cause] = (error as Error).message.split('\n');
      throw new UnsupportedAppError(`${file} is invalid: ${cause}`);
    }
  }

  /** Lists the stored files, without dependencies and build output. */
  files(): string[] {
    const list = (folder: string): string[] =>
      readdirSync(join(this.root, folder), { withFileTypes: true })
        .filter(({ name }) => !SKIPPED_FOLDERS.test(name))
        .flatMap(entry => {
          const path = posix.join(folder, entry.name);
          if (entry.isDirectory()) {
            return list(path);
          }
          return entry.isFile() ? path : [];
        });
    this.#files ??= list('').sort();
    return this.#files;
  }

  /** Text keeps the line endings that the file has. */
  write(file: string, content: string | Buffer): void {
    const lineEnding = this.#stored(file)?.includes('\r\n') ? '\r\n' : '\n';
    this.#written.set(
      file,
      typeof content === 'string'
        ? Buffer.from(content.replaceAll('\n', lineEnding))
        : content,
    );
  }

  /** Adds lines to the end of a file, which may be new, after an empty line. */
  append(file: string, lines: string): void {
    const text = this.has(file) ? `${this.read(file).trimEnd()}\n\n` : '';
    this.write(file, `${text}${lines}\n`);
  }

  remove(file: string): void {
    this.#written.set(file, undefined);
  }

  changes(): AppFileEdit[] {
    return [...this.#written]
      .map(([file, after]) => ({ file, before: this.#stored(file), after }))
      .filter(({ before, after }) => !after || !before?.equals(after));
  }

  save(): void {
    for (const { file, after } of this.changes()) {
      const path = join(this.root, file);
      if (after) {
        mkdirSync(dirname(path), { recursive: true });
        writeFileSync(path, after);
      } else {
        rmSync(path);
      }
    }
  }

  #current(file: string): Buffer | undefined {
    return this.#written.has(file)
      ? this.#written.get(file)
      : this.#stored(file);
  }

  #stored(file: string): Buffer | undefined {
    const path = join(this.root, file);
    return existsSync(path) ? readFileSync(path) : undefined;
  }
}
