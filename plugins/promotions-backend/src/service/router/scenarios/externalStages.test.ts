import {
  Gate,
  PipelineDocument,
  StageDocument,
} from '@promotions/backstage-plugin-promotions-common';
import {
  decide,
  normalizePipeline,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { describeAnyDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  aPolicy,
  approvalGate,
  CLUSTER,
  createTestEngine,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { goodDocument } from '@promotions/testkit/fixtures';
import { stageFacts } from '../../../planner/findings/collectFacts';
import { stageFindings } from '../../../planner/findings/stageFindings';
import { readSnapshot } from '../../../engine/changePipeline';

const COMMIT = '103d'.repeat(10);

const external = (name: string, more = {}): StageDocument => ({
  name,
  promotion: { strategy: 'external' },
  ...more,
});

const owned = (name: string): StageDocument => ({
  name,
  targets: [{ name }],
  promotion: { steps: [{ uses: 'compose-output', with: { done: true } }] },
});

const toPipeline = (stages: StageDocument[]) =>
  normalizePipeline({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: 'podinfo' },
    spec: { origins: [{ name: 'app' }], stages },
  } as PipelineDocument);

describeAnyDatabase('a stage that another tool deploys', databases => {
  async function setUp(
    stages: StageDocument[],
    { versions = ['1.0.0', '1.1.0', '1.2.0'], ...options } = {} as {
      versions?: string[];
    } & TestEngineOptions,
  ) {
    const setup = await createTestEngine(databases, {
      pipeline: toPipeline(stages),
      ...options,
    });
    const { id, engine, store, clock, access } = setup;
    const ids: Record<string, string> = {};
    for (const version of versions) {
      ids[version] = await setup.freight(version);
    }
    let events = 0;
    const nameOf = async (freight: string) =>
      (await store.getFreight(id, freight))!.artifacts
        .flatMap(it => (it.kind === 'generic' ? it.version : []))
        .join();
    return {
      ...setup,
      ids,
      /** `place` is a stage, or `<stage>/<target>`. */
      async deploy(
        place: string,
        revision: string,
        phase: 'Started' | 'Succeeded' | 'Failed' = 'Succeeded',
        details = {},
      ) {
        const [stage, target = stage] = place.split('/');
        setup.advanceSeconds(60);
        const at = clock.now.toISOString();
        const event = { id: `e${++events}`, stage, target, revision, phase };
        await setup.reports.accept(
          { ...event, ...details, at, pipeline: id },
          CLUSTER,
        );
        await setup.settle();
      },
      async declare(...next: StageDocument[]) {
        setup.advanceSeconds(60);
        const document = goodDocument({ pipeline: toPipeline(next) });
        await store.savePipelineDocument(document, clock.now);
        await engine.reconcile(id);
      },
      async current(stage: string) {
        const { current } = await setup.snapshot();
        const entry = current.find(it => it.stage === stage);
        return entry && nameOf(entry.freight);
      },
      async findings(name: string) {
        const snapshot = await readSnapshot(access, id);
        const stage = snapshot.pipeline.stages.find(it => it.name === name)!;
        return stageFindings(stageFacts(snapshot, stage), clock.now).map(it =>
          [it.kind, ...it.actions.map(({ kind }) => kind)].join(' '),
        );
      },
      releases: async () =>
        (await setup.timelineEntries('stage.released')).map(it => it.message),
      marks: async (version: string) =>
        Object.keys(
          (await setup.snapshot()).freight.find(it => it.id === ids[version])!
            .status.rolledBackFrom ?? {},
        ),
      deployments: async () =>
        (await setup.knex('deployments').orderBy('at')).map(
          it => `${it.stage} ${it.version} ${it.failure ?? it.kind}`,
        ),
    };
  }

  const automatic = (...stages: string[]) => ({
    policies: [aPolicy('auto', { stages, autoPromotion: true })],
  });

  it('hands what arrives to the next stage, and takes no promotion itself', async () => {
    const world = await setUp(
      [external('dev'), owned('prod')],
      automatic('dev', 'prod'),
    );

    await world.deploy('dev', '1.1.0');

    expect(await world.findings('dev')).toEqual(['verified']);
    expect(await world.promotions()).toMatchObject([
      { stage: 'prod', freight: [world.ids['1.1.0']] },
    ]);
    await expect(world.promote('1.2.0', 'dev')).rejects.toThrow(
      'Another tool deploys dev.',
    );
  });

  it('counts no first sighting as a deployment, and verifies a version only where it ran', async () => {
    const world = await setUp(['dev', 'prod'].map(name => external(name)));
    expect(await world.findings('prod')).toEqual(['notReported']);

    await world.deploy('prod', '1.0.0');
    await world.deploy('prod', '1.2.0');
    await world.deploy('prod', '1.2.0');

    expect(await world.releases()).toEqual([
      'prod runs 1.0.0.',
      '1.2.0 was released to prod.',
    ]);
    expect(await world.deployments()).toEqual(['prod 1.2.0 change']);
    const { freight } = await world.snapshot();
    const { status } = freight.find(it => it.id === world.ids['1.2.0'])!;
    expect(Object.keys(status.verifiedIn)).toEqual(['prod']);
  });

  it('ends a failure when the team pins the earlier version', async () => {
    const world = await setUp([external('dev'), owned('prod')]);
    await world.deploy('dev', '1.1.0');

    await world.deploy('dev', '1.2.0', 'Failed');
    expect(await world.findings('dev')).toEqual([
      'deployFailed changeAtSource',
    ]);
    await world.deploy('dev', '1.1.0');

    expect(await world.findings('dev')).toEqual(['verified']);
    expect(await world.marks('1.2.0')).toEqual(['dev']);
    expect(await world.deployments()).toEqual([
      'dev 1.2.0 deployment',
      'dev 1.1.0 rollback',
    ]);
    await world.deploy('dev', '1.2.0');
    expect(await world.marks('1.2.0')).toEqual([]);
  });

  it('marks a version that is rolled back by way of an unknown one', async () => {
    const world = await setUp([external('dev')]);
    for (const version of ['1.1.0', '1.2.0', '9.0.0', '1.1.0']) {
      await world.deploy('dev', version);
    }

    expect(await world.marks('1.2.0')).toEqual(['dev']);
  });

  it('marks nothing for a lower version that was built later and never ran', async () => {
    const world = await setUp([external('dev')], { versions: ['1.2.0'] });
    world.advanceSeconds(60);
    await world.freight('1.1.0');

    await world.deploy('dev', '1.2.0');

    await world.deploy('dev', '1.1.0');

    expect(await world.current('dev')).toBe('1.1.0');
    expect(await world.marks('1.2.0')).toEqual([]);
  });

  it('says that a version was failing when its fix arrived', async () => {
    const world = await setUp([
      external('dev', { healthy: ['Healthy'] }),
      owned('prod'),
    ]);
    await world.deploy('dev', '1.1.0');
    await world.reportCondition('Healthy', 'True');
    world.advanceSeconds(60);
    await world.reportCondition('Healthy', 'False');
    await world.deploy('dev', '1.2.0');

    const { effect, decision } = await world.engine.createPromotion(
      world.id,
      { stage: 'prod', freight: world.ids['1.1.0'], dryRun: true },
      ADA,
    );

    expect(effect?.kind).toBe('start');
    expect(decision.notes).toMatchObject([
      { message: 'dev was unhealthy with this version when it was replaced.' },
    ]);
  });

  it('keeps the newer version while another target lags behind', async () => {
    const targets = [{ name: 'eu' }, { name: 'us' }];
    const world = await setUp([external('prod', { targets })]);
    await world.deploy('prod/eu', '1.0.0');
    await world.deploy('prod/us', '1.0.0');

    await world.deploy('prod/eu', '1.2.0');
    await world.deploy('prod/us', '1.1.0');
    expect(await world.current('prod')).toBe('1.2.0');
    expect(await world.findings('prod')).toEqual(['verified']);
    await world.deploy('prod/eu', '1.3.0');
    await world.deploy('prod/us', '1.1.0', 'Started');

    expect(await world.current('prod')).toBeUndefined();
    expect(await world.marks('1.2.0')).toEqual([]);
  });

  it('waits for the origin to find a version', async () => {
    const world = await setUp(
      [external('dev'), owned('prod')],
      automatic('prod'),
    );

    await world.deploy('dev', '1.3.0');
    expect(await world.findings('dev')).toEqual(['unknownVersion']);
    expect(await world.promotions()).toEqual([]);
    const found = await world.freight('1.3.0');

    expect(await world.promotions()).toMatchObject([{ freight: [found] }]);
    expect(await world.timelineKinds()).not.toContain('target.drifted');
  });

  it('reports the failure of a version that the pipeline lacks', async () => {
    const world = await setUp([external('prod')]);
    await world.deploy('prod', '1.0.0');

    await world.deploy('prod', '9.0.0', 'Failed');
    expect(await world.findings('prod')).toEqual([
      'unknownVersionFailed changeAtSource',
    ]);
    await world.deploy('prod', '1.0.0');

    expect(await world.findings('prod')).toEqual(['verified']);
  });

  it('creates versions in any stage if nothing else does', async () => {
    const world = await setUp(
      ['dev', 'prod'].map(name => external(name)),
      { versions: [] },
    );

    await world.deploy('prod', '1.0.0');
    await world.deploy('dev', '1.1.0');

    expect(await world.current('prod')).toBe('1.0.0');
    expect(await world.current('dev')).toBe('1.1.0');
  });

  const watched = { name: 'dev', targets: [{ name: 'dev' }] };
  const update = {
    path: 'staging/kustomization.yaml',
    set: { 'images[0].newTag': '${{ freight.version }}' },
  };

  it.each([
    ['dev is external', external('dev'), { update }],
    ['dev only has targets', watched, { update }],
    ['Kustomize sets it', watched, { kustomize: { path: 'staging' } }],
  ])('makes no tag of a commit if %s', async (_title, dev, edit) => {
    const staging: StageDocument = {
      name: 'staging',
      promotion: {
        strategy: 'commit',
        repository: 'https://git.example.com/gitops.git',
        ...edit,
      },
    };
    const world = await setUp([dev, staging], { versions: [] });

    await world.deploy('dev', `main@sha1:${COMMIT}`);
    await world.deploy('dev', COMMIT, 'Succeeded', { isManifestCommit: true });
    expect((await world.snapshot()).freight).toEqual([]);
    // A CI job reports the tag that it has pushed.
    await world.deploy('dev', COMMIT);

    expect(await world.current('dev')).toBe(COMMIT);
  });

  it('keeps the releases of three stages apart that report at the same instant', async () => {
    const stages = ['dev', 'staging', 'prod'];
    const world = await setUp(stages.map(name => external(name)));

    for (const stage of stages) {
      await world.deploy(stage, '1.0.0');
    }

    const releases = await world.timelineEntries('stage.released');
    const starts = releases.map(
      ({ data }) => (data as { since: string }).since,
    );
    expect(new Set(starts).size).toBe(3);
  });

  it('records the approvals and freezes that a release did not respect', async () => {
    const world = await setUp([external('dev'), external('prod')], {
      policies: [
        aPolicy('release', { stages: ['prod'], gates: [approvalGate('ok')] }),
      ],
      freezes: [aFreeze('sale', { stages: ['prod'] })],
    });
    await world.deploy('prod', '1.0.0');

    await world.deploy('prod', '1.1.0');

    const [first, second] = await world.timelineEntries('stage.released');
    expect(first.data).not.toHaveProperty('unmet');
    expect(second.data).toMatchObject({ restricted: true });
    expect(second.message).toContain(
      'It did not have the approval that the policy release requires.',
    );
    expect(await world.findings('prod')).toEqual(['verified']);
  });

  it('keeps its history through a takeover and a hand-back', async () => {
    const world = await setUp([external('prod')]);
    await world.deploy('prod', '1.0.0');

    await world.declare(owned('prod'));
    expect(await world.findings('prod')).toEqual(['verified']);
    await world.promote('1.1.0', 'prod');
    await world.finish('prod');
    await world.declare(external('prod'));
    // The promoted version is still on its way.
    expect(await world.current('prod')).toBe('1.1.0');
    await world.deploy('prod', '1.1.0');
    await world.deploy('prod', '1.2.0');

    expect(await world.findings('prod')).toEqual(['verified']);
    expect(await world.marks('1.1.0')).toEqual([]);
    expect(await world.deployments()).toEqual([
      'prod 1.1.0 change',
      'prod 1.2.0 change',
    ]);
  });

  it("returns to what it ran only with a baseline's requirements", async () => {
    const wait: Gate = { kind: 'wait', name: 'delay', duration: 86_400_000 };
    const gated = aPolicy('release', { stages: ['prod'], gates: [wait] });
    const world = await setUp([external('prod')], { policies: [gated] });
    await world.deploy('prod', '1.0.0');
    await world.deploy('prod', '1.1.0');

    await world.declare(owned('prod'));

    const snapshot = await readSnapshot(world.access, world.id);
    const { verdict } = decide({
      snapshot,
      stage: snapshot.pipeline.stages[0],
      freight: snapshot.freight.find(it => it.id === world.ids['1.0.0'])!,
      now: world.clock.now,
    });
    expect(verdict).toBe('Waiting');
  });

  it('ends drift, pauses and requests when it is handed back', async () => {
    const world = await setUp([owned('prod')], {
      policies: [
        aPolicy('release', { stages: ['prod'], gates: [approvalGate('ok')] }),
      ],
    });
    const request = {
      stage: 'prod',
      freight: world.ids['1.2.0'],
      request: true,
    };
    await world.engine.createPromotion(world.id, request, ADA);
    await world.engine.setHold(world.id, { stage: 'prod', origin: 'app' }, ADA);
    await world.deploy('prod', '1.1.0');

    await world.declare(external('prod'));

    expect(await world.findings('prod')).toEqual(['verified']);
    expect(await world.snapshot()).toMatchObject({
      holds: [],
      targets: [{ drift: false }],
    });
    expect(await world.promotions()).toMatchObject([
      { phase: 'Aborted', message: 'Another tool deploys prod.' },
    ]);
  });
});
