import { posix } from 'node:path';
import { KustomizationError } from './KustomizationError';

/** The directory in a copied kustomization for the files that are added to it. */
export const ADDED = '.promotions';

// The forms that Kustomize downloads or clones.
const REMOTE = /^([a-z][a-z0-9+.-]*:\/\/|git::|github\.com[/:]|[\w-]+@[^/]*:)/i;

/**
 * Resolves a reference of a kustomization.
 *
 * @param file - the kustomization file, relative to the working directory
 * @returns a path relative to the working directory
 * @throws TerminalError if it is remote or outside the working directory
 */
export function resolveReference(file: string, reference: string): string {
  assertLocal(file, reference);
  const path = posix.join(posix.dirname(file), reference).replace(/\/$/, '');
  const names = path.toLowerCase().split('/');
  if (posix.isAbsolute(reference) || names[0] === '..' || path.includes('\\')) {
    throw new KustomizationError(
      `${file} refers to '${reference}', which is outside the working directory`,
      'Use a relative path inside it.',
    );
  }
  if (names.includes(ADDED)) {
    throw new KustomizationError(
      `${file} refers to '${reference}', but the name ${ADDED} is reserved`,
      'Rename it.',
    );
  }
  return path;
}

export function assertLocal(file: string, reference: string): void {
  if (REMOTE.test(reference)) {
    // A URL may contain a password or a token.
    const shown = reference.replace(/\/\/[^/]*@/, '//').split(/[?#\s]/)[0];
    throw new KustomizationError(
      `${file} refers to ${shown}, but Kustomize has no network access`,
      'Commit the files, or refer to a base in a granted repository as https://host/repository.git//path?ref=<tag or commit>.',
    );
  }
}
