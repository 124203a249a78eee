import { ready, released } from '../__testUtils__/controllers';
import { appliedArtifact, latest } from '../__testUtils__/SimulatedFlux';
import { fluxReport, promotedReport } from './condition';
import { DeployingKind, FluxObject } from './objects';
import { fluxState, withOwnership } from './state';

function read(
  kind: DeployingKind,
  object: Partial<FluxObject>,
  revisionFrom: string | string[] = 'revision',
) {
  const pipeline = {
    id: 'p',
    name: 'shop',
    entityRef: 'component:default/shop',
  };
  return fluxReport(
    withOwnership(
      fluxState(kind, { metadata: { name: 'shop', generation: 1 }, ...object }),
      { pipeline },
    ),
    { cluster: 'c', namespace: 'n', name: 'shop', kind, revisionFrom },
  );
}

const tried = (
  revision: string,
  status: string,
  reason: string,
  more = {},
) => ({
  status: {
    ...ready(status, reason),
    lastAppliedRevision: 'a',
    lastAttemptedRevision: revision,
    ...more,
  },
});
const applied = tried('a', 'True', 'ReconciliationSucceeded');

describe('a Kustomization', () => {
  it.each<[string, Partial<FluxObject>, string]>([
    ['is new', {}, 'provisional'],
    ['is ready', applied, 'True Succeeded a'],
    [
      'was ready before a change',
      { ...applied, metadata: { name: 'shop', generation: 2 } },
      'provisional',
    ],
    ['is suspended', { ...applied, spec: { suspend: true } }, 'Unknown'],
    ['is at its interval', tried('a', 'Unknown', 'Progressing'), 'provisional'],
    [
      'applies a commit',
      tried('b', 'Unknown', 'Progressing'),
      'provisional Started b',
    ],
    [
      'waits for another',
      tried('a', 'False', 'DependencyNotReady'),
      'provisional',
    ],
    ['has no source', tried('a', 'False', 'ArtifactFailed'), 'provisional'],
    [
      'cannot reach a webhook',
      tried(
        'a',
        'False',
        'ReconciliationFailed',
        ready('False', 'ReconciliationFailed', 'failed calling webhook'),
      ),
      'provisional',
    ],
    [
      'cannot build its applied revision',
      tried('a', 'False', 'BuildFailed'),
      'Unknown',
    ],
    [
      'has lost its health',
      tried('a', 'False', 'HealthCheckFailed'),
      'False Failed a',
    ],
    [
      'applied a commit that is unhealthy',
      tried('b', 'False', 'HealthCheckFailed'),
      'False Failed b',
    ],
    ['has a new reason', tried('b', 'False', 'SomethingNew'), 'Unknown'],
    [
      'has never succeeded',
      tried('b', 'False', 'BuildFailed', { observedGeneration: -1 }),
      'Unknown Failed b',
    ],
  ])('that %s', (_, object, expected) => {
    const { status, provisional, deployment } = read('Kustomization', object);
    expect(
      [
        provisional ? 'provisional' : status,
        deployment?.phase,
        deployment?.revisions,
      ]
        .join(' ')
        .trim(),
    ).toBe(expected);
  });

  it('reports the failed artifact as a suspect if its commit is unknown', () => {
    expect(
      read(
        'Kustomization',
        tried('b', 'False', 'BuildFailed'),
        'originRevision',
      ).deployment,
    ).toMatchObject({ phase: 'Failed', revisions: [], suspects: ['b'] });
  });
});

describe('a Kustomization of a built artifact', () => {
  const attempt = (status: string, reason: string, more = {}) => ({
    status: {
      ...appliedArtifact('1', 'a'.repeat(40)),
      ...ready(status, reason),
      lastAttemptedRevision: latest('2'),
      ...more,
    },
  });

  it('reports no drift while the commit of an attempt is unknown', () => {
    expect(
      read('Kustomization', attempt('Unknown', 'Progressing')).deployment,
    ).toBeUndefined();
    expect(
      read('Kustomization', attempt('False', 'BuildFailed')).deployment,
    ).toMatchObject({
      revisions: [],
      suspects: expect.arrayContaining([latest('2')]),
    });
  });

  it('finds the commit of a failure in the history', () => {
    const originRevision = `main@sha1:${'b'.repeat(40)}`;
    const history = [{ metadata: { revision: latest('2'), originRevision } }];
    expect(
      read('Kustomization', attempt('False', 'HealthCheckFailed', { history }))
        .deployment,
    ).toMatchObject({
      phase: 'Failed',
      aliases: { [latest('2')]: originRevision },
    });
  });
});

