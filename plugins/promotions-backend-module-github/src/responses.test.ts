import type { components } from '@octokit/openapi-types';
import { z } from 'zod';
import {
  alertsSchema,
  branchRulesSchema,
  branchSchema,
  changedFilesSchema,
  checkRunsSchema,
  combinedStatusSchema,
  commitsSchema,
  createdCommitSchema,
  deploymentSchema,
  deploymentStatusSchema,
  issueEventsSchema,
  listedSchema,
  mergedSchema,
  pullRequestSchema,
  repositorySchema,
  reviewsSchema,
  rulesetSchema,
  toPullRequest,
  workflowRunsSchema,
} from './responses';

type Schemas = components['schemas'];

/** Fails to compile if the schema rejects a response that GitHub may send. */
function accepts<TResponse>() {
  return <TSchema extends z.ZodType>(
    schema: TSchema,
    _same: TResponse extends z.input<TSchema> ? true : never,
  ) => schema;
}

describe('GitHub response schemas', () => {
  it('match the published OpenAPI types', () => {
    accepts<Schemas['pull-request']>()(pullRequestSchema, true);
    accepts<Schemas['pull-request-simple']>()(listedSchema, true);
    accepts<Schemas['pull-request-merge-result']>()(mergedSchema, true);
    accepts<Schemas['combined-commit-status']>()(combinedStatusSchema, true);
    accepts<{ check_runs: Schemas['check-run'][] }>()(checkRunsSchema, true);
    accepts<Schemas['branch-with-protection']>()(branchSchema, true);
    accepts<
      Exclude<
        Schemas['repository-rule'],
        {
          type:
            | 'update'
            | 'merge_queue'
            | 'code_quality'
            | 'code_coverage'
            | 'copilot_code_review'
            | `file_${string}`
            | `max_${string}`;
        }
      >[]
    >()(branchRulesSchema, true);
    accepts<Schemas['code-scanning-alert-items'][]>()(alertsSchema, true);
    accepts<Schemas['diff-entry'][]>()(changedFilesSchema, true);
    accepts<Schemas['pull-request-review'][]>()(reviewsSchema, true);
    accepts<Schemas['commit'][]>()(commitsSchema, true);
    accepts<Schemas['repository-ruleset']>()(rulesetSchema, true);
    accepts<Schemas['git-commit']>()(createdCommitSchema, true);
    accepts<Schemas['full-repository']>()(repositorySchema, true);
    accepts<Schemas['issue-event'][]>()(issueEventsSchema, true);
    accepts<{ workflow_runs: Schemas['workflow-run'][] }>()(
      workflowRunsSchema,
      true,
    );
    accepts<Schemas['deployment']>()(deploymentSchema, true);
    accepts<Schemas['deployment-status']>()(deploymentStatusSchema, true);
    expect.assertions(0);
  });

  it('distinguish a test merge commit from the real one', () => {
    const response = {
      node_id: 'PR_1',
      number: 1,
      html_url: 'https://github.com/acme/deploy/pull/1',
      state: 'open',
      title: 'Two',
      body: null,
      merged_at: null,
      merge_commit_sha: 'f'.repeat(40),
      head: { ref: 'change', sha: 'a'.repeat(40) },
      base: { ref: 'main', sha: 'b'.repeat(40) },
    };
    expect(toPullRequest(response)).not.toHaveProperty('mergeCommit');
    expect(
      toPullRequest({
        ...response,
        state: 'closed',
        merged_at: '2026-01-02T03:04:05Z',
      }),
    ).toMatchObject({ state: 'merged', mergeCommit: 'f'.repeat(40), body: '' });
  });
});
