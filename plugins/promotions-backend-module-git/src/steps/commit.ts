import {
  createStepRunner,
  StepContext,
  stepOwner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { committedFiles } from '../git/changedFiles';
import { signCommit } from '../git/commitObject';
import { Committer, CommitterFor, identityEnvironment } from '../git/identity';
import {
  ChangedFile,
  checkChanges,
  isWritten,
  findChanges,
  describeIgnored,
} from '../git/changes';
import { findStepCommits, withTrailers, writerOf } from '../git/trailers';
import { WorkRepository } from '../git/WorkRepository';
import { defaultSubject } from './defaults';

const config = z.strictObject({
  message: z
    .string()
    .optional()
    .describe(
      'Commit message. Default: `Promote <component> <version> to <stage>`, or `Roll back <component> in <stage> to <version>`',
    ),
  path: z.string().default('.').describe('Directory of the clone'),
  author: z
    .strictObject({
      name: z.string().describe('Name of the author'),
      email: z.string().describe('Email address of the author'),
    })
    .optional()
    .describe('Author. Default: the committer'),
});

const output = z.object({
  commit: z
    .string()
    .describe(
      'Hash of the new commit, or of the current one if nothing changed',
    ),
  changed: z.boolean().describe('Whether a commit was created'),
});

type Config = z.infer<typeof config>;

/**
 * `git-commit`: commits all changes of a clone. The hash depends only on the
 * promotion or task, the changes and the parent, so a retry produces the same
 * commit.
 */
export function createGitCommitRunner(committerFor: CommitterFor) {
  return createStepRunner({
    uses: 'git-commit',
    description: 'Commits all changes of a clone',
    quotesPromotionId: true,
    secretFields: [],
    files: () => ({}),
    schema: { config, output },
    buildsWorkDir: true,
    preview: true,
    async committedFiles({ workDir, config: { path }, signal }, result) {
      if (!result.changed) {
        return [];
      }
      const clone = await WorkRepository.open({ workDir, path }, { signal });
      return (await committedFiles(clone, result.commit)).map(file => ({
        ...file,
        workDirPath: `${path}/${file.path}`,
      }));
    },
    async run(context) {
      const repository = await WorkRepository.open(
        { workDir: context.workDir, path: context.config.path },
        { signal: context.signal },
      );
      const changes = await findChanges(repository);
      await checkChanges(repository, changes.files);
      const ignored = await describeIgnored(repository, changes);
      if (ignored) {
        context.logger.warn(ignored);
      }
      if (changes.hasNew) {
        await repository.git(['add', '--all']);
      }
      return changes.files.length > 0
        ? commit(
            repository,
            context,
            await committerFor(repository.url),
            changes.files,
          )
        : nothingToCommit(repository, context);
    },
  });
}

async function commit(
  repository: WorkRepository,
  context: StepContext<Config>,
  committer: Committer,
  files: ChangedFile[],
) {
  const { message = defaultSubject(context), author } = context.config;
  const owner = stepOwner(context);
  if (!message.trim()) {
    throw new TerminalError('The commit message must not be empty.');
  }
  const parent = await repository.head();
  const writer = writerOf(context, repository.isRendered);
  const call = {
    input: withTrailers(message, owner, context.idempotencyKey, writer),
    env: identityEnvironment(committer, author ?? committer, owner.createdAt),
  };
  if (committer.sign) {
    // HEAD never points at the unsigned commit, which a retry would then push.
    await repository.git(['add', '--update']);
    const tree = await repository.output(['write-tree']);
    const unsigned = await repository.output(
      ['commit-tree', '-p', parent, tree],
      call,
    );
    const signed = await signCommit(repository, unsigned, committer);
    await repository.git(['update-ref', 'HEAD', signed], { env: call.env });
  } else {
    await repository.git(
      [
        'commit',
        '--quiet',
        '--all',
        '--no-verify',
        '--cleanup=verbatim',
        '--file=-',
      ],
      call,
    );
  }
  const hash = await repository.head();
  const written = files.filter(isWritten).map(({ path }) => path);
  await repository.committed(hash, parent, written.sort());
  return {
    status: 'Succeeded' as const,
    message: describeCommit(hash),
    output: { commit: hash, changed: true },
  };
}

export function describeCommit(hash?: string): string {
  return hash ? `Committed ${hash.slice(0, 12)}.` : 'Nothing to commit.';
}

/**
 * Either nothing changed, or an earlier attempt already committed it: locally,
 * or on the branch if the clone was recreated.
 */
async function nothingToCommit(
  repository: WorkRepository,
  context: StepContext<Config>,
) {
  const isFirst = context.attempt === 1 && !context.replay;
  const own = await findStepCommits(
    repository.directory,
    stepOwner(context),
    isFirst ? ['--no-walk', 'HEAD'] : ['HEAD'],
    context.signal,
  );
  const hash = own.get(context.idempotencyKey);
  if (!hash) {
    await repository.committedNothing(context.idempotencyKey);
  }
  return {
    status: 'Succeeded' as const,
    message: describeCommit(hash),
    output: {
      commit: hash ?? (await repository.head()),
      changed: hash !== undefined,
    },
  };
}
