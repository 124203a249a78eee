import {
  aCondition,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  FreightWithStatus,
  StageRun,
} from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { runs } from '../__testUtils__/line';
import { suggestRollback } from './suggestRollback';

/** v1, v2 and v3 were created and verified in prod, in that order. */
const [v1, v2, v3] = [3, 2, 1].map((age, index) =>
  someFreight(`v${index + 1}`, {
    createdAt: minutesAgo(age * 100),
    status: {
      verifiedIn: {
        prod: {
          verifiedAt: minutesAgo(age * 100 - 10),
          longestSoakMs: 0,
          leftAt: minutesAgo(age * 10),
        },
      },
    },
  }),
);

const rejected = (freight: FreightWithStatus): FreightWithStatus => ({
  ...freight,
  status: {
    ...freight.status,
    rejections: [{ by: 'user:default/ada', at: minutesAgo(1), reason: 'CVE' }],
  },
});

function back(current: string, more: Partial<PipelineSnapshot> = {}) {
  const prod = aStage('prod', { manual: true });
  prod.healthy = ['Healthy'];
  const snapshot = aSnapshot([prod], {
    freight: [v1, v2, v3],
    current: [runs('prod', current, minutesAgo(5))],
    ...more,
  });
  return suggestRollback({ snapshot, stage: prod, now: NOW });
}

describe('suggestRollback', () => {
  it('suggests the previous version, even in a manual stage', () => {
    expect(back('v3')).toMatchObject({ freight: 'v2', verdict: 'Eligible' });
  });

  it('never suggests a newer version', () => {
    expect(back('v2')?.freight).toBe('v1');
    expect(back('v1')).toBeUndefined();
  });

  it('suggests a version that another stage has rolled back only if there is no other', () => {
    const mark = {
      kind: 'user' as const,
      by: 'user:default/ada',
      at: minutesAgo(1),
      promotionId: 'p',
    };
    const [bad1, bad2] = [v1, v2].map(it => ({
      ...it,
      status: { ...it.status, rolledBackFrom: { dev: mark } },
    }));

    expect(back('v3', { freight: [v1, bad2, v3] })?.freight).toBe('v1');
    expect(back('v3', { freight: [bad1, bad2, v3] })?.freight).toBe('v2');
  });

  it('skips rejected and failed versions', () => {
    expect(back('v3', { freight: [v1, rejected(v2), v3] })?.freight).toBe('v1');
    const failed: StageRun = {
      id: 'r',
      stage: 'prod',
      freight: 'v2',
      state: 'Failed',
      deploy: 'Failed',
      verification: 'Deprecated',
      promotionTasks: 'Deprecated',
      round: 1,
      message: '',
      startedAt: minutesAgo(20),
    };
    expect(back('v3', { runs: [failed] })?.freight).toBe('v1');
  });

  describe('in a stage with several origins', () => {
    const ofDb = (freight: FreightWithStatus) => ({
      ...freight,
      id: `db-${freight.id}`,
      origin: 'db',
    });
    const app = runs('prod', 'v3', minutesAgo(50));
    const db = { ...runs('prod', 'db-v3', minutesAgo(5)), origin: 'db' };
    const runOf = (
      entry: typeof app,
      more: Partial<StageRun> = {},
    ): StageRun => ({
      id: entry.freight,
      stage: 'prod',
      freight: entry.freight,
      state: 'Succeeded',
      deploy: 'Succeeded',
      verification: 'Succeeded',
      promotionTasks: 'Succeeded',
      round: 1,
      message: '',
      startedAt: entry.since,
      ...more,
    });
    const failed = { state: 'Failed', verification: 'Failed' } as const;
    const both = (more: Partial<PipelineSnapshot>) =>
      back('', {
        freight: [v1, v2, v3, ofDb(v2), ofDb(v3)],
        current: [app, db],
        ...more,
      })?.freight;

    it.each<[string, Partial<PipelineSnapshot>, string]>([
      [
        'that changed last, if both are healthy',
        { runs: [runOf(app), runOf(db)] },
        'db-v2',
      ],
      ['that failed', { runs: [runOf(app, failed), runOf(db)] }, 'v2'],
      [
        'that was rejected',
        { freight: [v1, v2, rejected(v3), ofDb(v2), ofDb(v3)] },
        'v2',
      ],
      [
        'whose checks were aborted',
        {
          runs: [
            runOf(app, { ...failed, abortedBy: 'user:default/ada' }),
            runOf(db),
          ],
        },
        'v2',
      ],
      [
        'that became unhealthy',
        {
          runs: [runOf(app), runOf(db)],
          conditions: [
            aCondition('prod', 'Healthy', 'False', { freight: 'v3' }),
          ],
        },
        'v2',
      ],
    ])('rolls back the origin %s', (_which, more, freight) => {
      expect(both(more)).toBe(freight);
    });

    it('returns undefined if the failed origin has no earlier version', () => {
      expect(
        both({
          freight: [v3, ofDb(v2), ofDb(v3)],
          runs: [runOf(app, failed), runOf(db)],
        }),
      ).toBeUndefined();
    });
  });

  it('returns undefined for an empty stage', () => {
    expect(back('v3', { current: [] })).toBeUndefined();
  });
});
