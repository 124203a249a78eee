import { Entity, stringifyEntityRef } from '@backstage/catalog-model';
import { Knex } from 'knex';
import { createRequire } from 'node:module';
import { toStoredEntity } from '@promotions/backstage-plugin-promotions-backend/internal';
import { declared } from '@promotions/testkit/api';
import {
  openStore,
  at,
  freight,
  goodDocument,
  pipeline,
  run,
  writeChanges,
} from '@promotions/testkit/fixtures';

const STAGES = ['dev', 'test', 'staging', 'prod'];
const BATCH_SIZE = 250;

/** The catalog's search indexer, which it does not export. */
const { buildEntitySearch } = createRequire(
  require.resolve('@backstage/plugin-catalog-backend'),
)('./database/operations/stitcher/buildEntitySearch.cjs.js') as {
  buildEntitySearch(id: string, entity: Entity): object[];
};

/** Each team owns 100 components, regardless of the total. */
function entityOf(n: number, count: number): Entity {
  const owner = `group:default/team-${n % Math.ceil(count / 100)}`;
  const system = `system:default/system-${n % 200}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name: `service-${n}`,
      namespace: 'default',
      uid: `uid-${n}`,
      tags: [n % 3 ? 'go' : 'java'],
    },
    spec: { type: 'service', lifecycle: 'production', owner, system },
    relations: [
      { type: 'ownedBy', targetRef: owner },
      { type: 'partOf', targetRef: system },
    ],
  };
}

export function seedCatalog(knex: Knex, count: number) {
  return seed(knex, count, catalogRows);
}

export async function seedPipelines(knex: Knex, count: number) {
  const model = await modelRows(knex);
  await seed(knex, count, (entity, n) => copyOf(model, entity, n % 47 === 0));
}

type Tables = Record<string, object[]>;

/** Writes rows directly, which is far quicker than processing entities. */
async function seed(
  knex: Knex,
  count: number,
  rowsOf: (entity: Entity, n: number) => Tables,
) {
  for (let start = 0; start < count; start += BATCH_SIZE) {
    const all = Array.from(
      { length: Math.min(BATCH_SIZE, count - start) },
      (_, n) => rowsOf(entityOf(start + n, count), start + n),
    );
    for (const table of Object.keys(all[0])) {
      await knex.batchInsert(
        table,
        all.flatMap(item => item[table]),
        BATCH_SIZE,
      );
    }
  }
}

function catalogRows(entity: Entity): Tables {
  const key = {
    entity_id: String(entity.metadata.uid),
    entity_ref: stringifyEntityRef(entity),
  };
  const json = JSON.stringify(entity);
  const never = '2999-01-01 00:00:00';
  return {
    refresh_state: [
      {
        ...key,
        unprocessed_entity: json,
        errors: '[]',
        next_update_at: never,
        last_discovery_at: never,
      },
    ],
    final_entities: [{ ...key, final_entity: json, hash: 'seeded' }],
    search: buildEntitySearch(key.entity_id, entity),
  };
}

/** The stored rows of one pipeline with a different version in each stage. */
async function modelRows(knex: Knex): Promise<Tables> {
  const store = await openStore(knex);
  const stages = STAGES.map((name, n) =>
    declared(name, n ? [STAGES[n - 1]] : []),
  );
  const { id, revision } = await store.savePipelineDocument(
    goodDocument({ pipeline: pipeline({ stages }) }),
    new Date(),
  );
  const versions = STAGES.map((_, n) => freight(STAGES.length - n));
  const places = STAGES.map((stage, n) => ({ stage, freight: versions[n].id }));
  await writeChanges(
    store,
    id,
    revision,
    {
      freightCreated: versions,
      entered: places.map(place => ({ ...place, origin: 'app', since: at(0) })),
      runs: places.map(place =>
        run(place.stage, { ...place, startedAt: at(0) }),
      ),
      wakeAt: null,
    },
    new Date(),
  );
  const tables: Tables = {};
  for (const name of [
    'pipelines',
    'pipeline_stages',
    'freight',
    'stays',
    'stage_runs',
  ]) {
    tables[name] = await knex(name);
  }
  await knex('pipelines').delete();
  return tables;
}

function copyOf(model: Tables, entity: Entity, failed: boolean): Tables {
  const id = entity.metadata.name;
  const moved = (row: object) => ({ ...row, pipeline_id: id });
  const renamed = (row: object, n: number) => ({
    ...moved(row),
    id: `${id}-${n}`,
  });
  return {
    pipelines: [
      {
        ...model.pipelines[0],
        id,
        entity_ref: stringifyEntityRef(entity),
        entity: JSON.stringify(toStoredEntity(entity)),
      },
    ],
    pipeline_stages: model.pipeline_stages.map(moved),
    freight: model.freight.map(moved),
    stays: model.stays.map(renamed),
    stage_runs: model.stage_runs
      .map(renamed)
      .map(row =>
        failed ? { ...row, state: 'Failed', deploy: 'Failed' } : row,
      ),
  };
}
