import { describeAnyDatabase } from '@promotions/testkit/databases';
import { goodDocument } from '@promotions/testkit/fixtures';
import {
  ADA,
  createTestEngine,
  linearPipeline,
  RITA,
  TestEngine,
} from '@promotions/testkit/engine';

/** Returns the timeline entries for one kind of rule, oldest first. */
async function entriesOf(ruleKind: string, { store, id }: TestEngine) {
  const { items } = await store.listTimeline(id, { limit: 100 });
  return items
    .filter(({ kind }) => kind.startsWith(`${ruleKind}.`))
    .map(({ kind, actor, stage, message }) => [kind, actor, stage, message])
    .reverse();
}

const CLOSING = {
  name: 'closing',
  reason: 'The books are being closed.',
  windows: [{ from: '2026-01-01T00:00:00Z' }],
};

describeAnyDatabase('timeline entries for rules', databases => {
  it('records who created, changed and ended a freeze, per stage and with the reason', async () => {
    const setup = await createTestEngine(databases);
    const { engine, advanceSeconds } = setup;
    const { id } = await engine.createFreeze(
      { ...CLOSING, stages: ['staging', 'elsewhere'] },
      RITA,
    );
    advanceSeconds(1);
    await engine.updateFreeze(id, { ...CLOSING, stages: ['prod'] }, ADA);
    advanceSeconds(1);
    await engine.updateFreeze(
      id,
      { ...CLOSING, stages: ['prod'], reason: 'Until Monday' },
      ADA,
    );
    advanceSeconds(1);
    await engine.deleteFreeze(id, RITA);
    const entries = await entriesOf('freeze', setup);
    const moved = entries.splice(1, 2);
    expect(entries).toEqual([
      [
        'freeze.set',
        RITA.ref,
        'staging',
        'The freeze closing now applies to staging: The books are being closed.',
      ],
      [
        'freeze.changed',
        ADA.ref,
        'prod',
        'The freeze closing for prod was changed: Until Monday',
      ],
      [
        'freeze.ended',
        RITA.ref,
        'prod',
        'The freeze closing no longer applies to prod.',
      ],
    ]);
    // Written together, so their order is unspecified.
    expect(moved).toHaveLength(2);
    expect(moved).toEqual(
      expect.arrayContaining([
        [
          'freeze.ended',
          ADA.ref,
          'staging',
          'The freeze closing no longer applies to staging.',
        ],
        [
          'freeze.set',
          ADA.ref,
          'prod',
          'The freeze closing now applies to prod: The books are being closed.',
        ],
      ]),
    );
  });

  it('records the effect of a policy on each stage', async () => {
    const setup = await createTestEngine(databases);
    const { engine, advanceSeconds } = setup;
    const policy = await engine.createPolicy(
      {
        name: 'careful',
        stages: ['prod'],
        autoPromotion: false,
        autoRollback: true,
        rollbackOn: ['deployment', 'health'],
        gates: [
          { name: 'release', approval: { count: 2 } },
          { name: 'night', wait: '8h' },
        ],
      },
      RITA,
    );
    advanceSeconds(1);
    await engine.updatePolicy(
      policy.id,
      { name: 'careful', stages: ['prod'], autoPromotion: true },
      ADA,
    );
    advanceSeconds(1);
    await engine.deletePolicy(policy.id, RITA);
    expect(await entriesOf('policy', setup)).toEqual([
      [
        'policy.set',
        RITA.ref,
        'prod',
        'The policy careful now applies to prod: automatic promotion is off; automatic rollback is on; rolls back on: deployment, health; mandatory requirements: release, night.',
      ],
      [
        'policy.changed',
        ADA.ref,
        'prod',
        'The policy careful for prod was changed: automatic promotion is on.',
      ],
      [
        'policy.ended',
        RITA.ref,
        'prod',
        'The policy careful no longer applies to prod.',
      ],
    ]);
  });

  it('omits rules for other pipelines and rejected requests', async () => {
    const setup = await createTestEngine(databases);
    const { engine, store, clock } = setup;
    const { id: other } = await store.savePipelineDocument(
      goodDocument({
        entityRef: 'component:default/other',
        ref: 'url:https://git.example.com/other.yaml',
        pipeline: linearPipeline(),
        entity: { kind: 'Component', metadata: { name: 'other' } },
      }),
      clock.now,
    );
    const freeze = {
      ...CLOSING,
      stages: ['prod'],
      entities: { 'metadata.name': 'other' },
    };
    await engine.createFreeze(freeze, RITA);
    await expect(engine.createFreeze(freeze, RITA)).rejects.toThrow(
      "Another freeze is already named 'closing'",
    );
    expect(await entriesOf('freeze', setup)).toEqual([]);
    expect(await entriesOf('freeze', { ...setup, id: other })).toHaveLength(1);
  });

  it('queues the entry and a signal in the outbox', async () => {
    const setup = await createTestEngine(databases);
    const { engine, store, clock, id } = setup;
    const earlier = await store.claimOutbox('w', clock.now, 1000, 100);
    await store.settleOutbox(earlier.map(row => row.id));
    await engine.createFreeze({ ...CLOSING, stages: ['prod'] }, RITA);
    const sent = await store.claimOutbox('w', clock.now, 1000, 100);
    expect(
      sent.map(({ pipelineId, kind, entry }) => [
        pipelineId,
        kind,
        entry?.kind,
      ]),
    ).toEqual([
      [id, 'timeline', 'freeze.set'],
      [id, 'signal', undefined],
    ]);
  });
});
