import {
  BulkRow,
  Gate,
  VersionHit,
} from '@promotions/backstage-plugin-promotions-common';
import { TestDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  component,
  createTestApi,
  threeStagePipeline,
} from '@promotions/testkit/api';

/**
 * The test API with helpers for shipping an image, searching versions and
 * planning bulk actions.
 */
export async function bulkWorld(database: TestDatabase, gates: Gate[] = []) {
  const pipeline = threeStagePipeline();
  pipeline.stages = pipeline.stages.map(stage => ({
    ...stage,
    targets: stage.name === 'prod' ? stage.targets : [],
    requiredTargets: 0,
    gates: stage.name === 'staging' ? gates : [],
  }));
  const api = await createTestApi(database, {
    pipeline,
    entities: ['podinfo', 'a', 'b'].map(name => component(name)),
  });
  const post = (what: string, body: object, id = api.id) =>
    api.call('post', `/pipelines/${id}/${what}`).send(body);
  const add = async (
    version: string,
    tag: string,
    digest = 'a',
    id = api.id,
  ): Promise<string> => {
    api.pass(1000);
    const artifacts = [
      { kind: 'generic', name: 'app', version },
      {
        kind: 'image',
        repository: 'ghcr.io/acme/proxy',
        tag,
        digest: `sha256:${digest.repeat(64)}`,
      },
    ];
    return (await post('freight', { artifacts }, id).expect(201)).body.id;
  };
  const ship = async (freight: string, phase?: 'Failed') => {
    await post('promotions', { stage: 'dev', freight }).expect(201);
    await api.finish(api.id, 'dev', phase);
    await api.settle();
    return freight;
  };
  const get = async (path: string, query: object, user = ADA) =>
    (await api.call('get', `/fleet/${path}`, user).query(query).expect(200))
      .body;
  const where = async (search: string) => {
    const hits: VersionHit[] = (await get('versions', { search })).items;
    return hits
      .flatMap(hit => hit.freight)
      .map(({ version, places }) =>
        [version, ...places.map(it => `${it.state} ${it.stage}`)].join(', '),
      );
  };
  const plan = async (action: string, query: object, user = ADA) => {
    const rows: BulkRow[] = (
      await get('plan', { action, pipeline: api.id, ...query }, user)
    ).items;
    return rows.map(row =>
      [row.offer, row.stage, row.freight?.version, row.gates, row.message]
        .filter(Boolean)
        .join(' '),
    );
  };
  const moveDev = async (environment: string) => {
    await api
      .call('post', '/environments')
      .send({ name: environment, owns: { targets: [environment] } })
      .expect(201);
    await api.store.savePipelineDocument(
      goodDocument({
        pipeline: {
          ...pipeline,
          stages: pipeline.stages.map(stage =>
            stage.name === 'dev' ? { ...stage, environment } : stage,
          ),
        },
      }),
      api.state.now,
    );
  };
  return { api, database, post, add, ship, get, where, plan, moveDev };
}
