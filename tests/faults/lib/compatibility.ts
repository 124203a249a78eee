import { findPipeline } from './pipelines';
import { TestCluster } from './TestCluster';
import { until } from './until';

/** A deferred report is retried after half its age, and can be two rollouts old. */
const RETRY_TIMEOUT_MS = 360_000;

/** Checks that the current code copes with what an earlier release has left behind. */
export async function checkLeftovers(
  cluster: TestCluster,
  name: string,
): Promise<string[]> {
  const client = cluster.client();
  await until(
    'the deferred reports to be resolved',
    async () =>
      !(await cluster
        .database('deployment_events')
        .whereNotNull('report')
        .first()),
    RETRY_TIMEOUT_MS,
  );
  const id = await findPipeline(client, name);
  const { items } = await client.request(
    `/pipelines/${id}/promotions?limit=100`,
  );
  return items
    .filter(({ phase, request }: any) => phase !== 'Pending' && request)
    .map(
      ({ stage, phase, request }: any) =>
        `${name}: a promotion to ${stage} is ${phase}, and its request is ${request.state}`,
    );
}
