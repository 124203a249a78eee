import {
  Pipeline,
  PipelineDocument,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  GENERATED_REF,
  normalizePipeline,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { component, createTestApi } from '@promotions/testkit/api';
import { TestDatabases } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import { withConditions } from '../../../planner/pass/state/conditions';
import { GeneratedStore } from '../../../database/generated/GeneratedStore';
import { toStoredEntity } from '../../../database/pipelines/storedEntity';
import { changePipeline } from '../../../engine/changePipeline';

export const external = (name: string, more = {}): StageDocument => ({
  name,
  promotion: { strategy: 'external' },
  ...more,
});

export const promoted = (name: string): StageDocument => ({
  name,
  targets: [{ name }],
  promotion: { steps: [{ uses: 'compose-output', with: { done: true } }] },
});

/** All components are in one catalog file, and `web` depends on `shop`. */
const entities = ['shop', 'blog', 'web'].map(name => {
  const entity = component(name, `group:default/${name}-team`);
  entity.metadata.annotations = {
    'backstage.io/managed-by-location': 'url:https://git.example.com/all.yaml',
  };
  if (name === 'web') {
    entity.relations!.push({
      type: 'dependsOn',
      targetRef: 'component:default/shop',
    });
  }
  return entity;
});

/** Without stages, the document is invalid. */
function buildUpdate(
  name: string,
  stages?: StageDocument[],
  generated?: Pipeline['generated'],
) {
  const ref = generated
    ? GENERATED_REF
    : `url:https://git.example.com/${name}.yaml`;
  const document = {
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: { stages },
  } as PipelineDocument;
  const errors = [{ message: 'Unknown field.', path: '', line: 1, column: 1 }];
  return goodDocument({
    entityRef: `component:default/${name}`,
    entity: toStoredEntity(entities.find(it => it.metadata.name === name)!),
    ref,
    source: JSON.stringify(document),
    pipeline: stages && { ...normalizePipeline(document), generated },
    checkIdentity: true,
    ...(!stages && { status: { ref, state: 'Broken', errors } }),
  });
}

/** The real router and engine. The test supplies the documents and the results of probes. */
export async function generatedWorld(databases: TestDatabases) {
  const api = await createTestApi(await databases.create(), {
    entities,
    pipeline: null,
  });
  const { store, access, templates } = api;
  const settle = async () => {
    await templates.identities.resolve();
    await api.settle();
    api.pass(1000);
  };
  return {
    ...api,
    get: async (path: string) => (await api.call('get', path).expect(200)).body,
    async generate(name: string, stages?: StageDocument[], notify = false) {
      const update = buildUpdate(name, stages, { notify });
      const [{ id }] = await new GeneratedStore(api.fleet.database).save(
        [{ inputs: '', result: { unmatched: [] }, update }],
        access.now(),
        access.now(),
      );
      await settle();
      return id;
    },
    /** Stores a team's own document, which continues the pipeline `id`. */
    async declare(name: string, stages?: StageDocument[], id?: string) {
      const update = { ...buildUpdate(name, stages), id };
      const saved = await store.savePipelineDocument(update, access.now());
      await settle();
      return saved.id;
    },
    async archive(name: string) {
      await store.archivePipelines(
        `component:default/${name}`,
        [],
        access.now(),
      );
      await settle();
    },
    /** Reports that an Application runs an image. It defaults to the stage's name. */
    async deploy(
      pipeline: string,
      stage: string,
      revision: string,
      application = stage,
    ) {
      const at = access.now().toISOString();
      await api.reports.accept(
        {
          id: at,
          at,
          pipeline,
          stage,
          target: stage,
          revision,
          phase: 'Succeeded',
        },
        { name: `argocd:main/argocd/${application}`, mayReportFor: () => true },
      );
      await settle();
    },
    async setHealth(id: string, stage: string, status: string, more = {}) {
      const at = access.now().toISOString();
      const condition = {
        type: 'Healthy',
        source: 'probe:argocd',
        observedAt: at,
        lastTransitionAt: at,
      };
      await changePipeline(access, id, snapshot => ({
        next: withConditions(snapshot, [
          { ...condition, stage, status, ...more },
        ]),
        result: undefined,
      }));
      await settle();
    },
    async wait(minutes: number) {
      api.pass(minutes * 60_000);
      await settle();
    },
  };
}

export type GeneratedWorld = Awaited<ReturnType<typeof generatedWorld>>;