describe('a shared Kustomization', () => {
  const metadata = {
    name: 'apps',
    generation: 1,
    annotations: { 'promotions.sharedWith': '*' },
  };

  it.each([
    ['shop', undefined],
    ['shop-admin', true],
  ])(
    'takes the failure of %s for that of another component: %s',
    (name, shared) => {
      const failure = ready(
        'False',
        'HealthCheckFailed',
        `timeout waiting for: [Deployment/apps/${name} status: 'InProgress']`,
      );
      const { diagnosis } = read('Kustomization', {
        metadata,
        ...tried('b', 'False', 'HealthCheckFailed', failure),
      });
      expect([diagnosis?.resources, diagnosis?.shared]).toEqual([
        [`Deployment ${name}`],
        shared,
      ]);
    },
  );

  it('does not blame the running version for a failure', () => {
    const failure = (revision: string) =>
      read('Kustomization', {
        metadata,
        ...tried(revision, 'False', 'HealthCheckFailed'),
      });
    expect(failure('a')).toMatchObject({
      status: 'False',
      reason: 'OtherChange',
      diagnosis: { shared: true },
    });
    expect(failure('b').deployment).toMatchObject({
      revisions: [],
      suspects: expect.arrayContaining(['b']),
    });
  });
});

describe('a HelmRelease', () => {
  const release = {
    status: released('1.0.0'),
    spec: { values: { image: { tag: 7 }, password: 'hidden' } },
  };

  it.each([
    ['revision', '1.0.0'],
    ['app-version', '6.0.0'],
    ['values.image.tag', '7'],
  ])('reports its %s', (from, revision) => {
    expect(read('HelmRelease', release, from).deployment?.revisions).toEqual([
      revision,
    ]);
  });

  it('does not take the failure of the previous spec for its own', () => {
    const status = {
      ...ready('False', 'UpgradeFailed'),
      lastAttemptedGeneration: 0,
    };
    expect(read('HelmRelease', { ...release, status }).reason).toBe('Pending');
  });

  it('offers no other values', () => {
    expect(read('HelmRelease', release, 'values.password').message).toMatch(
      /one of: revision, app-version, values.image.tag\. /,
    );
  });

  it.each([
    ['values', '1.0.0', 'new', ['7']],
    ['chart', '2.0.0', 'old', ['2.0.0']],
  ])(
    'fails only its %s if nothing else changed',
    (_, chart, digest, failed) => {
      const status = {
        ...ready('False', 'UpgradeFailed'),
        lastAttemptedRevision: chart,
        lastAttemptedConfigDigest: digest,
        history: [
          { chartVersion: '1.0.0', status: 'deployed', configDigest: 'old' },
        ],
      };
      expect(
        read('HelmRelease', { ...release, status }, [
          'revision',
          'values.image.tag',
        ]).deployment,
      ).toMatchObject({ phase: 'Failed', revisions: failed });
    },
  );

  it('that was rolled back reports what failed and why', () => {
    const conditions = [
      ...ready('False', 'RollbackSucceeded').conditions,
      {
        type: 'Released',
        status: 'False',
        reason: 'UpgradeFailed',
        message: 'timed out',
      },
    ];
    expect(
      read('HelmRelease', {
        status: {
          ...release.status,
          conditions,
          lastAttemptedRevision: '2.0.0',
        },
      }),
    ).toMatchObject({
      status: 'Unknown',
      message: 'HelmRelease shop: timed out',
      deployment: { phase: 'Failed', revisions: ['2.0.0'] },
    });
  });
});

describe('the health check of a step that applied revision a', () => {
  const later = { lastAppliedRevision: 'b' };
  const unhealthy = {
    conditions: [
      ...ready('False', 'BuildFailed').conditions,
      { type: 'Healthy', status: 'False' },
    ],
  };

  const history = [
    { lastReconciledStatus: 'HealthCheckFailed', metadata: { revision: 'b' } },
  ];

  it.each<[string, Partial<FluxObject>, string]>([
    ['it is ready', applied, 'True Succeeded a'],
    [
      'it has lost its health',
      tried('a', 'False', 'HealthCheckFailed'),
      'False Failed a',
    ],
    [
      'a later commit is unhealthy',
      tried('b', 'False', 'HealthCheckFailed'),
      'False Failed b about b',
    ],
    [
      'Flux checks that again, with another commit',
      tried('c', 'Unknown', 'Progressing', { history }),
      'False Failed b about b',
    ],
    [
      'a later commit cannot be built',
      tried('b', 'False', 'BuildFailed'),
      'True Succeeded a',
    ],
    [
      'that hides a failed health check',
      tried('b', 'False', 'BuildFailed', unhealthy),
      'Unknown',
    ],
    [
      'another commit runs',
      tried('b', 'True', 'ReconciliationSucceeded', later),
      'True Succeeded b about b',
    ],
  ])('when %s', (_, object, expected) => {
    const kind = 'Kustomization';
    const { status, deployment, about } = promotedReport(
      fluxState(kind, { metadata: { name: 'shop', generation: 1 }, ...object }),
      {
        cluster: 'c',
        namespace: 'n',
        name: 'shop',
        kind,
        revisionFrom: 'revision',
        promoted: { revisions: ['a'] },
      },
    );
    const words = [
      status,
      deployment?.phase,
      deployment?.revisions,
      about && `about ${about[0].revision}`,
    ];
    expect(words.join(' ').trim()).toBe(expected);
  });
});
