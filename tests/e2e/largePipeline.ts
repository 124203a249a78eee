import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { freeAlias } from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from '@promotions/backstage-plugin-promotions-backend/planner';
import knexFactory from 'knex';
import path from 'node:path';
import { openStore, writeChanges } from '@promotions/testkit/fixtures';
import { Demo } from './Demo';
import { TestPipeline, stageAfter } from './TestPipeline';

/** Versions are spread over a period shorter than the archiving age. */
const PAST_MS = 60 * 24 * 60 * 60 * 1000;
const TESTS = ['test-a', 'test-b', 'test-c'];

/**
 * Adds a component with the given number of stages and versions: dev, a few
 * test stages, and many production regions. Two versions are in flight.
 */
export async function createLargePipeline(
  demo: Demo,
  component: string,
  { stages, versions }: { stages: number; versions: number },
): Promise<TestPipeline> {
  const regions = Array.from(
    { length: stages - TESTS.length - 1 },
    (_, index) => `prod-${String(index + 1).padStart(2, '0')}`,
  );
  const pipeline = await TestPipeline.create(demo, component, [
    stageAfter([], 'dev'),
    ...TESTS.map(name => stageAfter(['dev'], name)),
    ...regions.map(name => stageAfter(TESTS, name)),
  ]);
  if (versions > 2) {
    await insertFreight(demo, pipeline.id, oldVersions(versions - 2));
  }
  const older = await pipeline.addVersion('2.0.0');
  for (const stage of ['dev', ...TESTS, ...regions.slice(0, 3)]) {
    await pipeline.ship(older, stage);
  }
  await pipeline.ship(await pipeline.addVersion('2.1.0'), 'dev');
  return pipeline;
}

function oldVersions(count: number): Freight[] {
  const begin = Date.now() - PAST_MS;
  const aliases = new Set<string>();
  return Array.from({ length: count }, (_, index) => {
    const artifacts: Freight['artifacts'] = [
      { kind: 'generic', name: 'app', version: `1.${index}.0` },
    ];
    const id = freightId('app', artifacts);
    const alias = freeAlias(id, aliases);
    aliases.add(alias);
    return {
      id,
      origin: 'app',
      alias,
      artifacts,
      metadata: {},
      labels: {},
      createdAt: new Date(begin + (PAST_MS * index) / count).toISOString(),
      createdBy: 'user:default/ada',
    };
  });
}

/**
 * Inserts the freight in one write, because the API would replan all stages for
 * each version.
 */
async function insertFreight(
  demo: Demo,
  id: string,
  freightCreated: Freight[],
) {
  // SQLite supports only one process at a time.
  await demo.kill('backend', 'SIGTERM');
  const knex = knexFactory({
    client: 'better-sqlite3',
    connection: { filename: path.join(demo.dataDir, 'db/promotions.sqlite') },
    useNullAsDefault: true,
  });
  try {
    const opened = await openStore(knex);
    const snapshot = await opened.readSnapshot(id);
    await writeChanges(
      opened,
      id,
      snapshot!.revision,
      { freightCreated },
      new Date(),
    );
  } finally {
    await knex.destroy();
    await demo.restart('backend');
  }
}
