import knex from 'knex';
import path from 'node:path';
import { Demo } from './Demo';
import { callOrThrow, TestPipeline, stageAfter } from './TestPipeline';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

/** Age of each version's commit in hours. The last has no commit time. */
const COMMIT_AGES_HOURS = [50, 30, 20, 9, 2, undefined];

let delivered: Promise<void> | undefined;

/**
 * Creates a component that deployed every other week last quarter, with one
 * rollback.
 */
export function deliverLastQuarter(demo: Demo): Promise<void> {
  delivered ??= deliver(demo);
  return delivered;
}

async function deliver(demo: Demo): Promise<void> {
  const pipeline = await TestPipeline.create(demo, 'catalogue', [
    stageAfter([], 'live'),
  ]);
  const versions: string[] = [];
  const promotions: string[] = [];
  for (const [n, hours] of COMMIT_AGES_HOURS.entries()) {
    const commit = {
      kind: 'commit',
      name: 'app',
      repository: `${demo.gitUrl}/git/newsletter.git`,
      commit: String(n + 1).repeat(40),
      tag: `2.${n}.0`,
      createdAt: hours && new Date(Date.now() - hours * HOUR).toISOString(),
    };
    const { id } = await callOrThrow<{ id: string }>(
      demo,
      'rita',
      `/pipelines/${pipeline.id}/freight`,
      // The commits are invented, so that they can have any age.
      { body: { artifacts: [commit], allowMissing: true } },
    );
    versions.push(id);
  }
  for (const n of [0, 1, 2, 1, 3, 4, 5]) {
    promotions.push(await pipeline.ship(versions[n], 'live'));
  }
  await moveToLastQuarter(demo, promotions);
}

/**
 * The backend's clock cannot be set, so the stored deployments are backdated.
 */
async function moveToLastQuarter(demo: Demo, promotions: string[]) {
  const now = new Date();
  const month = now.getUTCMonth();
  const start = Date.UTC(now.getUTCFullYear(), month - (month % 3) - 3, 2);
  const database = knex({
    client: 'better-sqlite3',
    connection: { filename: path.join(demo.dataDir, 'db/promotions.sqlite') },
    useNullAsDefault: true,
  });
  try {
    for (const [n, id] of promotions.entries()) {
      const ms = now.getTime() - (start + n * 14 * DAY);
      await database.raw(
        'update deployments set at = at - :ms, live_at = live_at - :ms, committed_at = committed_at - :ms where promotion_id = :id',
        { ms, id },
      );
    }
  } finally {
    await database.destroy();
  }
}
