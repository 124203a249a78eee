import { FULL_COMMIT_HASH } from '../../lib/commitHash';
import type {
  MadeBySteps,
  StepChangeRequest,
  StepCommit,
  StepRecord,
} from '../../model';
import { writesOf } from './writes';
import { GIT_STEP } from '../../document/gitSteps';

/**
 * Returns the distinct commits in the steps' `commit` outputs, with the last
 * reported repository and branch. Ignores `git-clone`, which only reads.
 */
export function stepCommits(steps: StepRecord[]): StepCommit[] {
  const commits = new Map<string, StepCommit>();
  for (const { uses, output, left } of steps) {
    const commit = text(output?.commit);
    if (commit && FULL_COMMIT_HASH.test(commit) && uses !== GIT_STEP.clone) {
      const place = left?.find(({ revision }) => revision === commit);
      commits.set(commit, {
        ...commits.get(commit),
        commit,
        ...present('repository', text(output?.repository) ?? place?.repository),
        ...present('branch', text(output?.branch) ?? place?.branch),
        // With a `number`, the URL is that of a change request.
        ...present('url', output?.number ? undefined : webUrl(output?.url)),
      });
    }
  }
  return [...commits.values()];
}

/**
 * Returns the distinct pull and merge requests that steps opened or waited for.
 */
export function stepChangeRequests(steps: StepRecord[]): StepChangeRequest[] {
  const requests = new Map<string, StepChangeRequest>();
  for (const { output } of steps) {
    const url = webUrl(output?.url);
    const number = output?.number;
    if (url && (typeof number === 'number' || text(number))) {
      requests.set(url, { number: String(number), url });
    }
  }
  return [...requests.values()];
}

/**
 * Returns the commits and change requests that the steps published. Omits
 * commits that were never pushed or already existed. Undefined if there are
 * none.
 */
export function madeBySteps(steps: StepRecord[]): MadeBySteps | undefined {
  const writes = writesOf(steps);
  const writing = steps.filter(({ uses }) => uses !== GIT_STEP.tag);
  const commits = stepCommits(writing).filter(
    ({ commit, repository, url }) =>
      (repository ?? url) &&
      writes.find(it => it.revision === commit)?.result !== 'unchanged',
  );
  const changeRequests = stepChangeRequests(steps);
  return commits.length + changeRequests.length > 0
    ? { commits, changeRequests }
    : undefined;
}

/** Returns the page of the CI job that a step reports in its `jobUrl` output. */
export function stepJobUrl({ output }: StepRecord): string | undefined {
  return webUrl(output?.jobUrl);
}

function text(value: unknown): string | undefined {
  return typeof value === 'string' && value ? value : undefined;
}

/** Step output is untrusted, so accept only HTTP(S) URLs. */
function webUrl(value: unknown): string | undefined {
  const url = text(value);
  return url && /^https?:\/\//i.test(url) ? url : undefined;
}

function present(key: string, value: string | undefined) {
  return value ? { [key]: value } : {};
}
