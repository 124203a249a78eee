import { isAction, readWorkflowRuns, stateOf } from './checkRuns';
import { Checks } from './checks';
import { hasBlockingAlert } from './codeScanningAlerts';
import { GithubApi } from './GithubApi';
import {
  BranchRule,
  checkRunsSchema,
  deploymentSchema,
  deploymentStatusSchema,
  GithubPullRequest,
} from './responses';
import { findWorkflowSource } from './workflowSource';

/** Something that a ruleset requires of a pull request, and that may be unmet. */
export interface Requirement {
  name: string;
  /**
   * `missing`: it has not started yet.
   * `unconfirmed`: nothing shows that it is met, so it is never bypassed.
   * `bypassable`: GitHub alone decides, and a bypass may skip it.
   */
  state: 'failed' | 'pending' | 'missing' | 'unconfirmed' | 'bypassable';
}

interface Subject {
  api: GithubApi;
  pull: GithubPullRequest;
  checks: Checks;
}

type RuleParameters = NonNullable<BranchRule['parameters']>;

/** Returns undefined if it cannot evaluate the rule, which is then never bypassed. */
type Evaluate = (
  parameters: RuleParameters,
  subject: Subject,
) => Requirement[] | Promise<Requirement[] | undefined>;

const none: Evaluate = () => [];

const bypassable = (name: string): Requirement[] => [
  { name, state: 'bypassable' },
];

const unconfirmed = (name: string): Requirement[] => [
  { name, state: 'unconfirmed' },
];

const missing = (name: string): Requirement[] => [{ name, state: 'missing' }];

const secretScanning: Evaluate = () =>
  unconfirmed('resolved secret scanning alerts');

const pattern =
  (subject: string): Evaluate =>
  ({ negate, operator = '', pattern: text }) =>
    bypassable(
      `${subject} that ${
        negate ? 'does not match' : 'matches'
      } "${text}" (${operator.replace('_', ' ')})`,
    );

/** The known rule types. Any other is never bypassed. */
export const RULES = {
  // These restrict pushes, and GitHub names them when it rejects one.
  creation: none,
  deletion: none,
  non_fast_forward: none,
  branch_name_pattern: none,
  tag_name_pattern: none,
  file_path_restriction: none,
  file_extension_restriction: none,
  max_file_path_length: none,
  max_file_size: none,
  // Requests a review, but does not require it.
  copilot_code_review: none,
  // See `mergeMethods`, `enqueueIfRequired` and `findUnverified`.
  required_linear_history: none,
  merge_queue: none,
  required_signatures: none,

  pull_request: reviews,
  update: () =>
    bypassable('a merge by a user who may bypass "Restrict updates"'),
  commit_message_pattern: pattern('a commit message'),
  commit_author_email_pattern: pattern('an author email'),
  committer_email_pattern: pattern('a committer email'),
  required_status_checks: checkSources,
  workflows,
  code_scanning: codeScanning,
  required_deployments: deployments,

  // GitHub does not report whether a pull request meets these.
  license_compliance_scanning: () => unconfirmed('license compliance scanning'),
  code_quality: () => unconfirmed('code quality results'),
  code_coverage: () => unconfirmed('code coverage'),
  secret_scanning: secretScanning,
  require_secret_scanning_alert_resolution: secretScanning,
} satisfies Record<string, Evaluate>;

const evaluators = new Map<string, Evaluate>(Object.entries(RULES));

/**
 * Returns what the rules may still require of a blocked pull request.
 *
 * @param rules - undefined if they cannot be read
 */
export async function openRequirements(
  rules: BranchRule[] | undefined,
  subject: Subject,
): Promise<Requirement[]> {
  if (!rules) {
    return unconfirmed(
      "the branch's rulesets (the credentials cannot read them all)",
    );
  }
  const found: Requirement[] = [];
  for (const { type, parameters = {} } of rules) {
    found.push(
      ...((await evaluators.get(type)?.(parameters, subject)) ??
        unconfirmed(`the rule "${type}"`)),
    );
  }
  return found;
}

function reviews(rule: RuleParameters): Requirement[] {
  return Object.entries({
    'a review': rule.required_approving_review_count,
    'a review by a code owner': rule.require_code_owner_review,
    'a review by a required team': rule.required_reviewers?.length,
    'an approval of the last push': rule.require_last_push_approval,
    'resolved conversations': rule.required_review_thread_resolution,
  }).flatMap(([name, isRequired]) => (isRequired ? bypassable(name) : []));
}

