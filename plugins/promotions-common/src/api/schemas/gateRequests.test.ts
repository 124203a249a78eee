import { parseDuration } from '../../lib/time';
import {
  approveSchema,
  freezeRequestSchema,
  overrideRequestSchema,
  policyRequestSchema,
  reportConditionSchema,
} from '.';
import { gateSchema } from '../../model/gates';

const huge = 'a'.repeat(100_000);

function errorPaths(
  schema: { safeParse(value: unknown): any },
  value: unknown,
): string[] {
  const { success, error } = schema.safeParse(value);
  return success
    ? []
    : error.issues.map((issue: { path: PropertyKey[] }) =>
        issue.path.join('.'),
      );
}

function nested(depth: number): object {
  return depth === 1 ? {} : { a: nested(depth - 1) };
}

describe('approveSchema', () => {
  const approval = {
    stage: 'prod',
    freight: 'brave-otter',
    gate: 'careful/four-eyes',
    decision: 'approve',
    comment: 'Looks good.\nReally.',
  };

  it('accepts document gates, policy gates and freezes', () => {
    for (const gate of ['release', 'careful/four-eyes', 'freeze/holidays']) {
      expect(errorPaths(approveSchema, { ...approval, gate })).toEqual([]);
    }
  });

  it.each([
    [{ freight: huge }, 'freight'],
    [{ gate: huge }, 'gate'],
    [{ gate: '' }, 'gate'],
    [{ comment: huge }, 'comment'],
    [{ comment: 'a\u0000' }, 'comment'],
    [{ decision: 'Approve' }, 'decision'],
    [{ by: 'user:default/ada' }, ''],
  ])('rejects invalid request %#', (change, path) => {
    expect(errorPaths(approveSchema, { ...approval, ...change })).toEqual([
      path,
    ]);
  });
});

describe('overrideRequestSchema', () => {
  const override = {
    stage: 'prod',
    freight: 'f1',
    gates: ['release'],
    reason: 'It burns.',
    expiresAt: '2026-12-01T12:00:00+01:00',
  };

  it.each([
    [{}, []],
    [{ gates: [] }, ['gates']],
    [{ gates: Array(51).fill('a') }, ['gates']],
    [{ gates: ['a', 1] }, ['gates.1']],
    [{ reason: ' \n ' }, ['reason']],
    [{ reason: huge }, ['reason']],
    [{ expiresAt: '2026-12-01' }, ['expiresAt']],
    [{ expiresAt: '2026-12-01T12:00:00' }, ['expiresAt']],
    [{ expiresAt: '2026-02-30T12:00:00Z' }, ['expiresAt']],
    [{ expiresAt: `2026-12-01T12:00:00.${'0'.repeat(99)}Z` }, ['expiresAt']],
  ])('validates %j with errors at %j', (change, paths) => {
    expect(
      errorPaths(overrideRequestSchema, { ...override, ...change }),
    ).toEqual(paths);
  });
});

describe('reportConditionSchema', () => {
  it.each(['10m', '1h30m', 'PT5M'])('accepts the ttl %s', ttl => {
    expect(errorPaths(reportConditionSchema, { status: 'True', ttl })).toEqual(
      [],
    );
    expect(parseDuration(ttl)).toBeGreaterThan(0);
  });

  it.each(['', '0s', '-1h', '10', 'soon', `${'9'.repeat(60)}s`])(
    'rejects the ttl %j',
    ttl => {
      expect(
        errorPaths(reportConditionSchema, { status: 'True', ttl }),
      ).toEqual(['ttl']);
    },
  );
});

describe('policy and freeze requests', () => {
  const policy = { name: 'careful', autoPromotion: true };
  const freeze = { name: 'xmas', reason: 'Why not.', windows: [{}] };

  it.each([
    [{ name: 'Careful' }, ['name']],
    [{ name: huge }, ['name']],
    [{ stages: [huge] }, ['stages.0']],
    [{ stages: [] }, ['stages']],
    [{ stages: Array(101).fill('a') }, ['stages']],
    [{ labels: { a: huge } }, ['labels.a']],
    [{ entities: nested(17) }, ['entities']],
    [{ entities: { a: huge } }, ['entities']],
    [{ gates: [nested(17)] }, ['gates.0']],
    [{ gates: [{}, { expression: huge }] }, ['gates.1']],
    [{ gates: Array(51).fill({}) }, ['gates']],
    [{ position: 1e9 }, ['position']],
    [{ source: 'configuration' }, ['']],
  ])('rejects invalid policy %#: %j', (change, paths) => {
    expect(errorPaths(policyRequestSchema, { ...policy, ...change })).toEqual(
      paths,
    );
  });

  it('requires a reason and a bounded list of windows for a freeze', () => {
    const errorsWith = (change: object) =>
      errorPaths(freezeRequestSchema, { ...freeze, ...change });

    expect(errorsWith({})).toEqual([]);
    expect(errorsWith({ windows: [] })).toEqual(['windows']);
    expect(errorsWith({ windows: Array(51).fill({}) })).toEqual(['windows']);
    expect(errorsWith({ windows: [{ schedule: huge }] })).toEqual([
      'windows.0',
    ]);
    expect(errorsWith({ reason: '' })).toEqual(['reason']);
  });
});

describe('gateSchema', () => {
  it.each([
    {
      kind: 'approval',
      name: 'a',
      count: 1,
      from: [],
      preventSelfApproval: true,
    },
    {
      kind: 'window',
      name: 'a',
      allow: [{ schedule: '0 9 * * *', duration: 1, timeZone: 'UTC' }],
      deny: [{ from: '2026-12-01T12:00:00.000Z' }, {}],
    },
    { kind: 'wait', name: 'a', duration: 1 },
    { kind: 'lock', name: 'a', lock: 'db' },
    { kind: 'dependency', name: 'a', relation: 'dependsOn', stage: 'prod' },
    {
      kind: 'check',
      name: 'a',
      uses: 'http',
      config: { url: 'https://a' },
      ttl: 1,
      timeout: 1,
      giveUpAfter: 1,
    },
    { kind: 'noUpstreamFailure', name: 'a' },
  ])('keeps all fields of a $kind gate', gate => {
    expect(gateSchema.parse(gate)).toEqual(gate);
  });
});
