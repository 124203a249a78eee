import { TestCluster } from './TestCluster';
import { Report } from './Report';
import { until } from './until';

const TIMEOUT_MS = 60_000;

/**
 * Waits until no work is pending, and returns what remains after the timeout.
 */
export async function checkIdle(
  cluster: TestCluster,
  report: Report,
): Promise<string[]> {
  let pending: string[] = [];
  await until(
    'all pending work to finish',
    async () => {
      pending = await pendingWork(cluster);
      return pending.length === 0;
    },
    TIMEOUT_MS,
  ).catch(() => {});
  report.checked('quiet');
  return pending;
}

async function pendingWork({ database }: TestCluster): Promise<string[]> {
  const counts: Array<[string, string]> = [
    [
      'leased promotions',
      'select count(*) from promotions where lease_worker is not null or lease_until is not null',
    ],
    [
      'unfinished promotions',
      "select count(*) from promotions where phase in ('Pending', 'Running')",
    ],
    [
      'leased tasks',
      'select count(*) from tasks where lease_worker is not null or lease_until is not null',
    ],
    [
      'unfinished tasks',
      "select count(*) from tasks where state in ('Pending', 'Progressing')",
    ],
    [
      'due pipelines',
      'select count(*) from pipelines where wake_at is not null',
    ],
    ['unsent messages', 'select count(*) from outbox'],
    [
      'unprocessed events',
      'select count(*) from deployment_events where event is not null',
    ],
    ['held locks', 'select count(*) from held_locks'],
  ];
  const pending: string[] = [];
  for (const [what, sql] of counts) {
    const { rows } = await database.raw(sql);
    const count = Number(rows[0].count);
    if (count > 0) {
      pending.push(`${count} ${what}`);
    }
  }
  return pending;
}
