import { Case } from '../lib/Case';
import { TestCluster } from '../lib/TestCluster';
import { sleep, until } from '../lib/until';

/** Like a production setting, but shorter. */
const REFRESH_MS = 5_000;
const OVERRIDES = { refreshMs: REFRESH_MS };
/** A scheduler that waited for the timeout of the job would take ten minutes. */
const TIMEOUT_MS = 60_000;
/** Slow responses, so that a read is in progress at any moment. */
const SLOW_MS = 2_000;
const MAX_JITTER_MS = 3_000;

const TYPE = 'Reachable';
const SIGNALS: NodeJS.Signals[] = ['SIGTERM', 'SIGKILL'];

/**
 * After a shutdown interrupts a periodic job, its first run after the restart
 * succeeds.
 */
export const jobCases: Case[] = SIGNALS.flatMap(signal => [
  {
    name: `${signal} while documents are read`,
    async run(cluster, report) {
      const pipeline = cluster.nextPipeline();
      await cluster.ensureRunning(OVERRIDES);
      await stopAll(cluster, signal);
      report.injected(signal, cluster.replicas.length);
      const isRead = change(cluster, pipeline, () => {});
      await cluster.ensureRunning(OVERRIDES);
      await isRead();
      report.checked('reading');
      return [];
    },
  },
  {
    name: `${signal} while a condition is polled`,
    async run(cluster, report) {
      const { documents, host } = cluster.effects;
      const pipeline = cluster.nextPipeline();
      const health = `health-of-${pipeline}`;
      const url = `http://${host}/documents/${health}`;
      await cluster.ensureRunning(OVERRIDES);
      try {
        await change(cluster, pipeline, ({ stages }) => {
          stages[0].conditions = [
            { type: TYPE, uses: 'http', with: { url }, every: '3s' },
          ];
        })();
        await waitForStatus(cluster, pipeline, 'False');
        await stopAll(cluster, signal);
        report.injected(signal, cluster.replicas.length);
        documents.set(health, 'It is well.');
        await cluster.ensureRunning(OVERRIDES);
        await waitForStatus(cluster, pipeline, 'True');
        report.checked('looking');
        await change(cluster, pipeline, ({ stages }) => {
          delete stages[0].conditions;
        })();
        return [];
      } finally {
        documents.delete(health);
      }
    },
  },
]);

/** Stops both replicas while they wait for a response. */
async function stopAll(
  cluster: TestCluster,
  signal: NodeJS.Signals,
): Promise<void> {
  const { delays } = cluster.effects;
  delays.set('documents', SLOW_MS);
  try {
    await sleep(REFRESH_MS + Math.random() * MAX_JITTER_MS);
    await Promise.all(cluster.replicas.map(replica => replica.kill(signal)));
  } finally {
    delays.delete('documents');
  }
}

/**
 * Changes a pipeline's document. Returns a function that waits until the change
 * was read.
 */
function change(
  cluster: TestCluster,
  pipeline: string,
  mutate: (spec: any) => void,
) {
  const { documents } = cluster.effects;
  const file = `${pipeline}.json`;
  const document = JSON.parse(documents.get(file)!);
  const description = `Changed at ${performance.now()}`;
  document.metadata.description = description;
  mutate(document.spec);
  documents.set(file, JSON.stringify(document));
  return () =>
    until(
      'the changed document to be read',
      async () =>
        (await getPipeline(cluster, pipeline)).description === description,
      TIMEOUT_MS,
    );
}

async function waitForStatus(
  cluster: TestCluster,
  pipeline: string,
  status: string,
) {
  await until(
    `the condition to be ${status}`,
    async () => {
      const { id } = await getPipeline(cluster, pipeline);
      const { stages } = await cluster
        .client()
        .request(`/pipelines/${id}/board`);
      const { conditions } = stages[0];
      return (
        conditions.find((item: any) => item.type === TYPE)?.status === status
      );
    },
    TIMEOUT_MS,
  );
}

async function getPipeline(
  cluster: TestCluster,
  pipeline: string,
): Promise<any> {
  const { items } = await cluster
    .client()
    .request(`/pipelines?entityRef=component:default/${pipeline}`);
  return items[0];
}
