import { Case } from '../lib/Case';
import { Lane } from '../lib/Lane';
import { sleep, until } from '../lib/until';

/** Like a production setting, but shorter. */
const REFRESH_MS = 5_000;
const OVERRIDES = { refreshMs: REFRESH_MS };
/** A scheduler that waited for the timeout of the job would take ten minutes. */
const PATIENCE_MS = 60_000;
/** Slow responses, so that a read is in progress at any moment. */
const SLOW_MS = 2_000;
const MOST_MS = 3_000;

const TYPE = 'Reachable';
const SIGNALS: NodeJS.Signals[] = ['SIGTERM', 'SIGKILL'];

/**
 * After a shutdown interrupts a periodic job, its first run after the restart
 * succeeds.
 */
export const jobCases: Case[] = SIGNALS.flatMap(signal => [
  {
    name: `${signal} while documents are read`,
    async run(lane, report) {
      const pipeline = lane.nextPipeline();
      await lane.revive(OVERRIDES);
      await endAll(lane, signal);
      report.injected(signal, lane.replicas.length);
      const isRead = change(lane, pipeline, () => {});
      await lane.revive(OVERRIDES);
      await isRead();
      report.checked('reading');
      return [];
    },
  },
  {
    name: `${signal} while a condition is polled`,
    async run(lane, report) {
      const { documents, host } = lane.effects;
      const pipeline = lane.nextPipeline();
      const health = `health-of-${pipeline}`;
      const url = `http://${host}/documents/${health}`;
      await lane.revive(OVERRIDES);
      try {
        await change(lane, pipeline, ({ stages }) => {
          stages[0].conditions = [
            { type: TYPE, uses: 'http', with: { url }, every: '3s' },
          ];
        })();
        await hasStatus(lane, pipeline, 'False');
        await endAll(lane, signal);
        report.injected(signal, lane.replicas.length);
        documents.set(health, 'It is well.');
        await lane.revive(OVERRIDES);
        await hasStatus(lane, pipeline, 'True');
        report.checked('looking');
        await change(lane, pipeline, ({ stages }) => {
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
async function endAll(lane: Lane, signal: NodeJS.Signals): Promise<void> {
  const { delays } = lane.effects;
  delays.set('documents', SLOW_MS);
  try {
    await sleep(REFRESH_MS + Math.random() * MOST_MS);
    await Promise.all(lane.replicas.map(replica => replica.end(signal)));
  } finally {
    delays.delete('documents');
  }
}

/**
 * Changes a pipeline's document. Returns a function that waits until the change
 * was read.
 */
function change(lane: Lane, pipeline: string, by: (spec: any) => void) {
  const { documents } = lane.effects;
  const file = `${pipeline}.json`;
  const document = JSON.parse(documents.get(file)!);
  const description = `Changed at ${performance.now()}`;
  document.metadata.description = description;
  by(document.spec);
  documents.set(file, JSON.stringify(document));
  return () =>
    until(
      'the changed document to be read',
      async () => (await found(lane, pipeline)).description === description,
      PATIENCE_MS,
    );
}

async function hasStatus(lane: Lane, pipeline: string, status: string) {
  await until(
    `the condition to be ${status}`,
    async () => {
      const { id } = await found(lane, pipeline);
      const { stages } = await lane.client().ask(`/pipelines/${id}/board`);
      const { conditions } = stages[0];
      return (
        conditions.find((one: any) => one.type === TYPE)?.status === status
      );
    },
    PATIENCE_MS,
  );
}

async function found(lane: Lane, pipeline: string): Promise<any> {
  const { items } = await lane
    .client()
    .ask(`/pipelines?entityRef=component:default/${pipeline}`);
  return items[0];
}
