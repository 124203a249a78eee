import {
  aPromotion,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { PipelineSnapshot, StageRun } from '../../model';
import { stageFailures } from './failures';
import { suggestFreight } from './suggestFreight';

const prod = aStage('prod');
const old = someFreight('f1', { createdAt: minutesAgo(50) });
const mid = someFreight('f2', { createdAt: minutesAgo(40) });
const fresh = someFreight('f3', { createdAt: minutesAgo(30) });

const aRun = (overrides: Partial<StageRun> = {}): StageRun => ({
  id: 'r3',
  stage: 'prod',
  freight: 'f3',
  promotionId: 'promotion-prod-f3',
  state: 'Failed',
  deploy: 'Succeeded',
  verification: 'Failed',
  promotionTasks: 'Deprecated',
  round: 1,
  message: 'The verification task smoke failed.',
  startedAt: minutesAgo(8),
  finishedAt: minutesAgo(6),
  ...overrides,
});

const went = (id: string, phase: 'Succeeded' | 'Failed' = 'Succeeded') =>
  aPromotion('prod', id, phase, { finishedAt: minutesAgo(9) });

function world(more: Partial<PipelineSnapshot>): PipelineSnapshot {
  return aSnapshot([aStage('staging'), prod], {
    freight: [old, mid, fresh],
    current: [
      { stage: 'prod', origin: 'app', freight: 'f1', since: minutesAgo(45) },
    ],
    ...more,
  });
}

const failures = (more: Partial<PipelineSnapshot>) =>
  stageFailures(world(more), prod);

const suggested = (more: Partial<PipelineSnapshot>) =>
  suggestFreight({ snapshot: world(more), stage: prod, now: NOW })?.freight.id;

describe('stageFailures', () => {
  it('reports what failed, when and why', () => {
    expect(
      failures({
        promotions: [
          went('f3'),
          aPromotion('prod', 'f2', 'Failed', {
            finishedAt: minutesAgo(20),
            message: 'The push was refused.',
          }),
        ],
        runs: [aRun()],
      }),
    ).toEqual([
      {
        freight: 'f3',
        at: minutesAgo(6),
        promotionId: 'promotion-prod-f3',
        runId: 'r3',
        what: 'verification',
        message: 'The verification task smoke failed.',
      },
      {
        freight: 'f2',
        at: minutesAgo(20),
        promotionId: 'promotion-prod-f2',
        what: 'promotion',
        message: 'The push was refused.',
      },
    ]);
  });

  it('links a failed deployment to its report', () => {
    const url = 'https://argocd.example.com/app';
    expect(
      failures({
        runs: [aRun({ deploy: 'Failed', verification: 'Deprecated' })],
        targets: [
          {
            stage: 'prod',
            target: 'eu',
            revision: '3',
            phase: 'Failed',
            freight: 'f3',
            drift: false,
            at: minutesAgo(7),
            receivedAt: minutesAgo(7),
            url,
          },
        ],
      }),
    ).toMatchObject([{ what: 'deployment', url }]);
  });

  it.each<[string, Partial<PipelineSnapshot>, string[]]>([
    [
      'is being promoted again',
      {
        promotions: [
          went('f3', 'Failed'),
          aPromotion('prod', 'f3', 'Running', {
            id: 'x',
            createdAt: minutesAgo(1),
          }),
        ],
      },
      [],
    ],
    [
      'has only a pending retry',
      {
        promotions: [
          went('f3', 'Failed'),
          aPromotion('prod', 'f3', 'Pending', {
            id: 'x',
            createdAt: minutesAgo(1),
          }),
        ],
      },
      ['promotion'],
    ],
    ['failed elsewhere', { runs: [aRun({ stage: 'staging' })] }, []],
    [
      'is being verified again',
      {
        runs: [
          aRun({ state: 'Progressing', verification: 'Pending', round: 2 }),
        ],
      },
      [],
    ],
    [
      'failed its promotion tasks',
      { runs: [aRun({ verification: 'Succeeded', promotionTasks: 'Failed' })] },
      ['tasks'],
    ],
    [
      'was deployed without a promotion after one failed',
      {
        promotions: [went('f3', 'Failed')],
        runs: [
          aRun({
            state: 'Succeeded',
            verification: 'Succeeded',
            promotionTasks: 'Succeeded',
          }),
        ],
      },
      [],
    ],
  ])('handles freight that %s', (_which, more, expected) => {
    expect(failures(more).map(({ what }) => what)).toEqual(expected);
  });
});

describe('rolled-back freight', () => {
  const healthy = aRun({
    state: 'Succeeded',
    verification: 'Succeeded',
    promotionTasks: 'Succeeded',
  });
  const mark = {
    at: minutesAgo(5),
    by: 'policy:safe',
    promotionId: 'back',
    reason: 'It is unhealthy.',
    cause: 'health',
  } as const;
  const rolledBack = (currentlyIn = {}) => ({
    runs: [healthy],
    freight: [
      old,
      mid,
      {
        ...fresh,
        status: {
          ...fresh.status,
          currentlyIn,
          rolledBackFrom: { prod: mark },
        },
      },
    ],
  });

  it('counts as failed until it is promoted again', () => {
    expect(failures(rolledBack())).toMatchObject([
      { freight: 'f3', at: mark.at, what: 'health', message: mark.reason },
    ]);
    expect(suggested(rolledBack())).toBe('f2');
    expect(failures(rolledBack({ prod: { since: minutesAgo(1) } }))).toEqual(
      [],
    );
  });
});

describe('the suggested version', () => {
  it('skips failed freight if another version is newer than the current one', () => {
    expect(suggested({})).toBe('f3');
    expect(suggested({ promotions: [went('f3', 'Failed')] })).toBe('f2');
    expect(suggested({ runs: [aRun()] })).toBe('f2');
  });

  it('is the failed freight if nothing else is newer', () => {
    const both = [went('f2', 'Failed'), went('f3', 'Failed')];
    expect(suggested({ promotions: both })).toBe('f3');
  });
});

describe('a failed first promotion', () => {
  it('is suggested again, instead of the version that git already has', () => {
    const place = { stage: 'prod', repository: 'gitops', branch: 'main' };
    const first = {
      freight: [mid, fresh],
      current: [],
      promotions: [went('f3', 'Failed')],
    };
    expect(suggested(first)).toBe('f2');
    expect(
      suggested({
        ...first,
        desiredStates: [{ ...place, fields: [], freight: ['f2'] }],
      }),
    ).toBe('f3');
  });
});
