import {
  isRollbackPromotion,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  safePath,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { readdir, rm } from 'node:fs/promises';
import { basename, dirname, join, posix } from 'node:path';
import { z } from 'zod';
import {
  findLastWrites,
  handoverMessage,
  History,
  isHandedOver,
  listAddedFiles,
} from '../git/fileWriters';
import { handWrittenError } from '../git/handWrittenFiles';
import { fetchRefs, findDefaultBranch, resolveAccess } from '../git/remote';
import { inScratchRepository } from '../git/scratchRepository';
import { Writer, writerOf } from '../git/trailers';
import { WorkRepository } from '../git/WorkRepository';
import { OUTAGE_DEFAULTS, retryingOnlyOutages } from './outages';

const config = z.strictObject({
  path: z.string().default('.').describe('Directory of the clone'),
  only: z
    .string()
    .min(1)
    .optional()
    .describe(
      'File or directory to delete, relative to the clone. Files that this stage rendered before are deleted too. Default: all files',
    ),
  keep: z
    .array(
      z
        .string()
        .regex(
          /^[^/\\*]+$/,
          'must be the name of a top-level file or directory, such as CODEOWNERS',
        ),
    )
    .max(100)
    .default([])
    .describe('Names of top-level files and directories that are not deleted'),
});

export const clearOutput = z.object({
  repository: z.string().describe('URL of the repository'),
  branch: z.string().describe('Branch of the clone, if it has one'),
  base: z.string().describe('Hash of the commit whose files were deleted'),
  only: z
    .string()
    .optional()
    .describe('The deleted path, unless all files were deleted'),
});

type Context = StepContext<z.infer<typeof config>>;

/** `git-clear`: deletes the files of a clone that the next steps render again. */
export const gitClearRunner = createStepRunner({
  uses: 'git-clear',
  description: 'Deletes all files of a clone, or those of one path',
  secretFields: [],
  // A concurrent change to these files therefore reruns the steps.
  files: ({ path, only }) => ({ writes: [only ? `${path}/${only}` : path] }),
  schema: { config, output: clearOutput },
  buildsWorkDir: true,
  preview: true,
  defaults: OUTAGE_DEFAULTS,
  run: retryingOnlyOutages(async context => {
    const { workDir, signal } = context;
    const { path, keep } = context.config;
    const clone = await WorkRepository.open({ workDir, path }, { signal });
    const { directory, url, branch, base } = clone;
    const only = await pathInClone(clone, context.config.only);
    const isKept = (file: string) => keep.includes(file.split('/')[0]);
    const tree = await clone.git(['ls-tree', '-r', '-z', '--name-only', base]);
    const files = tree.stdout.split('\0').filter(it => it && !isKept(it));
    const own = writerOf(context, true);
    const deleted = files.filter(file => isInside(file, only));
    const { writes, obsolete } = await withHistory(
      clone,
      context,
      async history => ({
        writes: clone.isDetached
          ? undefined
          : await findOwnWrites(history, own, { branch, deleted, only }),
        // After an earlier `git-clear`, steps may have rendered the files again.
        obsolete:
          only && !clone.isRendered
            ? await findRenderedBefore(history, own, { files, only })
            : [],
      }),
    );
    const handWritten = await selectProtected(
      clone,
      context,
      only || !writes ? [] : deleted.filter(file => !writes.has(file)),
    );
    const names = only ? [...obsolete, only] : await readdir(directory);
    for (const name of names.filter(it => it !== '.git' && !isKept(it))) {
      // Symlinks are removed, not followed.
      const parent = await safePath(directory, dirname(name));
      await rm(join(parent, basename(name)), { recursive: true, force: true });
    }
    if (handWritten.length > 0) {
      await clone.git(
        ['checkout', base, '--pathspec-from-file=-', '--pathspec-file-nul'],
        {
          input: handWritten.map(file => `:(literal)${file}`).join('\0'),
        },
      );
    }
    await clone.markCleared(only ? 'clearedPath' : 'cleared');
    return {
      status: 'Succeeded',
      message: `Cleared ${only ? `"${only}" in ` : ''}the clone at "${path}".`,
      output: { repository: url, branch, base, ...(only && { only }) },
    };
  }),
});

/** Normalizes a path as git lists it. Returns undefined for the whole clone. */
async function pathInClone({ directory }: WorkRepository, path = '.') {
  await safePath(directory, path);
  const normal = posix.join(path.replaceAll('\\', '/'), '.');
  return normal === '.' ? undefined : normal;
}

function isInside(file: string, path: string | undefined): boolean {
  return path === undefined || `${file}/`.startsWith(`${path}/`);
}

function isSamePipeline(a: Writer, b: Writer): boolean {
  return a.name === b.name || a.id === b.id;
}

/** A shallow clone attributes all files to its oldest commit. */
async function withHistory<T>(
  clone: WorkRepository,
  { outbound, signal }: Context,
  action: (history: History) => Promise<T>,
): Promise<T> {
  const commit = clone.base;
  if (!clone.isShallow) {
    return action({ commit, call: { cwd: clone.directory, signal } });
  }
  const access = await resolveAccess(outbound, clone.url);
  return inScratchRepository(signal, async call => {
    const options = ['--filter=blob:none'];
    await fetchRefs(access, { specs: [commit], options }, call);
    return action({ commit, call });
  });
}

/**
 * Protects the files that no promotion wrote, if the clone changes the default branch.
 *
 * @returns the files to keep in a rollback, which this check must not block
 * @throws TerminalError in any other promotion
 */
async function selectProtected(
  clone: WorkRepository,
  context: Context,
  files: string[],
): Promise<string[]> {
  const { url, branch, directory: cwd } = clone;
  const pushes = (context.declaredPushes?.() ?? []).filter(
    it => repositoryKey(it.repository) === repositoryKey(url),
  );
  // A stage can clear a clone of `main`, and push the result to its own branch.
  const goesElsewhere =
    pushes.length > 0 && pushes.every(it => (it.branch ?? branch) !== branch);
  if (files.length === 0 || goesElsewhere) {
    return [];
  }
  const access = await resolveAccess(context.outbound, url);
  const { signal, promotion } = context;
  if (branch !== (await findDefaultBranch(access, { cwd, signal }))) {
    return [];
  }
  if (!isRollbackPromotion(promotion)) {
    throw handWrittenError(files[0], branch);
  }
  return files;
}

/**
 * Finds the last write of each file that a promotion has written.
 *
 * @throws TerminalError if another pipeline wrote one, because pipelines that
 * share a branch would delete each other's resources
 */
async function findOwnWrites(
  history: History,
  own: Writer,
  {
    branch,
    deleted,
    only,
  }: { branch: string; deleted: string[]; only?: string },
) {
  const writes = await findLastWrites(history, deleted, [only ?? '.']);
  const handedOver = new Set<string>();
  // Newest first, so one handover covers the pipeline's other files too.
  for (const [file, write] of writes) {
    if (isSamePipeline(write, own) || handedOver.has(write.name)) {
      continue;
    }
    if (!(await isHandedOver(history, write, own))) {
      const message = handoverMessage(write, own);
      throw new TerminalError(
        `Cannot delete "${file}" from branch "${branch}": the pipeline ${write.name} wrote it. Render to a separate directory (\`outPath\`, or \`only\` of git-clear) or branch. To take its files over, push an empty commit with the message "${message}".`,
      );
    }
    handedOver.add(write.name);
  }
  return writes;
}

/** Finds the files that the stage rendered to other paths than `only`. */
async function findRenderedBefore(
  history: History,
  own: Writer,
  { files, only }: { files: string[]; only: string },
): Promise<string[]> {
  const added = await listAddedFiles(history, own, only);
  const candidates = files.filter(it => added.has(it) && !it.includes('\n'));
  const writes = await findLastWrites(history, candidates, candidates);
  return [...writes].flatMap(([file, write]) => {
    // A rendering that names no stage replaced the whole branch.
    const { isRendering, stage = own.stage } = write;
    const isOwn = isSamePipeline(write, own) && stage === own.stage;
    return isRendering && isOwn ? [file] : [];
  });
}
