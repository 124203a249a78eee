import {
  describeAnyDatabase,
  describeEachDatabase,
  TestDatabases,
} from '@promotions/testkit/databases';
import {
  ADA,
  aFreeze,
  boardStages,
  createTestEngine,
  stageAfter,
  TestEngineOptions,
} from '@promotions/testkit/engine';
import { pipeline } from '@promotions/testkit/fixtures';
import { proposePromotion } from '../../fleet/bulk/proposals';
import { readSnapshot } from '../changePipeline';

const STAGES = ['dev', 'prod'];

/** Both stages are automatic, and run image 1.1.0 with commit `a`. */
async function start(
  databases: TestDatabases,
  options: TestEngineOptions = {},
) {
  const setup = await createTestEngine(databases, {
    ...options,
    automatic: STAGES,
    pipeline: pipeline({
      stages: [stageAfter('dev', []), stageAfter('prod', ['dev'])],
    }),
  });
  const { engine, id } = setup;
  const names = new Map<string, string>();
  let events = 0;

  const create = async (tag: string, commit: string) => {
    setup.advanceSeconds(1);
    const { freight } = await engine.createFreight(
      id,
      {
        artifacts: [
          { kind: 'image', repository: 'ghcr.io/acme/orders', tag },
          {
            kind: 'commit',
            repository: 'https://github.com/acme/config',
            commit: commit.padEnd(40, '0'),
          },
        ],
      },
      ADA,
    );
    names.set(freight.id, `${tag} ${commit}`);
    await setup.settle();
    return freight.id;
  };
  /** Deploys the stage's running promotion. Returns its version, if there is one. */
  const deploy = async (stage: string) => {
    const promotions = await setup.promotions(stage);
    const [freight] =
      promotions.find(({ phase }) => phase === 'Running')?.freight ?? [];
    if (freight) {
      await setup.finish(stage);
      const [tag] = names.get(freight)!.split(' ');
      await setup.event(`event-${events++}`, stage, tag);
    }
    return names.get(freight);
  };
  const promote = async (freight: string, stage: string) => {
    setup.advanceSeconds(1);
    const request = { stage, freight, reason: 'It crashes.' };
    const { decision } = await engine.createPromotion(id, request, ADA);
    await deploy(stage);
    return decision;
  };
  const good = await create('1.1.0', 'a');
  await deploy('dev');
  await deploy('prod');

  return {
    create,
    deploy,
    promote,
    setup,
    good,
    async rollBack(stage: string) {
      await promote(good, stage);
      await engine.liftHold(id, { stage, origin: 'app' }, ADA);
      await setup.settle();
    },
    board: async (stage: string) =>
      (await boardStages(setup)).find(({ name }) => name === stage)!,
  };
}

async function afterRollbackInDev(
  databases: TestDatabases,
  tag: string,
  commit: string,
) {
  const team = await start(databases);
  const bad = await team.create(tag, commit);
  await team.setup.finish('dev');
  await team.rollBack('dev');
  return { ...team, bad };
}

describeEachDatabase('an artifact that a rollback removed', databases => {
  it.each(['a', 'b'])(
    'does not return automatically with a later commit than %s',
    async commit => {
      const team = await afterRollbackInDev(databases, '1.2.0', commit);
      const next = await team.create('1.2.0', 'c');
      expect(await team.deploy('dev')).toBeUndefined();
      const { autoPromotion, suggestion } = await team.board('dev');
      expect(autoPromotion.manualReason).toMatch(
        /needs a manual promotion: it contains orders 1.2.0 from a rolled-back version.$/,
      );
      expect(suggestion).toMatchObject({
        freight: next,
        verdict: 'Eligible',
        warnings: [
          {
            kind: 'rolledBack',
            stage: 'dev',
            artifacts: ['orders 1.2.0'],
            by: 'user:default/ada',
            reason: 'It crashes.',
            message:
              'It contains orders 1.2.0. Rolled back in dev by ada: It crashes.',
          },
        ],
      });

      await team.create('1.2.1', 'c');
      expect(await team.deploy('dev')).toBe('1.2.1 c');
    },
  );

  it('does not return after a rollback in the cluster', async () => {
    const team = await start(databases);
    await team.create('1.2.0', 'a');
    await team.deploy('dev');
    await team.setup.event('undone', 'dev', '1.1.0');
    await team.create('1.2.0', 'b');
    expect(await team.deploy('dev')).toBeUndefined();
    await team.create('1.2.1', 'b');
    expect(await team.deploy('dev')).toBe('1.2.1 b');
  });

  it('is in a partial snapshot among many newer versions', async () => {
    const { setup, bad, ...team } = await afterRollbackInDev(
      databases,
      '1.2.0',
      'b',
    );
    // The rollback is then no longer the last successful promotion.
    await team.promote(team.good, 'dev');
    for (let patch = 0; patch < 55; patch++) {
      await team.create(`1.3.${patch}`, 'c');
    }
    const options = { partial: true };
    const snapshot = await setup.store.readSnapshot(setup.id, options);
    expect(snapshot!.gaps).toBeDefined();
    expect(snapshot!.freight.map(({ id }) => id)).toContain(bad);
  });
});

