import { Entity } from '@backstage/catalog-model';
import { pipelineDocumentSchema } from '@promotions/backstage-plugin-promotions-common';
import { normalizePipeline } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import {
  conditions,
  toStoredEntity,
} from '@promotions/backstage-plugin-promotions-backend/internal';
import { openStore } from '@promotions/testkit/fixtures';
import { PROD } from '../engine/fill';

export const CONDITIONS = ['Healthy', 'Ready'];
/** As it is where a document does not say. */
export const TTL_MS = 600_000;
/** Of all documents. */
export const ETAG = '"one"';

/** Where the services are that are asked, and what else the backend reads. */
export interface Outside {
  url: string;
  /** Seconds between two looks at a condition. */
  every: number;
}

export function nameOf(n: number): string {
  return `service-${n}`;
}

export function documentOf(name: string, { url, every }: Outside): object {
  return {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name, description: `How ${name} gets to production` },
    spec: {
      origins: [{ name: 'app' }],
      stages: [
        {
          name: 'dev',
          freight: [{ origin: 'app', sources: { direct: true } }],
          conditions: CONDITIONS.map(type => ({
            type,
            uses: 'http',
            with: { url: `${url}/${name}/${type}` },
            every: `${every}s`,
          })),
        },
        PROD,
      ],
    },
  };
}

export function entityOf(name: string, { url }: Outside): Entity {
  const source = `url:https://git.example.com/shop/${name}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace: 'default',
      description: `The service ${name} of the shop`,
      labels: { tier: 'backend' },
      tags: ['java', 'shop'],
      annotations: {
        'backstage.io/managed-by-location': `${source}/catalog-info.yaml`,
        'backstage.io/source-location': `${source}/`,
        'backstage.io/techdocs-ref': 'dir:.',
        'promotions/pipeline-ref': `url:${url}/${name}/promotions.yaml`,
      },
    },
    spec: {
      type: 'service',
      lifecycle: 'production',
      owner: 'group:default/shop',
      system: 'shop',
    },
    relations: [
      { type: 'ownedBy', targetRef: 'group:default/shop' },
      { type: 'partOf', targetRef: 'system:default/shop' },
    ],
  };
}

/** Pipelines whose conditions are known, and stay as they are. */
export async function declare(
  knex: Knex,
  outside: Outside,
  { from, to }: { from: number; to: number },
): Promise<void> {
  const store = await openStore(knex);
  const now = new Date();
  const at = now.toISOString();
  const known: object[] = [];
  for (let n = from; n < to; n++) {
    const name = nameOf(n);
    const ref = `url:${outside.url}/${name}/promotions.yaml`;
    const document = documentOf(name, outside);
    const { id } = await store.savePipelineDocument(
      {
        entityRef: `component:default/${name}`,
        ref,
        status: { ref, state: 'Good', errors: [], readAt: at },
        pipeline: normalizePipeline(pipelineDocumentSchema.parse(document)),
        source: JSON.stringify(document, null, 2),
        etag: 'one',
        entity: toStoredEntity(entityOf(name, outside)),
      },
      now,
    );
    for (const type of CONDITIONS) {
      const url = `${outside.url}/${name}/${type}`;
      known.push({
        pipeline_id: id,
        ...conditions.toRow({
          ...{ stage: 'dev', type, status: 'True', reason: 'AsExpected', url },
          message: `GET ${url} answered 200.`,
          source: 'probe:http',
          observedAt: at,
          lastTransitionAt: at,
          expiresAt: new Date(now.getTime() + TTL_MS).toISOString(),
        }),
      });
    }
  }
  await knex.batchInsert('conditions', known, 50);
  // That they were made is not told, so that nothing is measured with it.
  await knex('outbox').delete();
}
