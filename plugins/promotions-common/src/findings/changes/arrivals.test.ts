import { at, prod } from '@promotions/testkit/snapshots';
import { listHistories } from './arrivals';

const synced = (application: string, target?: string) => ({
  type: application,
  target,
  url: `https://argocd.example.com/${application}`,
  diagnosis: {
    changes: [{ at: at(10), from: ['a'], to: ['b'], changedResources: true }],
  },
});

it("does not take a sync of the stage's Redis for the release beside it", () => {
  const shop = synced('shop', 'eu');
  const facts = prod({
    conditions: [shop, synced('shop'), synced('redis')],
    targets: [{ name: 'eu', state: { freight: 'v2', url: shop.url } }],
  });

  expect(listHistories(facts).map(it => it.arrivals[0].effect)).toEqual([
    'release',
    'release',
    'other',
  ]);
});
