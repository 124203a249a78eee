import { ConditionWatch } from '@promotions/backstage-plugin-promotions-common';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { at, freight, storeWithPipeline } from '@promotions/testkit/fixtures';

const watch: ConditionWatch = {
  type: 'Synced',
  uses: 'argocd',
  config: { application: 'podinfo' },
  every: 30_000,
  timeout: 5_000,
  ttl: 300_000,
};

describeEachDatabase('health checks of a stay', databases => {
  async function withFreight() {
    const all = await storeWithPipeline(databases);
    const enter = (n: number, more: object = {}) =>
      all.change({
        freightCreated: [freight(n)],
        entered: [
          {
            stage: 'dev',
            origin: 'app',
            freight: freight(n).id,
            since: at(n),
            ...more,
          },
        ],
      });
    const watched = async () =>
      (await all.store.readSnapshot(all.id))!.current.map(
        ({ freight: id, healthChecks }) => [id, healthChecks],
      );
    return { ...all, enter, watched };
  }

  it('can be given when freight enters', async () => {
    const { enter, watched } = await withFreight();
    await enter(1, { healthChecks: [watch] });
    expect(await watched()).toEqual([[freight(1).id, [watch]]]);
  });

  it('can be set, replaced and cleared while the freight is current', async () => {
    const { change, enter, watched } = await withFreight();
    await enter(1);
    expect(await watched()).toEqual([[freight(1).id, undefined]]);
    const set = (healthChecks: ConditionWatch[]) =>
      change({
        healthChecksSet: [
          { stage: 'dev', freight: freight(1).id, healthChecks },
        ],
      });
    await set([watch]);
    expect(await watched()).toEqual([[freight(1).id, [watch]]]);
    await set([{ ...watch, target: 'eu' }]);
    expect(await watched()).toEqual([
      [freight(1).id, [{ ...watch, target: 'eu' }]],
    ]);
    await set([]);
    expect(await watched()).toEqual([[freight(1).id, undefined]]);
  });

  it('can be set in the change in which freight enters', async () => {
    const { change, watched } = await withFreight();
    await change({
      freightCreated: [freight(1)],
      entered: [
        { stage: 'dev', origin: 'app', freight: freight(1).id, since: at(1) },
      ],
      healthChecksSet: [
        { stage: 'dev', freight: freight(1).id, healthChecks: [watch] },
      ],
    });
    expect(await watched()).toEqual([[freight(1).id, [watch]]]);
  });

  it('end when other freight of the origin enters, and cannot be set afterwards', async () => {
    const { change, enter, watched } = await withFreight();
    await enter(1, { healthChecks: [watch] });
    await enter(2);
    expect(await watched()).toEqual([[freight(2).id, undefined]]);
    await change({
      healthChecksSet: [
        { stage: 'dev', freight: freight(1).id, healthChecks: [watch] },
      ],
    });
    expect(await watched()).toEqual([[freight(2).id, undefined]]);
  });
});
