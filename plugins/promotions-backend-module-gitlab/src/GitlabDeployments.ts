import {
  ForgeApi,
  ForgeCall,
  ForgeDeployment,
  ForgeDeployments,
  ForgeDeploymentState,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { findCommit } from './commits';
import { Gitlab } from './Gitlab';

/** Tolerated clock skew between GitLab and the backend. */
const SKEW_MS = 60_000;

const STATUSES: Record<ForgeDeploymentState, string> = {
  running: 'running',
  success: 'success',
  failure: 'failed',
  canceled: 'canceled',
  // GitLab treats the latest successful deployment as the current one.
  inactive: 'success',
};

const schema = z.object({
  id: z.number(),
  sha: z.string(),
  status: z.string(),
  created_at: z.string(),
  /** The CI job that created the deployment. */
  deployable: z.object({}).nullish(),
});

const environmentSchema = z.object({ name: z.string() });

/**
 * Reports deployments through the GitLab REST API, which cannot store a key,
 * description or link.
 */
export class GitlabDeployments implements ForgeDeployments {
  constructor(private readonly gitlab: Gitlab) {}

  async find(
    call: ForgeCall,
    { environment, commit, startedAt }: ForgeDeployment,
  ): Promise<string[]> {
    const api = this.gitlab.api(call);
    const query = {
      environment,
      order_by: 'id',
      sort: 'desc',
      per_page: '100',
    };
    const found = await api.ask(
      { path: '/deployments', query },
      { status: 200, schema: schema.array() },
    );
    const since = Date.parse(startedAt) - SKEW_MS;
    return found
      .filter(
        each =>
          each.sha === commit &&
          // This finds a deployment that was created, but whose ID was lost. Without
          // its ID it was never updated, so it is still running.
          each.status === 'running' &&
          !each.deployable &&
          Date.parse(each.created_at) >= since,
      )
      .map(({ id }) => String(id));
  }

  async create(call: ForgeCall, deployment: ForgeDeployment): Promise<string> {
    const { environment, production, commit, tag, branch } = deployment;
    const api = this.gitlab.api(call);
    if (production) {
      await ensureProduction(api, environment);
    }
    // GitLab rejects a branch or tag that has been deleted.
    const name = tag ?? branch;
    const ref = name && (await findCommit(api, name)) ? name : commit;
    const { id } = await api.ask(
      {
        method: 'POST',
        path: '/deployments',
        body: {
          environment,
          sha: commit,
          ref,
          tag: ref === tag,
          status: 'running',
        },
      },
      { status: 201, schema },
    );
    return String(id);
  }

  async update(
    call: ForgeCall,
    id: string,
    { state }: ForgeDeployment,
  ): Promise<void> {
    // Deployments are created as running, and a finished one cannot be
    // restarted.
    if (state === 'running') {
      return;
    }
    const api = this.gitlab.api(call);
    const path = `/deployments/${encodeURIComponent(id)}`;
    const status = STATUSES[state];
    const response = await api.send({ path });
    const deleted =
      response.status === 404 && !/project/i.test(api.told(response));
    // GitLab rejects an update to the current status.
    if (
      !deleted &&
      api.read(response, { status: 200, schema }).status !== status
    ) {
      await api.ask(
        { method: 'PUT', path, body: { status } },
        { status: 200, schema },
      );
    }
  }
}

/**
 * Creating a deployment also creates its environment, but infers the tier from
 * the name.
 */
async function ensureProduction(api: ForgeApi, name: string): Promise<void> {
  const path = '/environments';
  const found = await api.ask(
    { path, query: { name } },
    { status: 200, schema: environmentSchema.array() },
  );
  if (found.length > 0) {
    return;
  }
  const response = await api.send({
    method: 'POST',
    path,
    body: { name, tier: 'production' },
  });
  // Another promotion may have created it concurrently.
  if (!/already been taken/.test(api.told(response))) {
    api.read(response, { status: 201, schema: environmentSchema });
  }
}
