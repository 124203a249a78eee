import { z } from 'zod';
import { Body, Query } from '../types';
import { created, notFound, ok } from './responses';
import { ApiRequest, Handler, pageOf, pageQuery, Routes } from './routes';

// The defaults are those that GitHub documents.
const createBody = z.strictObject({
  ref: z.string(),
  task: z.string().default('deploy'),
  environment: z.string().default('production'),
  production_environment: z.boolean().optional(),
  payload: z.custom<Body<'repos/create-deployment'>['payload']>(),
  auto_merge: z.boolean().default(true),
  required_contexts: z.array(z.string()).optional(),
}) satisfies z.ZodType<Body<'repos/create-deployment'>>;

const statusBody = z.strictObject({
  state: z.enum(['error', 'failure', 'inactive', 'in_progress', 'success']),
  description: z.string().max(140),
  log_url: z.url(),
  auto_inactive: z.boolean().default(true),
}) satisfies z.ZodType<Body<'repos/create-deployment-status'>>;

const listQuery = pageQuery.extend({
  sha: z.string().optional(),
  task: z.string().optional(),
  environment: z.string().optional(),
}) satisfies z.ZodType<Query<'repos/list-deployments'>>;

export type Deployment = z.infer<typeof createBody> & {
  id: number;
  /** Oldest first. */
  statuses: Array<z.infer<typeof statusBody> & { id: number }>;
};

export const deploymentRoutes: Routes = {
  'GET /repos/{owner}/{repo}/deployments': list,
  'POST /repos/{owner}/{repo}/deployments': ({ repository, body }) => {
    const deployment = { ...createBody.parse(body), id: repository.nextId() };
    repository.deployments.push({ ...deployment, statuses: [] });
    return created(deployment);
  },
  'GET /repos/{owner}/{repo}/deployments/{deployment_id}/statuses':
    withDeployment(({ statuses }) => ok([...statuses].reverse())),
  'POST /repos/{owner}/{repo}/deployments/{deployment_id}/statuses':
    withDeployment(({ statuses }, { repository, body }) => {
      const status = { ...statusBody.parse(body), id: repository.nextId() };
      statuses.push(status);
      return created(status);
    }),
};

function list({ repository, query }: ApiRequest) {
  const { sha, task, environment, ...page } = listQuery.parse(query);
  const found = repository.deployments.filter(
    deployment =>
      (!sha || deployment.ref === sha) &&
      (!task || deployment.task === task) &&
      (!environment || deployment.environment === environment),
  );
  return ok(pageOf(found.reverse(), page));
}

function withDeployment(
  handle: (deployment: Deployment, request: ApiRequest) => ReturnType<Handler>,
): Handler {
  return request => {
    const deployment = request.repository.deployments.find(
      ({ id }) => id === Number(request.params.deployment_id),
    );
    return deployment ? handle(deployment, request) : notFound();
  };
}
