import { repositoryName } from '@promotions/backstage-plugin-promotions-common';
import { repositoryKey } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  isTerminal,
  StepContext,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { checkBranch, checkCommit } from '../git/arguments';
import { Cloner } from '../git/Cloner';
import { Access } from '../git/environment';
import { gitOutput } from '../git/Git';
import { fetchRefs, findDefaultBranch } from '../git/remote';
import { WorkRepository } from '../git/WorkRepository';

const HEAD = 'refs/promotions/source-head';
const MAX_NAMED_FILES = 5;
const USE_HEAD =
  'select "Render the head of the source" in the dialog, or use --source-head';

type Context = StepContext<{ url: string; path: string; branch?: string }>;

/**
 * Checks out the commit with which the version was tested, for a version that names
 * no commit of its source. The head may have changes that no stage has run.
 *
 * If the requester has chosen the head, it is the commit that was the head at the request.
 *
 * @returns undefined if there is no such commit
 * @throws TerminalError if the repository no longer has the commit, or a rollback has none
 */
export async function cloneTestedCommit(
  context: Context,
  { cloner, access }: { cloner: Cloner; access: Access },
) {
  const commit = await findTestedCommit(context, access);
  if (!commit) {
    return undefined;
  }
  if (context.promotion?.sourceHead) {
    return {
      ...(await cloner.revision({ commit })),
      note: describeHead(context),
    };
  }
  const cloned = await cloner.revision({ commit }).catch(error => {
    throw isTerminal(error)
      ? new TerminalError(
          `Cannot check out ${commit.slice(0, 12)} of ${repositoryName(access.url)}, with which this version was tested. ${error.message} To render the head instead, ${USE_HEAD}.`,
        )
      : error;
  });
  const files = await listLaterChanges(context, access, commit);
  const more = files.length - MAX_NAMED_FILES;
  const named = `${files.slice(0, MAX_NAMED_FILES).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
  const later =
    files.length > 0
      ? ` Later changes of ${named} are not included. To include them, ${USE_HEAD}.`
      : '';
  return {
    ...cloned,
    note: `This version was tested with that commit.${later}`,
  };
}

/** Says why a stage that would reuse a commit has rendered the head. */
export function describeHead({
  promotion,
  stage,
}: Context): string | undefined {
  if (promotion?.sourceHead) {
    return 'The requester chose the head, which no earlier stage has tested.';
  }
  return stage.freight.some(it => !it.sources.direct)
    ? 'No upstream stage has rendered this source for the version, so this is the head.'
    : undefined;
}

async function findTestedCommit(context: Context, access: Access) {
  const { promotion, replay, lastOutput } = context;
  // A clone that is being recreated must have the same commit, whatever was promoted since.
  if (replay && lastOutput) {
    return lastOutput.branch
      ? undefined
      : checkCommit(String(lastOutput.commit));
  }
  if (promotion?.sourceHead) {
    return (
      promotion.sourceCommits &&
      findRequestedHead(context, promotion.sourceCommits)
    );
  }
  const own = promotion?.rollback && (await context.earlierOutput?.());
  const same = own ? [] : await listClonesOfSource(context, access);
  // If no upstream stage has cloned this source, return nothing, so that the head is
  // used. Otherwise, take the newest recorded commit, so that promoting again keeps a
  // fix that was deployed with `--source-head`.
  const output =
    own ?? (same.some(it => it.isUpstream) ? same[0].output : undefined);
  if (!output && promotion?.rollback) {
    throw new TerminalError(
      `No commit of ${repositoryName(access.url)} is recorded for this version, and the head may have the change that is being rolled back. To render the head anyway, ${USE_HEAD}.`,
    );
  }
  return output && checkCommit(String(output.commit));
}

function findRequestedHead(
  { config }: Context,
  commits: Record<string, string>,
) {
  const commit = commits[sourceKey(config.url, config.branch)];
  if (!commit) {
    throw new TerminalError(
      `The head of ${repositoryName(config.url)} was not read at the request. Promote the version again.`,
    );
  }
  return checkCommit(commit);
}

/** Identifies a repository and a branch among the outputs of other clones. */
export function sourceKey(url: string, branch = ''): string {
  return `${repositoryKey(url)}#${branch}`;
}

async function listClonesOfSource(context: Context, access: Access) {
  const { config, workDir: cwd, signal } = context;
  const all = (await context.upstreamOutputs?.()) ?? [];
  const keys = [sourceKey(config.url, config.branch)];
  // One stage may name the default branch, and another omit it.
  const hasOtherBranch = all.some(
    ({ output: { source } }) =>
      source !== keys[0] && `${source}`.startsWith(sourceKey(config.url)),
  );
  const main =
    hasOtherBranch && (await findDefaultBranch(access, { cwd, signal }));
  if (main && main === (config.branch ?? main)) {
    keys.push(sourceKey(config.url), sourceKey(config.url, main));
  }
  // Not every stored output names its source.
  return all.filter(({ isSameStep, output: { source } }) =>
    source === undefined ? isSameStep : keys.includes(`${source}`),
  );
}

/** Lists the files that differ at the head, those in the folders that the steps read first. */
async function listLaterChanges(
  { workDir, config: { path, branch }, stage, signal }: Context,
  access: Access,
  commit: string,
): Promise<string[]> {
  const { directory: cwd } = await WorkRepository.open(
    { workDir, path },
    { signal },
  );
  const ref = branch ? `refs/heads/${checkBranch(branch)}` : 'HEAD';
  if (
    !(await fetchRefs(access, { specs: [`+${ref}:${HEAD}`] }, { cwd, signal }))
  ) {
    return [];
  }
  const diff = await gitOutput(
    ['diff', '--name-only', '-z', commit, HEAD, '--'],
    { cwd, signal },
  );
  const prefixes = stage.promotion.steps
    .flatMap(it => Object.values(it.with).flat())
    .filter(it => typeof it === 'string')
    .map(it => it.split('${{')[0])
    .filter(it => it.startsWith(`${path}/`));
  const isRead = (file: string) =>
    prefixes.some(it => `${path}/${file}`.startsWith(it));
  return diff
    .split('\0')
    .filter(Boolean)
    .sort((a, b) => Number(isRead(b)) - Number(isRead(a)));
}
