import {
  createStepRunner,
  filesIn,
  FOLDER_LIMITS,
  kindOf,
  makeFolder,
  noSuchFile,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { followLinks } from '@promotions/backstage-plugin-promotions-node/internal';
import createIgnore from 'ignore';
import { copyFile } from 'node:fs/promises';
import { basename, dirname, relative, sep } from 'node:path';
import { z } from 'zod';
import { checkWildcards } from '../files/wildcards';

const config = z.strictObject({
  from: z
    .string()
    .describe('File or directory to copy, relative to the working directory'),
  to: z
    .string()
    .describe('Destination file, or destination directory for the contents'),
  ignore: z
    .union([z.string().max(10_000), z.array(z.string().max(200)).max(100)])
    .optional()
    .describe(
      'Files to skip, as a list or as lines of `.gitignore` patterns relative to `from`',
    ),
});

const output = z.object({
  files: z.number().describe('Number of files copied'),
});

/**
 * `copy`: copies a file or the contents of a directory within the working
 * directory. Overwrites files with the same name and keeps the others.
 */
export const copyRunner = createStepRunner({
  uses: 'copy',
  description: 'Copies a file or directory',
  keepsSecretsIntact: () => true,
  secretFields: [],
  files: ({ from, to }) => ({ reads: [from], writes: [to] }),
  schema: { config, output },
  buildsWorkDir: true,
  preview: true,
  async run({ workDir, signal, config: { from, to, ignore } }) {
    const source = await followLinks(workDir, from);
    const target = await followLinks(workDir, to);
    const paths = await listSourceFiles(workDir, source, target, {
      from,
      to,
      ignore,
    });
    for (const path of paths) {
      signal.throwIfAborted();
      const destination = path === '' ? to : `${to}/${path}`;
      // The destination may already exist as a symlink or directory.
      const file = await followLinks(workDir, destination);
      if ((await kindOf(file)) === 'folder') {
        throw new TerminalError(
          `Cannot overwrite directory '${destination}' with file '${from}${
            path && `/${path}`
          }'. Choose another destination.`,
        );
      }
      await makeFolder(dirname(file), destination);
      await copyFile(path === '' ? source : `${source}${sep}${path}`, file);
    }
    return {
      status: 'Succeeded',
      message: `Copied ${
        paths.length === 1 ? '1 file' : `${paths.length} files`
      } from ${from} to ${to}.`,
      output: { files: paths.length },
    };
  },
});

async function listSourceFiles(
  workDir: string,
  source: string,
  target: string,
  { from, to, ignore = [] }: z.output<typeof config>,
): Promise<string[]> {
  const rules = readRules(ignore);
  const kind = await kindOf(source);
  if (kind === 'nothing') {
    throw noSuchFile(from);
  }
  if (kind === 'other') {
    throw new TerminalError(`'${from}' is not a file or directory.`);
  }
  if (kind === 'file') {
    if (source === target) {
      throw new TerminalError(`'${from}' cannot be copied onto itself.`);
    }
    return rules.ignores(basename(source)) ? [] : [''];
  }
  const within = relative(source, target);
  const isOutside = within.split(sep)[0] === '..';
  if (within === '' || !(isOutside || rules.ignores(`${within}/`))) {
    throw new TerminalError(
      `Cannot copy '${from}' into itself ('${to}'). Choose another destination.`,
    );
  }
  if ((await kindOf(target)) === 'file') {
    throw new TerminalError(
      `Cannot overwrite file '${to}' with directory '${from}'. Choose another destination.`,
    );
  }
  return filesIn(
    source,
    from,
    FOLDER_LIMITS,
    path => rules.ignores(path),
    workDir,
  );
}

function readRules(ignore: string | string[]) {
  const patterns = [ignore]
    .flat()
    .flatMap(text => text.split(/\r?\n/))
    .filter(line => !line.startsWith('#'));
  patterns.forEach(checkWildcards);
  return createIgnore({ ignorecase: false, allowRelativePaths: true }).add(
    patterns,
  );
}
