import {
  aPromotion,
  aSnapshot,
  aStage,
  HOUR,
  minutesAgo,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  ApprovalGate,
  DependencyGate,
  Gate,
  LockGate,
} from '@promotions/backstage-plugin-promotions-common';
import {
  DependencyState,
  HeldLock,
  PeopleDirectory,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { automatic, gated, pass } from './__testUtils__/line';

const release: ApprovalGate = {
  kind: 'approval',
  name: 'release',
  count: 1,
  from: [],
  preventSelfApproval: true,
};
const database: LockGate = { kind: 'lock', name: 'database', lock: 'db' };
const others: DependencyGate = {
  kind: 'dependency',
  name: 'others',
  relation: 'dependsOn',
  stage: 'prod',
};

const held: HeldLock = {
  lock: 'db',
  pipelineId: 'p2',
  entityRef: 'component:default/checkout',
  stage: 'prod',
  promotionId: 'elsewhere',
  since: minutesAgo(1),
};

const dependency = (
  name: string,
  overrides: Partial<DependencyState> = {},
): DependencyState => ({
  relation: 'dependsOn',
  entityRef: `component:default/${name}`,
  pipelineId: name,
  pipelineName: name,
  stage: 'prod',
  running: true,
  ...overrides,
});

const pending = (...freight: string[]) => ({
  freight: freight.map(id => someFreight(id)),
  promotions: freight.map(id => aPromotion('prod', id, 'Pending')),
});

const approvalOf = (freight: string, stage = 'prod') => ({
  kind: 'approval',
  key: '',
  stage,
  freight,
  gate: 'release',
});

describe('the waits of a pipeline', () => {
  it('are empty if nothing is to be promoted', () => {
    const snapshot = gated([release, database, others], {
      freight: [someFreight('f1')],
      locks: [held],
      dependencies: [dependency('checkout')],
    });
    expect(pass(snapshot).waits).toEqual([]);
  });

  it('include an approval for each pending promotion', () => {
    expect(pass(gated([release], pending('f1', 'f2'))).waits).toEqual([
      approvalOf('f1'),
      approvalOf('f2'),
    ]);
  });

  it('include a held lock once for all freight', () => {
    const snapshot = gated([database], {
      ...pending('f1', 'f2'),
      locks: [held],
    });
    expect(pass(snapshot).waits).toEqual([
      {
        kind: 'lock',
        key: 'db',
        stage: 'prod',
        freight: 'f1',
        gate: 'database',
      },
    ]);
  });

  it('include the stages of dependencies', () => {
    const snapshot = gated([others], {
      ...pending('f1'),
      dependencies: [
        dependency('checkout'),
        dependency('ledger', { running: false }),
        dependency('billing', { stage: 'staging' }),
        dependency('catalog', { relation: 'consumesApi' }),
      ],
    });
    expect(pass(snapshot).waits.map(({ kind, key }) => [kind, key])).toEqual([
      ['dependency', 'component:default/checkout/prod'],
      ['dependency', 'component:default/ledger/prod'],
    ]);
  });

  it('omit gates that are not evaluated', () => {
    const snapshot = gated([release, database], {
      ...pending('f1'),
      locks: [held],
    });
    expect(pass(snapshot).waits.map(({ kind }) => kind)).toEqual(['approval']);
  });

  it('omit dependencies without a dependency gate', () => {
    const rest: Gate = { kind: 'wait', name: 'rest', duration: 9 * HOUR };
    const snapshot = gated([rest], {
      ...pending('f1'),
      dependencies: [dependency('checkout')],
    });
    expect(pass(snapshot).waits).toEqual([]);
  });

  it("include a step's approval until it is given", () => {
    const snapshot = gated([], {
      freight: [someFreight('f1')],
      promotions: [aPromotion('prod', 'f1', 'Running')],
      asking: [
        {
          work: { kind: 'promotion', id: 'promotion-prod-f1' },
          step: 'ask',
          since: minutesAgo(5),
          output: {
            asked: { gate: { count: 1, from: [], preventSelfApproval: true } },
          },
        },
      ],
    });
    const gate = 'step:ask';
    expect(pass(snapshot).waits).toEqual([{ ...approvalOf('f1'), gate }]);
    const approved = {
      ...snapshot,
      approvals: [
        {
          stage: 'prod',
          freight: 'f1',
          gate,
          by: 'user:default/rita',
          decision: 'approve' as const,
          at: minutesAgo(1),
        },
      ],
    };
    expect(pass(approved).waits).toEqual([]);
  });

  it("use the full ID of a policy's gate", () => {
    const snapshot = gated([], {
      ...pending('f1'),
      mandatoryGates: { prod: [{ policy: 'safe', gate: release }] },
    });
    expect(pass(snapshot).waits).toMatchObject([{ gate: 'safe/release' }]);
  });

  describe('with automatic promotion', () => {
    const freight = ['f1', 'f2', 'f3'].map((id, n) =>
      someFreight(id, { createdAt: minutesAgo(60 - n) }),
    );

    it('include approvals only for the next freight', () => {
      const snapshot = gated([release], {
        freight,
        autoPromotion: automatic('prod'),
      });
      expect(pass(snapshot).waits).toEqual([approvalOf('f3')]);
    });

    it('move on to older freight if the newest is blocked', () => {
      const [f1, f2, f3] = freight;
      const rejected = {
        ...f3,
        status: {
          ...f3.status,
          rejections: [
            { reason: 'Bad.', by: 'user:default/rita', at: minutesAgo(1) },
          ],
        },
      };
      const snapshot = gated([release], {
        freight: [f1, f2, rejected],
        autoPromotion: automatic('prod'),
      });
      expect(pass(snapshot).waits).toEqual([approvalOf('f2')]);
    });

    it('include a lock for older freight that could start first', () => {
      const snapshot = gated([release, database], {
        freight,
        autoPromotion: automatic('prod'),
        locks: [held],
        approvals: [
          {
            stage: 'prod',
            freight: 'f1',
            gate: 'release',
            by: 'user:default/rita',
            decision: 'approve',
            at: minutesAgo(1),
          },
        ],
      });
      expect(
        pass(snapshot).waits.map(({ kind, freight: of }) => [kind, of]),
      ).toEqual([
        ['approval', 'f3'],
        ['lock', 'f1'],
      ]);
    });

    it('are empty while the stage is on hold', () => {
      const snapshot = gated([release], {
        freight,
        autoPromotion: automatic('prod'),
        holds: [
          {
            stage: 'prod',
            origin: 'app',
            by: 'user:default/ada',
            at: minutesAgo(1),
          },
        ],
      });
      expect(pass(snapshot).waits).toEqual([]);
    });

    it('are limited in number', () => {
      const snapshot = aSnapshot([aStage('gate', { gates: [release] })], {
        freight: Array.from({ length: 200 }, (_, n) => someFreight(`f${n}`)),
      });
      const { waits } = pass(snapshot);
      expect(waits.length).toBeGreaterThan(1);
      expect(waits.length).toBeLessThan(50);
    });
  });
});

describe('an approval by a user who is no longer an approver', () => {
  const team = 'group:default/team';
  const teamGate = { ...release, from: [team] };
  const snapshot = (people: Partial<PeopleDirectory>, by: string) => ({
    ...gated([teamGate], pending('f1')),
    approvals: [
      {
        stage: 'prod',
        freight: 'f1',
        gate: 'release',
        by,
        decision: 'approve' as const,
        at: minutesAgo(1),
      },
    ],
    people: { owners: [], members: {}, unknownUsers: [], ...people },
  });

  it('is polled, in case the user rejoins the group', () => {
    const gone = snapshot({ members: {} }, 'user:default/rita');
    const { wakeAt } = pass(gone);
    expect(wakeAt! <= minutesAgo(-5)).toBe(true);
    const back = {
      ...gone,
      people: {
        ...gone.people,
        members: { [team]: ['user:default/rita'] },
      },
    };
    expect(pass(back).changes.promotionsUpdated).toMatchObject([
      { phase: 'Running' },
    ]);
  });
});
