import { runJourney, waitForRun } from './journey';
import { findPipeline, refresh } from './pipelines';
import { TestCluster } from './TestCluster';
import { until } from './until';

/** A deferred report is retried after half its age, and can be two rollouts old. */
const RETRY_TIMEOUT_MS = 360_000;

/**
 * Adds `links`, which 1.1 does not know, to a document. Whether or not the
 * replicas accept it, the pipeline must still release a version.
 */
export async function checkLinks(
  cluster: TestCluster,
  name: string,
  expected: 'Good' | 'Broken',
): Promise<string[]> {
  const { documents } = cluster.effects;
  const document = JSON.parse(documents.get(`${name}.json`)!);
  document.spec.stages[0].links = [
    { title: 'Logs', url: 'https://logs.example.com' },
  ];
  documents.set(`${name}.json`, JSON.stringify(document));
  const client = cluster.client();
  const { state, errors } = await refresh(
    client,
    await findPipeline(client, name),
  );
  const run = await waitForRun(
    cluster,
    await runJourney(cluster, name),
    'prod',
  );
  return state === expected && run === 'Succeeded'
    ? []
    : [`${name} with links: ${state} ${JSON.stringify(errors)}, run ${run}`];
}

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
