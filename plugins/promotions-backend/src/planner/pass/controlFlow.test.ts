import {
  aRequest,
  aSnapshot,
  aStage,
  HOUR,
  MINUTE,
  minutesAgo,
  someFreight,
  verifiedIn,
} from '@promotions/testkit/snapshots';
import {
  FreightStatus,
  Gate,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { pass } from './__testUtils__/line';
import { applyToSnapshot } from './changes';

/** Runs a pass for f1, which staging verified an hour ago. */
function passing(options: {
  gates?: Gate[];
  status?: Partial<FreightStatus>;
  soak?: number;
}) {
  const request = aRequest({
    stages: ['staging'],
    requiredSoakTime: options.soak ?? 0,
  });
  const snapshot = aSnapshot(
    [
      aStage('staging', { targets: ['staging'] }),
      aStage('gate', { freight: [request], gates: options.gates }),
    ],
    {
      freight: [
        someFreight('f1', {
          createdAt: minutesAgo(300),
          status: { verifiedIn: verifiedIn({ staging: 0 }), ...options.status },
        }),
      ],
    },
  );
  return pass(snapshot).changes;
}

/** When f1 entered the control-flow stage. */
const entered = (options: Parameters<typeof passing>[0]) =>
  passing(options).entered[0]?.since;

describe('freight enters a control-flow stage', () => {
  it('when it became available, even if the pass is late', () => {
    expect(entered({})).toBe(minutesAgo(60));
  });

  it('not before its rejection was withdrawn', () => {
    expect(
      entered({
        status: {
          liftedRejections: [
            { by: 'user:default/rita', at: minutesAgo(20) },
            { stage: 'other', by: 'user:default/rita', at: minutesAgo(5) },
          ],
        },
      }),
    ).toBe(minutesAgo(20));
  });

  it('when it was cleared, unless it was available earlier', () => {
    const cleared = (minutes: number) => ({
      clearedFor: {
        gate: { by: 'user:default/rita', at: minutesAgo(minutes) },
      },
    });
    expect(
      entered({ status: { verifiedIn: {}, ...cleared(20) }, soak: HOUR }),
    ).toBe(minutesAgo(20));
    expect(entered({ status: cleared(20) })).toBe(minutesAgo(60));
  });

  it('when the last of its gates was met', () => {
    expect(
      entered({
        gates: [{ kind: 'wait', name: 'settle', duration: HOUR / 2 }],
      }),
    ).toBe(minutesAgo(30));
  });

  it.each([
    ['first', [45, 20]],
    ['last', [20, 45]],
  ])('when its longest wait ended, if that is declared %s', (_, minutes) => {
    const gates = minutes.map((m, n): Gate => ({
      kind: 'wait',
      name: `settle-${n}`,
      duration: m * MINUTE,
    }));
    expect(entered({ gates })).toBe(minutesAgo(60 - 45));
  });

  it('without replacing newer freight', () => {
    const of = (id: string, built: number) =>
      someFreight(id, {
        artifacts: [
          {
            kind: 'generic',
            name: 'app',
            version: id,
            createdAt: minutesAgo(built),
          },
        ],
      });
    const gate = aStage('gate');
    const next = (before: PipelineSnapshot) =>
      applyToSnapshot(before, pass(before).changes);
    const first = next(
      aSnapshot([gate], { freight: [of('new', 50), of('old', 90)] }),
    );
    expect(first.current).toMatchObject([{ stage: 'gate', freight: 'new' }]);
    const second = next({
      ...first,
      freight: [...first.freight, of('late', 70)],
    });
    expect(second.freight[2].status.currentlyIn).toHaveProperty('gate');
    expect(second.current).toEqual(first.current);
  });

  it('with a timeline entry at the time of the pass', () => {
    expect(passing({}).timeline).toEqual([
      {
        at: minutesAgo(0),
        kind: 'stage.passed',
        actor: 'promotions',
        stage: 'gate',
        freight: 'f1',
        message: 'alias-f1 passed through gate.',
      },
    ]);
  });

  it('now, if a gate has no `since`', () => {
    expect(
      entered({
        gates: [{ kind: 'expression', name: 'yes', expression: 'true' }],
      }),
    ).toBe(minutesAgo(0));
  });
});
