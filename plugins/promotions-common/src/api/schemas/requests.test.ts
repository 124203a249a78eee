import {
  clearFreightSchema,
  createFreightSchema,
  createPromotionSchema,
  deploymentEventSchema,
  rejectFreightSchema,
  updateFreightSchema,
} from '.';

const commit = {
  kind: 'commit',
  repository: 'https://git.example.com/app.git',
  commit: 'a'.repeat(40),
};

function freight(extra: object = {}) {
  return { artifacts: [commit], ...extra };
}

function nested(depth: number): object {
  return depth === 1 ? {} : { a: nested(depth - 1) };
}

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

describe('createFreightSchema', () => {
  it('accepts every kind of artifact, with or without a name', () => {
    const artifacts = [
      commit,
      { ...commit, name: 'app', branch: 'main', tag: 'v1', author: 'Ada' },
      { kind: 'image', repository: 'ghcr.io/a/b', tag: '1.0.0' },
      {
        kind: 'image',
        repository: 'ghcr.io/a/b',
        digest: `sha256:${'0'.repeat(64)}`,
        createdAt: '2026-09-01T12:00:00+02:00',
      },
      { kind: 'chart', repository: 'oci://ghcr.io/charts', version: '1.0.0' },
      { kind: 'generic', version: '1', url: 'https://example.com/1' },
    ];

    expect(errorPaths(createFreightSchema, { artifacts })).toEqual([]);
  });

  it.each([
    ['no artifacts', { artifacts: [] }, 'artifacts'],
    [
      'more than fifty artifacts',
      { artifacts: Array(51).fill(commit) },
      'artifacts',
    ],
    [
      'an image with neither tag nor digest',
      { artifacts: [{ kind: 'image', repository: 'a' }] },
      'artifacts.0',
    ],
    [
      'an unknown artifact kind',
      { artifacts: [{ kind: 'wasm' }] },
      'artifacts.0.kind',
    ],
    [
      'an abbreviated commit',
      freight({ artifacts: [{ ...commit, commit: 'abc1234' }] }),
      'artifacts.0.commit',
    ],
    [
      'a key of another kind',
      freight({ artifacts: [{ ...commit, version: '1' }] }),
      'artifacts.0',
    ],
    [
      'a data URL',
      freight({
        artifacts: [
          { kind: 'generic', version: '1', url: 'data:text/html,alert(1)' },
        ],
      }),
      'artifacts.0.url',
    ],
    [
      'an invalid timestamp',
      freight({ artifacts: [{ ...commit, createdAt: 'yesterday' }] }),
      'artifacts.0.createdAt',
    ],
    ['an unknown key', freight({ id: 'x' }), ''],
    ['an alias with spaces', freight({ alias: 'my release' }), 'alias'],
    ['an uppercase alias', freight({ alias: 'Release' }), 'alias'],
    ['an alias of 64 characters', freight({ alias: 'a'.repeat(64) }), 'alias'],
    ['an alias that ends with a dash', freight({ alias: 'a-' }), 'alias'],
    [
      'labels with more than fifty entries',
      freight({
        labels: Object.fromEntries(
          Array.from({ length: 51 }, (_, i) => [`l${i}`, '1']),
        ),
      }),
      'labels',
    ],
    ['a label that is not a string', freight({ labels: { a: 1 } }), 'labels.a'],
    [
      'metadata above 16 KiB',
      freight({ metadata: { a: 'é'.repeat(8 * 1024) } }),
      'metadata',
    ],
    ['deeply nested metadata', freight({ metadata: nested(17) }), 'metadata'],
    ['metadata that is a list', freight({ metadata: [] }), 'metadata'],
  ])('rejects %s', (_, request, path) => {
    expect(errorPaths(createFreightSchema, request)).toEqual([path]);
  });

  it('accepts metadata and labels up to the limits', () => {
    const request = freight({
      alias: 'a'.repeat(63),
      labels: { 'team/name': 'a', empty: '' },
      metadata: { risk: 2, nested: nested(15), notes: ['a\nb'] },
    });

    expect(errorPaths(createFreightSchema, request)).toEqual([]);
  });

  it('does not overflow the stack on deeply nested metadata', () => {
    const deep = JSON.parse(`${'{"a":'.repeat(50_000)}1${'}'.repeat(50_000)}`);

    expect(
      errorPaths(createFreightSchema, freight({ metadata: deep })),
    ).toEqual(['metadata']);
  });
});

describe('other request schemas', () => {
  it('rejects an empty freight update', () => {
    expect(errorPaths(updateFreightSchema, { alias: 'brave-otter' })).toEqual(
      [],
    );
    expect(errorPaths(updateFreightSchema, {})).toEqual(['']);
    expect(errorPaths(updateFreightSchema, { artifacts: [] })).not.toEqual([]);
  });

  it('accepts freight by id, alias or version', () => {
    const of = (name: string) =>
      errorPaths(createPromotionSchema, { stage: 'prod', freight: name });

    expect(of('brave-otter')).toEqual([]);
    expect(of('0'.repeat(64))).toEqual([]);
    expect(of('chart@1.4.2+build.7')).toEqual([]);
    expect(of('')).toEqual(['freight']);
    expect(of('0'.repeat(400))).toEqual(['freight']);
    expect(of('1.0\n2.0')).toEqual(['freight']);
  });

  it('limits reasons to 1000 characters without control characters', () => {
    const errorsForReason = (reason: string) =>
      errorPaths(clearFreightSchema, { stage: 'a', freight: 'b', reason });

    expect(errorsForReason('Approved by phone.\nSee ticket 7 🚀')).toEqual([]);
    expect(errorsForReason('a'.repeat(1001))).toEqual(['reason']);
    expect(errorsForReason('a\u0000b')).toEqual(['reason']);
    expect(errorsForReason('\ud800')).toEqual(['reason']);
  });

  it('requires a reason for a rejection', () => {
    expect(
      errorPaths(rejectFreightSchema, { freight: 'a', reason: ' ' }),
    ).toEqual(['reason']);
    expect(errorPaths(rejectFreightSchema, { freight: 'a' })).toEqual([
      'reason',
    ]);
  });
});

describe('deploymentEventSchema', () => {
  const event = {
    id: 'e1',
    at: '2026-09-01T12:00:00Z',
    entityRef: 'component:default/podinfo',
    stage: 'dev',
    target: 'dev',
    revision: '1.0.0',
    phase: 'Succeeded',
  };

  it('accepts a missing revision, which the engine rejects', () => {
    const { revision, ...without } = event;

    expect(errorPaths(deploymentEventSchema, event)).toEqual([]);
    expect(errorPaths(deploymentEventSchema, without)).toEqual([]);
    expect(
      errorPaths(deploymentEventSchema, { ...event, revision: '' }),
    ).toEqual([]);
  });

  it('requires an entity or a pipeline id', () => {
    const { entityRef, ...without } = event;

    expect(errorPaths(deploymentEventSchema, without)).toEqual(['']);
    expect(
      errorPaths(deploymentEventSchema, { ...without, pipeline: '01ABC' }),
    ).toEqual([]);
  });

  it.each([
    [{ phase: 'Rolling' }, 'phase'],
    [{ at: '2026-13-01' }, 'at'],
    [{ url: 'file:///etc/passwd' }, 'url'],
    [{ id: '' }, 'id'],
    [{ extra: 1 }, ''],
  ])('rejects %j', (change, path) => {
    expect(errorPaths(deploymentEventSchema, { ...event, ...change })).toEqual([
      path,
    ]);
  });
});
