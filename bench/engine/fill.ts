import {
  Pipeline,
  pipelineDocumentSchema,
} from '@promotions/backstage-plugin-promotions-common';
import { normalizePipeline } from '@promotions/backstage-plugin-promotions-common/internal';
import { Knex } from 'knex';
import { Store } from '@promotions/backstage-plugin-promotions-backend/internal';
import { openStore, writeChanges } from '@promotions/testkit/fixtures';

const SOAK_MS = 60 * 60 * 1000;

/** Shared by all pipelines, so that one's statements can be replayed on another. */
const FREIGHT = 'f'.repeat(40);

/** Takes freight that has soaked in `dev`, with three steps that have no effect. */
const PROD = {
  name: 'prod',
  freight: [
    {
      origin: 'app',
      sources: { stages: ['dev'], requiredSoakTime: '1h' },
    },
  ],
  promotion: {
    steps: ['one', 'two', 'three'].map(id => ({
      uses: 'compose-output',
      id,
      with: { version: '${{ freight.version }}', id },
    })),
  },
};

function benchPipeline(name: string): Pipeline {
  return normalizePipeline(
    pipelineDocumentSchema.parse({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec: {
        origins: [{ name: 'app' }],
        stages: [
          {
            name: 'dev',
            freight: [{ origin: 'app', sources: { direct: true } }],
          },
          PROD,
        ],
      },
    }),
  );
}

/**
 * Creates pipelines whose freight has just begun to soak. On SQLite, the backend
 * must not be running.
 */
export async function fill(
  knex: Knex,
  count: number,
  concurrency: number,
): Promise<string[]> {
  const store = await openStore(knex);
  const ids: string[] = [];
  let next = 0;
  const work = async () => {
    while (next < count) {
      next += 1;
      ids.push(await createPipeline(store));
    }
  };
  await Promise.all(Array.from({ length: concurrency }, work));
  // Publishing and indexing what was seeded is not part of any measurement.
  await knex('outbox').delete();
  await knex('freight').update({ commits_due_at: null });
  return ids;
}

let createdCount = 0;

async function createPipeline(store: Store): Promise<string> {
  createdCount += 1;
  const name = `bench-${createdCount}`;
  const now = new Date();
  const since = now.toISOString();
  const ref = `url:https://git.example.com/${name}/promotions.yaml`;
  const { id } = await store.savePipelineDocument(
    {
      entityRef: `component:default/${name}`,
      ref,
      status: { ref, state: 'Good', errors: [], readAt: now.toISOString() },
      pipeline: benchPipeline(name),
      source: 'kind: Pipeline',
      etag: 'one',
      entity: { kind: 'Component', metadata: { name } },
    },
    now,
  );
  const snapshot = await store.readSnapshot(id);
  await writeChanges(
    store,
    id,
    snapshot!.revision,
    {
      freightCreated: [
        {
          id: FREIGHT,
          origin: 'app',
          alias: 'calm-otter',
          artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
          metadata: {},
          labels: {},
          createdAt: since,
          createdBy: 'user:default/ada',
        },
      ],
      entered: [
        { stage: 'dev', origin: 'app', freight: FREIGHT, since, passing: true },
      ],
      verified: [{ stage: 'dev', freight: FREIGHT, at: since }],
      wakeAt: new Date(now.getTime() + SOAK_MS).toISOString(),
    },
    now,
  );
  return id;
}

/** Moves the end of each pipeline's soak time to the given timestamp. */
export async function endSoaks(
  knex: Knex,
  ids: string[],
  soakEnds: number[],
): Promise<void> {
  await retryWhileLocked(() =>
    knex.transaction(async tx => {
      for (const [n, id] of ids.entries()) {
        const since = soakEnds[n] - SOAK_MS;
        await tx('pipelines').where({ id }).update({ wake_at: soakEnds[n] });
        await tx('stays').where({ pipeline_id: id }).update({ since });
        await tx('verifications')
          .where({ pipeline_id: id })
          .update({ verified_at: since });
      }
    }),
  );
}

/** Retries while SQLite is locked by another process. */
export async function retryWhileLocked<T>(work: () => Promise<T>): Promise<T> {
  for (;;) {
    try {
      return await work();
    } catch (error) {
      if ((error as { code?: string }).code !== 'SQLITE_BUSY') {
        throw error;
      }
    }
  }
}
