import { Lane } from './Lane';
import { Report } from './Report';
import { until } from './until';

const PATIENCE_MS = 60_000;

/**
 * Waits until no work is pending, and returns what remains after the timeout.
 */
export async function checkQuiet(
  lane: Lane,
  report: Report,
): Promise<string[]> {
  let left: string[] = [];
  await until(
    'all pending work to finish',
    async () => {
      left = await whatIsLeft(lane);
      return left.length === 0;
    },
    PATIENCE_MS,
  ).catch(() => {});
  report.checked('quiet');
  return left;
}

async function whatIsLeft({ database }: Lane): Promise<string[]> {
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
  const left: string[] = [];
  for (const [what, sql] of counts) {
    const { rows } = await database.raw(sql);
    const count = Number(rows[0].count);
    if (count > 0) {
      left.push(`${count} ${what}`);
    }
  }
  return left;
}
