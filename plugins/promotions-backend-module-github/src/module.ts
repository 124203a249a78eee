import { createForgeModule } from '@promotions/backstage-plugin-promotions-node/internal';
import { githubDeployments } from './deployments';
import { GithubApi } from './GithubApi';
import { GithubPullRequests } from './GithubPullRequests';
import { DEPLOYMENTS, STATUSES } from './errors';
import { readStatuses } from './statuses';
import { webhooks } from './webhooks';

/**
 * Adds GitHub and GitHub Enterprise Server support to the git module's steps
 * `git-open-pr`, `git-wait-for-pr` and `git-merge-pr`, and provides commit
 * statuses, deployments and webhooks.
 *
 * @public
 */
export const promotionsModuleGithub = createForgeModule(
  'github',
  integrations => {
    const options = { integrations, now: () => new Date() };
    const requests = new GithubPullRequests(options);
    return {
      requests,
      forge: {
        name: requests.name,
        handles: url => requests.handles(url),
        statuses: async (call, ref) =>
          readStatuses(GithubApi.of(call, options, STATUSES), ref),
        deployments: githubDeployments(call =>
          GithubApi.of(call, options, DEPLOYMENTS),
        ),
        webhooks,
      },
    };
  },
);
