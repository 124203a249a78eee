import { findPipeline } from './pipelines';
import { TestCluster } from './TestCluster';
import { until } from './until';

/** One version's progress through a pipeline. */
export interface Journey {
  /** Name of the pipeline. */
  pipeline: string;
  pipelineId: string;
  version: string;
  freight: string;
  /** ID of its deployment event. */
  event: string;
  /** The revision in that event. Defaults to the version. */
  revision?: string;
}

/** Longer than any lease or delay in the suite. */
const TIMEOUT_MS = 120_000;

let journeyCount = 0;

/** Creates a version and promotes it to `dev`, as a user would. */
export async function startJourney(
  cluster: TestCluster,
  pipeline: string,
): Promise<Journey> {
  journeyCount += 1;
  const version = `1.${journeyCount}.0`;
  const client = cluster.client();
  const pipelineId = await findPipeline(client, pipeline);
  const artifacts = [{ kind: 'generic', name: 'app', version }];
  const { id: freight } = await client.request(
    `/pipelines/${pipelineId}/freight`,
    {
      body: { artifacts },
    },
  );
  const journey = {
    pipeline,
    pipelineId,
    version,
    freight,
    event: `${pipeline}-${version}`,
  };
  await client.request(`/pipelines/${pipelineId}/promotions`, {
    body: { stage: 'dev', freight },
    headers: { 'Idempotency-Key': journey.event },
  });
  return journey;
}

/** Waits for the promotion to a stage to finish, and returns its phase. */
export async function waitForPromotion(
  cluster: TestCluster,
  journey: Journey,
  stage: string,
): Promise<string> {
  const client = cluster.client();
  const ended = await until(
    `${journey.pipeline} ${journey.version} to be promoted to ${stage}`,
    async () => {
      const { items } = await client.request(
        `/pipelines/${journey.pipelineId}/promotions?stage=${stage}`,
      );
      const own = items.find((each: any) =>
        each.freight.includes(journey.freight),
      );
      return own && !['Pending', 'Running'].includes(own.phase) && own;
    },
    TIMEOUT_MS,
  );
  return ended.phase;
}

/** Sends the deployment event, as the cluster would. */
export async function reportDeployment(
  cluster: TestCluster,
  journey: Journey,
): Promise<void> {
  await cluster.client().send(deployment(journey));
}

export function deployment({
  event,
  pipelineId,
  version,
  revision = version,
}: Journey) {
  return {
    id: event,
    pipeline: pipelineId,
    stage: 'dev',
    target: 'dev',
    revision,
    phase: 'Succeeded' as const,
  };
}

/** Waits for the stage run to finish, and returns its state. */
export async function waitForRun(
  cluster: TestCluster,
  journey: Journey,
  stage: string,
): Promise<string> {
  const client = cluster.client();
  const ended = await until(
    `the run of ${journey.pipeline} ${journey.version} in ${stage} to end`,
    async () => {
      const { items } = await client.request(
        `/pipelines/${journey.pipelineId}/runs?stage=${stage}&freight=${journey.freight}`,
      );
      const [own] = items;
      return own && own.state !== 'Progressing' && own;
    },
    TIMEOUT_MS,
  );
  return ended.state;
}

/** Takes a new version through both stages. */
export async function runJourney(
  cluster: TestCluster,
  pipeline: string,
): Promise<Journey> {
  const journey = await startJourney(cluster, pipeline);
  await finishJourney(cluster, journey);
  return journey;
}

/** Takes a started journey to its end. */
export async function finishJourney(
  cluster: TestCluster,
  journey: Journey,
): Promise<void> {
  await waitForPromotion(cluster, journey, 'dev');
  await reportDeployment(cluster, journey);
  await waitForPromotion(cluster, journey, 'prod');
  await waitForRun(cluster, journey, 'dev');
  await waitForRun(cluster, journey, 'prod');
}
