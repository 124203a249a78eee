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

/** The working directory, which may be the only writable one, if it exists. */
export function temporaryDirectory(): string {
  const { directory } = configured;
  return directory && existsSync(directory) ? directory : tmpdir();
}
