import { Case, Expected, GROUPS, OWNERS } from '../lib/Case';
import { Shop } from '../lib/Shop';
import { decided } from './approvals';

const steps = (...list: object[]) => ({ promotion: { steps: list } });

const FAILING = steps({ uses: 'fail', with: { message: 'It smokes.' } });
const SLOW = steps({ uses: 'wait', with: { duration: '1h' } });
const GATED = {
  gates: [{ name: 'release', approval: { from: ['user:rita'] } }],
};

const ended = (to: string[], how: string, says?: string): Expected => ({
  kind: 'promotion-ended',
  to,
  title: `The promotion of 1.0.0 to prod ${how}.`,
  link: 'promotion',
  says,
});

const PROMOTED: Expected = {
  ...ended(['ada'], ''),
  title: '1.0.0 was promoted to prod.',
};

const abortAs = (user: string) => async (shop: Shop) => {
  await shop.as(user).abortPromotion((await shop.promotion()).id);
  await shop.untilEnded();
};

const message = (to: string[], says: string): Expected => ({
  kind: 'pipeline-message',
  to,
  title: '1.0.0 in prod.',
  link: 'promotion',
  says,
});

export const PROMOTIONS: Case[] = [
  {
    name: 'a promotion fails',
    stage: FAILING,
    when: shop => shop.promote('1.0.0'),
    sends: [ended(['ada'], 'failed', 'It smokes.')],
  },
  {
    name: 'a step has an error',
    stage: steps({
      uses: 'yaml-parse',
      with: { path: 'missing.yaml', outputs: { tag: 'document.tag' } },
    }),
    when: shop => shop.promote('1.0.0'),
    sends: [ended(['ada'], 'failed', 'missing.yaml')],
  },
  {
    name: 'an automatic promotion fails',
    stage: FAILING,
    policy: { autoPromotion: true },
    when: shop => shop.create('1.0.0'),
    sends: [ended(OWNERS, 'failed', 'It smokes.')],
  },
  {
    name: 'another user aborts a running promotion',
    stage: SLOW,
    given: shop => shop.request('1.0.0'),
    when: abortAs('olga'),
    sends: [ended(['ada'], 'was aborted', 'olga')],
  },
  {
    name: 'another user aborts a waiting request',
    stage: GATED,
    given: shop => shop.request('1.0.0'),
    when: abortAs('olga'),
    sends: [
      ended(['ada'], 'was aborted', 'olga'),
      decided(['rita'], 'withdrawn by olga'),
    ],
  },
  {
    name: 'the requester aborts their promotion',
    stage: SLOW,
    given: shop => shop.request('1.0.0'),
    when: abortAs('ada'),
    sends: [],
  },
  {
    name: 'an owner aborts an automatic promotion',
    stage: SLOW,
    policy: { autoPromotion: true },
    given: shop => shop.create('1.0.0'),
    when: abortAs('olga'),
    sends: [ended(['omar'], 'was aborted')],
  },
  {
    name: 'the steps have ended, but the version is not deployed',
    when: shop => shop.promote('1.0.0'),
    sends: [],
  },
  {
    name: 'a version is verified after its deployment',
    given: shop => shop.promote('1.0.0'),
    when: shop => shop.deploy('1.0.0'),
    sends: [PROMOTED],
  },
  {
    name: 'a version is verified after an approval',
    stage: { ...GATED, targets: [] },
    given: shop => shop.request('1.0.0'),
    when: shop => shop.approve('rita', 'release'),
    sends: [decided(['rita'], 'approved by rita'), PROMOTED],
  },
  {
    name: 'a version is verified without a wait',
    stage: { targets: [] },
    when: shop => shop.promote('1.0.0'),
    sends: [],
  },
  {
    name: 'an automatic promotion is verified',
    policy: { autoPromotion: true },
    when: async shop => {
      await shop.create('1.0.0');
      await shop.untilEnded();
      await shop.deploy('1.0.0');
      await shop.untilRun('Succeeded');
    },
    sends: [],
  },
  {
    name: 'a notify step lists no recipients',
    stage: steps({ uses: 'notify', with: { message: 'Heads up.' } }),
    when: shop => shop.promote('1.0.0'),
    sends: [message(OWNERS, 'Heads up.')],
  },
  {
    name: 'a notify step lists many users and groups',
    stage: steps({
      uses: 'notify',
      with: {
        message: 'Heads up.',
        to: [
          ...Array.from({ length: 12 }, (_, n) => `user:default/former-${n}`),
          'requester',
          'group:default/release',
        ],
      },
    }),
    when: shop => shop.promote('1.0.0'),
    sends: [message(['ada', ...GROUPS.release], 'Heads up.')],
  },
];
