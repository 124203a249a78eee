import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Access } from './environment';
import { findLastWrites } from './fileWriters';
import { gitOutput } from './Git';
import { fetchRefs, findDefaultBranch } from './remote';
import { inScratchRepository } from './scratchRepository';
import { WorkRepository } from './WorkRepository';

const TARGET = 'refs/promotions/target';

/** Refuses to delete a file that no promotion wrote from the default branch. */
export function handWrittenError(file: string, branch: string): TerminalError {
  const [name] = file.split('/');
  return new TerminalError(
    `Cannot delete "${file}" from the default branch "${branch}": no promotion wrote it. Render to a separate directory (\`outPath\`, or \`only\` of git-clear) or branch. Otherwise, add \`keep: [${name}]\`, or delete the file in git.`,
  );
}

/**
 * Checks a cleared clone of another branch, whose push replaces all files of `branch`.
 *
 * @throws TerminalError if that deletes a hand-written file of the default branch
 */
export async function assertKeepsHandWritten(
  access: Access,
  clone: WorkRepository,
  branch: string,
  signal: AbortSignal,
): Promise<void> {
  const inClone = { cwd: clone.directory, signal };
  if (branch !== (await findDefaultBranch(access, inClone))) {
    return;
  }
  const list = ['ls-tree', '-r', '-z', '--name-only'];
  const kept = new Set(
    (await gitOutput([...list, 'HEAD'], inClone)).split('\0'),
  );
  await inScratchRepository(signal, async call => {
    const specs = [`+refs/heads/${branch}:${TARGET}`];
    await fetchRefs(access, { specs, options: ['--filter=blob:none'] }, call);
    const deleted = (await gitOutput([...list, TARGET], call))
      .split('\0')
      .filter(file => file && !kept.has(file));
    const writes = await findLastWrites({ commit: TARGET, call }, deleted, [
      '.',
    ]);
    const file = deleted.find(it => !writes.has(it));
    if (file) {
      throw handWrittenError(file, branch);
    }
  });
}
