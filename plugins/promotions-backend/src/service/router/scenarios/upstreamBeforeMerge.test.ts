import { describeSqlite } from '@promotions/testkit/databases';
import { aPolicy } from '@promotions/testkit/engine';
import { createWorld, RAISE } from '../__testUtils__/objectionWorld';

describeSqlite('a promotion under noUpstreamFailure', databases => {
  it('may not merge while its version fails upstream', async () => {
    const world = await createWorld(await databases.create());
    const { api } = world;
    const gates = [{ kind: 'noUpstreamFailure' as const, name: 'failures' }];
    api.state.configured.policies = [
      aPolicy('upstream', { stages: ['prod'], gates }),
    ];
    const { id } = await world.promote(world.subject);
    const readBlockers = () => api.engine.readMergeBlockers(api.id, id);
    expect(await readBlockers()).toEqual([]);

    await RAISE.failedUpstream(world);
    expect(await readBlockers()).toEqual([
      {
        gate: 'upstream/failures',
        message: expect.not.stringContaining('dev'),
      },
    ]);

    await world.verifyAgain('dev');
    await world.verify('dev');
    expect(await readBlockers()).toEqual([]);
  });

  it('may not merge a version that was unhealthy upstream when it was replaced', async () => {
    const world = await createWorld(await databases.create());
    const { api, subject } = world;
    const gates = [{ kind: 'noUpstreamFailure' as const, name: 'failures' }];
    api.state.configured.policies = [
      aPolicy('upstream', { stages: ['prod'], gates }),
    ];
    const { id } = await world.promote(subject);
    await world.ship(await world.add('3.0.0'), 'dev');
    await world.edit(subject, ({ status }, since) => {
      const leftWith = [{ type: 'Healthy', since }];
      const dev = { ...status.verifiedIn.dev, leftWith };
      return { status: { ...status, verifiedIn: { dev } } };
    });

    expect(await api.engine.readMergeBlockers(api.id, id)).toMatchObject([
      { gate: 'upstream:failing' },
    ]);
  });
});

describeSqlite('a promotion without that requirement', databases => {
  async function setUp() {
    const world = await createWorld(await databases.create());
    const { api } = world;
    const listBlockers = async (id: string) =>
      (await api.engine.readMergeBlockers(api.id, id)).map(it => it.gate);
    return { ...world, world, listBlockers };
  }

  it('may not merge while its version fails upstream, until it recovers', async () => {
    const { world, promote, subject, listBlockers } = await setUp();
    const { id } = await promote(subject);
    await RAISE.failedUpstream(world);
    expect(await listBlockers(id)).toEqual(['upstream:failing']);

    await world.verifyAgain('dev');
    await world.verify('dev');
    expect(await listBlockers(id)).toEqual([]);
  });

  it('may merge if its requester was shown the failure', async () => {
    const { world, promote, subject, listBlockers } = await setUp();
    await RAISE.failedUpstream(world);

    expect(await listBlockers((await promote(subject)).id)).toEqual([]);
  });
});
