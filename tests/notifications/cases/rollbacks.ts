import { Case, Expected, OWNERS } from '../lib/Case';
import { Shop } from '../lib/Shop';

const AUTOMATIC = { autoRollback: true, rollbackGracePeriod: '0s' };

const rolledBack = (to: string[], title: string, says?: string): Expected => ({
  kind: 'rolled-back',
  to,
  title,
  link: 'promotion',
  says,
});

async function releaseTwo(shop: Shop) {
  await shop.release('1.0.0');
  await shop.release('2.0.0');
}

async function releaseTwoAndFreeze(shop: Shop) {
  await releaseTwo(shop);
  await shop.as('ada').createFreeze({
    name: shop.name,
    reason: 'The database is being restored.',
    windows: [{ from: '2020-01-01T00:00:00Z' }],
    entities: { 'metadata.name': shop.name },
  });
}

const OVERRIDE = { by: 'rita', requestOverride: true };

const FAILED: Expected = {
  kind: 'stage-failed',
  to: ['ada', ...OWNERS],
  title: '2.0.0 failed to deploy to prod.',
  link: 'promotion',
};

export const ROLLBACKS: Case[] = [
  {
    name: 'a rollback is requested during a freeze',
    given: releaseTwoAndFreeze,
    when: shop =>
      shop.request('1.0.0', { ...OVERRIDE, reason: 'Login fails.' }),
    sends: [
      {
        kind: 'approval-wanted',
        to: ['uma'],
        title: 'The rollback of prod to 1.0.0 needs an override.',
        link: 'decision',
        says: 'Login fails.',
      },
    ],
  },
  {
    name: 'a requested override is granted',
    given: async shop => {
      await releaseTwoAndFreeze(shop);
      await shop.request('1.0.0', OVERRIDE);
    },
    when: async shop => {
      const { overridable = [], promotion } = await shop.untilAsked('uma');
      await shop.as('uma').overrideGates(shop.id, {
        stage: 'prod',
        freight: shop.freight,
        gates: overridable,
        reason: 'Agreed.',
        promotionId: promotion?.id,
        expiresAt: '2099-01-01T00:00:00Z',
      });
      await shop.untilEnded();
      await shop.deploy('1.0.0');
    },
    sends: [
      {
        kind: 'approval-wanted',
        to: ['uma'],
        title: 'The rollback of prod to 1.0.0 was granted an override by uma.',
        link: 'decision',
        says: 'Agreed.',
      },
      rolledBack(OWNERS, 'prod was rolled back to 1.0.0.'),
      {
        ...rolledBack(['rita'], 'prod was rolled back to 1.0.0.'),
        kind: 'promotion-ended',
      },
    ],
  },
  {
    name: 'a requested override is declined',
    given: async shop => {
      await releaseTwoAndFreeze(shop);
      await shop.request('1.0.0', OVERRIDE);
    },
    when: async shop => {
      const { id } = await shop.promotion();
      await shop.as('uma').declineRequest(id, { comment: 'Not now.' });
    },
    sends: [
      {
        kind: 'approval-wanted',
        to: ['uma'],
        title: 'The rollback of prod to 1.0.0 was declined by uma.',
        link: 'decision',
        says: 'Not now.',
      },
      {
        kind: 'promotion-ended',
        to: ['rita'],
        title: 'The override for the rollback of prod to 1.0.0 was declined.',
        link: 'promotion',
      },
    ],
  },
  {
    name: 'an owner rolls back',
    given: releaseTwo,
    when: async shop => {
      await shop.promote('1.0.0', { by: 'olga', reason: 'Login fails.' });
      await shop.deploy('1.0.0');
    },
    sends: [
      rolledBack(
        ['omar'],
        'prod was rolled back to 1.0.0.',
        'By olga: Login fails',
      ),
      {
        ...rolledBack(['olga'], 'prod was rolled back to 1.0.0.'),
        kind: 'promotion-ended',
      },
    ],
  },
  {
    name: "a user retries a policy's rollback",
    policy: AUTOMATIC,
    stage: {
      promotion: {
        steps: [
          {
            uses: 'wait-for-approval',
            id: 'go',
            with: { from: ['user:rita'] },
          },
        ],
      },
    },
    given: async shop => {
      for (const [version, phase] of [
        ['1.0.0', 'Succeeded'],
        ['2.0.0', 'Failed'],
      ]) {
        await shop.request(version);
        await shop.approveStep('rita', 'go');
        await shop.deploy(version, phase);
      }
      await shop.create('1.0.0');
      await shop.as('olga').abortPromotion((await shop.promotion()).id);
      await shop.untilEnded();
      await shop.as('olga').retryPromotion((await shop.promotion()).id);
      await shop.untilAsked('rita');
    },
    when: async shop => {
      await shop.approveStep('rita', 'go');
      await shop.deploy('1.0.0');
    },
    sends: [
      {
        kind: 'approval-wanted',
        to: ['rita'],
        title: 'The rollback of prod to 1.0.0 was approved by rita.',
        link: 'decision',
      },
      rolledBack(['omar'], 'prod was rolled back to 1.0.0.'),
      {
        ...rolledBack(['olga'], 'prod was rolled back to 1.0.0.'),
        kind: 'promotion-ended',
      },
      {
        kind: 'stage-failed',
        to: ['ada', ...OWNERS],
        title: '2.0.0 failed to deploy to prod.',
        link: 'second promotion',
        isResolved: true,
      },
      {
        ...rolledBack(OWNERS, 'prod was not rolled back from 2.0.0.'),
        link: 'stage',
        isResolved: true,
      },
    ],
  },
  {
    name: 'a policy rolls back',
    policy: AUTOMATIC,
    given: async shop => {
      await shop.release('1.0.0');
      await shop.promote('2.0.0');
    },
    when: shop => shop.deploy('2.0.0', 'Failed'),
    sends: [
      { ...FAILED, link: 'previous promotion' },
      rolledBack(OWNERS, 'An automatic rollback of prod to 1.0.0 started.'),
    ],
  },
  {
    name: 'a policy has no version to roll back to',
    policy: AUTOMATIC,
    given: shop => shop.promote('2.0.0'),
    when: shop => shop.deploy('2.0.0', 'Failed'),
    sends: [
      FAILED,
      {
        ...rolledBack(OWNERS, 'prod was not rolled back from 2.0.0.'),
        link: 'stage',
      },
    ],
  },
];
