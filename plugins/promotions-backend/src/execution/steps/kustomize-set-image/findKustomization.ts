import {
  kindOf,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { join } from 'node:path';

/** File names that kustomize recognizes. */
export const FILE_NAMES = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
];

/**
 * Returns the path of a directory's kustomization file, relative to the working
 * directory.
 */
export async function findKustomization(
  workDir: string,
  path: string,
): Promise<string> {
  const directory = await followLinks(workDir, path);
  const kinds = await Promise.all(
    FILE_NAMES.map(name => kindOf(join(directory, name))),
  );
  const found = FILE_NAMES.filter((_, index) => kinds[index] !== 'nothing');
  if (found.length === 0) {
    throw new TerminalError(
      `No ${FILE_NAMES.slice(0, 2).join(', ')} or ${
        FILE_NAMES[2]
      } found in '${path}'. Set \`path\` to the kustomization directory.`,
    );
  }
  if (found.length > 1) {
    throw new TerminalError(
      `'${path}' contains ${found.join(
        ' and ',
      )}, but kustomize allows only one. Remove the others.`,
    );
  }
  return path === '.' ? found[0] : `${path.replace(/\/+$/, '')}/${found[0]}`;
}
