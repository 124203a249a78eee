import {
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  FreightStatus,
  Stage,
  StepDefinition,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  createDecider,
  selectCandidates,
  findPolicyWait,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { recordEvidence } from '../../pass/state/stays';

/** Version `n` was verified in dev `50 - n` minutes ago, and has passed `gate`. */
function version(
  n: number,
  unproven: boolean,
  status: Partial<FreightStatus> = {},
) {
  const verified = { verifiedAt: minutesAgo(50 - n), longestSoakMs: 0 };
  return someFreight(`v${n}`, {
    artifacts: [{ kind: 'generic', name: 'app', version: `${n}.0.0` }],
    createdAt: minutesAgo(60 - n),
    status: {
      ...status,
      verifiedIn: {
        dev: { ...verified, unproven },
        gate: verified,
        ...status.verifiedIn,
      },
    },
  });
}

const stay = (stage: string, freight: string) => ({
  stage,
  origin: 'app',
  freight,
  since: minutesAgo(5),
});

/** prod follows dev through `gate`, and runs v1. Only v3 and v4 have not run. */
function situation(
  changes: Partial<PipelineSnapshot> = {},
  edit?: (prod: Stage) => void,
) {
  const stage = aStage('prod', { freight: [aRequest({ stages: ['gate'] })] });
  stage.promotion.steps = [
    { id: 'a', uses: 'compose-output', with: {} } as StepDefinition,
  ];
  edit?.(stage);
  const gate = aStage('gate', { freight: [aRequest({ stages: ['dev'] })] });
  const snapshot = aSnapshot(
    [aStage('dev', { targets: ['dev'] }), gate, stage],
    {
      freight: [1, 2, 3, 4].map(n => version(n, n > 2)),
      current: [stay('prod', 'v1'), stay('gate', 'v4')],
      autoPromotion: { prod: { enabled: true, policy: 'auto' } },
      ...changes,
    },
  );
  return { snapshot, stage, now: NOW };
}

type Situation = ReturnType<typeof situation>;
const select = (it: Situation) => selectCandidates(it)[0];
const findWait = (it: Situation) => findPolicyWait(it.snapshot, it.stage);
const decide = ({ snapshot, stage }: Situation) =>
  createDecider(snapshot, NOW)(stage, snapshot.freight.at(-1)!);

describe('a version that has not run', () => {
  it('is passed over for an older one, until it has run', () => {
    const before = situation();
    expect(select(before).promote).toBe('v2');
    const after = {
      ...before,
      snapshot: recordEvidence(before.snapshot, {
        stage: 'dev',
        freight: ['v4'],
      }),
    };
    expect(select(after).promote).toBe('v4');
    expect(findWait(after)).toBeUndefined();
  });

  it.each<[string, (prod: Stage) => void]>([
    [
      'together',
      prod => {
        prod.promotion.together = true;
      },
    ],
    [
      'MatchUpstream',
      prod => {
        prod.freight[0].sources.selection = 'MatchUpstream';
      },
    ],
  ])('makes a stage with %s wait', (_, edit) => {
    expect(select(situation({}, edit))).toMatchObject({
      promote: null,
      message:
        '4.0.0 is not known to have run, because an earlier stage is scaled to zero.',
    });
    expect(findWait(situation({}, edit))?.since).toBe(minutesAgo(47));
  });

  it('stays eligible, with a note that names no stage, and no warning', () => {
    const { verdict, notes, warnings } = decide(situation());
    expect({ verdict, notes, warnings }).toEqual({
      verdict: 'Eligible',
      notes: [
        {
          kind: 'unproven',
          message:
            'It is not known to have run, because an earlier stage is scaled to zero.',
        },
      ],
    });
  });

  it('has no note in a stage that has verified it', () => {
    const prod = { verifiedAt: minutesAgo(1), longestSoakMs: 0 };
    const freight = [version(4, true, { verifiedIn: { prod } })];
    expect(decide(situation({ freight })).notes).toBeUndefined();
  });

  it('is promoted by a policy with allowIdleUpstream', () => {
    const allowed = situation({
      autoPromotion: { prod: { enabled: true, allowIdleUpstream: true } },
    });
    expect(select(allowed).promote).toBe('v4');
    expect(decide(allowed).notes).toBeUndefined();
    expect(findWait(allowed)).toBeUndefined();
  });
});

describe('findPolicyWait', () => {
  it('names the newest version, and dates from the oldest', () => {
    expect(findWait(situation())).toMatchObject({
      newest: ['v4'],
      since: minutesAgo(47),
      obstacle: { kind: 'noEvidence', action: 'runFirst', isWait: true },
    });
  });

  it('names a change that is too large first, because evidence would not end that', () => {
    const autoPromotion = {
      prod: { enabled: true, maxAutoChange: 'minor' as const },
    };
    expect(findWait(situation({ autoPromotion }))).toMatchObject({
      newest: ['v4'],
      obstacle: { kind: 'tooLarge', action: 'promote' },
    });
  });

  it.each<[string, Partial<PipelineSnapshot>]>([
    ['no policy promotes', { autoPromotion: {} }],
    ['all automation is paused', { pausedSince: minutesAgo(1) }],
    [
      'the stage is on hold',
      {
        holds: [
          {
            stage: 'prod',
            origin: 'app',
            by: 'user:default/ada',
            at: minutesAgo(1),
          },
        ],
      },
    ],
    ['the stage has the version', { current: [stay('prod', 'v4')] }],
    [
      'a user is promoting it',
      {
        promotions: [aPromotion('prod', 'v4', 'Running')],
      },
    ],
    [
      'it is rejected',
      {
        freight: [
          version(4, true, {
            rejections: [
              { by: 'user:default/ada', at: minutesAgo(1), reason: 'Bad.' },
            ],
          }),
        ],
      },
    ],
  ])('finds nothing if %s', (_, changes) => {
    expect(findWait(situation(changes))).toBeUndefined();
  });
});
