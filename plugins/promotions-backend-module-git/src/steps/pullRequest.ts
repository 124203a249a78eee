import {
  durationField,
  OutsideRevision,
  PullRequest,
  StepCondition,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { INTERVAL_LIMITS } from '../forges/interval';

/** Default timeout of the steps that wait for a pull request. */
export const PULL_REQUEST_TIMEOUT_MS = 7 * 24 * 60 * 60 * 1000;

/** Tolerates a brief forge outage. */
export const ERROR_THRESHOLD = 5;

/** Leaves about an hour to fix credentials that expire during a review. */
export const WAITING_ERROR_THRESHOLD = 60;

/** Type of the stage condition for a pull request. */
export const REQUEST_CONDITION = 'PullRequestOpen';

/** Fields that identify the pull request in the steps after git-open-pr. */
export const requestFields = {
  repository: z
    .string()
    .describe('Repository URL: http or https, without credentials'),
  number: z
    .int()
    .min(0)
    .describe(
      'Number of the pull request, an output of git-open-pr. With 0, the step is skipped',
    ),
  interval: durationField(
    'How often to check the pull request. Default: `promotions.git.pullRequests.interval`.',
    INTERVAL_LIMITS,
  ).optional(),
};

/** Builds the stage condition for a pull request. */
export function conditionOf(
  request: PullRequest,
  { target }: Pick<StepContext<unknown>, 'target'>,
  message = stateOf(request),
): StepCondition {
  return {
    type: REQUEST_CONDITION,
    status: request.state === 'open' ? 'True' : 'False',
    reason: { open: 'Open', merged: 'Merged', closed: 'Closed' }[request.state],
    message,
    url: request.url,
    ...(target && { target: target.name }),
  };
}

/** The result of a step that waits for a pull request with a conflict. */
export function conflictResult(
  request: PullRequest,
  context: StepContext<unknown>,
) {
  const { number, conflict, targetBranch } = request;
  const verb = conflict === 'suspected' ? 'appears to conflict' : 'conflicts';
  const cause = `Pull request #${number} ${verb} with branch "${targetBranch}".`;
  return {
    message: `${cause} Resolve the conflict, or abort and promote again.`,
    conditions: [
      { ...conditionOf(request, context, cause), reason: 'Conflict' },
    ],
    // No reviewer can merge it, so the wait counts as a stall.
    waitingFor: undefined,
  };
}

export function stateOf({ number, state }: PullRequest): string {
  switch (state) {
    case 'merged':
      return `Pull request #${number} is merged.`;
    case 'closed':
      return `Pull request #${number} was closed without being merged.`;
    default:
      return `Pull request #${number} is open.`;
  }
}

/**
 * The result of a step that was given the number 0, which git-open-pr outputs
 * if nothing changed.
 */
export function skippedResult({ left = [] }: StepContext<unknown>) {
  const commit = left.filter(each => each.unchanged).at(-1)?.revision ?? '';
  return {
    status: 'Skipped' as const,
    message: 'Nothing changed, so there is no pull request.',
    output: { number: 0, url: '', commit },
  };
}

/** The merge commit, which verification compares with the deployed revision. */
export function mergedRevisions(
  { mergeCommit, targetBranch: branch }: PullRequest,
  repository: string,
): OutsideRevision[] {
  return mergeCommit ? [{ revision: mergeCommit, repository, branch }] : [];
}

/** Also returned before the merge, so that pages can link the pull request. */
export function outputOf({ number, url, state, mergeCommit }: PullRequest) {
  return { number, url, commit: (state === 'merged' && mergeCommit) || '' };
}

export const mergedOutput = z.object({
  number: z.number().describe('Number of the pull request'),
  url: z.string().describe('URL of the pull request'),
  commit: z
    .string()
    .describe('Hash of the resulting commit on the target branch'),
  blockedBy: z
    .array(z.string())
    .optional()
    .describe(
      'The freezes and closed windows that block the merge, or despite which a user merged',
    ),
  mergedBy: z.string().optional().describe("That user's name on the forge"),
});
