import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import {
  CLONE_SOURCE,
  isSourceClone,
  repositoryKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  createStepRunner,
  safePath,
  StepContext,
  TerminalError,
  stepOwner,
} from '@promotions/backstage-plugin-promotions-node';
import { mkdir } from 'node:fs/promises';
import { posix } from 'node:path';
import { z } from 'zod';
import {
  checkBranch,
  checkCommit,
  checkTag,
  COMMIT_HASH,
} from '../git/arguments';
import { BranchCopies } from '../git/BranchCopies';
import { changedFiles } from '../git/changedFiles';
import { Cloner } from '../git/Cloner';
import { CommitterFor } from '../git/identity';
import { GitLimits } from '../git/limits';
import { resolveAccess } from '../git/remote';
import { writeRootCommit } from '../git/rootCommit';
import { SpareCheckouts } from '../git/SpareCheckouts';
import { WorkRepository } from '../git/WorkRepository';
import { Arrivals } from '../push/Arrivals';
import { OUTAGE_DEFAULTS, retryingOnlyOutages } from './outages';
import { cloneTestedCommit, describeHead, sourceKey } from './testedCommit';

const config = z
  .strictObject({
    url: z
      .string()
      .describe('Repository URL: http or https, without credentials'),
    branch: z
      .string()
      .optional()
      .describe(
        'Branch to check out. Default: the default branch of the repository',
      ),
    create: z
      .boolean()
      .optional()
      .describe(
        'Whether a missing `branch` starts empty, without history. Only git-push creates it in the repository. Default: false',
      ),
    commit: z
      .string()
      .regex(
        COMMIT_HASH,
        'must be the hash of a commit, with at least 7 characters. For a name, use `branch` or `tag`',
      )
      .optional()
      .describe('Hash of a commit to check out instead of a branch'),
    tag: z.string().optional().describe('Tag to check out instead of a branch'),
    fromFreight: z
      .boolean()
      .optional()
      .describe(
        "Whether to check out the version's commit of this repository. If it has none, the commit that the upstream stage used for the version, or in the first stage `branch`. A rollback uses the commit that the version last had in the stage. Default: false",
      ),
    path: z.string().default('.').describe('Path in the working directory'),
    depth: z
      .number()
      .int()
      .min(1)
      .optional()
      .describe('Number of commits to fetch. Default: all'),
  })
  .refine(
    ({ branch, commit, tag }) =>
      [branch, commit, tag].filter(name => name !== undefined).length <= 1,
    'Set only one of `branch`, `commit` and `tag`.',
  )
  .refine(({ fromFreight, commit, tag }) => !fromFreight || !(commit ?? tag), {
    path: ['fromFreight'],
    error: '`fromFreight` cannot be used with `commit` or `tag`.',
  })
  .refine(({ branch, create }) => !create || Boolean(branch), {
    path: ['create'],
    error: '`create` requires `branch`.',
  });

const output = z.object({
  commit: z.string().describe('Hash of the commit that was checked out'),
  branch: z
    .string()
    .describe('Branch that was checked out. Empty for a commit or tag'),
  path: z.string().describe('Directory of the clone'),
  source: z
    .string()
    .optional()
    .describe(
      'For a source whose commit later stages reuse, its repository and branch',
    ),
});

interface CloneServices {
  /** Signs the first commit of a new branch. */
  committerFor: CommitterFor;
  /** Cache of earlier clones. Without it, everything is fetched. */
  copies?: BranchCopies;
  /** Cache of earlier checkouts. Without it, all files are written. */
  spares?: SpareCheckouts;
  /** Lets pushes wait for the commits of this clone. */
  arrivals?: Arrivals;
}

