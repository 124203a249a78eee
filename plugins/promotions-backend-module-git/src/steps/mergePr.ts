import {
  createStepRunner,
  PullRequest,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Forges } from '../forges/Forges';
import { assertMayMerge } from '../git/changedPaths';
import {
  conditionOf,
  endOf,
  mergedOutput,
  PATIENCE_MS,
  requestFields,
  unlessBusy,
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

/**
 * `git-merge-pr`: merges a pull request as soon as the forge allows it.
 *
 * @internal
 */
export function createMergePrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-merge-pr',
    description: 'Merges a pull request as soon as it is mergeable',
    secretFields: [],
    schema: { config, output: mergedOutput },
    defaults: { timeout: PATIENCE_MS, errorThreshold: WAITING_ERROR_THRESHOLD },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository }) => forges.problems(repository),
    run: context =>
      unlessBusy(async () => {
        const { repository, number, method, commit } = context.config;
        const { interval = forges.intervalMs } = context.config;
        const { provider, call } = await forges.reach(context, repository);
        const request = await provider.get(call, number);
        if (commit && request.head !== commit && request.state !== 'closed') {
          return refusal(request, commit);
        }
        const end = endOf(request, context, call.repository.url);
        if (end) {
          return end;
        }
        await assertMayMerge(call.repository, request, context.signal);
        await context.beforeEffect();
        const answer = await provider.merge(call, {
          number,
          method,
          head: request.head,
        });
        if (answer.state === 'merged') {
          const { mergeCommit } = answer;
          const merged: PullRequest = {
            ...request,
            state: 'merged',
            mergeCommit,
          };
          return endOf(merged, context, call.repository.url)!;
        }
        const condition = conditionOf(request, context, answer.message);
        const merging = answer.state === 'waiting' && answer.unattended;
        const conditions = [
          { ...condition, ...(merging && { reason: 'Merging' }) },
        ];
        return answer.state === 'waiting'
          ? {
              status: 'Running',
              message: answer.message,
              conditions,
              retryAfterMs: answer.retryAfterMs ?? interval,
            }
          : {
              status: 'Failed',
              message: answer.message,
              conditions,
              terminal: true,
            };
      }),
  });
}

/** The result for a pull request whose head is not the expected commit. */
function refusal({ number, head, state }: PullRequest, expected: string) {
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
