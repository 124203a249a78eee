import { describeEachDatabase } from '@promotions/testkit/databases';
import { at, freight, storeWithPipeline } from '@promotions/testkit/fixtures';

describeEachDatabase('readWorkFacts', databases => {
  it("returns the requested freight in order, then the stage's freight of other origins", async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const charts = (n: number) => freight(n, { origin: 'charts' });
    await change({
      freightCreated: [freight(1), freight(2), charts(3), charts(4)],
      entered: [
        { stage: 'dev', origin: 'app', freight: freight(1).id, since: at(1) },
        { stage: 'dev', origin: 'charts', freight: charts(3).id, since: at(1) },
        {
          stage: 'prod',
          origin: 'charts',
          freight: charts(4).id,
          since: at(1),
        },
      ],
    });
    const facts = await store.readWorkFacts({
      pipelineId: id,
      stage: 'dev',
      freight: [freight(2).id],
      at: at(1),
    });
    expect(facts).toEqual({
      pipeline: {
        id,
        name: 'podinfo',
        entityRef: 'component:default/podinfo',
      },
      entity: expect.objectContaining({ kind: 'Component' }),
      freight: [freight(2), charts(3)],
    });
    const both = await store.readWorkFacts({
      pipelineId: id,
      stage: 'dev',
      freight: [charts(4).id, freight(1).id, 'gone'],
      at: at(1),
    });
    expect(both?.freight).toEqual([charts(4), freight(1)]);
    expect(
      await store.readWorkFacts({
        pipelineId: 'x',
        stage: 'dev',
        freight: [],
        at: at(1),
      }),
    ).toBeUndefined();
  });

  it('returns the freight that the stage ran at the given time', async () => {
    const { store, id, change } = await storeWithPipeline(databases);
    const charts = (n: number) => freight(n, { origin: 'charts' });
    const enter = (n: number, second: number) =>
      change({
        entered: [
          {
            stage: 'dev',
            origin: 'charts',
            freight: charts(n).id,
            since: at(second),
          },
        ],
      });
    await change({ freightCreated: [freight(1), charts(3), charts(4)] });
    await enter(3, 10);
    await enter(4, 20);
    await enter(3, 30);
    const otherFreightAt = async (second: number) => {
      const facts = await store.readWorkFacts({
        pipelineId: id,
        stage: 'dev',
        freight: [freight(1).id],
        at: at(second),
      });
      return facts!.freight.slice(1).map(({ alias }) => alias);
    };
    expect(await otherFreightAt(9)).toEqual([]);
    expect(await otherFreightAt(10)).toEqual([charts(3).alias]);
    expect(await otherFreightAt(19)).toEqual([charts(3).alias]);
    expect(await otherFreightAt(20)).toEqual([charts(4).alias]);
    expect(await otherFreightAt(99)).toEqual([charts(3).alias]);
  });
});
