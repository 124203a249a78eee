import { createConditionSource } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import {
  conditionOf,
  mergedRevisions,
  requestFields,
} from '../steps/pullRequest';
import { Forges } from './Forges';

/**
 * Name of the condition source that tracks a pull request that no step waits
 * for.
 */
export const PULL_REQUEST_SOURCE = 'git-pull-request';

const { repository, number } = requestFields;

/** `git-pull-request`: reports whether a pull request is open. */
export function createPullRequestSource(forges: Forges) {
  return createConditionSource({
    uses: PULL_REQUEST_SOURCE,
    description: 'Whether a pull request is open',
    schema: z.strictObject({ repository, number }),
    needs: ({ repository: url }) => ({ repositories: [url] }),
    probe: async context => {
      const { config } = context;
      const { provider, call } = await forges.connect(
        context,
        config.repository,
      );
      const request = await provider.get(call, config.number);
      const { type: _type, ...report } = conditionOf(request, {});
      return { ...report, left: mergedRevisions(request, call.repository.url) };
    },
  });
}
