import type {
  MadeBySteps,
  StepChangeRequest,
  StepCommit,
  StepRecord,
} from '../model';

const HASH = /^[0-9a-f]{40,64}$/;

/**
 * The commits that steps have pushed: what their outputs call `commit`, each
 * once, with the repository and branch that the latest of them knows. Reading
 * a repository is not making a commit, so outputs of `git-clone` do not count.
 *
 * @public
 */
export function stepCommits(steps: StepRecord[]): StepCommit[] {
  const commits = new Map<string, StepCommit>();
  for (const { uses, output, left } of steps) {
    const commit = text(output?.commit);
    if (commit && HASH.test(commit) && uses !== 'git-clone') {
      const place = left?.find(({ revision }) => revision === commit);
      commits.set(commit, {
        ...commits.get(commit),
        commit,
        ...present('repository', text(output?.repository) ?? place?.repository),
        ...present('branch', text(output?.branch) ?? place?.branch),
        // What has a number is the page of a change request.
        ...present('url', output?.number ? undefined : page(output?.url)),
      });
    }
  }
  return [...commits.values()];
}

/** The pull and merge requests that steps have opened or waited for, each once. @public */
export function stepChangeRequests(steps: StepRecord[]): StepChangeRequest[] {
  const requests = new Map<string, StepChangeRequest>();
  for (const { output } of steps) {
    const url = page(output?.url);
    const number = output?.number;
    if (url && (typeof number === 'number' || text(number))) {
      requests.set(url, { number: String(number), url });
    }
  }
  return [...requests.values()];
}

/**
 * What can be found on a forge: no commit that stayed in the work directory,
 * and none that was there before. Undefined if that leaves nothing.
 *
 * @public
 */
export function madeBySteps(steps: StepRecord[]): MadeBySteps | undefined {
  const left = steps.flatMap(step => step.left ?? []);
  const writing = steps.filter(({ uses }) => uses !== 'git-tag');
  const commits = stepCommits(writing).filter(
    ({ commit, repository, url }) =>
      (repository ?? url) &&
      !left.find(({ revision }) => revision === commit)?.unchanged,
  );
  const changeRequests = stepChangeRequests(steps);
  return commits.length + changeRequests.length > 0
    ? { commits, changeRequests }
    : undefined;
}

function text(value: unknown): string | undefined {
  return typeof value === 'string' && value ? value : undefined;
}

/** Steps can say anything; only a page of the web is a link. */
function page(value: unknown): string | undefined {
  const url = text(value);
  return url && /^https?:\/\//i.test(url) ? url : undefined;
}

function present(key: string, value: string | undefined) {
  return value ? { [key]: value } : {};
}
