import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  ADA,
  aPolicy,
  boardStages,
  createTestEngine,
  linearPipeline,
  TestEngine,
} from '@promotions/testkit/engine';
import { withOutcomes } from '../queries/outcomes';

/** Promotes to dev, and reports the deployment result. */
async function release(
  setup: TestEngine,
  freight: string,
  version: string,
  phase: 'Succeeded' | 'Failed' = 'Succeeded',
  rollback?: boolean,
) {
  setup.advanceSeconds(1);
  const { promotion } = await setup.engine.createPromotion(
    setup.id,
    { stage: 'dev', freight, rollback },
    ADA,
  );
  await setup.finish('dev');
  await setup.event(`${promotion!.id}-${phase}`, 'dev', version, phase);
  return promotion!.id;
}

/** Returns each promotion's outcome, as in the promotion list. */
async function outcomes({ store, id, promotions }: TestEngine) {
  const items = await withOutcomes(store, id, await promotions('dev'));
  return Object.fromEntries(items.map(item => [item.id, item.outcome?.state]));
}

const boardOf = async (setup: TestEngine) =>
  (await boardStages(setup)).find(({ name }) => name === 'dev');

describeEachDatabase('a release', databases => {
  it('that fails after its steps is reported as failed, is not suggested again, and offers a rollback', async () => {
    const setup = await createTestEngine(databases);
    const good = await setup.freight('1.0.0');
    const first = await release(setup, good, '1.0.0');
    const bad = await setup.freight('2.0.0');
    const second = await release(setup, bad, '2.0.0', 'Failed');

    const failed = { state: 'Failed', runId: expect.any(String) };
    expect(await setup.engine.getPromotion(second)).toMatchObject({
      phase: 'Succeeded',
      outcome: { ...failed, message: 'Deployment failed in dev.' },
    });
    expect(await outcomes(setup)).toEqual({
      [first]: 'Succeeded',
      [second]: 'Failed',
    });
    expect(await boardOf(setup)).toMatchObject({
      lastPromotion: { id: second, phase: 'Succeeded', outcome: failed },
      failures: [{ freight: bad, promotionId: second, what: 'deployment' }],
      rollback: { freight: good, verdict: 'Eligible' },
    });

    const fixed = await setup.freight('3.0.0');
    expect((await boardOf(setup))?.suggestion?.freight).toBe(fixed);
    await release(setup, fixed, '3.0.0');
    const healed = await boardOf(setup);
    expect(healed?.lastPromotion?.outcome?.state).toBe('Succeeded');
    expect(healed?.rollback?.freight).toBe(good);
  });

  it('of the current version shares the outcome of its run', async () => {
    const setup = await createTestEngine(databases);
    const good = await setup.freight('1.0.0');
    await release(setup, good, '1.0.0');
    const bad = await setup.freight('2.0.0');
    await release(setup, bad, '2.0.0', 'Failed');

    const again = await release(setup, bad, '2.0.0', 'Failed');
    expect(await setup.engine.getPromotion(again)).toMatchObject({
      outcome: {
        state: 'Failed',
        message: expect.stringMatching(
          /^Nothing changed\. Showing the deployment of promotion .+ Deployment failed in dev\.$/,
        ),
      },
      run: { freight: bad },
    });
    expect((await boardOf(setup))?.lastPromotion).toMatchObject({
      id: again,
      outcome: { state: 'Failed' },
    });

    const repaired = await release(setup, bad, '2.0.0');
    expect(await outcomes(setup)).toMatchObject({ [repaired]: 'Succeeded' });

    await release(setup, good, '1.0.0', 'Succeeded', true);
    await release(setup, bad, '2.0.0', 'Failed');
    expect(await outcomes(setup)).toMatchObject({ [repaired]: 'RolledBack' });
  });

  it.each([
    ['a known version', '2.0.0'],
    ['an unknown revision', 'hand-built'],
  ])(
    'of the current version waits for a target that has drifted to %s',
    async (_, revision) => {
      const setup = await createTestEngine(databases);
      const freight = await setup.freight('1.0.0');
      await release(setup, freight, '1.0.0');
      await setup.freight('2.0.0');
      setup.advanceSeconds(1);
      await setup.event('drift', 'dev', revision, 'Succeeded');

      setup.advanceSeconds(1);
      const request = { stage: 'dev', freight };
      const created = await setup.engine.createPromotion(
        setup.id,
        request,
        ADA,
      );
      await setup.finish('dev');
      await setup.settle();
      const repair = () => setup.engine.getPromotion(created.promotion!.id);
      expect((await repair()).outcome?.state).toBe('Deploying');

      setup.advanceSeconds(1);
      await setup.event('repaired', 'dev', '1.0.0', 'Succeeded');
      expect(await repair()).toMatchObject({
        outcome: { state: 'Succeeded' },
        run: { round: 2 },
      });
    },
  );

  it('of the current version repeats nothing if its target still runs it', async () => {
    const setup = await createTestEngine(databases);
    const freight = await setup.freight('1.0.0');
    await release(setup, freight, '1.0.0');

    const again = await release(setup, freight, '1.0.0');

    expect(await setup.engine.getPromotion(again)).toMatchObject({
      outcome: { state: 'Succeeded' },
      run: { round: 1 },
    });
  });

  it('is marked as rolled back, unlike earlier releases of the same version', async () => {
    const setup = await createTestEngine(databases, {
      policies: [
        aPolicy('safe', {
          stages: ['dev'],
          autoRollback: true,
          rollbackGracePeriod: 0,
        }),
      ],
    });
    const good = await setup.freight('1.0.0');
    const bad = await setup.freight('2.0.0');
    const newest = await setup.freight('3.0.0');
    const first = await release(setup, bad, '2.0.0');
    const second = await release(setup, newest, '3.0.0');
    const manual = await release(setup, good, '1.0.0', 'Succeeded', true);
    const third = await release(setup, bad, '2.0.0', 'Failed');
    await setup.settle();
    const [{ id: back }] = await setup.promotions('dev');
    expect(await outcomes(setup)).toMatchObject({
      [third]: 'Failed',
      [back]: 'Promoting',
    });

    await setup.finish('dev');
    expect(await outcomes(setup)).toEqual({
      [first]: 'Succeeded',
      // A user requested a rollback from it.
      [second]: 'RolledBack',
      [manual]: 'Succeeded',
      [third]: 'RolledBack',
      [back]: 'Deploying',
    });
    expect((await setup.engine.getPromotion(third)).outcome).toMatchObject({
      state: 'RolledBack',
      message: expect.stringContaining('failed to deploy to dev'),
    });
  });

  it.each([
    ['Succeeded', 'Rolled back by ada.'],
    ['Failed', 'Deployment failed in dev. Rolled back by ada.'],
  ] as const)(
    'that %s and was rolled back by a user is marked once the older version is promoted',
    async (phase, message) => {
      const setup = await createTestEngine(databases);
      const good = await setup.freight('1.0.0');
      const bad = await setup.freight('2.0.0');
      const first = await release(setup, good, '1.0.0');
      const second = await release(setup, bad, '2.0.0', phase);
      await setup.engine.createPromotion(
        setup.id,
        { stage: 'dev', freight: good },
        ADA,
      );
      await setup.finish('dev', 'Failed');
      expect(await outcomes(setup)).toMatchObject({ [second]: phase });

      const back = await release(setup, good, '1.0.0');
      expect(await outcomes(setup)).toMatchObject({
        [first]: 'Succeeded',
        [second]: 'RolledBack',
        [back]: 'Succeeded',
      });
      expect((await setup.engine.getPromotion(second)).outcome).toMatchObject({
        state: 'RolledBack',
        message,
      });
    },
  );

  it('is rolled back only by freight of the same origin', async () => {
    const pipeline = linearPipeline();
    const [dev] = pipeline.stages;
    pipeline.origins.push({ ...pipeline.origins[0], name: 'config' });
    dev.freight.push({ ...dev.freight[0], origin: 'config' });
    const setup = await createTestEngine(databases, { pipeline });
    const createFreight = async (origin: string, version: string) => {
      setup.advanceSeconds(1);
      const { freight } = await setup.engine.createFreight(
        setup.id,
        { origin, artifacts: [{ kind: 'generic', name: origin, version }] },
        ADA,
      );
      return freight.id;
    };
    const old = await createFreight('app', '1.0.0');
    const config = await createFreight('config', '1.5.0');
    const first = await release(
      setup,
      await createFreight('app', '2.0.0'),
      '2.0.0',
    );
    const second = await release(setup, config, '1.5.0');
    expect(await outcomes(setup)).toMatchObject({ [first]: 'Succeeded' });

    await release(setup, old, '1.0.0', 'Succeeded', true);
    expect(await outcomes(setup)).toMatchObject({
      [first]: 'RolledBack',
      [second]: 'Succeeded',
    });
  });
});
