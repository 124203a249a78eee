import {
  BoardStage,
  FreightWithStatus,
  MatrixRow,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  EFFECTS,
  explainStage,
  normalizeStage,
  ObjectionKind,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { autoPromotionPolicy, createTestApi } from '@promotions/testkit/api';
import { describeSqlite, TestDatabase } from '@promotions/testkit/databases';
import { until } from '@promotions/testkit/engine';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { changeOutside } from '../../../engine/__testUtils__/changeOutside';
import { changePipeline, readSnapshot } from '../../../engine/changePipeline';
import { readMergeBlockers } from '../../../engine/queries/mergeBlockers';
import { OutboxRecorder } from '../../../integrations/outbox/__testUtils__/OutboxRecorder';

type Sources = {
  direct?: boolean;
  stages?: string[];
  availabilityStrategy?: 'Any' | 'All';
};

function stageOf(name: string, sources: Sources, a = 'b') {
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
async function createWorld(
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

type World = Awaited<ReturnType<typeof createWorld>>;
type Kind = Exclude<ObjectionKind, 'rolledBackHere'>;

const withdraw = (world: World, id: string, missing = true) =>
  world.edit(id, (_, at) => ({
    withdrawn: { at, reason: 'The tag was deleted.', missing },
  }));

const RAISE: Record<Kind, (world: World) => Promise<unknown>> = {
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

/** Columns: suggested, bulk, a user's promotion, the way back, a user's rollback, and whose promotions stop. */
const TABLE: Record<
  Kind,
  [boolean, string, string, boolean, number, string[]]
> = {
  rejected: [
    false,
    'nothing',
    'refused',
    false,
    409,
    ['user', 'policy', 'rollback'],
  ],
  withdrawn: [
    false,
    'nothing',
    'withdrawn',
    false,
    409,
    ['user', 'policy', 'rollback'],
  ],
  rolledBack: [false, 'nothing', 'rolledBack', true, 201, ['user', 'policy']],
  rolledBackArtifact: [
    true,
    'refused',
    'rolledBack',
    true,
    201,
    ['user', 'policy'],
  ],
  failedUpstream: [true, 'go', 'failedUpstream', true, 201, ['policy']],
  baseline: [false, 'nothing', 'no warning', true, 201, []],
};

describeSqlite('objections', databases => {
  const start = async (sources?: Sources) =>
    createWorld(await databases.create(), sources);

  describe.each(Object.keys(TABLE) as Kind[])('%s', kind => {
    const [isSuggested, bulk, forUser, isWayBack, rollbackStatus, stops] =
      TABLE[kind];

    it('decides the suggestion, the arrow, bulk actions, policies and promotions', async () => {
      const world = await start();
      const { api, subject, get } = world;
      const hasArrow = async () => {
        const [row]: MatrixRow[] = (await get('/fleet/matrix')).items;
        return row.cells
          .flatMap(it => it.stages)
          .some(it => it.name === 'prod' && it.promotable);
      };
      expect(await hasArrow()).toBe(true);
      await RAISE[kind](world);

      expect((await world.stage()).suggestion?.freight === subject).toBe(
        isSuggested,
      );
      expect(await hasArrow()).toBe(isSuggested);
      const query = {
        action: 'promote',
        pipeline: api.id,
        environment: 'prod',
      };
      expect((await get('/fleet/plan', query)).items).toMatchObject([
        { offer: bulk },
      ]);
      expect(await world.automate()).toBeUndefined();

      const { ok, body } = await world.post('promotions', {
        stage: 'prod',
        freight: subject,
      });
      expect(
        ok ? body.decision.warnings?.[0].kind ?? 'no warning' : 'refused',
      ).toBe(forUser);
      // The requester has seen the warning.
      expect((await world.stage()).promotion?.abortRequestedBy).toBeUndefined();
    });

    it('decides the way back, and rollbacks to the version', async () => {
      const world = await start();
      const { subject: freight, first } = world;
      await world.ship(freight, 'prod');
      await RAISE[kind](world);
      await world.ship(await world.add('3.0.0'), 'dev', 'prod');

      expect((await world.stage()).rollback?.freight).toBe(
        isWayBack ? freight : first,
      );
      await world
        .post('promotions', { stage: 'prod', freight, rollback: true })
        .expect(rollbackStatus);
    });

    it.each(['user', 'policy', 'rollback'])(
      'decides whether the promotion of a %s stops',
      async by => {
        const world = await start();
        const { subject } = world;
        if (by === 'rollback') {
          await world.ship(subject, 'prod');
          const next = await world.add('3.0.0');
          await world.post('clearings', { stage: 'prod', freight: next });
          await world.ship(next, 'prod');
        }
        const promotion = await (by === 'policy'
          ? world.automate()
          : world.promote(subject));
        await RAISE[kind](world);

        const { abortRequestedBy, rollback } = await world.read(promotion!.id);
        expect(rollback !== undefined).toBe(by === 'rollback');
        expect(abortRequestedBy !== undefined).toBe(stops.includes(by));
      },
    );
  });

  /** Sends the outbox, and returns the first notification that has the text. */
  async function notificationWith({ api }: World, text: string) {
    const recorder = new OutboxRecorder(api.access);
    return until(async () =>
      recorder.notifications.find(it => JSON.stringify(it).includes(text)),
    ).finally(() => recorder.stop());
  }

  it('notifies the requester of a promotion that stops', async () => {
    const world = await start();
    const { store, engine, state } = world.api;
    const promotion = await world.promote(world.subject);
    await RAISE.rolledBack(world);
    const work = { kind: 'promotion', id: promotion.id } as const;
    const lease = await store.claimWork(work, 'worker', state.now, 9_000);
    await engine.finishPromotion(promotion, lease!.fence, 'Aborted');

    expect(await notificationWith(world, 'after this request')).toMatchObject({
      recipients: { entityRef: [promotion.requestedBy] },
    });
  });

  it('lets a promotion continue once it has landed, and reports the version', async () => {
    const world = await start();
    const { store, state } = world.api;
    const { id } = await world.promote(world.subject);
    const work = { kind: 'promotion', id } as const;
    const lease = await store.claimWork(work, 'worker', state.now, 1);
    const [step] = (await store.getPromotion(id))!.steps;
    const left = [{ revision: 'a'.repeat(40), branch: 'main' }];
    await store.saveSteps(work, lease!.fence, [
      { ...step, state: 'Succeeded', attempts: 1, left },
    ]);
    await RAISE.rolledBack(world);
    expect((await world.read(id)).abortRequestedBy).toBeUndefined();

    await world.finish('prod');
    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'notStopped',
      needs: 'owners',
      actions: [{ kind: 'rollBack', freight: [world.first] }],
    });
    expect(JSON.stringify(await world.get('/fleet/matrix'))).toContain(
      'notStopped',
    );
    expect(await notificationWith(world, 'could be stopped')).toMatchObject({
      recipients: {
        entityRef: expect.arrayContaining(['component:default/podinfo']),
      },
      payload: { description: expect.stringContaining('Roll back prod to') },
    });

    await world.ship(world.first, 'prod');
    expect((await world.stage()).findings?.map(it => it.kind)).not.toContain(
      'notStopped',
    );
  });

  it('reports no finding for an objection that follows the release', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await RAISE.rolledBack(world);

    expect((await world.stage()).findings).toMatchObject([{ tone: 'success' }]);
  });

  it('reports a rejection of what production runs, until it is rolled back', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await RAISE.rejected(world);

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'runsRejected',
      needs: 'owners',
      actions: [
        { kind: 'rollBack', freight: [world.first] },
        { kind: 'withdrawRejection' },
      ],
    });
    const matrix = async () => JSON.stringify(await world.get('/fleet/matrix'));
    expect((await matrix()).match(/"kind":"runsRejected"/g)).toHaveLength(1);

    await world.ship(world.first, 'prod');
    expect(await matrix()).not.toContain('runsRejected');
  });

  it('reports what production runs if a version with the same artifacts is rejected', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    const artifacts = [
      { kind: 'image', repository: 'ghcr.io/acme/app', tag: '2.0.0' },
    ];
    const { body: copy } = await world.post('freight', { artifacts });
    await world.post('rejections', { freight: copy.id, reason: 'Bad' });

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'runsRejected',
      freight: [world.subject],
      cause: { message: `Bad. It has the same artifacts as ${copy.alias}.` },
    });
    expect(JSON.stringify(await world.get('/fleet/matrix'))).toContain(
      'runsRejected',
    );
  });

  it('gives the reason why there is no way back, and rolls back with force', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await withdraw(world, world.first);

    const { rollback, noWayBack } = await world.stage();
    expect(rollback).toBeUndefined();
    expect(noWayBack?.message).toMatch(
      /1\.0\.0.* was removed at source\. The tag was deleted\. Release a fixed/,
    );
    const query = {
      action: 'rollBack',
      pipeline: world.api.id,
      environment: 'prod',
    };
    expect((await world.get('/fleet/plan', query)).items).toMatchObject([
      { message: noWayBack!.message },
    ]);
    await RAISE.failedUpstream(world);
    expect((await world.stage('dev')).findings?.[0].actions).toMatchObject([
      { kind: 'verifyAgain' },
      { text: expect.stringContaining('The tag was deleted.') },
    ]);
    const { id } = await world.promote(world.first, 'prod', {
      rollback: true,
      force: true,
    });
    expect(await world.read(id)).not.toHaveProperty('abortRequestedBy');
  });

  it('only warns of a rollback to a withdrawn version that is not missing', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await withdraw(world, world.first, false);

    const { decision } = await world.promote(world.first);
    expect(decision.warnings).toMatchObject([{ kind: 'withdrawn' }]);
  });

  it('names the rejection of a version that a commit brings in, and advises against it', async () => {
    const world = await start();
    const { api, first, subject } = world;
    await RAISE.rejected(world);
    await changeOutside(api.access, api.id, {
      stage: 'prod',
      value: '2.0.0',
      freight: [subject],
    });

    expect((await world.stage()).findings?.[0]).toMatchObject({
      kind: 'changedOutside',
      summary: expect.stringMatching(/2\.0\.0.* was rejected/),
      actions: [{ kind: 'restore', freight: [first] }],
    });
    expect((await world.stage()).rollback?.freight).toBe(first);
    await world.promote(first, 'prod', { rollback: true });
  });

  it('explains a version with an objection without advising its promotion', async () => {
    const world = await start();
    const { api, subject: freight } = world;
    await withdraw(world, freight);

    const board = await world.get(`/pipelines/${api.id}/board`);
    const request = { stage: 'prod', freight, dryRun: true };
    const { decision } = (await world.post('promotions', request)).body;
    expect(
      explainStage({ board, stage: await world.stage(), decision }),
    ).toMatchObject({
      summary: expect.stringContaining('should not enter prod. The tag was'),
      action: expect.stringMatching(/^Release another version/),
    });
  });

  it('needs force for an implicit rollback to a withdrawn version, and for its retry', async () => {
    const world = await start();
    const { first, post, api } = world;
    await world.ship(world.subject, 'prod');
    await withdraw(world, first);
    await post('promotions', { stage: 'prod', freight: first }).expect(409);

    const failed = await world.promote(first, 'prod', { force: true });
    const work = { kind: 'promotion', id: failed.id } as const;
    const lease = await api.store.claimWork(
      work,
      'worker',
      api.state.now,
      9_000,
    );
    await api.engine.finishPromotion(failed, lease!.fence, 'Failed');
    const retry = `/promotions/${failed.id}/retry`;
    expect((await post(retry, {})).text).toContain('set force to true');
    await post(retry, { force: true }).expect(201);
  });

  it('does not stop a promotion that was requested while a rollback waited', async () => {
    const world = await start();
    const { first, subject, promote, finish } = world;
    // The rollback waits behind this promotion.
    await promote(subject, 'dev');
    await promote(first, 'dev');
    const { id } = await promote(subject);
    await finish('dev');
    await finish('dev');
    // The snapshot no longer has the rollback after this.
    await world.ship(first, 'dev');
    await world.ship(await world.add('3.0.0'), 'dev');

    expect(await world.read(id)).not.toHaveProperty('abortRequestedBy');
  });

  describe('a revert in git that is noticed after the request', () => {
    /** Returns the promotion, after a commit relative to its request is noticed. */
    async function noticeRevert(
      { api, subject, read }: World,
      { id, createdAt }: Promotion,
      stage: string,
      offsetMs: number,
    ) {
      api.pass(5000);
      await changeOutside(api.access, api.id, {
        stage,
        value: '0.1.0',
        replaced: [subject],
        committedAt: new Date(Date.parse(createdAt) + offsetMs).toISOString(),
      });
      return read(id);
    }

    it('does not stop a user who promotes over the commit', async () => {
      const world = await start();
      const { subject, promote, finish, stage } = world;
      const promotion = await promote(subject);
      expect(
        await noticeRevert(world, promotion, 'prod', -1000),
      ).not.toHaveProperty('abortRequestedBy');

      await finish('prod');
      const { findings = [] } = await stage();
      expect(findings.map(it => it.kind)).not.toContain('notStopped');
    });

    it.each([
      ['it was committed after the request', 'prod', 1000],
      ['it was committed to another stage', 'dev', -1000],
    ])('stops the promotion if %s', async (_, stage, offsetMs) => {
      const world = await start();
      const promotion = await world.promote(world.subject);
      expect(
        (await noticeRevert(world, promotion, stage, offsetMs)).message,
      ).toContain('back after this request');
    });
  });

  it('keeps a merge overridden if the document is edited', async () => {
    const { api, subject, promote, post } = await start();
    const windows = [
      { from: '2020-01-01T00:00:00Z', to: '2099-01-01T00:00:00Z' },
    ];
    await post('/freezes', {
      name: 'stop',
      reason: 'Incident',
      windows,
    }).expect(201);
    const { id } = await promote(subject, 'prod', {
      reason: 'The fix',
      override: ['freeze/stop'],
    });
    const stages = [
      stageOf('dev', { direct: true }),
      stageOf('prod', { stages: ['dev'] }, 'edited'),
    ];
    await api.store.savePipelineDocument(
      goodDocument({ pipeline: pipeline({ stages }) }),
      api.state.now,
    );

    expect((await readSnapshot(api.access, api.id)).pipeline.stages).toEqual(
      stages,
    );
    expect(await readMergeBlockers(api.access, api.id, id)).toEqual([]);
  });

  it('stores the kind of a mark, whatever its author is called', async () => {
    const { api, subject, edit, get } = await start();
    const mark = { kind: 'git', by: 'target:me', promotionId: '' };
    await edit(subject, ({ status }, at) => ({
      status: { ...status, rolledBackFrom: { dev: { ...mark, at } } },
    }));

    const { freight } = await get(`/pipelines/${api.id}/board`);
    expect(
      freight.find((it: FreightWithStatus) => it.id === subject).status
        .rolledBackFrom,
    ).toMatchObject({ dev: mark });
  });

  it.each(['withdrawn', 'failedUpstream'] as const)(
    'lets the policy column decide for %s',
    async kind => {
      const world = await start();
      await RAISE[kind](world);
      const cell = jest.replaceProperty(EFFECTS[kind], 'policy', 'yes');

      expect(
        await world.automate().finally(() => cell.restore()),
      ).toBeDefined();
    },
  );

  it('proposes no rejection that already applies through the environment', async () => {
    const targets = [{ name: 'cluster', labels: {} }];
    const stages = ['eu', 'us'].map(name => ({
      ...stageOf(name, { direct: true }),
      targets,
    }));
    const api = await createTestApi(await databases.create(), {
      pipeline: pipeline({ stages }),
    });
    const post = (path: string, body: object) =>
      api.call('post', path).send(body);
    await post('/environments', {
      name: 'live',
      owns: { targets: ['cluster'] },
    }).expect(201);
    await api.settle();
    await api.freight('1.0.0');
    const rejection = { stage: 'eu', freight: '1.0.0', reason: 'Bad.' };
    await post(`/pipelines/${api.id}/rejections`, rejection);

    const { body } = await api.call('get', '/fleet/plan').query({
      action: 'reject',
      pipeline: api.id,
      environment: 'live',
      search: '1.0.0',
    });

    expect(body).toMatchObject({
      items: ['eu', 'us'].map(stage => ({
        stage,
        message: 'Already rejected.',
      })),
    });
  });

  describe('a failure upstream', () => {
    it.each([
      ['Any', true],
      ['All', false],
    ] as const)(
      'in one of two stages counts by the strategy %s',
      async (availabilityStrategy, isPromoted) => {
        const world = await start({
          stages: ['dev', 'qa'],
          availabilityStrategy,
        });
        await RAISE.failedUpstream(world);

        expect((await world.automate()) !== undefined).toBe(isPromoted);
      },
    );

    it('lasts until a verification passes', async () => {
      const world = await start();
      await RAISE.failedUpstream(world);
      await world
        .post(`/runs/${await world.verifyAgain('dev')}/abort`, {})
        .expect(200);
      expect(await world.automate()).toBeUndefined();
      await world.verifyAgain('dev');
      expect(await world.automate()).toBeUndefined();

      await world.verify('dev');
      expect(await world.automate()).toBeDefined();
    });

    it.each(['rerun', 'new run'])(
      'outlasts a %s that is superseded',
      async kind => {
        const world = await start();
        const { subject, promote, finish, add } = world;
        const enter = async (freight: string) => {
          await promote(freight, 'dev', { rollback: false });
          await finish('dev');
        };
        await RAISE.failedUpstream(world);
        if (kind === 'rerun') {
          await world.verifyAgain('dev');
        } else {
          await enter(await add('2.5.0'));
          await promote(subject, 'dev');
          await finish('dev');
        }
        await enter(await add('3.0.0'));

        expect(await world.automate()).toBeUndefined();
      },
    );

    it('is not an aborted verification', async () => {
      const world = await start();
      await world
        .post(`/runs/${await world.verifyAgain('dev')}/abort`, {})
        .expect(200);

      expect(await world.automate()).toBeDefined();
    });
  });
});
