import {
  isTerminal,
  PullRequest,
  StepContext,
} from '@promotions/backstage-plugin-promotions-node';
import { forgeStatusOf } from '@promotions/backstage-plugin-promotions-node/internal';
import { Forge } from '../forges/Forges';
import { assertMayPropose } from '../git/changedPaths';
import { isOwn } from './pullRequestMarkers';

/**
 * Returns warnings instead of failing if the forge rejects a label or reviewer:
 * a user who has left the company must not block a rollback.
 */
export async function addLabelsAndReviewers(
  { provider, call }: Forge,
  context: StepContext<{ labels?: string[]; reviewers?: string[] }>,
  request: PullRequest,
): Promise<string[]> {
  const { number, state } = request;
  const { labels = [], reviewers = [] } = context.config;
  const warnings: string[] = [];
  const warn = (action: string) => (error: Error) => {
    if (!isTerminal(error) || forgeStatusOf(error) === 401) {
      throw error;
    }
    warnings.push(`Failed to ${action}: ${error.message}`);
  };
  if (state === 'open' && labels.length > 0) {
    if (!isOwn(request, context)) {
      // A label can make a bot merge the pull request.
      await assertMayPropose(call.repository, request, context.signal);
    }
    await provider
      .addLabels?.(call, { number, labels })
      .catch(warn('add labels'));
  }
  if (state === 'open' && reviewers.length > 0) {
    await provider
      .requestReviews?.(call, { number, reviewers })
      .catch(warn('request reviews'));
  }
  warnings.forEach(warning => context.logger.warn(warning));
  return warnings;
}
