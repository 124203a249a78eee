import {
  aCondition,
  aPromotion,
  aRequest,
  aSnapshot,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  ApprovalGate,
  Condition,
  FreightWithStatus,
  StageRun,
  StageTask,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  RollbackTrigger,
} from '@promotions/backstage-plugin-promotions-common/internal';
import {
  automatic,
  changed,
  pass,
  promotedStage,
  runs,
} from '../__testUtils__/line';

const release: ApprovalGate = {
  kind: 'approval',
  name: 'release',
  count: 1,
  from: [],
  preventSelfApproval: true,
};

/** Freight that prod verified that many minutes ago, if given. */
function freight(
  id: string,
  verifiedAgo?: number,
  options: Partial<FreightWithStatus['status']> = {},
): FreightWithStatus {
  return someFreight(id, {
    createdAt: minutesAgo(1000 - Number(id.slice(1))),
    status: {
      verifiedIn:
        verifiedAgo === undefined
          ? {}
          : {
              prod: { verifiedAt: minutesAgo(verifiedAgo), longestSoakMs: 0 },
            },
      ...options,
    },
  });
}

const aRun = (overrides: Partial<StageRun> = {}): StageRun => ({
  id: 'r3',
  stage: 'prod',
  freight: 'f3',
  state: 'Succeeded',
  deploy: 'Succeeded',
  verification: 'Succeeded',
  promotionTasks: 'Succeeded',
  round: 1,
  message: '',
  startedAt: minutesAgo(30),
  ...overrides,
});

const failed = aRun({
  state: 'Failed',
  deploy: 'Failed',
  verification: 'Deprecated',
  message: 'Deployment failed in prod.',
});

const unhealthy = aCondition('prod', 'Healthy', 'False', {
  message: 'GET /healthz answered 503.',
});

const evidence = {
  cause: 'health',
  since: minutesAgo(30),
  message: 'alias-f3 is unhealthy in prod: GET /healthz answered 503.',
  runId: 'r3',
  condition: unhealthy,
};

/**
 * f3 entered prod half an hour ago. Before that, prod verified f1 and then f2.
 */
function prod(overrides: Partial<PipelineSnapshot> = {}): PipelineSnapshot {
  const stage = promotedStage('prod', { targets: [] });
  stage.healthy = ['Healthy'];
  return aSnapshot([stage], {
    freight: [freight('f1', 600), freight('f2', 300), freight('f3', 20)],
    current: [runs('prod', 'f3', minutesAgo(30))],
    runs: [aRun()],
    conditions: [unhealthy],
    autoRollback: { prod: { enabled: true, policy: 'safe' } },
    ...overrides,
  });
}

/** A stage whose deployment failed. */
const broken = (overrides: Partial<PipelineSnapshot> = {}) => {
  const snapshot = prod({
    freight: [freight('f1', 600), freight('f2', 300), freight('f3')],
    runs: [failed],
    conditions: [],
    ...overrides,
  });
  snapshot.pipeline.stages[0].targets = [{ name: 'prod', labels: {} }];
  return {
    ...snapshot,
    targets: [
      {
        stage: 'prod',
        target: 'prod',
        revision: 'f3',
        phase: 'Failed' as const,
        freight: 'f3',
        drift: false,
        at: minutesAgo(25),
        receivedAt: minutesAgo(25),
      },
    ],
  };
};

const created = (of: ReturnType<typeof pass>) =>
  of.changes.promotionsCreated.map(({ promotion }) => promotion);

const kinds = (of: ReturnType<typeof pass>) =>
  of.changes.timeline.map(({ kind }) => kind);

