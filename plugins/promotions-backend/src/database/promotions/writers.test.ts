import { describeEachDatabase } from '@promotions/testkit/databases';
import { ADA, createTestEngine } from '@promotions/testkit/engine';

/** PostgreSQL stores their escapes as text, but rejects them as JSON. */
const UNUSUAL = 'NUL \0, surrogate \ud800, escape \\u0000';

describeEachDatabase('queries of step results', databases => {
  it('match JSON members, whatever text is beside them', async () => {
    const { store, engine, id, ...setup } = await createTestEngine(databases);
    const freight = await setup.freight('1');
    await engine.createPromotion(id, { stage: 'dev', freight }, ADA);
    const url = 'https://forge.test/acme/a/pull/17';
    const [writer] = await store.database.write(async tx => {
      await tx('promotion_steps').update({
        uses: 'merge',
        output: JSON.stringify({ text: UNUSUAL, number: 17, url }),
        left_outside: JSON.stringify([{ revision: 'abc', branch: UNUSUAL }]),
        health_checks: JSON.stringify([{ config: { number: 17 } }]),
      });
      return tx('promotions').pluck('id');
    });
    const finds = async (revisions: string[], requestNumbers: string[]) => {
      const steps = await store.findPublishingSteps({
        pipelineId: id,
        uses: ['merge'],
        matching: { revisions, requestNumbers },
      });
      return steps.some(step => step.writer === writer);
    };

    expect(await finds(['abc'], [])).toBe(true);
    expect(await finds([], ['17'])).toBe(true);
    expect(await finds(['ab', '17'], ['1'])).toBe(false);
    const created = await store.readCreatedBySteps([writer]);
    expect(created.get(writer)?.changeRequests).toEqual([
      { number: '17', url },
    ]);
  });
});
