import {
  aCondition,
  aPromotion,
  aRequest,
  aSnapshot,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  selectCandidates,
  PipelineSnapshot,
  awaitsPerson,
  supersededBy,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  Condition,
  Gate,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { planPass } from '../pass/planPass';
import { promotedStage } from '../pass/__testUtils__/line';

const prod = promotedStage('prod', {
  freight: [aRequest({}, 'app'), aRequest({}, 'config')],
});
const running = aPromotion('prod', 'f1', 'Running', {
  id: 'p1',
  createdAt: minutesAgo(9),
  startedAt: minutesAgo(8),
});
const newer = aPromotion('prod', 'f2', 'Pending', {
  id: 'p2',
  createdAt: minutesAgo(1),
});
const open = aCondition('prod', 'PullRequestOpen', 'True', {
  freight: 'f1',
  reason: 'Open',
  source: 'promotion:git-wait-for-pr',
  observedAt: minutesAgo(5),
});

function pipeline(options: {
  promotions?: Promotion[];
  conditions?: Condition[];
  more?: Partial<PipelineSnapshot>;
}) {
  const { promotions = [running, newer], conditions = [open] } = options;
  return aSnapshot([prod], {
    freight: [
      someFreight('f1', { createdAt: minutesAgo(20) }),
      someFreight('f2', {
        createdAt: minutesAgo(10),
        artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
      }),
      someFreight('c1', { origin: 'config' }),
    ],
    promotions,
    conditions,
    ...options.more,
  });
}

const ended = (snapshot: PipelineSnapshot) =>
  planPass({
    snapshot,
    now: NOW,
    newId: () => 'new',
  }).changes.promotionsUpdated.filter(
    ({ abortRequestedBy }) => abortRequestedBy,
  );

describe('a promotion that waits for a merge', () => {
  it('is superseded by a later one, which it names', () => {
    const [update, ...others] = ended(pipeline({}));
    expect(others).toEqual([]);
    expect(update).toEqual({
      id: 'p1',
      abortRequestedBy: 'promotion:p2',
      message: 'Superseded by 2.0.0.',
    });
    expect(supersededBy(update)).toBe('p2');
    expect(supersededBy({ abortRequestedBy: 'user:default/ada' })).toBe(
      undefined,
    );
  });

  it.each<[string, Parameters<typeof pipeline>[0]]>([
    ['before its pull request is open', { conditions: [] }],
    [
      'once its pull request is merged',
      { conditions: [{ ...open, status: 'False', reason: 'Merged' }] },
    ],
    [
      'while it continues without the merge',
      { conditions: [{ ...open, source: 'promotion:git-open-pr' }] },
    ],
    [
      'while it merges automatically',
      { conditions: [{ ...open, reason: 'Merging' }] },
    ],
    [
      'for the pull request of an earlier promotion',
      { conditions: [{ ...open, observedAt: minutesAgo(30) }] },
    ],
    [
      'by an earlier one',
      { promotions: [running, { ...newer, createdAt: minutesAgo(30) }] },
    ],
    [
      'by freight of another origin',
      { promotions: [running, { ...newer, freight: ['c1'] }] },
    ],
    [
      'twice',
      { promotions: [{ ...running, abortRequestedBy: 'promotion:p2' }, newer] },
    ],
  ])('is not superseded %s', (_, options) => {
    expect(ended(pipeline(options))).toEqual([]);
  });

  it.each([
    ['Pending', 1, 1],
    ['Merging', 0, 1],
    ['Queued', 0, 0],
  ])(
    'with the reason %s yields to %d newer version and %d rollback',
    (reason, byVersion, byRollback) => {
      const conditions = [{ ...open, reason }];
      const promotions = [running, { ...newer, rollback: { from: ['f0'] } }];
      expect(ended(pipeline({ conditions }))).toHaveLength(byVersion);
      expect(ended(pipeline({ conditions, promotions }))).toHaveLength(
        byRollback,
      );
      expect(awaitsPerson(conditions[0])).toBe(false);
    },
  );

  it('does not block its successor with its lock', () => {
    const gates: Gate[] = [{ kind: 'lock', name: 'database', lock: 'db' }];
    const locks = [
      {
        lock: 'db',
        pipelineId: 'p1',
        entityRef: 'component:default/podinfo',
        stage: 'prod',
        promotionId: 'p1',
        since: minutesAgo(8),
      },
    ];
    const snapshot = pipeline({ more: { locks } });
    const stages = [{ ...prod, gates }];
    expect(
      ended({ ...snapshot, pipeline: { ...snapshot.pipeline, stages } }),
    ).toHaveLength(1);
  });

  it('is superseded if only one target still waits for a merge', () => {
    const conditions = [
      { ...open, target: 'eu', status: 'False', reason: 'Merged' },
      { ...open, target: 'us' },
    ];
    expect(ended(pipeline({ conditions }))).toHaveLength(1);
  });
});

describe('a policy', () => {
  const automatic = {
    autoPromotion: { prod: { enabled: true, policy: 'all' } },
  };
  const candidate = (options: Parameters<typeof pipeline>[0]) =>
    selectCandidates({
      snapshot: pipeline({ more: automatic, ...options }),
      stage: prod,
      now: NOW,
    })[0];

  it('promotes newer freight while a promotion waits for a merge', () => {
    const promotions = [running];
    expect(candidate({ promotions }).promote).toBe('f2');
    expect(candidate({ promotions, conditions: [] }).reason).toBe('inFlight');
  });

  it('does so only once', () => {
    expect(candidate({}).reason).toBe('inFlight');
    const older = [{ ...running, freight: ['f2'] }];
    const conditions = [{ ...open, freight: 'f2' }];
    expect(candidate({ promotions: older, conditions }).reason).toBe(
      'inFlight',
    );
  });
});
