import { isTrainOpen } from '@promotions/backstage-plugin-promotions-common/internal';
import { BEN } from '@promotions/testkit/api';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { approvalGate } from '@promotions/testkit/engine';
import { propertyRuns } from '@promotions/testkit/snapshots';
import * as fc from 'fast-check';
import { Store } from '../../database/Store';
import {
  COMPONENTS,
  Name,
  ShopWorld,
  shopWorld,
} from './__testUtils__/shopWorld';
import { TrainCoordinator } from './TrainCoordinator';

jest.setTimeout(240_000);

class Crash extends Error {}

/** A replica that stops before its call number `calls` to the store. */
async function runReplica(
  { api: { access, store } }: ShopWorld,
  calls: number,
) {
  let left = calls;
  const crashing = new Proxy(store, {
    get(target, key: keyof Store) {
      const value = target[key];
      return typeof value !== 'function'
        ? value
        : (...args: unknown[]) =>
            left-- > 0
              ? Reflect.apply(value, target, args)
              : Promise.reject(new Crash());
    },
  });
  for (const id of await store.dueTrains(10)) {
    await new TrainCoordinator({ ...access, store: crashing })
      .run(id)
      .catch(error => {
        if (!(error instanceof Crash)) {
          throw error;
        }
      });
  }
}

const KINDS = [
  'progress',
  'failSteps',
  'failDeployment',
  'approve',
  'retry',
  'fix',
  'hotfix',
  'freeze',
  'abort',
  'rollBackCard',
  'rollBack',
] as const;

const event = fc.record({
  kind: fc.oneof(
    { arbitrary: fc.constant('progress' as const), weight: 5 },
    { arbitrary: fc.constantFrom(...KINDS), weight: 4 },
  ),
  name: fc.constantFrom(...COMPONENTS),
  /** The number of store calls after which each of two concurrent replicas crashes. */
  crashes: fc.tuple(fc.nat(40), fc.nat(40)),
});

type Event = typeof event extends fc.Arbitrary<infer T> ? T : never;

async function listPromotions({ api, ids }: ShopWorld, name: Name) {
  return (
    await api.store.listPromotions({
      pipelineId: ids[name],
      stage: 'prod',
      limit: 100,
    })
  ).items;
}

/** Plays an event. A request that the state does not allow is refused, which is part of the test. */
async function play(
  shop: ShopWorld,
  id: string,
  { kind, name }: Event,
  step: number,
) {
  const { api, ids } = shop;
  const running = (
    await Promise.all(COMPONENTS.map(it => listPromotions(shop, it)))
  )
    .flat()
    .find(it => it.phase === 'Running');
  const owner = COMPONENTS.find(it => ids[it] === running?.pipelineId);
  const send = async (request: ReturnType<ShopWorld['post']>) => {
    const { status, body } = await request;
    expect([status < 500, body.error?.stack]).toContain(true);
    return { status, body };
  };
  const fix = `2.0.${step + 1}`;
  switch (kind) {
    case 'progress':
    case 'failSteps':
    case 'failDeployment':
      if (owner) {
        const { body } = await api.call(
          'get',
          `/pipelines/${ids[owner]}/freight/${running!.freight[0]}`,
        );
        await api.finish(
          ids[owner],
          'prod',
          kind === 'failSteps' ? 'Failed' : 'Succeeded',
        );
        if (kind !== 'failSteps') {
          await shop.report(
            owner,
            'prod',
            body.artifacts[0].version,
            kind === 'progress' ? 'Succeeded' : 'Failed',
          );
        }
      } else if (
        (await shop.read(id, BEN)).members.some(it =>
          it.actions.includes('approve'),
        )
      ) {
        await shop.approve(id, BEN);
      } else {
        api.pass(600_000);
      }
      return;
    case 'approve':
      await send(
        shop.post(
          `/pipelines/${ids.api}/approvals`,
          {
            stage: 'prod',
            freight: '2.0.0',
            gate: 'review',
            decision: 'approve',
          },
          BEN,
        ),
      );
      return;
    case 'retry':
      await send(shop.proceed(id, name, 'retry'));
      return;
    case 'fix':
    case 'hotfix':
      await shop.ship(name, fix);
      await send(
        kind === 'fix'
          ? shop.proceed(id, name, 'replace', { freight: [fix] })
          : shop.promote(name, 'prod', fix, { outsideTrain: true }),
      );
      return;
    case 'freeze': {
      const { now } = api.state;
      const windows = [
        {
          from: now.toISOString(),
          to: new Date(now.getTime() + 300_000).toISOString(),
        },
      ];
      await send(
        shop.post('/freezes', {
          name: `freeze-${step}`,
          reason: 'Busy.',
          stages: ['prod'],
          windows,
        }),
      );
      return;
    }
    case 'abort': {
      const pending = (await listPromotions(shop, name)).find(
        it => it.phase === 'Pending',
      );
      if (pending) {
        await send(shop.post(`/promotions/${pending.id}/abort`));
      }
      return;
    }
    case 'rollBackCard': {
      const { body } = await send(
        shop.promote(name, 'prod', '1.0.0', { rollback: true }),
      );
      // No train delays a rollback.
      expect(
        JSON.stringify(body.error ?? body.promotion?.request ?? ''),
      ).not.toMatch(/train|turn/i);
      return;
    }
    default:
      await send(shop.post(`/trains/${id}/rollback`));
  }
}

