import { Entity } from '@backstage/catalog-model';
import {
  Board,
  Gate,
  Stage,
  Train,
  TrainPlan,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ADA,
  component,
  createTestApi,
  declared,
} from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';

/** In the order of their dependencies. */
export const COMPONENTS = ['db', 'api', 'web'] as const;

export type Name = (typeof COMPONENTS)[number];

export type ShopWorld = Awaited<ReturnType<typeof shopWorld>>;

export interface ShopOptions {
  /** The gates of each component's `prod`. */
  gates?: Partial<Record<Name, Gate[]>>;
  /** Edits a component's stages. */
  stages?: Partial<Record<Name, (stages: Stage[]) => Stage[]>>;
}

function toEntity(name: Name): Entity {
  const entity = component(name, `group:default/team-${name}`);
  const dependency = COMPONENTS[COMPONENTS.indexOf(name) - 1];
  return {
    ...entity,
    spec: { ...entity.spec, system: 'shop' },
    relations: [
      ...entity.relations!,
      { type: 'partOf', targetRef: 'system:default/shop' },
      ...(dependency
        ? [{ type: 'dependsOn', targetRef: `component:default/${dependency}` }]
        : []),
    ],
  };
}

/** Summarizes a train or a plan, as in `1 db 2.0.0 running`. */
export function summarize(of: Train | TrainPlan): string[] {
  return ('members' in of ? of.members : of.rows).map(it =>
    [
      it.wave,
      it.pipeline.name,
      ...it.freight.map(({ version }) => version),
      'state' in it ? it.state : it.status,
    ]
      .filter(Boolean)
      .join(' '),
  );
}

/**
 * The System `shop`, in which web depends on api, and api on db. Each has 1.0.0 in
 * `prod` and 2.0.0 in `staging`. The test ends steps and reports deployments itself.
 */
export async function shopWorld(
  database: TestDatabase,
  options: ShopOptions = {},
) {
  const entities = COMPONENTS.map(toEntity);
  const api = await createTestApi(database, { entities, pipeline: null });
  const ids = {} as Record<Name, string>;
  const post = (path: string, body: object = {}, user = ADA) => {
    api.pass(1000);
    return api.call('post', path, user).send(body);
  };
  const ok = async <T>(request: ReturnType<typeof post>): Promise<T> => {
    const { status, body } = await request;
    if (status >= 300) {
      throw new Error(`${status}: ${body.error?.message}`);
    }
    return body;
  };
  const declare = async (name: Name, stages: Stage[]) => {
    ids[name] = (
      await api.declare(name, entities[COMPONENTS.indexOf(name)], { stages })
    ).id;
  };
  const report = async (
    name: Name,
    stage: string,
    revision: string,
    phase: 'Succeeded' | 'Failed' = 'Succeeded',
  ) => {
    api.pass(1000);
    const at = api.state.now.toISOString();
    await api.reports.accept(
      {
        id: `${name} ${at}`,
        at,
        pipeline: ids[name],
        stage,
        target: stage,
        revision,
        phase,
      },
      { name: 'cluster', mayReportFor: () => true },
    );
  };
  const build = (name: Name, version: string) =>
    ok<{ id: string }>(
      post(`/pipelines/${ids[name]}/freight`, {
        artifacts: [{ kind: 'generic', name: 'app', version }],
      }),
    );
  const promote = (
    name: Name,
    stage: string,
    freight: string,
    more: object = {},
    user = ADA,
  ) =>
    post(
      `/pipelines/${ids[name]}/promotions`,
      { stage, freight, ...more },
      user,
    );
  /** Ends the running promotion's steps, and reports its deployment. */
  const deploy = async (
    name: Name,
    version: string,
    phase?: 'Failed',
    stage = 'prod',
  ) => {
    await api.finish(ids[name], stage);
    await report(name, stage, version, phase);
    await api.settle();
  };
  const ship = async (name: Name, version: string, stage = 'staging') => {
    await build(name, version);
    await ok(promote(name, stage, version));
    await deploy(name, version, undefined, stage);
  };

  for (const name of COMPONENTS) {
    await declare(name, [
      declared('staging', []),
      declared('prod', ['staging']),
    ]);
    await ship(name, '1.0.0');
    await ship(name, '1.0.0', 'prod');
    await ship(name, '2.0.0');
    const stages = [
      declared('staging', []),
      declared('prod', ['staging'], options.gates?.[name]),
    ];
    await declare(name, options.stages?.[name]?.(stages) ?? stages);
  }
  await api.settle();

  const request = { system: 'shop', environment: 'prod' };
  const memberId = (name: Name) => `${ids[name]}/prod`;
  const read = (id: string, user = ADA) =>
    ok<Train>(api.call('get', `/trains/${id}`, user));
  return {
    api,
    ids,
    post,
    ok,
    build,
    promote,
    report,
    deploy,
    ship,
    read,
    request,
    memberId,
    preview: (more: object = {}, user = ADA) =>
      ok<TrainPlan>(post('/trains/preview', { ...request, ...more }, user)),
    create: (more: object = {}, user = ADA) =>
      ok<Train>(
        post('/trains', { ...request, title: 'Week 2', ...more }, user),
      ),
    /** Approves all members that wait for the user. */
    async approve(id: string, user: string) {
      const members = (await read(id, user)).members
        .filter(it => it.actions.includes('approve'))
        .map(it => ({ id: it.id, promotionId: it.promotionId, plan: it.plan }));
      return ok<Train>(post(`/trains/${id}/approve`, { members }, user));
    },
    proceed: (
      id: string,
      name: Name,
      action: string,
      more: object = {},
      user = ADA,
    ) =>
      post(
        `/trains/${id}/continue`,
        { members: [{ id: memberId(name), action, ...more }] },
        user,
      ),
    rollBack: (id: string, body: object = {}, user = ADA) =>
      ok<Train>(post(`/trains/${id}/rollback`, body, user)),
    /** The components whose promotion to `prod` is running its steps. */
    async running(): Promise<Name[]> {
      await api.settle();
      const counts = await Promise.all(
        COMPONENTS.map(name =>
          api.store.listPromotions({
            pipelineId: ids[name],
            stage: 'prod',
            phase: 'Running',
            limit: 1,
          }),
        ),
      );
      return COMPONENTS.filter((_, index) => counts[index].items.length > 0);
    },
    async prod(name: Name) {
      const { stages } = await ok<Board>(
        api.call('get', `/pipelines/${ids[name]}/board`),
      );
      return stages.find(it => it.name === 'prod')!;
    },
  };
}