describeAnyDatabase('an artifact that a rollback removed', databases => {
  it('is trusted again after a user promotes the fix', async () => {
    const team = await afterRollbackInDev(databases, '1.2.0', 'b');
    const decision = await team.promote(await team.create('1.2.0', 'c'), 'dev');
    expect(decision.warnings).toHaveLength(1);
    expect(await team.deploy('prod')).toBe('1.2.0 c');
    await team.create('1.2.0', 'd');
    expect(await team.deploy('dev')).toBe('1.2.0 d');
  });

  it('does not replace the older fix that a user chose', async () => {
    const team = await afterRollbackInDev(databases, '1.2.0', 'b');
    const chosen = await team.create('1.2.0', 'c');
    await team.create('1.2.0', 'd');
    await team.promote(chosen, 'dev');
    expect(await team.deploy('dev')).toBeUndefined();
  });

  it('is the commit if the image did not change', async () => {
    const team = await afterRollbackInDev(databases, '1.1.0', 'b');
    await team.create('1.2.0', 'b');
    expect(await team.deploy('dev')).toBeUndefined();
    await team.create('1.2.0', 'c');
    expect(await team.deploy('dev')).toBe('1.2.0 c');
  });

  it('does not stop a stage that still has it', async () => {
    const team = await start(databases);
    await team.create('1.2.0', 'a');
    await team.deploy('dev');
    await team.deploy('prod');
    await team.rollBack('prod');
    await team.create('1.2.0', 'b');
    expect(await team.deploy('dev')).toBe('1.2.0 b');
    expect(await team.deploy('prod')).toBeUndefined();
  });

  it('is not offered in bulk', async () => {
    const team = await afterRollbackInDev(databases, '1.2.0', 'a');
    await team.create('1.2.0', 'b');
    const snapshot = await readSnapshot(team.setup.access, team.setup.id);
    const [stage] = snapshot.pipeline.stages;
    const now = team.setup.access.now();
    expect(
      proposePromotion({ snapshot, stage, now, actor: ADA.ref }),
    ).toMatchObject({
      offer: 'refused',
      message: expect.stringContaining('contains a rolled-back artifact'),
    });
  });

  it('ends a promotion that was requested before the rollback', async () => {
    const from = '2026-01-10T13:00:00.000Z';
    const windows = [{ from, to: '2026-01-10T15:00:00.000Z' }];
    const freezes = [aFreeze('release', { stages: ['prod'], windows })];
    const { setup, ...team } = await start(databases, { freezes });
    setup.advanceSeconds(3_600);
    await team.create('1.2.0', 'a');
    await team.deploy('dev');
    const next = await team.create('1.2.0', 'b');
    await team.deploy('dev');
    await team.create('1.2.0', 'c');
    await team.deploy('dev');
    const request = { stage: 'prod', freight: next, request: true };
    const { promotion } = await setup.engine.createPromotion(
      setup.id,
      request,
      ADA,
    );
    expect(promotion?.phase).toBe('Pending');
    await team.rollBack('dev');
    expect(await setup.promotions('prod')).toContainEqual(
      expect.objectContaining({
        id: promotion!.id,
        phase: 'Aborted',
        message: expect.stringMatching(
          /^An artifact of the version was rolled back/,
        ),
      }),
    );
  });
});
