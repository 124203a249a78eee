import { Case } from '../lib/Case';
import { checkAll } from '../lib/invariants';
import {
  startJourney,
  deployment,
  finishJourney,
  waitForPromotion,
} from '../lib/journey';
import { TestCluster } from '../lib/TestCluster';
import { Report } from '../lib/Report';
import { until } from '../lib/until';

const TIMES = 100;

/** Sends the same event many times to both replicas at once. */
function flood(cluster: TestCluster, event: ReturnType<typeof deployment>) {
  return Promise.allSettled(
    cluster.replicas.flatMap(replica => {
      const client = cluster.clientOf(replica);
      return Array.from({ length: TIMES / 2 }, () => client.sendOnce(event));
    }),
  );
}

async function sameEvent(
  cluster: TestCluster,
  report: Report,
  kill: boolean,
): Promise<string[]> {
  await cluster.ensureRunning();
  const run = await cluster.arm();
  const pipeline = cluster.nextPipeline();
  const journey = await startJourney(cluster, pipeline);
  await waitForPromotion(cluster, journey, 'dev');
  const sending = flood(cluster, deployment(journey));
  if (kill) {
    await cluster.replicas[0].kill('SIGKILL');
    report.injected('SIGKILL');
    cluster.replicas[0].start();
  }
  const responses = await sending;
  report.injected('duplicate event', TIMES - 1);
  const refused = responses.filter(
    response =>
      response.status === 'fulfilled' && response.value.status !== 202,
  );
  const problems: string[] = refused.map(
    response =>
      `a duplicate event got the response ${JSON.stringify(response)}`,
  );
  await finishJourney(cluster, journey);
  problems.push(
    ...(await checkAll(cluster, report, [journey], {
      trace: await run.trace(),
    })),
  );
  return problems;
}

/** The version is unknown, so the event itself creates the freight. */
async function unknownVersion(
  cluster: TestCluster,
  report: Report,
): Promise<string[]> {
  await cluster.ensureRunning();
  const pipeline = cluster.nextPipeline();
  const client = cluster.client();
  const { items } = await client.request(
    `/pipelines?entityRef=component:default/${pipeline}`,
  );
  const pipelineId = items[0].id;
  const version = `9.${Date.now()}.0`;
  const event = deployment({
    pipeline,
    pipelineId,
    version,
    freight: '',
    event: `${pipeline}-${version}`,
  });
  await flood(cluster, event);
  report.injected('duplicate event', TIMES - 1);
  const found = await until('the freight of the event', async () => {
    const { items: freight } = await client.request(
      `/pipelines/${pipelineId}/freight?limit=100`,
    );
    const own = freight.filter((each: any) =>
      each.artifacts.some((artifact: any) => artifact.version === version),
    );
    return own.length > 0 && own;
  });
  const timeline = await client.request(
    `/pipelines/${pipelineId}/timeline?freight=${found[0].id}&limit=100`,
  );
  const created = timeline.items.filter(
    ({ kind }: any) => kind === 'freight.created',
  );
  report.checked('event');
  return found.length === 1 && created.length === 1
    ? []
    : [
        `the event created ${found.length} freight, with ${created.length} timeline entries`,
      ];
}

/** Duplicate deliveries of events. */
export const eventCases: Case[] = [
  {
    name: `the same event ${TIMES} times to both replicas`,
    run: (cluster, report) => sameEvent(cluster, report, false),
  },
  {
    name: `the same event ${TIMES} times to both replicas, one of which is killed`,
    run: (cluster, report) => sameEvent(cluster, report, true),
  },
  {
    name: `the same event of an unknown version ${TIMES} times to both replicas`,
    run: unknownVersion,
  },
];
