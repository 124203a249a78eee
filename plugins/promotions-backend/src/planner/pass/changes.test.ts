import {
  aCondition,
  aPromotion,
  aSnapshot,
  aStage,
  MINUTE,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  CheckAnswer,
  HeldLock,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { FreightStatus } from '@promotions/backstage-plugin-promotions-common';
import { runs } from './__testUtils__/line';
import {
  applyToSnapshot,
  isEmpty,
  mergeChanges,
  noChanges,
  UntypedPassChanges,
  PassChanges,
} from './changes';
import { emptyFreightStatus } from './state/stays';

const at = NOW.toISOString();

const stayed: FreightStatus = {
  ...emptyFreightStatus(),
  currentlyIn: { dev: { since: minutesAgo(20) } },
  verifiedIn: { dev: { verifiedAt: minutesAgo(15), longestSoakMs: 0 } },
};

const lock: HeldLock = {
  lock: 'db',
  pipelineId: 'p1',
  entityRef: 'component:default/podinfo',
  stage: 'dev',
  promotionId: 'promotion-dev-f1',
  since: minutesAgo(9),
};

const snapshot = aSnapshot([aStage('dev'), aStage('prod')], {
  freight: [someFreight('f1', { status: stayed }), someFreight('f2')],
  current: [
    { stage: 'dev', origin: 'db', freight: 'd1', since: minutesAgo(30) },
    runs('prod', 'f2', minutesAgo(30)),
    runs('dev', 'f1', minutesAgo(20)),
  ],
  promotions: [
    aPromotion('prod', 'f0', 'Pending'),
    aPromotion('dev', 'f1', 'Running'),
    aPromotion('dev', 'f2', 'Pending'),
  ],
  locks: [lock],
});

const apply = (changes: Partial<UntypedPassChanges>) =>
  applyToSnapshot(snapshot, { ...noChanges(), ...changes });

const statusOf = (id: string, of = snapshot) =>
  of.freight.find(freight => freight.id === id)?.status;

describe('pass changes', () => {
  const some: PassChanges = {
    freightCreated: [someFreight('f3')],
    entered: [runs('dev', 'f3')],
    verified: [{ stage: 'dev', freight: 'f3', at }],
    runs: [
      {
        id: 'r1',
        stage: 'dev',
        freight: 'f3',
        state: 'Progressing',
        deploy: 'Pending',
        verification: 'Pending',
        promotionTasks: 'Pending',
        round: 1,
        message: '',
        startedAt: at,
      },
    ],
    tasksCreated: [],
    tasksUpdated: [{ id: 't1', state: 'Failed' }],
    eventsSettled: [{ sender: 'cluster', id: 'e1', message: 'It is known.' }],
    targets: [],
    conditions: [aCondition('dev', 'Ready', 'True')],
    holdsSet: [],
    checks: [],
    promotionsCreated: [],
    promotionsUpdated: [{ id: 'promotion-dev-f2', message: 'It waits.' }],
    timeline: [
      { at, kind: 'hold.set', actor: 'promotions', message: 'It is.' },
    ],
  };

  it('are empty only if every list is', () => {
    expect(isEmpty(noChanges())).toBe(true);
    for (const [part, list] of Object.entries(some)) {
      expect(isEmpty({ ...noChanges(), [part]: list })).toBe(list.length === 0);
    }
  });

  it('merge in order', () => {
    expect(mergeChanges(some, noChanges())).toEqual(some);
    expect(mergeChanges(noChanges(), some)).toEqual(some);
    expect(mergeChanges(some, some).runs).toHaveLength(2);
  });

  it('key conditions by type and target', () => {
    const drifted = (target: string, status: string) =>
      aCondition('dev', 'Drifted', status, { target });
    const { conditions } = applyToSnapshot(
      {
        ...snapshot,
        conditions: [drifted('eu', 'True'), drifted('us', 'True')],
      },
      { ...noChanges(), conditions: [drifted('us', 'False')] },
    );
    expect(conditions.map(({ target, status }) => [target, status])).toEqual([
      ['eu', 'True'],
      ['us', 'False'],
    ]);
  });

  it('keep the verification of freight with no recorded stay', () => {
    const { currentlyIn: _lost, ...rest } = stayed;
    const { freight } = applyToSnapshot(
      {
        ...snapshot,
        freight: [
          someFreight('f1', { status: { ...rest, currentlyIn: {} } }),
          someFreight('f2'),
        ],
      },
      { ...noChanges(), entered: [runs('dev', 'f2', at)] },
    );
    expect(freight[0].status).toEqual({ ...rest, currentlyIn: {} });
    expect(freight[1].status.currentlyIn).toEqual({ dev: { since: at } });
  });

  it('leave the snapshot unchanged if empty', () => {
    const same = applyToSnapshot(snapshot, noChanges());
    expect(same).toEqual(snapshot);
    for (const part of [
      'freight',
      'current',
      'promotions',
      'locks',
      'tasks',
      'events',
    ] as const) {
      expect(same[part]).toBe(snapshot[part]);
    }
  });
});

describe('freight that enters a stage', () => {
  it('replaces only the current freight of its origin', () => {
    const next = apply({ entered: [runs('dev', 'f2', at)] });
    expect(next.current).toEqual([
      snapshot.current[0],
      snapshot.current[1],
      runs('dev', 'f2', at),
    ]);
    expect(statusOf('f2', next)?.currentlyIn).toEqual({ dev: { since: at } });
  });

  it('ends the previous stay and keeps the longest soak', () => {
    const next = apply({ entered: [runs('dev', 'f2', at)] });
    expect(statusOf('f1', next)).toEqual({
      ...stayed,
      currentlyIn: {},
      verifiedIn: {
        dev: {
          verifiedAt: minutesAgo(15),
          longestSoakMs: 20 * MINUTE,
          leftAt: at,
        },
      },
    });
    expect(statusOf('f1')).toEqual(stayed);
    const longer = structuredClone(snapshot);
    longer.freight[0].status.verifiedIn.dev.longestSoakMs = 30 * MINUTE;
    expect(
      statusOf(
        'f1',
        applyToSnapshot(longer, {
          ...noChanges(),
          entered: [runs('dev', 'f2', at)],
        }),
      )?.verifiedIn.dev.longestSoakMs,
    ).toBe(30 * MINUTE);
  });

  it('records no soak for unverified or unknown freight', () => {
    const plain = structuredClone(snapshot);
    plain.freight[0].status.verifiedIn = {};
    const entered = [runs('dev', 'f2', at)];
    const enter = (of: typeof snapshot) =>
      applyToSnapshot(of, { ...noChanges(), entered });
    expect(statusOf('f1', enter(plain))).toEqual(emptyFreightStatus());
    plain.freight[0].status.currentlyIn = {};
    expect(statusOf('f1', enter(plain))).toEqual(emptyFreightStatus());
    const [, f2] = snapshot.freight;
    expect(enter({ ...snapshot, freight: [f2] }).freight).toHaveLength(1);
  });

  it('also ends the stay of passing freight', () => {
    const passed = apply({
      entered: [{ ...runs('dev', 'f2', at), passing: true }],
    });
    const [f1, f2, ...others] = [...passed.freight, someFreight('f3')];
    const next = applyToSnapshot(
      { ...passed, freight: [f1, f2, ...others] },
      { ...noChanges(), entered: [runs('dev', 'f3', at)] },
    );
    expect(
      next.freight.map(({ status }) => Object.keys(status.currentlyIn)),
    ).toEqual([[], [], ['dev']]);
  });

  it('keeps the existing stay if it is already there or only passes', () => {
    const again = apply({ entered: [runs('dev', 'f1', at)] });
    expect(statusOf('f1', again)).toEqual(stayed);
    const passing = { ...runs('dev', 'f2', at), passing: true };
    const next = apply({ entered: [passing] });
    expect(statusOf('f1', next)).toEqual(stayed);
    expect(next.current[2]).toEqual(runs('dev', 'f2', at));
  });

  it('is created only once', () => {
    const { status: _none, ...created } = someFreight('f3');
    const { status: _old, ...existing } = someFreight('f1');
    const next = apply({
      freightCreated: [created, existing],
      entered: [runs('dev', 'f3', at)],
    });
    expect(next.freight.map(({ id }) => id)).toEqual(['f1', 'f2', 'f3']);
    expect(statusOf('f3', next)).toEqual({
      ...emptyFreightStatus(),
      currentlyIn: { dev: { since: at } },
    });
    expect(statusOf('f1', next)?.verifiedIn).toHaveProperty('dev');
    expect(
      apply({ freightCreated: [created] }).freight.map(({ id }) => id),
    ).toEqual(['f1', 'f2', 'f3']);
  });

  it('omits empty health checks', () => {
    const entry = runs('dev', 'f2', at);
    const next = apply({ entered: [{ ...entry, healthChecks: [] }] });
    expect(next.current).toContainEqual(entry);
  });

  it('can be missing from the snapshot', () => {
    expect(apply({ entered: [runs('prod', 'gone', at)] }).freight).toHaveLength(
      2,
    );
    expect(
      apply({ verified: [{ stage: 'prod', freight: 'gone', at }] }).freight,
    ).toHaveLength(2);
  });
});

describe('verified freight', () => {
  it('keeps the soak of an earlier stay', () => {
    const plain = structuredClone(snapshot);
    plain.freight[0].status.verifiedIn = {};
    const left = applyToSnapshot(plain, {
      ...noChanges(),
      entered: [runs('dev', 'f2', at)],
    });
    const verified = [{ stage: 'dev', freight: 'f1', at }];
    const next = applyToSnapshot(left, { ...noChanges(), verified });
    expect(statusOf('f1', next)?.verifiedIn).toEqual({
      dev: { verifiedAt: at, longestSoakMs: 20 * MINUTE, leftAt: at },
    });
  });

  it('keeps its first verification time', () => {
    const next = apply({
      verified: [
        { stage: 'dev', freight: 'f1', at },
        { stage: 'prod', freight: 'f2', at },
      ],
    });
    expect(statusOf('f1', next)).toEqual(stayed);
    expect(statusOf('f2', next)?.verifiedIn).toEqual({
      prod: { verifiedAt: at, longestSoakMs: 0 },
    });
    expect(statusOf('f2')?.verifiedIn).toEqual({});
  });
});

describe('locks', () => {
  const id = 'promotion-dev-f2';

  it('are taken when a promotion starts', () => {
    expect(
      apply({
        promotionsUpdated: [
          { id, phase: 'Running', startedAt: at, locks: ['cache'] },
        ],
      }).locks,
    ).toEqual([lock, { ...lock, lock: 'cache', promotionId: id, since: at }]);
  });

  it('are not taken by unknown or pending promotions', () => {
    const locks = ['cache'];
    expect(
      apply({
        promotionsUpdated: [
          { id: 'gone', phase: 'Running', startedAt: at, locks },
          { id, locks },
        ],
      }).locks,
    ).toEqual([lock]);
  });

  it('are released if the promotion ends in the same pass', () => {
    const taken = [{ id, startedAt: at, locks: ['cache'] }];
    const ended = [{ id, phase: 'Succeeded' as const }];
    const promotionsUpdated = [...taken, ...ended];
    expect(apply({ promotionsUpdated }).locks).toEqual([lock]);
  });

  it.each([
    ['Succeeded', 0],
    ['Failed', 0],
    ['Running', 1],
    ['Pending', 1],
    [undefined, 1],
  ] as const)('of a promotion that is %s: %i', (phase, count) => {
    const update = { id: lock.promotionId, ...(phase && { phase }) };
    expect(apply({ promotionsUpdated: [update] }).locks).toHaveLength(count);
    const other = { id, ...(phase && { phase }) };
    expect(apply({ promotionsUpdated: [other] }).locks).toEqual([lock]);
  });
});

describe('conditions, holds and checks', () => {
  it('replace stored entries with the same key', () => {
    const ready = aCondition('dev', 'Ready', 'True');
    const eu = { ...ready, target: 'eu' };
    const hold = (stage: string, origin: string) => ({
      stage,
      origin,
      at,
      by: 'user:default/ada',
    });
    const check = (gate: string, failures: number): CheckAnswer => ({
      stage: 'dev',
      freight: 'f1',
      gate,
      fingerprint: 'x',
      failures,
      askAgainAt: at,
    });
    const first = apply({
      conditions: [ready, eu],
      holdsSet: [hold('dev', 'app'), hold('dev', 'db')],
      checks: [check('a', 0), check('b', 0)],
    });
    const next = applyToSnapshot(first, {
      ...noChanges(),
      conditions: [{ ...ready, status: 'False' }],
      holdsSet: [{ ...hold('dev', 'db'), reason: 'Wait.' }],
      checks: [check('b', 1)],
    });
    expect(next.conditions).toMatchObject([{ ...ready, status: 'False' }, eu]);
    expect(next.holds.map(({ origin }) => origin)).toEqual(['app', 'db']);
    expect(next.holds[1]).toMatchObject({ reason: 'Wait.' });
    expect(next.checks).toEqual([check('a', 0), check('b', 1)]);
  });
});
