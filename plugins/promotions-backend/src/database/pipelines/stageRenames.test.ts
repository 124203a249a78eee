import { StepDefinition } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import {
  at,
  freight,
  goodDocument,
  insertEvents,
  pendingEvent,
  pipeline,
  promotion,
  stage,
  when,
  writeChanges,
} from '@promotions/testkit/fixtures';
import { LeaseLostError, Store } from '../Store';

const steps = Object.entries({
  'git-clone': { url: 'https://git.example.com/deploy' },
  update: {},
  'git-push': {},
}).map(([uses, config]): StepDefinition => ({
  id: uses,
  uses,
  with: config,
  continueOnError: false,
  retry: {},
}));

describeEachDatabase('a renamed stage', databases => {
  async function setUp() {
    const store = await Store.create({
      ...(await databases.create()),
      runnerOf: () => ({
        versionFields: () => [{ path: 'a.yaml', key: 'tag' }],
      }),
    });
    const declare = (...names: string[]) => {
      const stages = names.map(name => ({
        ...stage(name),
        targets: [{ name, labels: {} }],
        promotion: { vars: {}, steps, manual: false },
      }));
      const document = goodDocument({ pipeline: pipeline({ stages }) });
      return store.savePipelineDocument(document, when(0));
    };
    const { id, revision } = await declare('dev');
    return { store, declare, id, revision };
  }

  it('ends the lease of its running promotion', async () => {
    const { store, declare, id, revision } = await setUp();
    const version = freight(1);
    await writeChanges(
      store,
      id,
      revision,
      {
        freightCreated: [version],
        promotionsCreated: [promotion(id, 'P1', 'dev', version)],
        promotionsUpdated: [{ id: 'P1', phase: 'Running', startedAt: at(0) }],
      },
      when(1),
    );
    const work = { kind: 'promotion', id: 'P1' } as const;
    const lease = await store.claimWork(work, 'worker', when(1), 60_000);

    await declare('development');

    await expect(
      store.extendLease(work, lease!.fence, when(2), 60_000),
    ).rejects.toThrow(LeaseLostError);
  });

  it('keeps its former name and its records if a new stage takes that name', async () => {
    const { store, declare, id } = await setUp();
    await declare('development');

    await declare('dev', 'development');

    const { stages } = (await store.readSnapshot(id))!.pipeline;
    expect(stages.map(it => it.formerNames)).toEqual([undefined, ['dev']]);
    const { items } = await store.listTimeline(id, { stage: 'dev', limit: 10 });
    expect(items).toEqual([]);
  });

  it('receives the reports that were stored under its former name', async () => {
    const { store, declare, id } = await setUp();
    await insertEvents(store, [pendingEvent(id, 1)], when(1));
    const { pipelineId, ...event } = pendingEvent(id, 2);
    await store.insertReports([{ pipelineId, event }], when(2));

    await declare('development');

    const place = { stage: 'development', target: 'development' };
    expect(await store.readReports([id])).toMatchObject([[{ event: place }]]);
    expect((await store.readSnapshot(id))!.events).toMatchObject([place]);
  });
});
