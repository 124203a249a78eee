import {
  BOB,
  makeApproval,
  makeFreight,
  makeStage,
  TOM,
  verifiedIn,
  makeServing,
} from '../../__testUtils__/build';
import { artifactChanges, isOlder } from '../../model/artifactChanges';
import { freightMarks } from './freightMarks';
import { matchesFreight } from './freightSearch';
import { mergeFreight } from '../board/mergeFreight';

const commit = {
  kind: 'commit' as const,
  name: 'source',
  repository: 'https://git.example.com/app.git',
  commit: '4f2a9c81d07be3365a1f2f8f6f1f39f7a3b0c1d2',
  subject: 'Fix the login form',
  author: 'Jane Doe',
};
const old = makeFreight('brave-otter', '6.5.0', { age: 60 });
const young = makeFreight('calm-fox', '6.5.1', {
  age: 5,
  labels: { team: 'web' },
});
const withCommit = {
  ...young,
  artifacts: [...young.artifacts, commit],
};

describe('artifactChanges', () => {
  it('compares old and new artifacts', () => {
    expect(artifactChanges(old, withCommit)).toEqual([
      {
        kind: 'image',
        name: 'podinfo',
        from: old.artifacts[0],
        to: young.artifacts[0],
        changed: true,
      },
      {
        kind: 'commit',
        name: 'source',
        from: undefined,
        to: commit,
        changed: true,
      },
    ]);
  });

  it('marks unchanged artifacts', () => {
    expect(artifactChanges(young, withCommit)[0]).toMatchObject({
      changed: false,
    });
  });

  it('includes removed artifacts', () => {
    expect(artifactChanges(withCommit, young)[1]).toEqual({
      kind: 'commit',
      name: 'source',
      from: commit,
      changed: true,
    });
  });

  it('treats all artifacts as new in an empty stage', () => {
    expect(artifactChanges(undefined, young)[0].from).toBeUndefined();
  });

  it('detects a different digest with the same tag', () => {
    const rebuilt = {
      ...young,
      artifacts: [{ ...young.artifacts[0], digest: 'sha256:1' }],
    };
    expect(artifactChanges(young, rebuilt)[0].changed).toBe(true);
  });
});

describe('isOlder', () => {
  it('is true only for older freight', () => {
    expect(isOlder(old, young)).toBe(true);
    expect(isOlder(young, old)).toBe(false);
    expect(isOlder(young, young)).toBe(false);
    expect(isOlder(old, undefined)).toBe(false);
  });
});

describe('matchesFreight', () => {
  it.each([
    'calm',
    'FOX',
    '6.5.1',
    '4f2a9c81d',
    'login form',
    'doe',
    'team=web',
    'jane fix',
  ])('matches %s', query => {
    expect(matchesFreight(withCommit, query)).toBe(true);
  });

  it('requires every word', () => {
    expect(matchesFreight(withCommit, 'calm otter')).toBe(false);
  });

  it('filters by origin', () => {
    expect(matchesFreight(withCommit, '', 'app')).toBe(true);
    expect(matchesFreight(withCommit, '', 'chart')).toBe(false);
  });
});

describe('mergeFreight', () => {
  it('deduplicates, sorts newest first and prefers fresh entries', () => {
    const renamed = { ...old, alias: 'renamed' };
    expect(
      mergeFreight([young, renamed], [old]).map(freight => freight.alias),
    ).toEqual(['calm-fox', 'renamed']);
  });
});

describe('freightMarks', () => {
  it('lists the furthest stage first', () => {
    const freight = makeFreight('calm-fox', '1', {
      status: {
        currentlyIn: {},
        verifiedIn: verifiedIn('staging', 'dev'),
        clearedFor: { prod: { by: 'user:default/jane', at: old.createdAt } },
        rejections: [
          {
            stage: 'prod',
            reason: 'No.',
            by: 'user:default/jane',
            at: old.createdAt,
          },
        ],
      },
    });
    const serving = makeServing([freight.id]);
    expect(
      freightMarks(freight, [
        makeStage('dev', 'calm-fox', { serving }),
        makeStage('staging', 'brave-otter', { serving }),
        makeStage('prod', 'brave-otter'),
      ]),
    ).toEqual({
      runsIn: ['staging', 'dev'],
      verifiedIn: ['staging', 'dev'],
      rejected: false,
      rejectedFor: ['prod'],
      rolledBackIn: [],
      attemptedIn: [],
      clearedFor: ['prod'],
      approvedFor: [],
    });
  });

  it('lists approvers of stages without a rejection', () => {
    const freight = makeFreight('calm-fox', '1');
    freight.status.approvals = [
      makeApproval(BOB),
      makeApproval(BOB, { gate: 'security' }),
      makeApproval(TOM, { stage: 'dev' }),
      makeApproval(BOB, { stage: 'dev', decision: 'reject' }),
    ];
    expect(
      freightMarks(freight, [
        makeStage('dev', undefined),
        makeStage('prod', undefined),
      ]).approvedFor,
    ).toEqual([{ stage: 'prod', by: [BOB] }]);
  });
});