/** The checks themselves are evaluated by name. A rule can also name their App. */
async function checkSources(
  { required_status_checks: required }: RuleParameters,
  subject: Subject,
): Promise<Requirement[] | undefined> {
  const open: Requirement[] = [];
  for (const { context, integration_id: app } of required ?? []) {
    if (app) {
      const runs = await readCheckRuns(subject, context);
      const run = newest(runs?.filter(each => each.app?.id === app));
      if (!run || stateOf(run.conclusion) === 'failed') {
        open.push(...unconfirmed(`${context} from the App ${app}`));
      }
    }
  }
  return required && open;
}

async function workflows(
  { workflows: required }: RuleParameters,
  { api, pull }: Subject,
): Promise<Requirement[] | undefined> {
  const found = await readWorkflowRuns(api, pull.head.sha);
  const open: Requirement[] = [];
  for (const { path, repository_id: repository } of required ?? []) {
    const name = `the workflow ${path}`;
    const runs = [];
    for (const run of found ?? []) {
      // The repository can have a workflow of its own at the same path.
      if (
        run.workflow_url?.includes('/required_workflows/') &&
        run.path?.split('@')[0].endsWith(path)
      ) {
        runs.push({ ...run, source: await findWorkflowSource(api, run) });
      }
    }
    const run =
      newest(runs.filter(({ source }) => source === repository)) ??
      newest(runs.filter(({ source }) => source === undefined));
    const state =
      run?.status === 'completed' ? stateOf(run.conclusion ?? null) : 'pending';
    if (!run) {
      open.push(
        ...(found
          ? missing(name)
          : unconfirmed(`${name} (the credentials cannot read actions)`)),
      );
    } else if (state === 'failed' || state === 'pending') {
      open.push({ name, state });
    } else if (run.source === undefined) {
      open.push(
        ...unconfirmed(
          `${name} (the credentials cannot read the repository that defines it)`,
        ),
      );
    }
  }
  return required && open;
}

/**
 * Code scanning reports a check with the name of each tool. That check has
 * thresholds of its own, so the alerts must agree with it.
 */
async function codeScanning(
  { code_scanning_tools: tools }: RuleParameters,
  subject: Subject,
): Promise<Requirement[] | undefined> {
  const { api, pull, checks } = subject;
  const open: Requirement[] = [];
  for (const thresholds of tools ?? []) {
    const name = `code scanning by ${thresholds.tool}`;
    // Ignore Actions jobs that have the tool's name, because a job can pass without
    // uploading results. The conclusion `neutral` means that some results are missing.
    const runs = await readCheckRuns(subject, thresholds.tool);
    const result = newest(runs?.filter(run => !isAction(run)));
    const hasAlert = await hasBlockingAlert(api, pull.number, thresholds);
    if (checks.failed.includes(thresholds.tool) && hasAlert !== false) {
      open.push({ name, state: 'failed' });
    } else if (runs && !result) {
      open.push(...missing(name));
    } else if (result?.conclusion !== 'success' || hasAlert) {
      open.push(...unconfirmed(name));
    } else if (hasAlert === undefined) {
      open.push(
        ...unconfirmed(`${name} (the credentials cannot read all its alerts)`),
      );
    }
  }
  return tools && open;
}

async function readCheckRuns({ api, pull }: Subject, name: string) {
  const found = await api.askIfAllowed(
    {
      path: `/commits/${pull.head.sha}/check-runs`,
      query: { check_name: name },
    },
    checkRunsSchema,
  );
  return found?.check_runs;
}

async function deployments(
  { required_deployment_environments: environments }: RuleParameters,
  { api, pull }: Subject,
): Promise<Requirement[] | undefined> {
  const open: Requirement[] = [];
  for (const environment of environments ?? []) {
    const deployment = newest(
      await api.askIfAllowed(
        { path: '/deployments', query: { sha: pull.head.sha, environment } },
        deploymentSchema.array(),
      ),
    );
    const statuses =
      deployment &&
      (await api.askIfAllowed(
        { path: `/deployments/${deployment.id}/statuses` },
        deploymentStatusSchema.array(),
      ));
    // A later deployment of another commit makes a successful one inactive.
    const last = newest(statuses?.filter(({ state }) => state !== 'inactive'));
    if (last?.state !== 'success') {
      const hasFailed = last?.state === 'failure' || last?.state === 'error';
      open.push({
        name: `the deployment to ${environment}`,
        state: hasFailed ? 'failed' : 'unconfirmed',
      });
    }
  }
  return environments && open;
}

function newest<T extends { id?: number }>(items: T[] = []): T | undefined {
  return [...items].sort((a, b) => (b.id ?? 0) - (a.id ?? 0))[0];
}