/** `git-clone`: checks out one branch, commit or tag of a repository. */
export const createGitCloneRunner = (
  { maxRepositoryBytes }: Pick<GitLimits, 'maxRepositoryBytes'>,
  { committerFor, copies, spares, arrivals }: CloneServices,
) =>
  createStepRunner({
    uses: 'git-clone',
    description: 'Clones a branch, commit or tag of a git repository',
    secretFields: [],
    files: () => ({}),
    schema: { config, output },
    buildsWorkDir: true,
    preview: true,
    needs: ({ url }) => ({ repositories: [url] }),
    changedFiles: async ({ workDir, config: { path }, signal }) =>
      changedFiles(await WorkRepository.open({ workDir, path }, { signal })),
    async recycle(workDir, { path }) {
      await spares?.save(await WorkRepository.open({ workDir, path }, {}));
    },
    defaults: OUTAGE_DEFAULTS,
    run: retryingOnlyOutages(async context => {
      const { url, path, depth, create, fromFreight } = context.config;
      const named = {
        ...context.config,
        ...(fromFreight && { commit: freightCommit(context, url) }),
      };
      const { workDir, replay, lastOutput, idempotencyKey: key } = context;
      const access = await resolveAccess(context.outbound, url);
      const isDetached = named.commit !== undefined || named.tag !== undefined;
      if (!replay && !isDetached && !fromFreight) {
        arrivals?.expect(key, url);
      }
      context.logger.info(`Cloning ${access.url}`);
      await mkdir(workDir, { recursive: true });
      const isSource = context.alias.split('@')[0] === CLONE_SOURCE;
      const cloner = new Cloner({
        access,
        branchKey: isSource ? 'source.branch' : 'branch',
        location: { workDir, path },
        state: { key, url, rebuilt: replay },
        size: {
          directory: await safePath(workDir, path),
          maxBytes: maxRepositoryBytes,
          label: repositoryName(access.url),
          signal: context.signal,
        },
        depth,
        before: replay ? output.safeParse(lastOutput).data?.commit : undefined,
        copies,
        spares,
      });
      const createRoot = async (clone: WorkRepository, name: string) =>
        writeRootCommit(clone, name, {
          committer: await committerFor(url),
          date: stepOwner(context).createdAt,
        });
      const source =
        !isDetached &&
        !context.task &&
        isSourceClone(context.alias, context.config) &&
        !isPushed(context, path)
          ? sourceKey(url, named.branch)
          : undefined;
      const tested =
        source && (await cloneTestedCommit(context, { cloner, access }));
      const { branch, commit, created } =
        tested ||
        (await (isDetached
          ? cloner.revision({
              commit: named.commit,
              tag: named.tag === undefined ? undefined : checkTag(named.tag),
            })
          : cloner.branch(
              named.branch ? checkBranch(named.branch) : undefined,
              create ? createRoot : undefined,
            )));
      return {
        status: 'Succeeded',
        message: created
          ? `Branch "${branch}" of ${repositoryName(
              url,
            )} does not exist yet, and starts empty.`
          : [
              describeClone(url, { branch, tag: named.tag }, commit),
              source && (tested ? tested.note : describeHead(context)),
            ]
              .filter(Boolean)
              .join(' '),
        output: { commit, branch, path, ...(source && { source }) },
      };
    }),
  });

/** Whether a step pushes the clone, which must then start at the branch's head. */
function isPushed({ stage, alias }: StepContext<unknown>, path: string) {
  const { steps } = stage.promotion;
  const normalize = (value: unknown = '.') => posix.join(String(value), '.');
  // The path of the other step may be the same expression, or its result.
  const names = [path, steps.find(({ id }) => id === alias)?.with.path ?? path];
  return steps.some(
    step =>
      step.uses === 'git-push' &&
      names.map(normalize).includes(normalize(step.with.path)),
  );
}

/** Prefers the promoted freight to the stage's freight of other origins. */
function freightCommit(context: StepContext<unknown>, url: string) {
  const { freight: ids } = stepOwner(context);
  const promoted = context.freight.filter(({ id }) => ids.includes(id));
  for (const freight of [promoted, context.freight]) {
    const commits = new Set(
      freight
        .flatMap(({ artifacts }) => artifacts)
        .flatMap(artifact =>
          artifact.kind === 'commit' &&
          repositoryKey(artifact.repository) === repositoryKey(url)
            ? artifact.commit
            : [],
        ),
    );
    if (commits.size > 1) {
      throw new TerminalError(
        `The version has ${commits.size} commits of ${repositoryName(
          url,
        )}. Choose one with \`commit\`.`,
      );
    }
    if (commits.size === 1) {
      return checkCommit([...commits][0]);
    }
  }
  return undefined;
}

export function describeClone(
  url: string,
  { branch, tag }: { branch: string; tag?: string },
  commit: string,
) {
  const ref = tag ? `tag "${tag}" of ` : branch && `branch "${branch}" of `;
  return `Cloned ${ref}${repositoryName(url)} at ${commit.slice(0, 12)}.`;
}
