import { describeAnyDatabase } from '@promotions/testkit/databases';
import { startStage, TestEngine } from '@promotions/testkit/engine';

let setup: TestEngine | undefined;
afterEach(async () => {
  await setup?.stop();
  setup = undefined;
});

describeAnyDatabase('steps that change freight', databases => {
  async function setUp(
    steps: Array<{ uses: string; with: Record<string, unknown> }>,
  ) {
    setup = await startStage(databases, {
      stage: {
        promotion: {
          steps: steps.map((step, index) => ({ id: `s${index}`, ...step })),
        },
      },
    });
    return setup;
  }

  it('merge metadata, and later steps see it', async () => {
    const testEngine = await setUp([
      { uses: 'set-metadata', with: { set: { risk: 3, note: 'old' } } },
      {
        uses: 'set-metadata',
        with: {
          set: { note: null, twice: '${{ freight.metadata.risk * 2.0 }}' },
        },
      },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Succeeded',
    });
    const freight = await testEngine.store.getFreight(
      testEngine.id,
      promotion.freight[0],
    );
    expect(freight?.metadata).toEqual({ risk: 3, twice: 6 });
    expect(await testEngine.timelineEntries('freight.updated')).toMatchObject([
      { promotionId: promotion.id, data: { step: `${promotion.id}/s0` } },
      { promotionId: promotion.id },
    ]);
  });

  it('skip a change that is already applied', async () => {
    const set = { uses: 'set-metadata', with: { set: { risk: 3 } } };
    const testEngine = await setUp([set, set]);
    const promotion = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      steps: [{ output: { changed: true } }, { output: { changed: false } }],
    });
    expect(await testEngine.timelineEntries('freight.updated')).toHaveLength(1);
  });

  it('reject a secret in metadata', async () => {
    const testEngine = await setUp([
      {
        uses: 'set-metadata',
        with: { set: { token: '${{ secrets.token }}' } },
      },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    const { message } = await testEngine.waitForEnd(promotion);
    expect(message).toContain('`set` cannot contain a secret');
    const freight = await testEngine.store.getFreight(
      testEngine.id,
      promotion.freight[0],
    );
    expect(freight?.metadata).toEqual({});
  });

  it('limit the size of metadata', async () => {
    const testEngine = await setUp([
      { uses: 'set-metadata', with: { set: { much: 'x'.repeat(20_000) } } },
    ]);
    const promotion = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(promotion)).toMatchObject({
      phase: 'Errored',
      steps: [{ message: expect.stringContaining('would exceed 16 KiB') }],
    });
  });

  it('set an alias, and fail if it is taken', async () => {
    const testEngine = await setUp([
      { uses: 'set-alias', with: { alias: 'spring-release' } },
      { uses: 'compose-output', with: { alias: '${{ freight.alias }}' } },
    ]);
    const first = await testEngine.promote('1.0.0');
    expect(await testEngine.waitForEnd(first)).toMatchObject({
      steps: [{}, { output: { alias: 'spring-release' } }],
    });
    const second = await testEngine.promote('2.0.0');
    expect(await testEngine.waitForEnd(second)).toMatchObject({
      phase: 'Failed',
      steps: [
        {
          state: 'Failed',
          message:
            'The alias spring-release is already used by another version in the pipeline.',
        },
        { state: 'Skipped' },
      ],
    });
  });
});
