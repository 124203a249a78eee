import { Case, Expected, GROUPS, OWNERS } from '../lib/Case';

const RELEASE = { from: ['group:default/release'] };

const gates = (...approvals: object[]) => ({
  gates: approvals.map((approval, n) => ({ name: `gate-${n}`, approval })),
});

const approvalStep = (id: string, from: string[]) => ({
  uses: 'wait-for-approval',
  id,
  with: { from, message: `Is the ${id} done?` },
});

const wanted = (to: string[], says?: string): Expected => ({
  kind: 'approval-wanted',
  to,
  title: '1.0.0 needs approval for prod.',
  link: 'decision',
  says,
});

export const decided = (to: string[], outcome: string): Expected => ({
  ...wanted(to, 'The request was: 1.0.0 needs approval for prod.'),
  title: `The promotion of 1.0.0 to prod was ${outcome}.`,
});

export const APPROVALS: Case[] = [
  {
    name: 'a request waits for a group and a user',
    stage: gates({ from: [...RELEASE.from, 'user:uma'] }),
    when: shop => shop.request('1.0.0', { reason: 'It is urgent.' }),
    sends: [wanted([...GROUPS.release, 'uma'], 'It is urgent.')],
  },
  {
    name: 'an owner requests what the owners approve',
    stage: gates({ from: ['owner'] }),
    when: shop => shop.request('1.0.0', { by: 'olga' }),
    sends: [wanted(['omar'])],
  },
  {
    name: 'the requester may approve their own request',
    stage: gates({ from: ['owner'], preventSelfApproval: false }),
    when: shop => shop.request('1.0.0', { by: 'olga' }),
    sends: [wanted(OWNERS)],
  },
  {
    name: 'only another requirement lets the requester approve',
    stage: gates(
      { from: ['owner'] },
      { ...RELEASE, preventSelfApproval: false },
    ),
    given: async shop => {
      await shop.create('1.0.0');
      await shop.approve('rita', 'gate-1');
    },
    when: shop => shop.request('1.0.0', { by: 'olga' }),
    sends: [wanted(['omar'])],
  },
  {
    name: 'a requirement lists no approvers',
    stage: gates({}),
    when: shop => shop.request('1.0.0'),
    sends: [wanted(OWNERS)],
  },
  {
    name: 'one of two requirements lists no approvers',
    stage: gates(RELEASE, {}),
    when: shop => shop.request('1.0.0'),
    sends: [wanted([...GROUPS.release, ...OWNERS])],
  },
  {
    name: 'an approver has already decided',
    stage: gates({ ...RELEASE, count: 2 }),
    given: async shop => {
      await shop.create('1.0.0');
      await shop.approve('rita', 'gate-0');
    },
    when: shop => shop.request('1.0.0'),
    sends: [wanted(['ron'])],
  },
  {
    name: 'an automatic promotion waits for approval',
    stage: gates(RELEASE),
    policy: { autoPromotion: true },
    when: shop => shop.create('1.0.0'),
    sends: [wanted(GROUPS.release)],
  },
  {
    name: 'a request is withdrawn',
    stage: gates(RELEASE),
    given: shop => shop.request('1.0.0'),
    when: async shop =>
      shop.as('ada').abortPromotion((await shop.promotion()).id),
    sends: [decided(GROUPS.release, 'withdrawn by ada')],
  },
  {
    name: 'a step waits for approval',
    stage: { promotion: { steps: [approvalStep('backup', RELEASE.from)] } },
    when: shop => shop.request('1.0.0'),
    sends: [wanted(GROUPS.release, 'Is the backup done?')],
  },
  {
    name: 'a step waits for approval after a requirement did',
    stage: {
      ...gates(RELEASE),
      promotion: { steps: [approvalStep('backup', ['user:rita'])] },
    },
    given: shop => shop.request('1.0.0'),
    when: async shop => {
      await shop.approve('rita', 'gate-0');
      // The step's request replaces the outcome in her inbox.
      await shop.untilAsked('rita');
    },
    sends: [
      decided(['ron'], 'approved by rita'),
      wanted(['rita'], 'Is the backup done?'),
    ],
  },
  {
    name: 'a second step waits for another approver',
    stage: {
      promotion: {
        steps: [
          approvalStep('backup', ['user:rita']),
          approvalStep('review', ['user:ron']),
        ],
      },
    },
    given: async shop => {
      await shop.request('1.0.0');
      await shop.untilAsked('rita');
    },
    when: shop => shop.approve('rita', 'step:backup'),
    sends: [
      decided(['rita'], 'approved by rita'),
      wanted(['ron'], 'Is the review done?'),
    ],
  },
  {
    name: 'the plan of a waiting request changes',
    stage: { ...gates(RELEASE), environment: 'production' },
    given: shop => shop.request('1.0.0'),
    when: shop =>
      shop.editDocument(text => text.replace('compose-output', 'fail')),
    sends: [
      {
        kind: 'approval-wanted',
        to: ['ada'],
        title: 'The promotion of 1.0.0 to prod needs confirmation.',
        link: 'promotion',
      },
    ],
  },
  {
    name: 'an approver has disabled the kind in their settings',
    stage: gates({ from: ['user:uma', 'user:ron'] }),
    when: async shop => {
      const enable = (enabled: boolean) => {
        const topics = [{ id: 'approval-wanted', enabled }];
        const origins = [{ id: 'plugin:promotions', enabled: true, topics }];
        const channels = [{ id: 'Web', origins }];
        return shop.portal.call('uma', '/settings', { channels });
      };
      await enable(false);
      await shop.request('1.0.0');
      await shop.portal.untilIdle();
      await enable(true);
    },
    sends: [wanted(['ron'])],
  },
];
