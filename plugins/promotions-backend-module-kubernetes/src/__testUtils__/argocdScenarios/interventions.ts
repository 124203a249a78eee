import {
  APP_IMAGE,
  CHART,
  MIGRATION_HOOK,
  MIGRATION_IMAGE,
  VALUES_FILE,
} from './chart';
import { Scenario } from './Scenario';
import { DEPLOYMENTS, Shop } from './Shop';

/** The stage after the first one. It has its own chart on the same branch. */
const NEXT = 'edge';
const NEXT_VALUES = `${NEXT}/${VALUES_FILE}`;
const NEXT_CHART = Object.fromEntries(
  Object.entries(CHART).map(([path, text]) => [`${NEXT}/${path}`, text]),
);

function nextStage(repository: string) {
  const set = { tag: '${{ freight.version }}' };
  const steps = [
    { uses: 'git-clone', with: { url: repository } },
    { uses: 'yaml-update', with: { path: NEXT_VALUES, set } },
    { uses: 'git-commit', with: { message: `Deploy to ${NEXT}` } },
    { uses: 'git-push' },
  ];
  return { name: NEXT, promotion: { steps } };
}

/** A policy ships whatever the first stage verifies. */
const SHIPS_ONWARD = {
  files: NEXT_CHART,
  nextStage: ({ repository }) => nextStage(repository),
  policy: { autoPromotion: true, stages: [NEXT] },
} satisfies Partial<Scenario>;

function board({ backend }: Shop) {
  return backend.client.getBoard(backend.pipelineId);
}

async function statusOf(shop: Shop, freight: string) {
  return (await board(shop)).freight.find(({ id }) => id === freight)!.status;
}

function setTagByHand(shop: Shop, tag: string): Promise<string> {
  const values = `enabled: true\ntag: ${tag}\n`;
  return shop.remote.commit('Set the tag back', { [VALUES_FILE]: values });
}

function waitForImage(shop: Shop, version: string, health: string) {
  return shop.waitForApplication(
    status =>
      status.health?.status === health &&
      status.summary?.images?.join() === `${APP_IMAGE}:${version}`,
  );
}

async function promoteAndSync(shop: Shop, version: string): Promise<string> {
  const promotion = await shop.promote(version);
  await shop.stepsEnded(promotion);
  await shop.startSync();
  return promotion;
}

/** Releases 2.0.0 to both stages, and deploys a 3.0.0 that never becomes ready. */
async function deployUnreadyVersion(shop: Shop) {
  await shop.createApplication();
  await shop.expectVerified(await promoteAndSync(shop, '2.0.0'), '2.0.0');
  await shop.waitFor(async () => (await board(shop)).stages[1].current[0]);
  shop.setPods({ [`${APP_IMAGE}:3.0.0`]: 'NotReady' });
  await shop.stepsEnded(await promoteAndSync(shop, '3.0.0'));
  await waitForImage(shop, '3.0.0', 'Progressing');
  const [good, bad] = await Promise.all(
    ['2.0.0', '3.0.0'].map(version => shop.publish(version)),
  );
  return { good, bad };
}

/** Waits until Promotions knows what runs, and expects the bad version to go no further. */
async function expectNotShipped(shop: Shop, good: string, bad: string) {
  await waitForImage(shop, '2.0.0', 'Healthy');
  // A change in the cluster does not advance `reconciledAt`, so one right after
  // a sync looks like the state before that sync.
  await shop.reconcile();
  await shop.waitFor(async () => {
    const [{ state }] = (await shop.stage()).targets;
    return state?.phase === 'Succeeded' && state.freight === good;
  });
  await shop.expectFor(2_000, async () => {
    expect((await statusOf(shop, bad)).verifiedIn).toEqual({});
    expect((await board(shop)).stages[1].current).toMatchObject([
      { freight: good },
    ]);
  });
  expect((await shop.stage()).serving?.facts[0]).toMatchObject({
    promoted: bad,
    given: { freight: [good] },
  });
}

export const interventionScenarios: Scenario[] = [
  {
    title: 'by hand: reports an update that was set back, and restores it',
    integrations: ['argocd-sync'],
    byUpdate: true,
    async run(shop) {
      const findDrift = async () =>
        (await shop.stage()).findings?.find(it => it.kind === 'drifted');
      const release = async (version: string) => {
        const { outcome } = await shop.finished(await shop.promote(version));
        expect(outcome?.state).toBe('Succeeded');
        await waitForImage(shop, version, 'Healthy');
        await shop.waitFor(async () => !(await findDrift()));
      };
      const expectDrift = async (version: string) => {
        await waitForImage(shop, version, 'Healthy');
        await shop.reconcile();
        const drift = await shop.waitFor(async () => {
          const found = await findDrift();
          return found?.needs === 'owners' && found;
        });
        expect(drift.cause.message).toContain(version);
        expect(drift.actions.map(it => it.kind)).toContain('restore');
      };
      await shop.createApplication();
      await release('1.0.0');
      await release('2.0.0');

      // The same change as `argocd app set -p` makes.
      const helm = { parameters: [{ name: 'tag', value: '1.0.0' }] };
      await shop.argoCd.patchApplication(shop.name, {
        spec: { source: { helm } },
      });
      await shop.startSync();
      await expectDrift('1.0.0');
      await release('2.0.0');

      const containers = [{ name: 'web', image: `${APP_IMAGE}:9.0.0` }];
      await shop.namespace.patch(DEPLOYMENTS, 'web', {
        spec: { template: { spec: { containers } } },
      });
      await expectDrift('9.0.0');
    },
  },
  {
    title: 'by hand: verifies no version while another image runs',
    integrations: ['notifications'],
    ...SHIPS_ONWARD,
    async run(shop) {
      const { good, bad } = await deployUnreadyVersion(shop);

      // The same change as `kubectl rollout undo` makes.
      const containers = [{ name: 'web', image: `${APP_IMAGE}:2.0.0` }];
      await shop.namespace.patch(DEPLOYMENTS, 'web', {
        spec: { template: { spec: { containers } } },
      });

      await expectNotShipped(shop, good, bad);
      const { status } = await shop.application();
      expect(status?.sync?.status).toBe('OutOfSync');
    },
  },
  {
    title: 'by hand: retries from the clone if the tag was set back',
    integrations: ['argocd-sync'],
    files: MIGRATION_HOOK,
    async run(shop) {
      const { client } = shop.backend;
      await shop.createApplication();
      await shop.release('2.0.0');
      shop.setPods({ [`${MIGRATION_IMAGE}:4.0.0`]: 'Failed' });
      const failed = await shop.stepsEnded(await shop.promote('4.0.0'));
      expect(failed.phase).toBe('Failed');
      await setTagByHand(shop, '2.0.0');
      shop.setPods({});

      const { promotion } = await client.retryPromotion(failed.id);

      await shop.expectVerified(promotion!.id, '4.0.0');
      const { steps } = await shop.promotion(promotion!.id);
      expect(steps.filter(({ reusedFrom }) => reusedFrom)).toEqual([]);
    },
  },
];
