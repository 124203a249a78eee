import {
  Freeze,
  Gate,
  Policy,
  Stage,
  Verdict,
} from '@promotions/backstage-plugin-promotions-common';
import {
  openApprovalGate,
  autoPromotionPolicy,
  BEN,
} from '@promotions/testkit/api';
import { SituationWorld } from './situationWorld';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

/**
 * A scenario that allows or blocks promotion from `dev` to `prod`. The time is
 * noon on a Tuesday.
 */
export interface Situation {
  name: string;
  verdict: Verdict;
  /** Gates of `prod`. */
  gates?: Gate[];
  /** Modifies the `prod` stage. */
  stage?: (stage: Stage) => Stage;
  policies?: Policy[];
  freezes?: Freeze[];
  /** Runs before `dev` verifies the freight. */
  before?: (world: SituationWorld) => Promise<unknown>;
  /** Skips verification in `dev`. */
  unverified?: boolean;
  /** Runs after `dev` verifies the freight. */
  after?: (world: SituationWorld) => Promise<unknown>;
  /** Why automatic promotion is skipped although the freight is eligible. */
  skipped?: 'hold';
  /** The board does not suggest a rejected version. */
  rejected?: boolean;
}

const frozen: Freeze = {
  id: 'config:holidays',
  name: 'holidays',
  reason: 'Holiday break.',
  source: 'configuration',
  stages: ['prod'],
  labels: {},
  entities: { 'metadata.name': 'podinfo' },
  windows: [{ from: '2026-11-30T00:00:00Z', to: '2026-12-03T00:00:00Z' }],
};

const healthy = (more: object = {}): Gate => ({
  kind: 'condition',
  name: 'health',
  stage: 'dev',
  type: 'Healthy',
  equals: 'True',
  for: 0,
  sameFreight: false,
  ...more,
});

const officeHours = (hour: number): Gate => ({
  kind: 'window',
  name: 'office',
  allow: [
    {
      schedule: `0 ${hour} * * 1-5`,
      duration: 4 * HOUR,
      timeZone: 'Europe/Berlin',
    },
  ],
  deny: [],
});

const expression = (text: string): Gate => ({
  kind: 'expression',
  name: 'rule',
  expression: text,
});

const alone: Gate = { kind: 'lock', name: 'alone', lock: 'db' };

const needs: Gate = {
  kind: 'dependency',
  name: 'needs',
  relation: 'dependsOn',
  stage: 'prod',
};

const calendar: Gate = {
  kind: 'check',
  name: 'calendar',
  uses: 'http',
  config: { url: 'http://127.0.0.1/replaced' },
  expect: 'response.body.open',
  ttl: HOUR,
  timeout: 10_000,
  giveUpAfter: HOUR,
};

const upstream =
  (sources: Partial<Stage['freight'][number]['sources']>) =>
  (stage: Stage): Stage => ({
    ...stage,
    freight: stage.freight.map(wanted => ({
      ...wanted,
      sources: { ...wanted.sources, ...sources },
    })),
  });

