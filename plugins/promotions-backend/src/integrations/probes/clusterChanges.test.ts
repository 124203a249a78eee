import {
  explainStage,
  findingsOf,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { ArgoCdFacts } from '@promotions/backstage-plugin-promotions-node';
import {
  argoCdDeployment,
  argoCdState,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { describeSqlite } from '@promotions/testkit/databases';
import {
  ADA,
  boardStages,
  CLUSTER,
  createTestEngine,
} from '@promotions/testkit/engine';

const [OLD, NEW] = ['acme/shop:1.0.0', 'acme/shop:1.1.0'];
const VERIFIED = '1.1.0 is verified in dev.';
const UNCONFIRMED = '1.1.0 is verified in dev: no running image confirms it.';
const DEPLOYING = expect.stringContaining('1.1.0 is deploying to dev');
const UNDONE = 'dev has drifted from 1.1.0: Running 1.0.0, expected 1.1.0.';

const changed = (...kinds: string[]) => ({
  sync: 'OutOfSync',
  resources: [
    { kind: 'Deployment', status: 'OutOfSync' },
    ...kinds.map(kind => ({ kind, name: 'other', status: 'Synced' })),
  ],
});
const HOOK = {
  results: [{ images: [NEW] }, { hookType: 'PreSync', images: [NEW] }],
};
const BEHIND = { comparedRevisions: ['later'] };
const BOTH = { images: [OLD, NEW] };

describeSqlite('changes in the cluster', databases => {
  /** Dev ran 1.0.0, and Argo CD has just applied 1.1.0. */
  async function setUp() {
    const test = await createTestEngine(databases);
    const { id, engine, clock } = test;
    const promote = async (tag: string) => {
      const artifacts = [
        { kind: 'image' as const, repository: 'acme/shop', tag },
      ];
      const { freight } = await engine.createFreight(id, { artifacts }, ADA);
      test.advanceSeconds(1);
      await engine.createPromotion(
        id,
        { stage: 'dev', freight: freight.id },
        ADA,
      );
      await test.finish('dev');
      return freight.id;
    };
    await promote('1.0.0');
    await test.event('first', 'dev', '1.0.0');
    const released = await promote('1.1.0');
    const syncedAt = clock.now.toISOString();
    const place = { stage: 'dev', target: 'dev' };
    const status = async () => findingsOf((await boardStages(test))[0])[0];
    return {
      ...test,
      promote,
      status,
      mark: async () =>
        (await test.snapshot()).freight.find(it => it.id === released)?.status
          .rolledBackFrom?.dev,
      /** Reports the Application, and returns the stage's sentence. */
      async see(facts: ArgoCdFacts) {
        test.advanceSeconds(1);
        const { deployment } = argoCdDeployment(
          argoCdState({
            phase: 'Succeeded',
            dryRun: false,
            finishedAt: syncedAt,
            healthSince: syncedAt,
            revision: '1.1.0',
            comparedRevisions: ['1.1.0'],
            sync: 'Synced',
            health: 'Healthy',
            results: [{ images: [NEW] }],
            images: [NEW],
            ...facts,
          }),
        );
        const at = clock.now.toISOString();
        const event = {
          ...place,
          id: at,
          at,
          pipeline: id,
          phase: deployment!.phase,
          revision: deployment!.revisions[0],
        };
        const [selected] = await test.reports.matcher.select(
          { ...place, pipelineId: id },
          deployment!,
        );
        if (selected) {
          await test.reports.accept({ ...event, ...selected }, CLUSTER);
          await engine.reconcile(id);
        }
        return (await status()).summary;
      },
    };
  }

  it.each<[string, ArgoCdFacts[], unknown]>([
    ['an old pod', [BOTH], VERIFIED],
    ['no pods', [{ images: [] }], UNCONFIRMED],
    ['only a finished pod', [{ images: [OLD] }], UNCONFIRMED],
    ['pods that start later', [{ images: [] }, {}], VERIFIED],
    [
      'scaling beside the old pod of a CronJob',
      [{ ...changed('CronJob'), ...BOTH }],
      VERIFIED,
    ],
    [
      'scaling beside an earlier Job',
      [{ ...changed('Job'), ...BOTH }],
      VERIFIED,
    ],
    [
      'an autoscaler, a hook and a CronJob',
      [{ ...changed('CronJob', 'HorizontalPodAutoscaler'), ...HOOK, ...BOTH }],
      VERIFIED,
    ],
    [
      'scaling while old pods terminate',
      [{ ...changed(), ...BOTH }],
      DEPLOYING,
    ],
    [
      'an evicted pod and a commit that is not synced',
      [BOTH, { ...changed(), ...HOOK, ...BEHIND, ...BOTH }],
      VERIFIED,
    ],
    [
      'a second workload that stays on the old version',
      [{ ...changed(), ...BOTH, results: [BOTH] }],
      VERIFIED,
    ],
    [
      'a target that has not received it yet',
      [
        {
          revision: '1.0.0',
          comparedRevisions: ['1.0.0'],
          results: [],
          images: [OLD],
        },
      ],
      DEPLOYING,
    ],
    ['an undo before verification', [{ ...changed(), images: [OLD] }], UNDONE],
    [
      'an undo in a mirror',
      [{}, { ...changed(), images: ['mirror.example.com/shop:1.0.0'] }],
      UNDONE,
    ],
    [
      'an undo beside a hook, and a later commit',
      [{ ...changed(), ...HOOK, ...BEHIND, ...BOTH }],
      UNDONE,
    ],
    [
      'an undo beside the new pod of a CronJob',
      [{}, { health: 'Progressing' }, { ...changed('CronJob'), ...BOTH }],
      UNDONE,
    ],
    [
      'a CronJob that runs after an undo',
      [
        { ...changed('CronJob'), images: [OLD] },
        { ...changed('CronJob'), ...BOTH },
      ],
      UNDONE,
    ],
    [
      'scaling after an undo',
      [
        {},
        { ...changed(), images: [OLD] },
        { ...changed(), health: 'Progressing' },
        { ...changed(), images: [] },
      ],
      UNDONE,
    ],
    [
      "a rollback in Argo CD's history",
      [{}, { ...changed(), revision: '1.0.0', results: [], images: [OLD] }],
      UNDONE,
    ],
    [
      'an undo that Argo CD heals',
      [{}, { ...changed(), images: [OLD] }, {}],
      VERIFIED,
    ],
    [
      "a rollback in Argo CD's history before verification",
      [
        { health: 'Progressing' },
        { phase: 'Running', revision: '1.0.0' },
        { ...changed(), revision: '1.0.0', results: [], images: [OLD] },
      ],
      UNDONE,
    ],
    [
      'an undo beside the pod of a still older version',
      [{ ...changed('CronJob'), images: ['acme/shop:0.9.0', OLD] }],
      UNDONE,
    ],
  ])('reads %s', async (_, reports, expected) => {
    const { see, status, mark } = await setUp();
    for (const facts of reports) {
      await see(facts);
    }
    expect((await status()).summary).toEqual(expected);
    expect((await mark())?.by).toBe(
      expected === UNDONE ? 'target:dev' : undefined,
    );
  });

  it('takes old pods for running ones if they do not terminate', async () => {
    const { see, advanceSeconds } = await setUp();
    advanceSeconds(60);
    expect(await see({ ...changed('ScaledObject'), ...BOTH })).toEqual(
      DEPLOYING,
    );
    expect(await see({ ...changed(), ...BOTH })).toBe(UNDONE);
  });

  it.each([
    ['0.9.0', true],
    ['1.2.0', false],
  ])(
    'names the unknown image %s, which is a rollback: %s',
    async (tag, isRollback) => {
      const { see, mark } = await setUp();
      expect(
        await see({ ...changed(), images: [`acme/shop:${tag}`] }),
      ).toContain(`Running ${tag}, expected 1.1.0`);
      expect((await mark()) !== undefined).toBe(isRollback);
    },
  );

  it('marks a version that is undone after its deployment has failed', async () => {
    const test = await setUp();
    const { see, mark } = test;
    await see({ health: 'Degraded', reconciledAt: '2026-01-10T13:00:00Z' });
    await see({ ...changed(), images: [OLD] });
    expect(findingsOf((await boardStages(test))[0])).toMatchObject([
      { kind: 'deployFailed' },
      { summary: UNDONE, detailOf: 'deployFailed' },
    ]);
    expect(await mark()).toBeDefined();
  });

  it('offers the rollback first, and keeps the mark after the next release', async () => {
    const { see, status, promote, mark } = await setUp();
    await see({});
    await see({ ...changed(), images: [OLD] });
    expect((await status()).actions.map(it => it.kind)).toEqual([
      'rollBack',
      'restore',
    ]);
    await promote('1.2.0');
    expect((await status()).kind).toBe('deploying');
    expect(await mark()).toBeDefined();
  });

  it('ends the mark once a restored version is verified', async () => {
    const { see, status, promote, mark, promotions, details } = await setUp();
    await see({});
    await see({ ...changed(), images: [OLD] });
    await promote('1.1.0');
    expect((await status()).kind).toBe('deploying');
    expect(await see({})).toBe(VERIFIED);
    expect(await mark()).toBeUndefined();
    expect((await details((await promotions())[0])).outcome?.state).toBe(
      'Succeeded',
    );
  });

  it('does not call a rollback failed that a person has made instead', async () => {
    const test = await setUp();
    await test.see({});
    const { freight } = (await boardStages(test))[0].rollback!;
    await test.engine.createPromotion(test.id, { stage: 'dev', freight }, ADA);
    await test.see({ ...changed(), images: [OLD] });
    await test.finish('dev', 'Failed');
    expect((await test.status()).summary).toBe(UNDONE);
  });

  it('ends the mark of a canceled rollback when the version is promoted again', async () => {
    const test = await setUp();
    await test.see({});
    const { freight } = (await boardStages(test))[0].rollback!;
    await test.engine.createPromotion(test.id, { stage: 'dev', freight }, ADA);
    await test.finish('dev', 'Failed');
    const stages = await boardStages(test);
    const board = { stages, freight: (await test.snapshot()).freight };
    expect(explainStage({ board, stage: stages[0] }).summary).toBe(
      'dev was not rolled back to 1.0.0.',
    );

    await test.promote('1.1.0');
    expect(await test.mark()).toBeUndefined();
  });

  it('records no further deployment when old pods end', async () => {
    const { see, timelineKinds } = await setUp();
    await see(BOTH);
    const before = await timelineKinds();
    await see({});
    expect(await timelineKinds()).toEqual(before);
  });
});
