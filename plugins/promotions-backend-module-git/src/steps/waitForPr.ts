import {
  createStepRunner,
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Forges } from '../forges/Forges';
import { withRecordedMerge } from './forgeLag';
import { applyMergeBlock } from './mergeBlock';
import {
  conditionOf,
  conflictResult,
  mergedOutput,
  outputOf,
  PULL_REQUEST_TIMEOUT_MS,
  requestFields,
  skippedResult,
  WAITING_ERROR_THRESHOLD,
} from './pullRequest';
import { surviveForgeFaults, wasSeen } from './pullRequestFaults';
import { isRetargeted } from './pullRequestMarkers';
import {
  closeIfNeedless,
  finishRequest,
  retargetedResult,
} from './pullRequestResult';
import { assertTargetUnchanged } from './renderedTarget';

/** Time for which a suspected conflict must persist. */
const CONFLICT_GRACE_MS = 30_000;

const output = mergedOutput.extend({
  mergedAt: z
    .string()
    .optional()
    .describe('Time of the merge, if the forge reports it'),
  conflictAt: z
    .number()
    .optional()
    .describe(
      'Set while there may be a conflict: the epoch milliseconds from which it is reported',
    ),
});

/**
 * `git-wait-for-pr`: waits until a pull request is merged. Fails if it is
 * closed without merging.
 */
export function createWaitForPrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-wait-for-pr',
    description: 'Waits until a pull request is merged',
    passive: true,
    secretFields: [],
    schema: { config: z.strictObject(requestFields), output },
    defaults: {
      timeout: PULL_REQUEST_TIMEOUT_MS,
      errorThreshold: WAITING_ERROR_THRESHOLD,
    },
    needs: ({ repository }) => ({ repositories: [repository] }),
    problems: ({ repository }) => forges.problems(repository),
    run: async context => {
      const { repository, number } = context.config;
      const { interval = forges.intervalMs } = context.config;
      if (number === 0) {
        return skippedResult(context);
      }
      const faults = {
        exists: () => wasSeen(context, number),
        intervalMs: interval,
      };
      return surviveForgeFaults<z.infer<typeof output>>(
        context,
        faults,
        async () => {
          const forge = await forges.connect(context, repository);
          const { provider, call } = forge;
          const request = withRecordedMerge(
            await provider.get(call, number),
            context,
          );
          if (isRetargeted(request)) {
            return retargetedResult(request, context);
          }
          if (request.state !== 'open') {
            const ended = await finishRequest(
              call.repository,
              request,
              context,
            );
            // Output the time of the merge, because the step may notice a user's merge
            // much later.
            const mergedAt = new Date(request.mergedAt ?? NaN).toJSON();
            return request.state === 'merged' && mergedAt
              ? { ...ended, output: { ...ended.output, mergedAt } }
              : ended;
          }
          const needless = await closeIfNeedless(forge, request, context);
          if (needless) {
            return needless;
          }
          await assertTargetUnchanged(call.repository, request, context);
          const blocked = await applyMergeBlock(
            forge,
            context,
            request,
            interval,
          );
          const conflictAt = conflictTime(request, context);
          const untilConflict =
            (conflictAt ?? Infinity) - context.now().getTime();
          const conflict =
            untilConflict <= 0 ? conflictResult(request, context) : undefined;
          const result = blocked ?? {
            status: 'Running' as const,
            message: `Waiting for pull request #${number} to be merged.`,
            output: outputOf(request),
            conditions: [conditionOf(request, context)],
            waitingFor: 'person' as const,
            ...conflict,
          };
          return {
            ...result,
            output: { ...result.output, ...(conflictAt && { conflictAt }) },
            // While a merge block applies, its result is returned, which pauses the
            // deadlines. A conflict is still reported in the condition.
            conditions: conflict?.conditions ?? result.conditions,
            retryAfterMs:
              untilConflict > 0 ? Math.min(interval, untilConflict) : interval,
          };
        },
      );
    },
  });
}

/**
 * Returns the time from which a conflict is reported. A known conflict outlasts
 * the checks that follow each push to the target branch.
 */
function conflictTime(
  { conflict }: PullRequest,
  context: StepContext<unknown>,
): number | undefined {
  const last = output.safeParse(context.lastOutput).data?.conflictAt;
  if (conflict === 'checking') {
    return last;
  }
  const graceMs = conflict === 'suspected' ? CONFLICT_GRACE_MS : 0;
  return conflict && (last ?? context.now().getTime() + graceMs);
}
