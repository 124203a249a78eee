import { createForgeModule } from '@promotions/backstage-plugin-promotions-node/internal';
import { Gitlab } from './Gitlab';
import { GitlabDeployments } from './GitlabDeployments';
import { GitlabMergeRequests } from './GitlabMergeRequests';
import { readStatuses } from './statuses';
import { webhooks } from './webhooks';

/**
 * Adds merge requests, commit statuses, deployments and webhooks for gitlab.com
 * and self-managed GitLab. Requires the git module.
 *
 * @public
 */
export const promotionsModuleGitlab = createForgeModule(
  'gitlab',
  integrations => {
    const gitlab = new Gitlab(integrations, () => new Date());
    const requests = new GitlabMergeRequests(gitlab);
    return {
      requests,
      forge: {
        name: 'gitlab',
        handles: url => gitlab.handles(url),
        statuses: async (call, ref) => readStatuses(gitlab.api(call), ref),
        deployments: new GitlabDeployments(gitlab),
        webhooks,
      },
    };
  },
);