async function checkInvariants(shop: ShopWorld, id: string) {
  const train = await shop.read(id);
  const all = await Promise.all(COMPONENTS.map(it => listPromotions(shop, it)));
  const own = all.map(promotions => promotions.filter(it => it.trainId === id));
  for (const [index, promotions] of own.entries()) {
    // A version is requested again only after its previous promotion has ended.
    expect(promotions.filter(it => !it.finishedAt).length).toBeLessThan(2);
    const first = promotions
      .flatMap(it => it.startedAt ?? [])
      .sort()
      .at(0);
    if (first && index > 0) {
      const { items } = await shop.api.store.listRuns(
        shop.ids[COMPONENTS[index - 1]],
        { stage: 'prod', limit: 100 },
      );
      const earlier = own[index - 1].map(it => it.id);
      const verified = items.filter(
        it =>
          earlier.includes(it.promotionId!) &&
          it.state === 'Succeeded' &&
          it.finishedAt! <= first,
      );
      expect(verified).not.toEqual([]);
    }
  }
  const undo = train.undoneBy ? [await shop.read(train.undoneBy)] : [];
  for (const { members, waitsFor } of [train, ...undo].filter(isTrainOpen)) {
    const awaited = members.filter(it => waitsFor.includes(it.id));
    expect(awaited).not.toEqual([]);
    expect(
      awaited.filter(
        it => it.state === 'ready' || (it.state !== 'running' && !it.message),
      ),
    ).toEqual([]);
  }
  return own.flat();
}

describeEachDatabase('a train under failures and crashes', databases => {
  it('starts no member early or twice, always says what it waits for, and delays no rollback', async () => {
    const seen = new Set<string>();
    await fc.assert(
      fc.asyncProperty(
        fc.array(event, { minLength: 8, maxLength: 12 }),
        async events => {
          const shop = await shopWorld(await databases.create(), {
            gates: { api: [approvalGate('review')] },
          });
          const { id } = await shop.create();
          let requests = COMPONENTS.length;
          for (const [step, next] of events.entries()) {
            await play(shop, id, next, step);
            await Promise.all(
              next.crashes.map(calls => runReplica(shop, calls)),
            );
            await shop.api.settle();
            // Only a user's retry or fix adds a promotion.
            requests += Number(next.kind === 'retry' || next.kind === 'fix');
            expect(
              (await checkInvariants(shop, id)).length,
            ).toBeLessThanOrEqual(requests);
            seen.add((await shop.read(id)).state);
          }
        },
      ),
      {
        seed: 20270110,
        numRuns: propertyRuns(18),
        endOnFailure: true,
      },
    );

    expect([...seen]).toEqual(
      expect.arrayContaining(['waiting', 'running', 'stopped']),
    );
  });

  it('loses no wake-up to a slow replica', async () => {
    const shop = await shopWorld(await databases.create());
    const { store } = shop.api;
    const { id } = await shop.create();
    await shop.api.finish(shop.ids.db, 'prod');
    const seenBySlowReplica = (await store.countWakeups(id))!;
    await shop.api.settle();
    await shop.report('db', 'prod', '2.0.0');
    await shop.api.engine.reconcile(shop.ids.db);

    await store.settleTrain(id, seenBySlowReplica);

    expect(await shop.running()).toEqual(['api']);
  });

  it('completes a train whose creation was interrupted at any point', async () => {
    const shop = await shopWorld(await databases.create());
    const stopped = jest
      .spyOn(shop.api.fleet.trains, 'run')
      .mockRejectedValue(new Crash());
    await shop.post('/trains', shop.request).expect(500);
    stopped.mockRestore();

    for (
      let calls = 0;
      (await shop.api.store.dueTrains(1)).length > 0;
      calls++
    ) {
      await runReplica(shop, calls);
    }

    const { id } = await shop.create();
    expect(await shop.running()).toEqual(['db']);
    expect(await checkInvariants(shop, id)).toHaveLength(3);
  });
});
