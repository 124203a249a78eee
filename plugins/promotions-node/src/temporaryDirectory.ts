import { shareAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';
import { existsSync } from 'node:fs';
import { tmpdir } from 'node:os';

const configured = shareAcrossCopies<{ directory?: string }>(
  'temporaryDirectory',
  () => ({}),
);

/** Sets the directory for temporary files in this process, for all modules. */
export function setTemporaryDirectory(directory: string | undefined): void {
  configured.directory = directory;
}

/**
 * Returns the configured working directory if it exists, because it may be the
 * only writable one. Falls back to the system's temporary directory.
 */
export function temporaryDirectory(): string {
  const { directory } = configured;
  return directory && existsSync(directory) ? directory : tmpdir();
}
