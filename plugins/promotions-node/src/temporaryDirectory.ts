import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';

let configured: string | undefined;

/** Sets the directory for temporary files in this process, for all modules. */
export function setTemporaryDirectory(directory: string | undefined): void {
  configured = directory;
}

/** The working directory, which may be the only writable one, if it exists. */
export function temporaryDirectory(): string {
  return configured && existsSync(configured) ? configured : tmpdir();
}
