import {
  changeOutput,
  FOLDER_LIMITS,
  kindOf,
  makeFolder,
  StepContext,
  StepResult,
  TerminalError,
  writeTextFile,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import { posix } from 'node:path';
import { z } from 'zod';
import { OutputFiles } from './manifests';

/**
 * Writes manifests to a file, or to files in a directory. Keeps the other files
 * of the directory, which may belong to other steps.
 */
export async function writeOutput(
  context: StepContext<{ path: string; outPath: string }>,
  output: string | OutputFiles,
): Promise<StepResult<z.output<typeof changeOutput>>> {
  const { workDir, signal } = context;
  const { path, outPath } = context.config;
  const kind = await kindOf(await followLinks(workDir, outPath));
  if (typeof output === 'string' && kind === 'folder') {
    throw new TerminalError(
      `'${outPath}' is a directory, not a file. Set \`outLayout\` to write into it.`,
    );
  }
  if (typeof output !== 'string' && kind === 'file') {
    throw new TerminalError(
      `'${outPath}' is a file, not a directory. Delete it first, or change \`outPath\`.`,
    );
  }
  const files =
    typeof output === 'string'
      ? [[outPath, output]]
      : await prepareFolder(workDir, outPath, output);
  let changed = false;
  for (const [file, text] of files) {
    signal.throwIfAborted();
    if ((await writeTextFile(workDir, file, text)) !== 'same') {
      changed = true;
    }
  }
  return {
    status: 'Succeeded',
    message: changed
      ? `Rendered ${path} into ${outPath}.`
      : `${outPath} is already up to date with ${path}.`,
    // Do not list each file: a resource's name may come from a secret.
    output: { changed, files: changed ? [outPath] : [] },
  };
}

/** Checks all paths before any file is written. */
async function prepareFolder(
  workDir: string,
  outPath: string,
  output: OutputFiles,
): Promise<string[][]> {
  if (output.size > FOLDER_LIMITS.files) {
    throw new TerminalError(
      `The output exceeds the limit of ${FOLDER_LIMITS.files} files. Render into a single file.`,
    );
  }
  const files: string[][] = [];
  for (const [name, text] of output) {
    await followLinks(workDir, `${outPath}/${name}`);
    files.push([posix.join(outPath, name), text]);
  }
  await makeFolder(await followLinks(workDir, outPath), outPath);
  return files;
}
