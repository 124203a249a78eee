import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  BackendOptions,
  pipelineComponent,
  startBackend,
} from '@promotions/testkit/backend';
import { TestGithub } from '@promotions/testkit/github';
import githubModule from '..';

export type GithubBackend = Awaited<ReturnType<typeof startGithubBackend>>;

/** Starts a backend for the repository's `promotions.yaml`, with Ada as the client. */
export async function startGithubBackend(
  github: TestGithub,
  options: Pick<BackendOptions, 'features' | 'database'> & {
    promotions?: object;
    /** The `deployments` setting of the grant. */
    deployments?: boolean | string;
  } = {},
) {
  const { features = [], database, promotions, deployments } = options;
  const backend = await startBackend({
    features: [gitModule, githubModule, ...features],
    entities: [pipelineComponent('podinfo', github.rawUrl('promotions.yaml'))],
    database,
    config: {
      integrations: { github: [github.integration] },
      promotions: {
        grants: [
          {
            name: 'deployments',
            entities: { kind: 'Component' },
            repositories: [{ ...github.grant, deployments }],
          },
        ],
        git: { pullRequests: { interval: '1s' } },
        limits: { drain: '1s' },
        ...promotions,
      },
    },
  });
  return { ...backend, client: backend.as('ada') };
}
