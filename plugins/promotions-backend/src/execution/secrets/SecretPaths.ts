/**
 * The files and directories of a working directory that may contain a secret.
 */
export class SecretPaths {
  readonly #paths: Set<string>;

  constructor(paths: string[] = []) {
    this.#paths = new Set(paths);
  }

  add(path: string): void {
    this.#paths.add(normalize(path));
  }

  /** Whether the path is, contains or lies within a secret one. */
  overlaps(path: string): boolean {
    const other = normalize(path);
    return [...this.#paths].some(
      secret => secret.startsWith(other) || other.startsWith(secret),
    );
  }

  toJSON(): string[] {
    return [...this.#paths];
  }
}

/**
 * Ends every name with a slash, so that a directory is a prefix of its
 * contents. Some file systems ignore case and Unicode normalization.
 */
function normalize(path: string): string {
  return path
    .normalize('NFC')
    .toLowerCase()
    .split(/[/\\]/)
    .filter(name => name !== '' && name !== '.')
    .map(name => `${name}/`)
    .join('');
}
