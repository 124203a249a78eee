import {
  aPromotion,
  aRequest,
  aSnapshot,
  aStage,
  minutesAgo,
  NOW,
  someFreight,
} from '@promotions/testkit/snapshots';
import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import {
  PipelineSnapshot,
  PromotedRevision,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { acceptDeployment } from './accept';

const hash = (digit: string) => digit.repeat(40);
const repository = 'https://git.example.com/deployments.git';

const image = (tag: string, digest?: string): { artifacts: Artifact[] } => ({
  artifacts: [
    { kind: 'image', name: 'app', repository: 'ghcr.io/app', tag, digest },
  ],
});

const step = {
  uses: 'git-push',
  id: 'push',
  with: {},
  continueOnError: false,
  retry: {},
};

const dev = aStage('dev', { targets: ['eu'] });
dev.promotion.steps = [step];

const left = (
  freight: string,
  revision: string,
  more: Partial<PromotedRevision> = {},
): PromotedRevision => ({
  promotionId: `p-${freight}`,
  stage: 'dev',
  freight,
  revision,
  repository,
  branch: 'main',
  ...more,
});

const current = (freight: string, origin = 'app') => ({
  stage: 'dev',
  origin,
  freight,
  since: minutesAgo(9),
});

const world = (more: Partial<PipelineSnapshot> = {}) =>
  aSnapshot([dev, aStage('qa')], {
    freight: [
      someFreight('f2', image('v1.5.0')),
      someFreight('f1', image('v1.4.2')),
    ],
    current: [current('f1')],
    ...more,
  });

const report = (
  snapshot: PipelineSnapshot,
  revision: string,
  stage = 'dev',
  target = 'eu',
) => {
  const {
    message,
    about,
    target: state,
  } = acceptDeployment({
    snapshot,
    sender: 'cluster',
    now: NOW,
    event: {
      id: 'e1',
      at: minutesAgo(1),
      stage,
      target,
      revision,
      phase: 'Succeeded',
    },
  });
  return { message, ...about, state };
};

describe('a commit that a promotion has pushed', () => {
  const pushed = world({ left: [left('f1', hash('c'))] });

  it.each([
    hash('c'),
    `main@sha1:${hash('c')}`,
    `refs/heads/main@sha1:${hash('c')}`,
    'cccccccc',
  ])('resolves to the promoted freight: %s', revision => {
    expect(report(pushed, revision)).toMatchObject({
      freight: 'f1',
      drift: false,
    });
  });

  it('resolves only in the stage that it was pushed for', () => {
    const elsewhere = world({
      left: [left('f2', hash('d'), { stage: 'qa' }), left('f1', hash('c'))],
      histories: { [hash('d')]: [hash('c')] },
    });
    expect(report(elsewhere, hash('d'))).toMatchObject({ freight: 'f1' });
  });

  it('resolves only for the target that it was pushed for', () => {
    const targets = world({
      left: [
        left('f2', hash('d'), { target: 'us' }),
        left('f1', hash('c'), { target: 'eu' }),
      ],
    });
    expect(report(targets, hash('c')).freight).toBe('f1');
    expect(report(targets, hash('d')).freight).toBeUndefined();
  });

  it('is drift if it is not the current freight', () => {
    const back = world({
      left: [left('f1', hash('c')), left('f2', hash('b'))],
    });
    expect(report(back, hash('b'))).toMatchObject({
      freight: 'f2',
      drift: true,
      message: 'v1.5.0 was reported in dev/eu but was not promoted there.',
    });
  });

  it('includes earlier pushes of other origins to the same branch', () => {
    const stage = aStage('dev', {
      targets: ['eu'],
      freight: [aRequest({}, 'app'), aRequest({}, 'config')],
    });
    const both = aSnapshot([stage], {
      freight: [
        someFreight('a1', image('1')),
        someFreight('k1', { ...image('2'), origin: 'config' }),
      ],
      current: [current('a1'), current('k1', 'config')],
      left: [left('k1', hash('d')), left('a1', hash('c'))],
    });
    const { state } = report(both, hash('d'));
    expect(state).toMatchObject({ freight: 'k1', drift: false });
    expect(state?.reports).toMatchObject([
      { origin: 'app', freight: 'a1', phase: 'Succeeded' },
      { origin: 'config', freight: 'k1', phase: 'Succeeded' },
    ]);
  });
});

describe('a commit on top of a promoted one', () => {
  const pushed = (histories?: PipelineSnapshot['histories']) =>
    world({ left: [left('f1', hash('c'))], histories });

  it('waits for a history lookup', () => {
    expect(report(pushed(), hash('e'))).toMatchObject({
      freight: undefined,
      drift: false,
      message: `Revision ${hash(
        'e',
      )} was reported in dev/eu. Checking which version that commit has.`,
    });
  });

  it('resolves to the promoted ancestor', () => {
    expect(
      report(pushed({ [hash('e')]: [hash('c')] }), hash('e')),
    ).toMatchObject({ freight: 'f1', drift: false });
  });

  it('is unknown if it has no promoted ancestor', () => {
    expect(report(pushed({ [hash('e')]: [] }), hash('e'))).toMatchObject({
      freight: undefined,
      drift: true,
    });
  });

  it('also resolves to freight that is deployed from its own repository', () => {
    const commit: Artifact = {
      kind: 'commit',
      name: 'app',
      repository,
      commit: hash('a'),
    };
    const own = world({
      freight: [someFreight('f1', { artifacts: [commit] })],
      histories: { [hash('e')]: [hash('a')] },
    });
    expect(report(own, hash('e'))).toMatchObject({ freight: 'f1' });
  });
});

describe('a revision that matches two freight', () => {
  const same = [
    someFreight('f1', image('1.0.0')),
    someFreight('f2', image('1.0.0', `sha256:${'d'.repeat(64)}`)),
  ];

  it('is reported as ambiguous', () => {
    expect(
      report(world({ freight: same, current: [] }), '1.0.0'),
    ).toMatchObject({
      freight: undefined,
      drift: true,
      message:
        'Revision 1.0.0 was reported in dev/eu. It could be 1.0.0 (alias-f1) or 1.0.0 (alias-f2). Report a digest or a full commit hash instead.',
    });
  });

  it('prefers the one being promoted, then the current one', () => {
    expect(report(world({ freight: same }), '1.0.0').freight).toBe('f1');
    const promotions = [aPromotion('dev', 'f2', 'Running')];
    expect(report(world({ freight: same, promotions }), '1.0.0').freight).toBe(
      'f2',
    );
  });

  it('prefers an exact match', () => {
    const freight = [
      someFreight('f1', image('v1.0.0')),
      someFreight('f2', image('1.0.0')),
    ];
    expect(report(world({ freight, current: [] }), '1.0.0').freight).toBe('f2');
  });
});

describe('an unknown revision', () => {
  it("keeps the target's earlier reports", () => {
    const known = report(world({}), 'v1.4.2').state!;
    const { state } = report(
      world({ targets: [{ ...known, at: minutesAgo(5) }] }),
      'nobody-knows',
    );
    expect(state).toMatchObject({
      freight: undefined,
      drift: true,
      reports: [{ freight: 'f1', phase: 'Succeeded', revision: 'v1.4.2' }],
    });
  });

  const plain = aStage('dev', { targets: ['eu'] });

  it('becomes freight if nothing else creates any', () => {
    expect(report(aSnapshot([plain]), '1').state?.freight).toBeDefined();
    const before = [someFreight('f0', { createdBy: 'sender:cluster' })];
    expect(
      report(aSnapshot([plain], { freight: before }), '1').state?.freight,
    ).toBeDefined();
  });

  it.each([
    ['steps write to the repository', aSnapshot([dev]), 'c0ffee12'],
    [
      'users create the freight',
      aSnapshot([plain], {
        freight: [someFreight('f0', { createdBy: 'user:default/ada' })],
      }),
      '1',
    ],
  ])('does not become freight if %s', (_, snapshot, revision) => {
    expect(report(snapshot, revision).state).toMatchObject({
      freight: undefined,
      drift: true,
    });
  });
});
