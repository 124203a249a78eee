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
/** The default lifetime of a condition. */
export const TTL_MS = 600_000;
/** Shared by all documents. */
export const ETAG = '"one"';

/** The server of `mockServices.ts`. */
export interface MockServices {
  url: string;
  /** Poll interval of conditions in seconds. */
  every: number;
}

export function nameOf(n: number): string {
  return `service-${n}`;
}

export function documentOf(name: string, { url, every }: MockServices): object {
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

export function entityOf(name: string, { url }: MockServices): Entity {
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

/** Stores pipelines whose conditions already have their final values. */
export async function declare(
  knex: Knex,
  services: MockServices,
  { from, to }: { from: number; to: number },
): Promise<void> {
  const store = await openStore(knex);
  const now = new Date();
  const at = now.toISOString();
  const rows: object[] = [];
  for (let n = from; n < to; n++) {
    const name = nameOf(n);
    const ref = `url:${services.url}/${name}/promotions.yaml`;
    const document = documentOf(name, services);
    const { id } = await store.savePipelineDocument(
      {
        entityRef: `component:default/${name}`,
        ref,
        status: { ref, state: 'Good', errors: [], readAt: at },
        pipeline: normalizePipeline(pipelineDocumentSchema.parse(document)),
        source: JSON.stringify(document, null, 2),
        etag: 'one',
        entity: toStoredEntity(entityOf(name, services)),
      },
      now,
    );
    for (const type of CONDITIONS) {
      const url = `${services.url}/${name}/${type}`;
      rows.push({
        pipeline_id: id,
        ...conditions.toRow({
          stage: 'dev',
          type,
          status: 'True',
          reason: 'AsExpected',
          url,
          message: `GET ${url} answered 200.`,
          source: 'probe:http',
          observedAt: at,
          lastTransitionAt: at,
          expiresAt: new Date(now.getTime() + TTL_MS).toISOString(),
        }),
      });
    }
  }
  await knex.batchInsert('conditions', rows, 50);
  // Drop the creation events, so that publishing them is not measured.
  await knex('outbox').delete();
}
