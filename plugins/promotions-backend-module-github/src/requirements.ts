import { isAction, readWorkflowRuns, stateOf } from './checkRuns';
import { Checks } from './checks';
import { GithubApi } from './GithubApi';
import {
  BranchRule,
  checkRunsSchema,
  deploymentSchema,
  deploymentStatusSchema,
  GithubPullRequest,
} from './responses';

/** Something that a ruleset requires of a pull request, and that may be unmet. */
export interface Requirement {
  name: string;
  /**
   * `unconfirmed`: nothing shows that it is met, so it is never bypassed.
   * `bypassable`: GitHub alone decides, and a bypass may skip it.
   */
  state: 'failed' | 'pending' | 'unconfirmed' | 'bypassable';
}

interface Subject {
  api: GithubApi;
  pull: GithubPullRequest;
  checks: Checks;
}

type RuleParameters = NonNullable<BranchRule['parameters']>;

type Evaluate = (
  parameters: RuleParameters,
  subject: Subject,
) => Requirement[] | Promise<Requirement[]>;

const none: Evaluate = () => [];

const bypassable = (name: string): Requirement[] => [
  { name, state: 'bypassable' },
];

const pattern =
  (subject: string): Evaluate =>
  ({ negate, operator = '', pattern: text }) =>
    bypassable(
      `${subject} that ${
        negate ? 'does not match' : 'matches'
      } "${text}" (${operator.replace('_', ' ')})`,
    );

/** Every rule type of GitHub's OpenAPI description. */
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
  // See `mergeMethods`, `enqueueIfRequired`, `requiredChecks` and `findUnverified`.
  required_linear_history: none,
  merge_queue: none,
  required_status_checks: none,
  required_signatures: none,

  pull_request: reviews,
  update: () =>
    bypassable('a merge by a user who may bypass "Restrict updates"'),
  commit_message_pattern: pattern('a commit message'),
  commit_author_email_pattern: pattern('an author email'),
  committer_email_pattern: pattern('a committer email'),
  workflows,
  code_scanning: codeScanning,
  required_deployments: deployments,
  license_compliance_scanning: () => [
    { name: 'license compliance scanning', state: 'unconfirmed' },
  ],
} satisfies Record<string, Evaluate>;

const evaluators = new Map<string, Evaluate>(Object.entries(RULES));

/** Returns what the rules may still require of a blocked pull request. */
export async function openRequirements(
  rules: BranchRule[],
  subject: Subject,
): Promise<Requirement[]> {
  const found: Requirement[] = [];
  for (const { type, parameters = {} } of rules) {
    const unknown = {
      name: `the rule "${type}"`,
      state: 'unconfirmed',
    } as const;
    found.push(
      ...((await evaluators.get(type)?.(parameters, subject)) ?? [unknown]),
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

async function workflows(
  { workflows: required = [] }: RuleParameters,
  { api, pull }: Subject,
): Promise<Requirement[]> {
  const found = await readWorkflowRuns(api, pull.head.sha);
  return required.flatMap(({ path }): Requirement[] => {
    const name = `the workflow ${path}`;
    const run = newest(
      found?.filter(
        each =>
          // The repository can have a workflow of its own at the same path.
          each.workflow_url?.includes('/required_workflows/') &&
          each.path?.split('@')[0].endsWith(path),
      ),
    );
    if (!run) {
      const hint = found ? '' : ' (the credentials cannot read actions)';
      return [{ name: `${name}${hint}`, state: 'unconfirmed' }];
    }
    const state =
      run.status === 'completed' ? stateOf(run.conclusion ?? null) : 'pending';
    return state === 'failed' || state === 'pending' ? [{ name, state }] : [];
  });
}

/** Code scanning reports a check with the name of each tool. */
async function codeScanning(
  { code_scanning_tools: tools = [] }: RuleParameters,
  { api, pull, checks }: Subject,
): Promise<Requirement[]> {
  const open: Requirement[] = [];
  for (const { tool } of tools) {
    const found = await api.askIfAllowed(
      {
        path: `/commits/${pull.head.sha}/check-runs`,
        query: { check_name: tool },
      },
      checkRunsSchema,
    );
    // A job of that name uploads no results by passing, and `neutral` means
    // that some results are missing.
    const result = newest(found?.check_runs.filter(run => !isAction(run)));
    if (result?.conclusion !== 'success') {
      open.push({
        name: `code scanning by ${tool}`,
        state: checks.failed.includes(tool) ? 'failed' : 'unconfirmed',
      });
    }
  }
  return open;
}

async function deployments(
  { required_deployment_environments: environments = [] }: RuleParameters,
  { api, pull }: Subject,
): Promise<Requirement[]> {
  const open: Requirement[] = [];
  for (const environment of environments) {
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
  return open;
}

function newest<T extends { id?: number }>(items: T[] = []): T | undefined {
  return [...items].sort((a, b) => (b.id ?? 0) - (a.id ?? 0))[0];
}
