import { until } from '@promotions/testkit/engine';
import { Case, Expected, GROUPS, OWNERS } from '../lib/Case';
import { Shop } from '../lib/Shop';

const SMOKE = { uses: 'fail', with: { message: 'It smokes.' } };
const CHECKED = { healthy: ['Healthy'] };

const failed = (title: string, says?: string): Expected => ({
  kind: 'stage-failed',
  to: ['ada', ...OWNERS],
  title,
  link: 'promotion',
  says,
});

const toOwners = (kind: string, title: string, says?: string): Expected => ({
  kind,
  to: OWNERS,
  title,
  link: 'stage',
  says,
});

async function releaseHealthy(shop: Shop, version: string) {
  await shop.promote(version);
  await shop.deploy(version);
  await shop.reportHealth('True');
  await shop.untilRun('Succeeded');
}

const EDGE_FOLLOWS = {
  laterStages: [
    { name: 'edge', promotion: { steps: [{ uses: 'compose-output' }] } },
  ],
  policy: { stages: ['edge'], autoPromotion: true },
};

const waitsForFirstRun: Expected = {
  ...toOwners('stage-stalled', 'Automatic promotion to edge is waiting.'),
  link: 'later stage',
};

async function verifyWithoutPods(shop: Shop, hoursAgo: number) {
  const freight = await shop.create('1.0.0');
  const at = new Date(Date.now() - hoursAgo * 3_600_000).toISOString();
  await shop.portal.write(shop.id, {
    verified: [{ stage: 'prod', freight, at, evidenceGap: 'idle' }],
  });
  // Any change starts a pass.
  await shop.reportHealth('True');
}

export const STAGES: Case[] = [
  {
    name: 'a deployment fails',
    given: shop => shop.promote('1.0.0'),
    when: shop => shop.deploy('1.0.0', 'Failed'),
    sends: [failed('1.0.0 failed to deploy to prod.')],
  },
  {
    name: 'a verification fails',
    stage: { verification: { tasks: [SMOKE] } },
    given: shop => shop.promote('1.0.0'),
    when: shop => shop.deploy('1.0.0'),
    sends: [failed('1.0.0 is not verified in prod.', '(It smokes)')],
  },
  {
    name: 'a blocking promotion task fails',
    stage: { promotionTasks: [SMOKE] },
    given: shop => shop.promote('1.0.0'),
    when: shop => shop.deploy('1.0.0'),
    sends: [
      failed('The release of 1.0.0 in prod is incomplete.', '(It smokes)'),
    ],
  },
  {
    name: 'a promotion task that does not block fails',
    stage: { promotionTasks: [{ ...SMOKE, blocking: false }] },
    policy: { autoPromotion: true },
    when: async shop => {
      await shop.create('1.0.0');
      await shop.untilEnded();
      await shop.deploy('1.0.0');
      await until(async () => {
        const { items } = await shop.as('ada').listTimeline(shop.id);
        return items.some(({ kind }) => kind === 'task.failed');
      });
    },
    sends: [],
  },
  {
    name: 'a final stage becomes unhealthy',
    stage: CHECKED,
    given: shop => releaseHealthy(shop, '1.0.0'),
    when: shop => shop.reportHealth('False', 'HTTP 503'),
    sends: [
      toOwners(
        'stage-unhealthy',
        'prod is unhealthy.',
        'HTTP 503. Last change: release of 1.0.0 by ada',
      ),
    ],
  },
  {
    name: 'a final stage stays unhealthy',
    stage: CHECKED,
    given: async shop => {
      await releaseHealthy(shop, '1.0.0');
      await shop.reportHealth('False', 'HTTP 503');
    },
    when: shop => shop.reportHealth('False', 'HTTP 500'),
    sends: [],
  },
  {
    name: 'a version has waited less than a day for its first run',
    ...EDGE_FOLLOWS,
    when: shop => verifyWithoutPods(shop, 23),
    sends: [],
  },
  {
    name: 'a version has waited a day for its first run',
    ...EDGE_FOLLOWS,
    when: shop => verifyWithoutPods(shop, 25),
    sends: [{ ...waitsForFirstRun, says: 'Scale up an earlier stage' }],
  },
  {
    name: 'an earlier stage becomes unhealthy',
    stage: CHECKED,
    laterStages: [
      { name: 'edge', promotion: { steps: [{ uses: 'compose-output' }] } },
    ],
    given: shop => releaseHealthy(shop, '1.0.0'),
    when: shop => shop.reportHealth('False', 'HTTP 503'),
    sends: [],
  },
  {
    name: 'a release stays unhealthy in an environment that has owners',
    stage: { ...CHECKED, environment: 'owned', healthGracePeriod: '1s' },
    given: async shop => {
      await shop.promote('1.0.0');
      await shop.deploy('1.0.0');
    },
    when: shop => shop.reportHealth('False', 'HTTP 503'),
    sends: [
      {
        kind: 'stage-unhealthy',
        to: ['ada', ...OWNERS, ...GROUPS.release],
        title: 'prod is unhealthy.',
        link: 'promotion',
        says: 'HTTP 503',
      },
    ],
  },
  {
    name: 'no target reports a release',
    stage: { progressDeadline: '3s' },
    when: shop => shop.promote('1.0.0'),
    sends: [
      {
        kind: 'stage-stalled',
        to: ['ada', ...OWNERS],
        title: 'The release of 1.0.0 in prod is stalled.',
        link: 'promotion',
        says: 'No progress for over 3s. Waiting for',
      },
    ],
  },
  {
    name: 'a target reports a revision that was not promoted',
    given: async shop => {
      await shop.create('0.9.0');
      await shop.release('1.0.0');
    },
    when: shop => shop.deploy('0.9.0'),
    sends: [toOwners('drift', 'prod has drifted from 1.0.0.', '0.9.0')],
  },
  {
    name: 'a commit changes the version',
    git: true,
    given: shop => shop.promote('1.0.0'),
    when: shop => shop.commit('hotfix'),
    sends: [
      toOwners(
        'changed-outside',
        'prod no longer matches 1.0.0.',
        'Restore 1.0.0 by promoting it to prod.',
      ),
      {
        kind: 'promotion-ended',
        to: ['ada'],
        title: '1.0.0 was replaced in prod before it was verified.',
        link: 'promotion',
      },
    ],
  },
  {
    name: 'a commit changes the version of an automatic stage',
    git: true,
    policy: { autoPromotion: true },
    given: async shop => {
      await shop.create('1.0.0');
      await shop.untilEnded();
    },
    when: shop => shop.commit('hotfix'),
    sends: [
      toOwners(
        'changed-outside',
        'prod no longer matches 1.0.0.',
        'Automation is paused in prod',
      ),
    ],
  },
];
