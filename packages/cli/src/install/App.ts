import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';

/** The app is not laid out as expected, so editing it would be a guess. */
export class UnknownAppError extends Error {}

export interface AppFileEdit {
  file: string;
  /** Undefined for a new file. */
  before?: Buffer;
  after: Buffer;
}

/**
 * The files of a Backstage app. Changes stay in memory until `save`, so that a
 * dry run and a refusal change nothing. Paths are relative to the app's root.
 */
export class App {
  /** Steps that the user must do by hand. */
  readonly manualSteps: string[] = [];
  readonly #written = new Map<string, Buffer>();

  constructor(readonly root: string) {}

  has(file: string): boolean {
    return this.#current(file) !== undefined;
  }

  /** Returns the text, with line feeds as line endings. */
  read(file: string): string {
    const content = this.#current(file);
    if (!content) {
      throw new UnknownAppError(`${file} does not exist.`);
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
      throw new UnknownAppError(`${file} is invalid: ${cause}`);
    }
  }

  /** Lists the TypeScript files in and below a folder, without tests. */
  sources(folder: string): string[] {
    return readdirSync(join(this.root, folder), { recursive: true })
      .map(file => `${folder}/${file}`)
      .filter(file => /(?<!\.test)\.tsx?$/.test(file));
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

  changes(): AppFileEdit[] {
    return [...this.#written]
      .map(([file, after]) => ({ file, before: this.#stored(file), after }))
      .filter(({ before, after }) => !before?.equals(after));
  }

  save(): void {
    for (const { file, after } of this.changes()) {
      const path = join(this.root, file);
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, after);
    }
  }

  #current(file: string): Buffer | undefined {
    return this.#written.get(file) ?? this.#stored(file);
  }

  #stored(file: string): Buffer | undefined {
    const path = join(this.root, file);
    return existsSync(path) ? readFileSync(path) : undefined;
  }
}
