import {
  createStepRunner,
  PullRequest,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Forges } from '../forges/Forges';
import { assertMayMerge } from '../git/changedPaths';
import {
  conditionOf,
  finalResultOf,
  mergedOutput,
  outputOf,
  PULL_REQUEST_TIMEOUT_MS,
  requestFields,
  retryIfRateLimited,
  WAITING_ERROR_THRESHOLD,
} from './pullRequest';

const config = z.strictObject({
  ...requestFields,
  method: z
    .enum(['merge', 'squash', 'rebase'])
    .default('merge')
    .describe('Merge method'),
  commit: z
    .string()
    .regex(/^[0-9a-f]{40,64}$/, 'must be the full hash of a commit')
    .optional()
    .describe('Merge only if this is the newest commit of the branch'),
});

/** `git-merge-pr`: merges a pull request as soon as the forge allows it. */
export function createMergePrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-merge-pr',
    description: 'Merges a pull request as soon as it is mergeable',
    secretFields: [],
    schema: { config, output: mergedOutput },
    defaults: {
      timeout: PULL_REQUEST_TIMEOUT_MS,
      errorThreshold: WAITING_ERROR_THRESHOLD,
    },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository }) => forges.problems(repository),
    run: context =>
      retryIfRateLimited(async () => {
        const { repository, number, method, commit } = context.config;
        const { interval = forges.intervalMs } = context.config;
        const { provider, call } = await forges.connect(context, repository);
        const request = await provider.get(call, number);
        if (commit && request.head !== commit && request.state !== 'closed') {
          return unexpectedHead(request, commit);
        }
        const end = finalResultOf(request, context, call.repository.url);
        if (end) {
          return end;
        }
        await assertMayMerge(call.repository, request, context.signal);
        await context.beforeEffect();
        const outcome = await provider.merge(call, {
          number,
          method,
          head: request.head,
        });
        if (outcome.state === 'merged') {
          const { mergeCommit } = outcome;
          const merged: PullRequest = {
            ...request,
            state: 'merged',
            mergeCommit,
          };
          return finalResultOf(merged, context, call.repository.url)!;
        }
        const condition = conditionOf(request, context, outcome.message);
        const merging = outcome.state === 'waiting' && outcome.unattended;
        const conditions = [
          { ...condition, ...(merging && { reason: 'Merging' }) },
        ];
        return outcome.state === 'waiting'
          ? {
              status: 'Running',
              message: outcome.message,
              output: outputOf(request),
              conditions,
              retryAfterMs: outcome.retryAfterMs ?? interval,
            }
          : {
              status: 'Failed',
              message: outcome.message,
              output: outputOf(request),
              conditions,
              terminal: true,
            };
      }),
  });
}

/** The result for a pull request whose head is not the expected commit. */
function unexpectedHead(
  { number, head, state }: PullRequest,
  expected: string,
) {
  const was = state === 'merged' ? 'was merged' : 'is';
  return {
    status: 'Failed' as const,
    message: `Pull request #${number} ${was} at ${head.slice(
      0,
      12,
    )}, but ${expected.slice(
      0,
      12,
    )} was expected. Check what was pushed to its branch.`,
    terminal: true,
  };
}
