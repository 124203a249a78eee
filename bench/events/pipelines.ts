import {
  Pipeline,
  pipelineDocumentSchema,
} from '@promotions/backstage-plugin-promotions-common';
import { normalizePipeline } from '@promotions/backstage-plugin-promotions-common/engine';
import { Knex } from 'knex';
import { openStore } from '@promotions/testkit/fixtures';

export const TARGETS = ['eu', 'us'];

/** Revisions reported for `dev` become freight, and are not promoted further. */
function benchPipeline(name: string): Pipeline {
  const targets = TARGETS.map(target => ({ name: target }));
  return normalizePipeline(
    pipelineDocumentSchema.parse({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec: {
        stages: [
          { name: 'dev', targets, requiredTargets: 'all' },
          { name: 'staging', targets },
          { name: 'production', targets },
        ],
      },
    }),
  );
}

/** @returns the entity refs of the new pipelines */
export async function declarePipelines(
  knex: Knex,
  count: number,
): Promise<string[]> {
  const store = await openStore(knex);
  const now = new Date();
  const refs: string[] = [];
  for (let n = 0; n < count; n++) {
    const name = `bench-${n}`;
    const ref = `url:https://git.example.com/${name}/promotions.yaml`;
    const { entityRef } = await store.savePipelineDocument(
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
    refs.push(entityRef);
  }
  return refs;
}
