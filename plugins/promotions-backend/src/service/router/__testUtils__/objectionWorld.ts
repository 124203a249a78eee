import {
  BoardStage,
  FreightWithStatus,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  normalizeStage,
  ObjectionKind,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { autoPromotionPolicy, createTestApi } from '@promotions/testkit/api';
import { TestDatabase } from '@promotions/testkit/databases';
import { pipeline } from '@promotions/testkit/fixtures';
import { changePipeline } from '../../../engine/changePipeline';

export type Sources = {
  direct?: boolean;
  stages?: string[];
  availabilityStrategy?: 'Any' | 'All';
};

export function stageOf(name: string, sources: Sources, a = 'b') {
  const steps = [{ uses: 'compose-output', with: { a } }];
  return normalizeStage(
    {
      name,
      freight: [{ origin: 'app', sources }],
      promotion: { steps },
      ...(name !== 'prod' && {
        verification: { tasks: [{ id: 'smoke', ...steps[0] }] },
      }),
    },
    { origins: ['app'] },
  );
}

/** prod runs 1.0.0, and `subject` is verified in each of its upstreams. */
export async function createWorld(
  database: TestDatabase,
  sources: Sources = { stages: ['dev'] },
) {
  const upstreams = sources.stages!;
  const api = await createTestApi(database, {
    pipeline: pipeline({
      stages: [
        ...upstreams.map(it => stageOf(it, { direct: true })),
        stageOf('prod', sources),
      ],
    }),
  });
  const post = (path: string, body: object) => {
    api.pass(1000);
    return api
      .call(
        'post',
        path.startsWith('/') ? path : `/pipelines/${api.id}/${path}`,
      )
      .send(body);
  };
  const get = async (path: string, query = {}) =>
    (await api.call('get', path).query(query).expect(200)).body;
  const stage = async (name = 'prod'): Promise<BoardStage> =>
    (await get(`/pipelines/${api.id}/board`)).stages.find(
      (it: BoardStage) => it.name === name,
    );
  const finish = async (name: string) => {
    api.pass(1000);
    await api.finish(api.id, name);
  };
  const verify = async (name: string, outcome?: 'Failed') => {
    api.pass(1000);
    for (const { id, finishedAt } of (await stage(name)).tasks) {
      if (!finishedAt) {
        await api.finishTask(id, outcome);
      }
    }
  };
  const promote = async (
    freight: string,
    to = 'prod',
    more = {},
  ): Promise<Promotion> =>
    (await post('promotions', { stage: to, freight, ...more }).expect(201)).body
      .promotion;
  const ship = async (freight: string, ...stages: string[]) => {
    for (const name of stages) {
      await promote(freight, name);
      await finish(name);
      await verify(name);
    }
    return freight;
  };
  const add = async (tag: string, config = '1'): Promise<string> => {
    const artifacts = [
      { kind: 'image', repository: 'ghcr.io/acme/app', tag },
      { kind: 'generic', name: 'config', version: config },
    ];
    return (await post('freight', { artifacts }).expect(201)).body.id;
  };
  const first = await ship(await add('1.0.0'), ...upstreams, 'prod');
  const subject = await ship(await add('2.0.0'), ...upstreams);
  return {
    api,
    first,
    subject,
    post,
    get,
    stage,
    finish,
    verify,
    promote,
    ship,
    add,
    read: (id: string): Promise<Promotion> => get(`/promotions/${id}`),
    /** Stores what only a registry or a git repository can report. */
    edit(
      id: string,
      change: (freight: FreightWithStatus, at: string) => object,
    ) {
      api.pass(1000);
      return changePipeline(api.access, api.id, (snapshot, now) => ({
        next: {
          ...snapshot,
          freight: snapshot.freight.map(it =>
            it.id === id ? { ...it, ...change(it, now.toISOString()) } : it,
          ),
        },
        result: undefined,
      }));
    },
    async verifyAgain(name: string) {
      const { run } = await stage(name);
      await post(`/runs/${run!.id}/rerun`, { phase: 'verification' }).expect(
        200,
      );
      return run!.id;
    },
    async automate() {
      api.state.configured.policies = [
        autoPromotionPolicy('auto', { stages: ['prod'] }),
      ];
      api.pass(1000);
      await api.engine.reconcile(api.id);
      return (await stage()).promotion;
    },
  };
}

export type World = Awaited<ReturnType<typeof createWorld>>;
export type Kind = Exclude<ObjectionKind, 'rolledBackHere'>;

export const withdraw = (world: World, id: string, missing = true) =>
  world.edit(id, (_, at) => ({
    withdrawn: { at, reason: 'The tag was deleted.', missing },
  }));

export const RAISE: Record<Kind, (world: World) => Promise<unknown>> = {
  rejected: ({ post, subject }) =>
    post('rejections', { freight: subject, reason: 'Bad.' }).expect(res =>
      expect(res.ok).toBe(true),
    ),
  withdrawn: world => withdraw(world, world.subject),
  rolledBack: ({ ship, first }) => ship(first, 'dev'),
  async rolledBackArtifact({ ship, add, first }) {
    await ship(await add('2.0.0', '2'), 'dev');
    await ship(first, 'dev');
  },
  async failedUpstream({ verifyAgain, verify }) {
    await verifyAgain('dev');
    await verify('dev', 'Failed');
  },
  loweredUpstream: async ({ ship, add }) => ship(await add('0.9.1'), 'dev'),
  baseline: ({ edit, subject }) =>
    edit(subject, ({ status }, replacedAt) => ({
      status: {
        ...status,
        baselineOf: Object.fromEntries(
          Object.keys(status.verifiedIn).map(it => [
            it,
            { replacedAt, destination: 'other' },
          ]),
        ),
      },
    })),
};