describe('automatic rollback', () => {
  it('waits while the pipeline is unconfirmed', () => {
    expect(created(pass(prod({ unconfirmed: true })))).toEqual([]);
  });

  it('waits while all automation is paused', () => {
    expect(created(pass(prod({ pausedSince: minutesAgo(1) })))).toEqual([]);
  });

  it('is not postponed by a commit that keeps the version', () => {
    const asPromoted = aCondition('prod', 'Drifted', 'False', {
      target: 'prod',
      reason: 'AsPromoted',
      freight: 'f3',
      message: 'prod reports alias-f3.',
      observedAt: minutesAgo(30),
    });
    const snapshot = broken({
      runs: [aRun()],
      conditions: [unhealthy, asPromoted],
    });
    const targets = snapshot.targets.map(state => ({
      ...state,
      phase: 'Succeeded' as const,
      revision: 'a'.repeat(40),
      url: 'https://ci.example.com/runs/2',
      receivedAt: minutesAgo(0),
    }));

    expect(created(pass({ ...snapshot, targets }))).toMatchObject([
      { freight: ['f2'], rollback: { evidence: { since: minutesAgo(30) } } },
    ]);
  });

  it('does not wait for the comparison of an edited pipeline', () => {
    expect(created(pass(prod({ unchecked: true })))).toHaveLength(1);
  });

  it.each([
    ['became unhealthy', prod(), 'answered 503'],
    ['failed', broken(), 'Deployment failed'],
  ])(
    'replaces freight that %s with the last verified one, and sets a hold',
    (_, snapshot, why) => {
      const back = pass(snapshot);
      expect(created(back)).toEqual([
        expect.objectContaining({
          freight: ['f2'],
          rollbackOf: 'f3',
          trigger: 'policy',
          requestedBy: 'policy:safe',
          reason: expect.stringContaining(why),
        }),
      ]);
      expect(back.snapshot.promotions[0].phase).toBe('Running');
      expect(back.changes.holdsSet).toEqual([
        expect.objectContaining({
          stage: 'prod',
          origin: 'app',
          by: 'policy:safe',
          reason: expect.stringContaining(why),
        }),
      ]);
      expect(back.snapshot.conditions).toContainEqual(
        expect.objectContaining({
          type: 'RolledBack',
          status: 'True',
          freight: 'f3',
        }),
      );
      expect(kinds(back)).toEqual([
        'promotion.created',
        'promotion.started',
        'hold.set',
      ]);
      expect(back.changes.timeline[0].data).toMatchObject({
        policy: 'safe',
        rollbackOf: 'f3',
      });
    },
  );

  it('records the rollback and the hold in the timeline', () => {
    const { changes } = pass(prod());
    const [{ promotion }] = changes.promotionsCreated;
    const message = `Rolling back prod from alias-f3 to alias-f2. ${evidence.message}`;
    expect(promotion.rollback).toEqual({ from: ['f3'], evidence });
    const about = { at: minutesAgo(0), actor: 'policy:safe', stage: 'prod' };
    const [hold] = changes.holdsSet;
    expect([changes.timeline[0], changes.timeline[2]]).toEqual([
      {
        ...about,
        kind: 'promotion.created',
        freight: 'f2',
        promotionId: promotion.id,
        message,
        data: {
          policy: 'safe',
          rollbackOf: 'f3',
          evidence,
          decision: promotion.decision,
        },
      },
      {
        ...about,
        kind: 'hold.set',
        freight: 'f3',
        message: 'Automation is paused for app in prod until it is resumed.',
        data: {
          stage: 'prod',
          origin: 'app',
          by: 'policy:safe',
          at: minutesAgo(0),
          reason: evidence.message,
        },
      },
    ]);
    expect(changes.conditions).toContainEqual(
      expect.objectContaining({
        type: 'RolledBack',
        reason: 'Promoted',
        message: `Automatic rollback of prod from alias-f3 to alias-f2. ${evidence.message}`,
      }),
    );
    expect(hold).toEqual(changes.timeline[2].data);
  });

  it('reports a refusal once', () => {
    const manual = prod();
    manual.pipeline.stages[0].promotion.manual = true;
    const refused = pass(manual);
    const message = `${evidence.message} Automatic rollback is not possible. The pipeline document allows only manual promotion to prod.`;
    expect(refused.changes.timeline).toEqual([
      {
        at: minutesAgo(0),
        kind: 'rollback.refused',
        actor: 'policy:safe',
        stage: 'prod',
        freight: 'f3',
        message,
        data: { policy: 'safe', evidence },
      },
    ]);
    expect(refused.changes.conditions).toContainEqual(
      expect.objectContaining({
        type: 'RolledBack',
        status: 'False',
        reason: 'NotPossible',
        message: `The pipeline document allows only manual promotion to prod. ${evidence.message}`,
      }),
    );
    expect(changed(pass(refused.snapshot))).toEqual([]);
  });

  it('happens once for freight that failed immediately', () => {
    const since = minutesAgo(0);
    const back = pass(
      prod({
        current: [runs('prod', 'f3', since)],
        runs: [
          {
            ...failed,
            deploy: 'Succeeded',
            verification: 'Failed',
            startedAt: since,
          },
        ],
      }),
    );
    expect(created(back)).toHaveLength(1);
    const ended = {
      ...back.snapshot,
      holds: [],
      promotions: back.snapshot.promotions.map(promotion => ({
        ...promotion,
        phase: 'Aborted' as const,
        finishedAt: since,
      })),
    };
    expect(created(pass(ended))).toEqual([]);
  });

  it('is not triggered by a read-only task', () => {
    const run = {
      ...failed,
      deploy: 'Succeeded',
      verification: 'Failed',
    } as const;
    const task = {
      runId: run.id,
      stage: run.stage,
      state: 'Failed',
      readOnly: 'prod is frozen.',
    } as StageTask;
    const refused = pass(prod({ runs: [run], tasks: [task], conditions: [] }));
    expect(created(refused)).toEqual([]);
    expect(kinds(refused)).toEqual(['rollback.refused']);
  });

  it('does not act on a release that failed days ago', () => {
    const run = {
      ...failed,
      deploy: 'Succeeded',
      verification: 'Failed',
    } as const;
    const old = { ...run, finishedAt: minutesAgo(3 * 24 * 60) };
    expect(created(pass(prod({ runs: [run], conditions: [] })))).toHaveLength(
      1,
    );
    expect(kinds(pass(prod({ runs: [old], conditions: [] })))).toEqual([
      'rollback.refused',
    ]);
  });

  it.each([
    [23, 1],
    [25, 0],
  ])('after %i hours, acts %i times on a loss of health', (hours, count) => {
    const since = minutesAgo(hours * 60);
    const result = pass(
      prod({
        current: [runs('prod', 'f3', since)],
        runs: [aRun({ startedAt: since, finishedAt: since })],
      }),
    );
    expect(created(result)).toHaveLength(count);
    expect(kinds(result).includes('rollback.refused')).toBe(count === 0);
  });

  it.each([
    ['a loss of health', prod],
    ['a failed deployment', broken],
  ])('only notifies of %s that another change caused', (_, snapshotOf) => {
    const conditions = [{ ...unhealthy, reason: 'OtherChange' }];
    expect(pass(snapshotOf({ conditions })).changes.timeline).toMatchObject([
      {
        kind: 'rollback.refused',
        message: expect.stringContaining('another workload or change'),
      },
    ]);
  });

  it.each<[RollbackTrigger[] | undefined, string[]]>([
    // The stage only pushes, so its steps are not what deploys.
    [undefined, ['deployment', 'verification', 'health']],
    [['deployment'], ['deployment']],
    [['verification'], ['verification']],
    [['health'], ['health']],
    [['steps'], ['steps']],
  ])('with rollbackOn %j, acts on %j', (triggers, expected) => {
    const policy = { enabled: true, policy: 'safe', triggers };
    const autoRollback = { prod: policy };
    const healthy = { autoRollback, conditions: [] };
    const ofTasks = { deploy: 'Succeeded', promotionTasks: 'Failed' } as const;
    const snapshots = {
      deployment: broken({ autoRollback }),
      verification: prod({
        ...healthy,
        runs: [aRun({ state: 'Failed', ...ofTasks })],
      }),
      health: prod({ autoRollback }),
      steps: prod({
        ...healthy,
        freight: [...prod().freight, freight('f4')],
        promotions: [
          aPromotion('prod', 'f4', 'Failed', {
            desiredState: 'Changed',
            finishedAt: minutesAgo(2),
          }),
        ],
      }),
    };
    const acted = Object.entries(snapshots).flatMap(([name, snapshot]) =>
      kinds(pass(snapshot)).length > 0 ? name : [],
    );
    expect(acted).toEqual(expected);
  });

  it.each([
    [14, 0],
    [16, 1],
  ])(
    'gives a version that has not been healthy for %i minutes until its progress deadline',
    (minutes, count) => {
      const startedAt = minutesAgo(minutes);
      const phases = {
        verification: 'Pending',
        promotionTasks: 'Pending',
      } as const;
      const snapshot = prod({
        current: [runs('prod', 'f3', startedAt)],
        runs: [
          aRun({
            state: 'Progressing',
            deploy: 'Progressing',
            startedAt,
            ...phases,
          }),
        ],
        conditions: [{ ...unhealthy, observedAt: minutesAgo(0) }],
      });
      snapshot.pipeline.stages[0].progressDeadline = 15 * 60_000;
      expect(created(pass(snapshot))).toHaveLength(count);
    },
  );

  it('counts the grace period of a failed check through a retry of its controller', () => {
    const autoRollback = {
      prod: { enabled: true, policy: 'safe', gracePeriod: 5 * 60_000 },
    };
    const again = {
      ...unhealthy,
      lastTransitionAt: minutesAgo(1),
      observedAt: minutesAgo(0),
    };
    const countAfter = (condition: typeof again) =>
      created(pass(prod({ autoRollback, conditions: [condition] }))).length;
    expect(countAfter(again)).toBe(0);
    expect(countAfter({ ...again, unhealthySince: minutesAgo(6) })).toBe(1);
  });

  describe('after a sync that may have changed nothing', () => {
    const changes = [
      { at: minutesAgo(30), from: [], to: ['ours'] },
      { at: minutesAgo(20), from: ['ours'], to: ['later'] },
    ];
    const afterSync = (later: object = {}, earlier: Condition[] = []) => {
      const [first, second] = changes;
      const diagnosis = { changes: [first, { ...second, ...later }] };
      const lastTransitionAt = minutesAgo(10);
      const conditions = [{ ...unhealthy, lastTransitionAt, diagnosis }];
      const result = pass(prod({ conditions: [...conditions, ...earlier] }));
      const status = result.snapshot.conditions.find(
        ({ type }) => type === 'RolledBack',
      )!;
      return { events: kinds(result), status };
    };
    const unread = { promotionId: 'unread' };

    it('waits, and says why, until that has been read', () => {
      const { events, status } = afterSync(unread);
      expect(events).toEqual([]);
      expect(status.message).toMatch(/^The policy waits. prod has reported/);
    });

    it('refuses if nothing can tell, and does not wait again', () => {
      const { events, status } = afterSync();
      expect(events).toEqual(['rollback.refused']);
      expect(afterSync(unread, [status])).toEqual({ events: [], status });
    });
  });

  it('handles each stage separately', () => {
    const snapshot = prod({ conditions: [] });
    snapshot.pipeline.stages.push(promotedStage('dev', { targets: [] }));
    const dev = {
      ...snapshot,
      current: [...snapshot.current, runs('dev', 'f1', minutesAgo(9))],
      runs: [
        ...snapshot.runs,
        {
          ...failed,
          id: 'r9',
          deploy: 'Succeeded' as const,
          stage: 'dev',
          freight: 'f1',
          startedAt: minutesAgo(9),
        },
      ],
    };
    expect(created(pass(dev))).toEqual([]);
    const elsewhere = prod({
      promotions: [aPromotion('dev', 'f1', 'Running')],
    });
    expect(created(pass(elsewhere))).toHaveLength(1);
  });

  it('skips a stage that has become a control-flow stage', () => {
    const snapshot = prod({
      runs: [{ ...failed, deploy: 'Succeeded' }],
      conditions: [],
    });
    snapshot.pipeline.stages[0].promotion.steps = [];
    expect(created(pass(snapshot))).toEqual([]);
  });

  it('happens once per stay, even if it fails', () => {
    const back = pass(prod());
    expect(changed(pass(back.snapshot))).toEqual([]);
    const ended = {
      ...back.snapshot,
      holds: [],
      promotions: back.snapshot.promotions.map(promotion => ({
        ...promotion,
        phase: 'Failed' as const,
      })),
    };
    expect(created(pass(ended))).toEqual([]);
  });

  it('happens again if the same freight returns and fails again', () => {
    const back = pass(prod()).snapshot;
    const again = prod({
      ...back,
      holds: [],
      promotions: [aPromotion('prod', 'f3', 'Succeeded')],
      current: [runs('prod', 'f3', minutesAgo(2))],
      runs: [aRun({ startedAt: minutesAgo(2) })],
    });
    expect(created(pass(again))).toHaveLength(1);
  });

  it.each<[string, Partial<PipelineSnapshot>]>([
    ['no policy enables it', { autoRollback: {} }],
    [
      'a policy disables it',
      { autoRollback: { prod: { enabled: false, policy: 'safe' } } },
    ],
    [
      'health is Unknown',
      { conditions: [{ ...unhealthy, status: 'Unknown' }] },
    ],
    [
      'it was never healthy',
      {
        runs: [
          aRun({
            state: 'Progressing',
            deploy: 'Progressing',
            verification: 'Pending',
            promotionTasks: 'Pending',
          }),
        ],
      },
    ],
    [
      'the False condition is not a health condition',
      { conditions: [{ ...unhealthy, type: 'Fast' }] },
    ],
    [
      'a removed target is unhealthy',
      { conditions: [{ ...unhealthy, target: 'gone' }] },
    ],
    [
      'other freight was unhealthy',
      { conditions: [{ ...unhealthy, freight: 'f2' }] },
    ],
    [
      'a promotion is running',
      {
        freight: [freight('f2', 300), freight('f3', 20), freight('f4')],
        promotions: [aPromotion('prod', 'f4', 'Running')],
      },
    ],
  ])('does nothing if %s', (_, overrides) => {
    const once = pass(prod(overrides));
    expect(created(once)).toEqual([]);
    expect(kinds(once)).toEqual([]);
  });

  it('is not undone by automatic promotion', () => {
    const both = pass(prod({ autoPromotion: automatic('prod') }));
    expect(created(both).map(p => p.freight)).toEqual([['f2']]);
    const done = {
      ...both.snapshot,
      current: [runs('prod', 'f2', minutesAgo(0))],
      promotions: both.snapshot.promotions.map(promotion => ({
        ...promotion,
        phase: 'Succeeded' as const,
      })),
    };
    expect(created(pass(done))).toEqual([]);
  });

  it('skips rejected freight', () => {
    const rejections = [
      {
        stage: 'prod',
        reason: 'Bad.',
        by: 'user:default/rita',
        at: minutesAgo(9),
      },
    ];
    const snapshot = prod({
      freight: [
        freight('f1', 600),
        freight('f2', 300, { rejections }),
        freight('f3', 20),
      ],
    });
    expect(created(pass(snapshot)).map(p => p.freight)).toEqual([['f1']]);
  });

  it('neither rolls back twice, nor reports a refusal', () => {
    const snapshot = prod({
      promotions: [aPromotion('prod', 'f3', 'Succeeded', { rollbackOf: 'f2' })],
    });
    const result = pass(snapshot);
    expect(created(result)).toEqual([]);
    expect(result.changes.timeline).toEqual([]);
  });

  it('waits for required approvals', () => {
    const snapshot = prod();
    snapshot.pipeline.stages[0].gates = [release];
    const back = pass(snapshot);
    expect(back.snapshot.promotions).toEqual([
      expect.objectContaining({ freight: ['f2'], phase: 'Pending' }),
    ]);
    expect(back.waits).toMatchObject([{ kind: 'approval', freight: 'f2' }]);
  });

  it('is aborted if another version enters the stage first', () => {
    const snapshot = prod();
    snapshot.pipeline.stages[0].gates = [release];
    const over = pass({
      ...pass(snapshot).snapshot,
      freight: [...prod().freight, freight('f4')],
      current: [runs('prod', 'f4', minutesAgo(0))],
    });
    expect(over.snapshot.promotions).toEqual([
      expect.objectContaining({
        phase: 'Aborted',
        message: 'Superseded by alias-f4.',
      }),
    ]);
  });

  it.each<[string, Partial<PipelineSnapshot>, string]>([
    [
      'no other version was verified',
      { freight: [freight('f3', 20)] },
      'no earlier good version',
    ],
    [
      'a user set a hold',
      {
        holds: [
          {
            stage: 'prod',
            origin: 'app',
            by: 'user:default/rita',
            at: minutesAgo(1),
            reason: 'Investigating.',
          },
        ],
      },
      'Investigating.',
    ],
  ])('reports once why it is refused: %s', (_, overrides, why) => {
    const first = pass(prod(overrides));
    expect(created(first)).toEqual([]);
    expect(first.changes.timeline).toEqual([
      expect.objectContaining({
        kind: 'rollback.refused',
        actor: 'policy:safe',
        freight: 'f3',
        message: expect.stringContaining(why),
      }),
    ]);
    expect(first.snapshot.conditions).toContainEqual(
      expect.objectContaining({ type: 'RolledBack', status: 'False' }),
    );
    expect(changed(pass(first.snapshot))).toEqual([]);
  });

  it('is refused in a manual stage', () => {
    const snapshot = prod();
    snapshot.pipeline.stages[0].promotion.manual = true;
    const { changes } = pass(snapshot);
    expect(changes.promotionsCreated).toEqual([]);
    expect(changes.timeline[0].message).toContain('only manual promotion');
  });

  it('proceeds once the blocker is removed', () => {
    const gate = {
      kind: 'expression',
      name: 'no',
      expression: 'false',
    } as const;
    const refused = pass(
      prod({ mandatoryGates: { prod: [{ policy: 'strict', gate }] } }),
    );
    expect(refused.changes.timeline[0].message).toContain('false is false');
    const open = { ...refused.snapshot, mandatoryGates: {} };
    expect(created(pass(open))).toHaveLength(1);
  });

  it('clears its condition once the hold is lifted', () => {
    const back = pass(prod()).snapshot;
    const onward = pass({
      ...back,
      holds: [],
      promotions: [],
      current: [runs('prod', 'f2', minutesAgo(0))],
    });
    expect(onward.changes.conditions).toContainEqual(
      expect.objectContaining({ type: 'RolledBack', status: 'False' }),
    );
    expect(
      pass(onward.snapshot).changes.conditions.map(({ type }) => type),
    ).not.toContain('RolledBack');
  });

  it('handles each origin separately', () => {
    const snapshot = prod();
    snapshot.pipeline.stages[0].freight = [aRequest(), aRequest({}, 'config')];
    expect(pass(snapshot).changes.conditions.map(({ type }) => type)).toContain(
      'RolledBack:app',
    );
  });
});