export const situations: Situation[] = [
  { name: 'only the upstream is required', verdict: 'Eligible' },
  {
    name: 'the upstream has not verified it',
    verdict: 'Blocked',
    unverified: true,
  },
  {
    name: 'it is cleared but not verified',
    verdict: 'Eligible',
    unverified: true,
    after: world => world.clear(),
  },
  {
    name: 'it is rejected for the stage',
    verdict: 'Blocked',
    rejected: true,
    before: world => world.reject('prod'),
  },
  {
    name: 'it is rejected everywhere, and cleared',
    verdict: 'Blocked',
    rejected: true,
    unverified: true,
    after: async world => {
      await world.reject();
      await world.clear();
    },
  },
  {
    name: 'it is still soaking',
    verdict: 'Waiting',
    stage: upstream({ requiredSoakTime: HOUR }),
    after: world => world.pass(HOUR / 2),
  },
  {
    name: 'it has soaked',
    verdict: 'Eligible',
    stage: upstream({ requiredSoakTime: HOUR }),
    after: world => world.pass(HOUR),
  },
  {
    name: 'the condition has not been reported',
    verdict: 'Blocked',
    gates: [healthy()],
  },
  {
    name: 'the condition is met',
    verdict: 'Eligible',
    gates: [healthy()],
    after: world => world.report('True'),
  },
  {
    name: 'the condition has not held for long enough',
    verdict: 'Waiting',
    gates: [healthy({ for: 10 * MINUTE })],
    after: world => world.report('True'),
  },
  {
    name: 'the condition was met but has expired',
    verdict: 'Blocked',
    gates: [healthy({ for: 10 * MINUTE })],
    after: async world => {
      await world.report('True', '5m');
      await world.pass(6 * MINUTE);
    },
  },
  {
    name: 'the expression is false',
    verdict: 'Blocked',
    gates: [expression("freight.version == '2.0.0'")],
  },
  {
    name: 'the expression cannot be evaluated',
    verdict: 'Blocked',
    gates: [expression('freight.metadata.risk < 3')],
  },
  {
    name: 'it has no approval',
    verdict: 'Waiting',
    gates: [openApprovalGate('release')],
  },
  {
    name: 'it has one of two approvals',
    verdict: 'Waiting',
    gates: [openApprovalGate('release', { count: 2 })],
    after: world => world.approve('release', 'user:default/rita'),
  },
  {
    name: 'a member of the group has approved it',
    verdict: 'Eligible',
    gates: [openApprovalGate('release', { from: ['group:default/release'] })],
    after: world => world.approve('release', BEN),
  },
  {
    name: 'the approval has expired',
    verdict: 'Waiting',
    gates: [openApprovalGate('release', { expiresAfter: HOUR }), alone],
    before: world => world.lock(),
    after: async world => {
      await world.approve('release', BEN);
      await world.pass(HOUR);
    },
  },
  {
    name: 'an approver rejects it',
    verdict: 'Blocked',
    gates: [openApprovalGate('release', { count: 2 })],
    after: async world => {
      await world.approve('release', 'user:default/rita');
      await world.approve('release', BEN, 'reject');
    },
  },
  {
    name: 'the approver group is unknown',
    verdict: 'Blocked',
    gates: [openApprovalGate('release', { from: ['group:default/nobody'] })],
  },
  {
    name: 'the window is closed',
    verdict: 'Waiting',
    gates: [officeHours(18)],
  },
  {
    name: 'the window is open',
    verdict: 'Eligible',
    gates: [officeHours(11)],
  },
  {
    name: 'a freeze is active',
    verdict: 'Waiting',
    freezes: [frozen],
  },
  {
    name: 'the freeze is overridden',
    verdict: 'Eligible',
    freezes: [frozen],
    after: world => world.override('freeze/holidays'),
  },
  {
    name: 'the freeze override has expired',
    verdict: 'Waiting',
    freezes: [frozen],
    gates: [alone],
    before: world => world.lock(),
    after: async world => {
      await world.override('freeze/holidays');
      await world.pass(2 * HOUR);
    },
  },
  {
    name: 'a wait gate has not elapsed',
    verdict: 'Waiting',
    gates: [{ kind: 'wait', name: 'slow', duration: HOUR }],
    after: world => world.pass(MINUTE),
  },
  {
    name: 'another pipeline holds the lock',
    verdict: 'Waiting',
    gates: [alone],
    before: world => world.lock(),
  },
  { name: 'the lock is free', verdict: 'Eligible', gates: [alone] },
  {
    name: 'a dependency was never promoted',
    verdict: 'Blocked',
    gates: [needs],
  },
  {
    name: 'a dependency is being promoted',
    verdict: 'Waiting',
    gates: [needs],
    before: world => world.lock(),
  },
  {
    name: 'a dependency has been promoted',
    verdict: 'Eligible',
    gates: [needs],
    before: async world => {
      await world.lock();
      await world.unlock();
    },
  },
  {
    name: 'the check has no result',
    verdict: 'Waiting',
    gates: [calendar],
  },
  {
    name: 'the check fails',
    verdict: 'Blocked',
    gates: [calendar],
    after: world => world.answerChecks(false),
  },
  {
    name: 'the check passes',
    verdict: 'Eligible',
    gates: [calendar],
    after: world => world.answerChecks(true),
  },
  {
    name: 'it failed in one upstream, and another has verified it',
    verdict: 'Blocked',
    gates: [{ kind: 'noUpstreamFailure', name: 'clean' }],
    stage: upstream({ stages: ['dev', 'test'] }),
    before: world => world.fail('test'),
  },
  {
    name: 'a policy requires an approval that the document does not',
    verdict: 'Waiting',
    policies: [
      autoPromotionPolicy('careful', {
        autoPromotion: undefined,
        stages: ['prod'],
        gates: [openApprovalGate('four-eyes')],
      }),
    ],
  },
  {
    name: 'several gates of different kinds are unmet',
    verdict: 'Blocked',
    rejected: true,
    gates: [
      officeHours(18),
      healthy(),
      openApprovalGate('release'),
      calendar,
      alone,
    ],
    freezes: [frozen],
    before: world => world.reject('prod'),
  },
  {
    name: 'the stage is on hold',
    verdict: 'Eligible',
    before: world => world.hold(),
    skipped: 'hold',
  },
];
