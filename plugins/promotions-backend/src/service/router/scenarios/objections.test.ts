import {
  FreightWithStatus,
  MatrixRow,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { EFFECTS } from '@promotions/backstage-plugin-promotions-common/internal';
import { createTestApi } from '@promotions/testkit/api';
import { describeSqlite } from '@promotions/testkit/databases';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { changeOutside } from '../../../engine/__testUtils__/changeOutside';
import { readSnapshot } from '../../../engine/changePipeline';
import { readMergeBlockers } from '../../../engine/queries/mergeBlockers';
import {
  createWorld,
  Kind,
  RAISE,
  Sources,
  stageOf,
  withdraw,
  World,
} from '../__testUtils__/objectionWorld';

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
  rolledBack: [false, 'nothing', 'rolledBack', false, 201, ['user', 'policy']],
  rolledBackArtifact: [
    true,
    'refused',
    'rolledBack',
    // The objection ends once the stage has moved beyond the version.
    true,
    201,
    ['user', 'policy'],
  ],
  failedUpstream: [true, 'go', 'failedUpstream', false, 201, ['policy']],
  loweredUpstream: [true, 'go', 'no warning', true, 201, ['policy']],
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
        ok ? (body.decision.warnings?.[0].kind ?? 'no warning') : 'refused',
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

  it('only warns of a rollback to a withdrawn version that is not missing', async () => {
    const world = await start();
    await world.ship(world.subject, 'prod');
    await withdraw(world, world.first, false);

    const { decision } = await world.promote(world.first);
    expect(decision.warnings).toMatchObject([{ kind: 'withdrawn' }]);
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
        value: '1.0.0',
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
