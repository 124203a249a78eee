import {
  aPromotion,
  aSnapshot,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import {
  PipelineSnapshot,
  PromotedRevision,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TargetState } from '@promotions/backstage-plugin-promotions-common';
import { later, pass, promotedStage, runs } from './__testUtils__/line';

const commit = 'c'.repeat(40);
const other = 'e'.repeat(40);

const pushed = (more: Partial<PromotedRevision> = {}): PromotedRevision => ({
  promotionId: 'p1',
  stage: 'dev',
  freight: 'f1',
  revision: commit,
  repository: 'https://git.example.com/deployments.git',
  branch: 'main',
  ...more,
});

const aReport = (more: Partial<TargetState> = {}): TargetState => ({
  stage: 'dev',
  target: 'dev',
  revision: other,
  phase: 'Succeeded',
  drift: false,
  at: minutesAgo(1),
  receivedAt: minutesAgo(1),
  ...more,
});

const world = (more: Partial<PipelineSnapshot>) =>
  aSnapshot([promotedStage('dev')], {
    freight: [someFreight('f0'), someFreight('f1')],
    current: [{ ...runs('dev', 'f1'), promotionId: 'p1' }],
    ...more,
  });

describe('the merge of an edited pull request', () => {
  const { repository, branch } = pushed();
  const desiredStates = [
    {
      stage: 'dev',
      repository: repository!,
      branch: branch!,
      commit,
      fields: [{ path: 'dev.yaml', key: ['tag'], value: 'edited' }],
      freight: ['f0'],
      change: {
        commit,
        author: 'Ada',
        committedAt: minutesAgo(2),
        replaced: ['f1'],
      },
    },
  ];

  it.each([
    ['before the promotion recorded it', { freight: 'f0', drift: true }],
    ['before the edit was known', { freight: 'f1' }],
  ])('has the edited version if it was reported %s', (_, resolved) => {
    const targets = [aReport({ revision: commit, ...resolved })];
    const { snapshot } = pass(
      world({ left: [pushed()], desiredStates, targets }),
    );
    expect(snapshot.targets).toMatchObject([{ freight: 'f0', drift: true }]);
  });
});

describe('an unresolved report', () => {
  const reported = world({ left: [pushed()], targets: [aReport()] });

  it('triggers a history lookup and a retry after a minute', () => {
    const { questions, changes, wakeAt } = pass(reported);
    expect(questions).toEqual([
      {
        commit: other,
        among: [{ repository: pushed().repository, commit }],
        place: { stage: 'dev', target: 'dev' },
      },
    ]);
    expect(changes.targets).toEqual([]);
    expect(wakeAt).toBe(later(60_000).toISOString());
  });

  it('verifies its freight once the history is known', () => {
    const { questions, changes, snapshot } = pass({
      ...reported,
      histories: { [other]: [commit] },
    });
    expect(questions).toEqual([]);
    expect(snapshot.targets).toMatchObject([aReport({ freight: 'f1' })]);
    expect(changes.verified).toEqual([
      expect.objectContaining({ stage: 'dev', freight: 'f1' }),
    ]);
    expect(changes.timeline[0]).toMatchObject({
      kind: 'target.reported',
      message: 'alias-f1 in dev/dev: Succeeded.',
    });
  });

  it('is reported as drift once if the history has no promoted commit', () => {
    const { changes, snapshot } = pass({
      ...reported,
      histories: { [other]: [] },
    });
    expect(changes.timeline[0]).toMatchObject({ kind: 'target.drifted' });
    expect(snapshot.targets).toEqual([aReport({ drift: true })]);
    const { changes: none, questions } = pass(snapshot);
    expect(none.targets).toEqual([]);
    expect(questions).toEqual([]);
  });

  it('keeps its explanation on a replica that has not read the commit', () => {
    const targets = [aReport({ drift: true, value: '6.6.6' })];
    const { conditions } = pass({ ...reported, targets }).snapshot;
    expect(conditions.find(it => it.type === 'Drifted')?.message).toContain(
      'It has 6.6.6',
    );
  });

  it('is also looked up if it arrived before the push', () => {
    const targets = [aReport({ drift: true })];
    expect(pass(world({ targets })).questions).toEqual([]);
    const { snapshot, questions } = pass(world({ targets, left: [pushed()] }));
    expect(questions).toHaveLength(1);
    expect(
      pass({ ...snapshot, histories: { [other]: [commit] } }).snapshot.targets,
    ).toMatchObject([aReport({ freight: 'f1' })]);
  });

  it('resolves once its freight exists', () => {
    const freight = someFreight('f1', {
      artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
    });
    const early = aReport({ revision: '2.0.0', drift: true });
    expect(
      pass(world({ freight: [freight], targets: [early] })).snapshot.targets,
    ).toEqual([{ ...early, freight: 'f1', drift: false }]);
  });

  it('never creates freight later', () => {
    const snapshot = world({ freight: [], current: [], targets: [aReport()] });
    snapshot.pipeline.stages[0].promotion.steps = [];
    expect(pass(snapshot).changes.freightCreated).toEqual([]);
  });
});

describe('a report that arrives before the push is recorded', () => {
  const early = aReport({ revision: commit, freight: 'f0' });
  const before = pushed({
    promotionId: 'p0',
    freight: 'f0',
    revision: 'a'.repeat(40),
  });

  it('resolves to the pushed freight afterwards', () => {
    const { changes, snapshot } = pass(
      world({ left: [pushed(), before], targets: [early] }),
    );
    expect(snapshot.targets).toMatchObject([{ ...early, freight: 'f1' }]);
    expect(changes.verified).toHaveLength(1);
    expect(pass(snapshot).changes.targets).toEqual([]);
  });

  it('keeps its earlier meaning until then', () => {
    const { changes } = pass(world({ left: [before], targets: [early] }));
    expect(changes.targets).toEqual([]);
  });
});

describe('freight whose promotion changed nothing', () => {
  const left = [pushed({ unchanged: true })];

  it('counts as deployed', () => {
    const { changes, snapshot } = pass(world({ left }));
    expect(snapshot.targets).toEqual([
      aReport({
        revision: commit,
        freight: 'f1',
        at: NOW.toISOString(),
        receivedAt: NOW.toISOString(),
      }),
    ]);
    expect(changes.verified).toHaveLength(1);
    expect(changes.timeline[0].message).toBe(
      'alias-f1 was already deployed to dev/dev. No changes were needed.',
    );
    expect(pass(snapshot).changes.targets).toEqual([]);
  });

  it('does not count for a target that never reported, when it is deployed again', () => {
    const { snapshot } = pass(world({}));
    const at = NOW.toISOString();
    const redeployment = {
      promotionId: 'p1',
      startedAt: at,
      at,
      expectsReport: false,
    };
    const repeated = snapshot.runs.map(run => ({ ...run, redeployment }));
    expect(repeated).toMatchObject([{ deploy: 'Progressing' }]);

    expect(
      pass({ ...snapshot, left, runs: repeated }).snapshot.targets,
    ).toEqual([]);
  });

  it("inherits the phase of the target's last report", () => {
    const targets = [
      aReport({ freight: 'f0', phase: 'Failed', receivedAt: minutesAgo(9) }),
    ];
    expect(pass(world({ left, targets })).snapshot.targets).toMatchObject([
      { freight: 'f1', phase: 'Failed' },
    ]);
  });

  it.each([
    ['a version with the same value', { freight: 'f0' }, '1.0.0', 1],
    ['another version', { freight: 'f0' }, '0.9.0', 0],
    ['an unknown image', { revision: 'shop:fix', drift: true }, '1.0.0', 0],
  ])('compares the version fields with a report of %s', (...row) => {
    const [, report, tag, verified] = row;
    const image = { kind: 'image', name: 'shop', repository: 'shop' } as const;
    const freight = Object.entries({ f0: tag, f1: '1.0.0' }).map(
      ([id, it]) => ({
        ...someFreight(id),
        artifacts: [{ ...image, tag: it }],
      }),
    );
    const { origin } = freight[0];
    const fields = [
      { path: 'values.yaml', key: ['tag'], value: '1.0.0', origin },
    ];
    const { stage, repository = '', branch = '' } = left[0];
    const { changes } = pass(
      world({
        left,
        freight,
        targets: [aReport({ ...report, receivedAt: minutesAgo(9) })],
        desiredStates: [{ stage, repository, branch, fields, freight: ['f1'] }],
      }),
    );
    expect(changes.verified).toHaveLength(verified);
  });

  it('does not override a later report', () => {
    for (const more of [{ drift: true }, { freight: 'f0', drift: true }]) {
      const targets = [aReport(more)];
      const { changes } = pass(world({ left, targets, histories: {} }));
      expect(changes.targets).toEqual([]);
    }
  });

  it('is awaited if any push changed something, or none was recorded', () => {
    for (const some of [[], [...left, pushed()]]) {
      expect(pass(world({ left: some })).changes.targets).toEqual([]);
    }
  });

  it('counts as deployed only on the unchanged targets', () => {
    const stage = promotedStage('dev', { targets: ['eu', 'us'] });
    const { snapshot } = pass(
      aSnapshot([stage], {
        freight: [someFreight('f1')],
        current: [{ ...runs('dev', 'f1'), promotionId: 'p1' }],
        promotions: [aPromotion('dev', 'f1', 'Succeeded', { id: 'p1' })],
        left: [
          pushed({ target: 'us' }),
          pushed({ target: 'eu', unchanged: true }),
        ],
      }),
    );
    expect(snapshot.targets).toMatchObject([{ target: 'eu', freight: 'f1' }]);
  });
});

describe('a promotion that finds its change already pushed', () => {
  const retried = (reported: string) =>
    pass(
      world({
        left: [pushed({ unchanged: true }), pushed({ promotionId: 'failed' })],
        targets: [aReport({ freight: reported, receivedAt: minutesAgo(600) })],
      }),
    ).changes.verified;

  it('is not verified while the target still runs the earlier version', () => {
    expect(retried('f0')).toEqual([]);
    expect(retried('f1')).toHaveLength(1);
  });
});
