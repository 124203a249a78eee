import {
  ForgeCall,
  ForgeDeployments,
  ForgeDeploymentState,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { deploymentSchema, deploymentStatusSchema } from './responses';
import { GithubApi } from './GithubApi';

/**
 * Distinguishes these deployments from those that trigger a deployment
 * workflow.
 */
const TASK = 'promotion';

const STATES: Record<ForgeDeploymentState, string> = {
  running: 'in_progress',
  success: 'success',
  failure: 'failure',
  // GitHub has no canceled state, and `inactive` would imply that it was live.
  canceled: 'error',
  inactive: 'inactive',
};

const payloadSchema = z.object({ promotionKey: z.string() });

/**
 * Reports deployments through the REST API. GitHub creates missing
 * environments.
 */
export function githubDeployments(
  apiOf: (call: ForgeCall) => GithubApi,
): ForgeDeployments {
  return {
    async find(call, { key, commit, environment }) {
      const query = { sha: commit, environment, task: TASK, per_page: '100' };
      const listed = await apiOf(call).ask(
        { path: '/deployments', query },
        { status: 200, schema: z.array(deploymentSchema) },
      );
      return listed
        .filter(
          ({ payload }) =>
            payloadSchema.safeParse(payload).data?.promotionKey === key,
        )
        .map(({ id }) => String(id));
    },

    async create(call, { key, commit, environment, production }) {
      const body = {
        // A branch or tag may have moved since.
        ref: commit,
        task: TASK,
        environment,
        production_environment: production,
        payload: { promotionKey: key },
        // This is only a report: disable auto-merge and status checks.
        auto_merge: false,
        required_contexts: [],
      };
      const { id } = await apiOf(call).ask(
        { method: 'POST', path: '/deployments', body },
        { status: 201, schema: deploymentSchema },
      );
      return String(id);
    },

    async update(call, id, { state, description, url }) {
      const api = apiOf(call);
      const path = `/deployments/${id}/statuses`;
      const response = await api.send({ path, query: { per_page: '100' } });
      if (response.status === 404) {
        // The deployment was deleted, unless the credentials lost access to the
        // repository.
        await api.ask(
          { path: '/deployments', query: { per_page: '1' } },
          { status: 200, schema: z.array(deploymentSchema) },
        );
        return;
      }
      const [latest] = api
        .read(response, {
          status: 200,
          schema: z.array(deploymentStatusSchema),
        })
        .sort((a, b) => b.id - a.id);
      if (latest?.state !== STATES[state]) {
        const body = {
          state: STATES[state],
          description,
          log_url: url,
          // Would deactivate the deployments of other components in the same
          // repository.
          auto_inactive: false,
        };
        await api.ask(
          { method: 'POST', path, body },
          { status: 201, schema: deploymentStatusSchema },
        );
      }
    },
  };
}
