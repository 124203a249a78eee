import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { Forges } from '../forges/Forges';
import {
  conditionOf,
  mergedOutput,
  outputOf,
  PULL_REQUEST_TIMEOUT_MS,
  requestFields,
  skippedResult,
  WAITING_ERROR_THRESHOLD,
} from './pullRequest';
import { surviveForgeFaults, wasSeen } from './pullRequestFaults';
import { finishRequest } from './pullRequestResult';
import { assertTargetUnchanged } from './renderedTarget';

/**
 * `git-wait-for-pr`: waits until a pull request is merged. Fails if it is
 * closed without merging.
 */
export function createWaitForPrRunner(forges: Forges) {
  return createStepRunner({
    uses: 'git-wait-for-pr',
    description: 'Waits until a pull request is merged',
    secretFields: [],
    schema: { config: z.strictObject(requestFields), output: mergedOutput },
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
      return surviveForgeFaults(context, faults, async () => {
        const { provider, call } = await forges.connect(context, repository);
        const request = await provider.get(call, number);
        if (request.state !== 'open') {
          return finishRequest(call.repository, request, context);
        }
        await assertTargetUnchanged(call.repository, request, context);
        return {
          status: 'Running',
          message: `Waiting for pull request #${number} to be merged.`,
          output: outputOf(request),
          conditions: [conditionOf(request, context)],
          waitingFor: 'person',
          retryAfterMs: interval,
        };
      });
    },
  });
}
