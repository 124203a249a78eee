import {
  Promotion,
  Stage,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Outbound,
  OutsideRevision,
  StepContext,
  StepResult,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import {
  createMockStepContext,
  createMockTaskContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { readFile, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { BranchCopies } from '../git/BranchCopies';
import { CacheFolder } from '../git/CacheFolder';
import { DEFAULT_GIT_LIMITS } from '../git/limits';
import { gitClearRunner } from '../steps/clear';
import { createGitCloneRunner } from '../steps/clone';
import { createGitCommitRunner } from '../steps/commit';
import { createGitPushRunner } from '../steps/push';
import { createGitTagRunner } from '../steps/tag';

export const committer = async () => ({
  name: 'Promotions',
  email: 'promotions@localhost',
});

/**
 * One cache per remote, next to the working directories and shared by all
 * processes.
 */
const caches = new Map<string, BranchCopies>();

function cacheFor(workDir: string): BranchCopies {
  const root = join(dirname(workDir), 'git-cache');
  const cache =
    caches.get(root) ??
    new BranchCopies(new CacheFolder(root, DEFAULT_GIT_LIMITS));
  caches.set(root, cache);
  return cache;
}

const runners = {
  'git-clone': (workDir: string) =>
    createGitCloneRunner(DEFAULT_GIT_LIMITS, {
      committerFor: committer,
      copies: cacheFor(workDir),
    }),
  'git-clear': () => gitClearRunner,
  'git-commit': () => createGitCommitRunner(committer),
  'git-push': () => createGitPushRunner(committer),
  'git-tag': () => createGitTagRunner(committer),
};

export type ContextOverrides = Partial<
  Omit<StepContext<unknown>, 'promotion' | 'stage' | 'task'>
> & {
  workDir: string;
  promotion?: Partial<Promotion>;
  stage?: Partial<Stage>;
  /** Runs the step in a task instead of the promotion. */
  task?: Partial<StageTask>;
  /** Defaults to a new runner, as after a restart. */
  runner?: StepRunner;
};

/** Grants every repository with the given credentials. */
export function openOutbound(credentials?: {
  username: string;
  password: string;
}): Outbound {
  return {
    repository: async url => ({ url, credentials }),
    fetch: async () => {
      throw new Error('Git steps must not call fetch.');
    },
  };
}

/** Runs one step with an unparsed configuration. */
export async function runStep(
  uses: keyof typeof runners,
  config: Record<string, unknown>,
  overrides: ContextOverrides,
): Promise<StepResult & { left?: OutsideRevision[] }> {
  const {
    task,
    promotion,
    runner = runners[uses](overrides.workDir),
    ...rest
  } = overrides;
  const options = {
    config: runner.schema.config.parse(config),
    alias: uses,
    outbound: openOutbound(),
    ...rest,
  };
  return runner.run(
    task
      ? createMockTaskContext<unknown>({ ...options, task, promotion })
      : createMockStepContext<unknown>({
          ...options,
          promotion: {
            id: 'promotion',
            freight: ['f1'],
            createdAt: '2026-01-02T03:04:05.678Z',
            ...promotion,
          },
        }),
  );
}

/** Sets one `key: value` line in a file, like an update step. */
export async function setValue(
  directory: string,
  file: string,
  key: string,
  value: string,
): Promise<void> {
  const path = join(directory, file);
  const text = await readFile(path, 'utf8');
  const line = new RegExp(`^${key}:.*$`, 'm');
  await writeFile(path, text.replace(line, `${key}: ${value}`));
}

/**
 * Pushes, rerunning the earlier steps whenever the push requests it, as the
 * engine does.
 *
 * @param build - clones, changes and commits
 */
export async function pushWithRestarts(
  config: Record<string, unknown>,
  overrides: ContextOverrides,
  build: (parts: ContextOverrides) => Promise<unknown>,
): ReturnType<typeof runStep> {
  let result = await runStep('git-push', config, overrides);
  for (let attempt = 2; result.status === 'Running'; attempt++) {
    await build({ ...overrides, attempt });
    const lastOutput = result.output;
    result = await runStep('git-push', config, { ...overrides, lastOutput });
  }
  return result;
}

/** Matches the result of a push that has failed without writing anything. */
export function unwritten(message: string | RegExp) {
  return {
    status: 'Errored',
    message:
      typeof message === 'string'
        ? expect.stringContaining(message)
        : expect.stringMatching(message),
    terminal: true,
    left: [],
  };
}
