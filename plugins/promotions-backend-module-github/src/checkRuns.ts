import { CommitStatus } from '@promotions/backstage-plugin-promotions-node';
import { GithubApi } from './GithubApi';
import { CheckRun, workflowRunsSchema } from './responses';

/** Any other conclusion or state counts as a failure. */
const STATES = new Map<string | null, CommitStatus['state']>([
  ['success', 'passed'],
  ['neutral', 'passed'],
  ['skipped', 'skipped'],
  ['pending', 'pending'],
]);

/** Conclusions that say nothing about the commit. */
const INTERRUPTED: Array<string | null> = ['cancelled', 'stale'];

export function stateOf(conclusion: string | null): CommitStatus['state'] {
  return STATES.get(conclusion) ?? 'failed';
}

/**
 * Reduces the check runs of a commit to the newest run of each check. GitHub
 * lists the runs of all check suites, and each workflow run has its own suite.
 */
export async function currentChecks(
  api: GithubApi,
  runs: CheckRun[],
): Promise<CommitStatus[]> {
  const workflows = await relevantWorkflowRuns(api, runs);
  const workflowOf = ({ check_suite: suite }: CheckRun) =>
    workflows.find(({ check_suite_id: id }) => id && id === suite?.id);

  const replaces = (newer: CheckRun, run: CheckRun) => {
    if (
      (newer.id ?? 0) <= (run.id ?? 0) ||
      newer.name !== run.name ||
      newer.app?.id !== run.app?.id
    ) {
      return false;
    }
    if (!isAction(run) || newer.check_suite?.id === run.check_suite?.id) {
      return true;
    }
    // Different workflows and triggers can have jobs of the same name, and a
    // passing schedule must not hide a failure of the push.
    const [a, b] = [workflowOf(newer), workflowOf(run)];
    return INTERRUPTED.includes(run.conclusion)
      ? a?.workflow_id === b?.workflow_id &&
          (a?.event !== 'schedule' || a.event === b?.event)
      : Boolean(a && a.workflow_id === b?.workflow_id && a.event === b.event);
  };

  return runs.flatMap((run): CommitStatus[] => {
    if (runs.some(newer => replaces(newer, run))) {
      return [];
    }
    const { name, status, conclusion } = run;
    const url = run.html_url ?? undefined;
    const state = status === 'completed' ? stateOf(conclusion) : 'pending';
    // Cancelling a workflow run can also fail a job, such as one with `if: always()`.
    const own = state === 'failed' && workflowOf(run);
    const successors = workflows.filter(
      ({ id, workflow_id: workflow, event }) =>
        own &&
        id > own.id &&
        workflow === own.workflow_id &&
        event === own.event,
    );
    // A job of the newer workflow run has no check run until it is queued.
    if (successors.some(each => each.status !== 'completed')) {
      return [{ name, state: 'pending', url }];
    }
    const isDropped = successors.length > 0 && INTERRUPTED.includes(conclusion);
    return isDropped ? [] : [{ name, state, url }];
  });
}

export function isAction({ app }: CheckRun): boolean {
  return app?.slug === 'github-actions';
}

/**
 * Reads the commit's workflow runs only if an Actions job has completed without
 * success. Only then can they change the result.
 */
async function relevantWorkflowRuns(api: GithubApi, runs: CheckRun[]) {
  const unsuccessful = runs.find(
    run =>
      isAction(run) &&
      stateOf(run.conclusion) === 'failed' &&
      run.status === 'completed',
  );
  const commit = unsuccessful?.head_sha;
  return (commit && (await readWorkflowRuns(api, commit))) || [];
}

/** Returns undefined if the credentials cannot read actions. */
export async function readWorkflowRuns(api: GithubApi, commit: string) {
  const found = await api.askIfAllowed(
    { path: '/actions/runs', query: { head_sha: commit, per_page: '100' } },
    workflowRunsSchema,
  );
  return found?.workflow_runs;
}
