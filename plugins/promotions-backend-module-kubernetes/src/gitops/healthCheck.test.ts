import { mockServices } from '@backstage/backend-test-utils';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  createMockSourceContext,
  createMockStepContext,
} from '@promotions/backstage-plugin-promotions-node/testUtils';
import { ready, released, synced } from '../__testUtils__/controllers';
import { overKubernetes } from '../__testUtils__/overKubernetes';
import { argoCdCondition } from '../argocd/condition';
import { Cluster, Clusters } from '../cluster';
import { fluxCondition } from '../flux/condition';
import { combine } from '../argocd/combine';
import { workloadSource } from '../workloads/workloadSource';
import { Watches } from '../watch/Watches';

const place = { cluster: 'main', namespace: 'apps', name: 'shop' };
const metadata = { name: 'shop' };
const promoted = {};
const argoCd = (watches: Watches) => argoCdCondition(overKubernetes(watches));

/** Probes a simulated cluster that has only this object and refuses writes. */
function probe<T>(
  create: (watches: Watches) => ConditionSource<T>,
  config: object,
  object?: object,
  freight?: Freight[],
) {
  const cluster = {
    get: async () => object,
    patch: () => Promise.reject(new TerminalError('Read-only.')),
  } as unknown as Cluster;
  const source = create(
    new Watches(
      { connect: async () => cluster, configured: () => cluster },
      mockServices.logger.mock(),
    ),
  );
  return source.probe(
    createMockSourceContext(source, {
      config: { ...place, ...config },
      freight,
    }),
  );
}

describe.each([
  ['gone', undefined],
  ['being deleted', { metadata: { ...metadata, deletionTimestamp: 'now' } }],
])('an object that is %s', (_, object) => {
  it.each([
    ['False', 'a condition', {}],
    ['Unknown', "a step's check", { promoted }],
    ['Unknown', 'a promoted commit', { promoted: { revisions: ['a'] } }],
  ])('is %s for %s', async (status, __, config) => {
    const kind = 'Kustomization';
    const reports = [
      await probe(argoCd, config, object),
      await probe(fluxCondition, { ...config, kind }, object),
    ];
    expect(reports).toMatchObject([{ status }, { status }]);
    expect(reports.filter(it => it.diagnosis?.health)).toEqual([]);
  });
});

it.each([
  ['main', 'https://example.com/argo/applications/apps/shop'],
  ['other', undefined],
])(
  'links to an Application with the address of cluster %s',
  async (cluster, url) => {
    const addresses = [{ cluster, url: 'https://example.com/argo/' }];
    const report = await probe(
      watches => argoCdCondition(overKubernetes(watches), addresses),
      { promoted },
      { metadata, status: synced('a', 'Degraded') },
    );
    expect(report.url).toBe(url);
  },
);

it('a check that followed the document reads only an object of its stage', async () => {
  const config = { promoted: { isMoved: true } };
  const foreign = { metadata, status: synced('a', 'Healthy') };
  await expect(probe(argoCd, config, foreign)).rejects.toThrow(
    'does not belong to this stage',
  );
  await expect(
    probe(fluxCondition, { ...config, kind: 'Kustomization' }, { metadata }),
  ).rejects.toThrow('does not belong to this stage');

  const { pipeline, stage } = createMockStepContext({ config });
  const annotations = {
    'promotions.entityRef': pipeline.entityRef,
    'promotions.stage': stage.name,
  };
  const owned = { ...foreign, metadata: { ...metadata, annotations } };
  expect(await probe(argoCd, config, owned)).toMatchObject({
    status: 'True',
  });
});

it('marks the commit that it reports for a HelmRelease as assumed', async () => {
  const config = {
    kind: 'HelmRelease',
    revisionFrom: [],
    promoted: { reportAs: 'a' },
  };
  const object = {
    metadata: { ...metadata, generation: 1 },
    status: released('0.1.0'),
  };
  expect(await probe(fluxCondition, config, object)).toMatchObject({
    deployment: { revisions: ['a'], diagnosis: { assumed: true } },
  });
});

it('explains how to continue with a Suspended Application', async () => {
  const object = { metadata, status: synced('a', 'Suspended') };
  expect(await probe(argoCd, { promoted }, object)).toMatchObject({
    status: 'Unknown',
    reason: 'Suspended',
    message: expect.stringMatching(/Resume the resource.*argocd-cm\.$/),
  });
});

describe('a revision that the automated sync has not deployed', () => {
  const window = { kind: 'deny', schedule: '* * * * *', duration: '1h' };
  // The simulated cluster also returns this object as the AppProject.
  const behind = (health: string, schedule = window.schedule) => ({
    metadata,
    spec: {
      syncPolicy: { automated: {} },
      syncWindows: [{ ...window, schedule, applications: ['shop'] }],
    },
    status: {
      ...synced('a', health),
      sync: { status: 'OutOfSync', revision: 'b' },
      reconciledAt: '2026-01-10T13:00:00Z',
    },
  });

  it.each([
    ['names the closed window', behind('Healthy'), {}, 'True SyncWindowClosed'],
    [
      'does not hide a failure',
      behind('Degraded'),
      {},
      'False SyncWindowClosed',
    ],
    [
      'names the window if it must be synced',
      behind('Healthy'),
      { synced: true },
      'False SyncWindowClosed',
    ],
    [
      'does not block the synced version',
      behind('Healthy'),
      { promoted },
      'True Healthy',
    ],
    [
      'ignores an unreadable window',
      behind('Healthy', 'x'),
      {},
      'True Healthy',
    ],
  ])('%s', async (_, object, config, expected) => {
    const { status, reason } = await probe(argoCd, config, object);
    expect(`${status} ${reason}`).toBe(expected);
  });

  it('is not reported as deployed', async () => {
    const { deployment } = await probe(argoCd, {}, behind('Healthy'));
    expect(deployment).toMatchObject({ phase: 'Succeeded', revisions: ['a'] });
  });
});

it('reports the state if it may not request a refresh', async () => {
  const status = { ...synced('a'), reconciledAt: '2026-01-10T11:59:59Z' };
  expect(await probe(argoCd, {}, { metadata, status })).toMatchObject({
    reason: 'Syncing',
  });
});

describe('a Degraded Application', () => {
  const freight = [
    { artifacts: [{ kind: 'image', repository: 'example.com/shop' }] },
  ] as Freight[];
  const workloads = ['shop', 'cart'].map(name => ({
    kind: 'Deployment',
    name,
    images: [`example.com/${name}:2`],
  }));
  const degraded = (more: object, config = {}) => {
    const status = synced('b', 'Degraded');
    const syncResult = { revision: 'b', resources: workloads };
    return probe(
      argoCd,
      config,
      {
        metadata,
        status: {
          ...status,
          reconciledAt: '2026-01-10T13:00:00Z',
          operationState: { ...status.operationState, syncResult },
          summary: { images: workloads.flatMap(({ images }) => images) },
          ...more,
        },
      },
      freight,
    );
  };

  it.each([
    ['Deployment', 'shop', 'Degraded'],
    ['Deployment', 'cart', 'OtherChange'],
    ['HorizontalPodAutoscaler', 'shop', 'OtherChange'],
    ['Certificate', 'shop', 'Degraded'],
  ])('names the %s %s, with the reason %s', async (kind, name, reason) => {
    const health = { status: 'Degraded', message: 'it failed' };
    const prefix = `Application shop is Degraded. ${kind} ${name} is Degraded`;
    const message = `Caused by apps/${kind}:prod/${name}`;
    expect([
      await degraded({ resources: [{ kind, name, health }] }),
      await degraded({ health: { ...health, message } }),
    ]).toMatchObject([
      { status: 'False', reason, message: `${prefix}: it failed.` },
      { status: 'False', reason, message: `${prefix}.` },
    ]);
  });

  it('blames the version if its workload fails beside an autoscaler', async () => {
    const resources = ['HorizontalPodAutoscaler', 'Deployment'].map(kind => ({
      kind,
      name: 'shop',
      health: { status: 'Degraded' },
    }));
    expect(await degraded({ resources })).toMatchObject({ reason: 'Degraded' });
  });

  it('reports its changes, but not a repeated sync', async () => {
    const history = ['ada', 'promotions/01ABC/sync', 'rita'].map(
      (username, n) => ({
        revision: 'abb'[n],
        source: { path: 'shop/prod' },
        initiatedBy: { username },
      }),
    );
    const { diagnosis } = await degraded({
      history,
      operationState: undefined,
    });
    expect(diagnosis?.changes).toEqual([
      { from: [], to: ['a'], paths: ['shop/prod'], by: 'ada' },
      { from: ['a'], to: ['b'], paths: ['shop/prod'], promotionId: '01ABC' },
    ]);
  });

  it('reports an automated sync of other inline values as a change of resources', async () => {
    const history = ['pool: 1', 'pool: 2'].map(values => ({
      revision: 'a',
      source: { helm: { values } },
      initiatedBy: { automated: true },
    }));
    const { diagnosis } = await degraded({
      history,
      operationState: undefined,
    });
    expect(diagnosis?.changes).toMatchObject([
      { changedResources: true },
      { from: ['a'], to: ['a'], changedResources: true },
    ]);
  });
});

it.each([
  ['rpc error: code = Unavailable desc = connection error', 'Started'],
  ['rpc error: code = Unknown desc = parse error', 'Failed'],
])('reports a sync that ended with "%s" as %s', async (message, phase) => {
  const operationState = {
    phase: 'Error',
    message,
    syncResult: { revision: 'b' },
  };
  const status = { ...synced('b'), operationState };
  expect(await probe(argoCd, {}, { metadata, status })).toMatchObject({
    deployment: { phase },
  });
});

describe('the diagnosis', () => {
  const later = { reconciledAt: '2026-01-10T13:00:00Z' };
  const application = (health: string, more = {}, spec = {}) => ({
    metadata,
    spec,
    status: { ...synced('a', health), ...later, ...more },
  });
  const syncing = { operationState: { phase: 'Running' } };
  const behind = { sync: { status: 'OutOfSync', revision: 'b' } };
  const closed = {
    syncPolicy: { automated: {} },
    syncWindows: [
      {
        kind: 'deny',
        schedule: '* * * * *',
        duration: '1h',
        applications: ['shop'],
      },
    ],
  };
  const notReady = { health: 'notReady' };

  it.each([
    ['Progressing', application('Progressing'), notReady],
    ['Syncing', application('Progressing', syncing), notReady],
    ['Syncing', application('Healthy', syncing), { health: 'healthy' }],
    ['Settling', { metadata, status: synced('a', 'Degraded') }, notReady],
    ['SyncWindowClosed', application('Progressing', behind, closed), notReady],
    ['Suspended', application('Suspended'), undefined],
    ['Missing', application('Missing', behind), undefined],
    ['Missing', application('Missing'), { missing: true }],
    ['NotFound', undefined, undefined],
    [
      'Healthy',
      application('Healthy', {
        sync: { status: 'Unknown' },
        resources: [{ kind: 'Deployment', name: 'web', requiresPruning: true }],
        conditions: [
          {
            type: 'ComparisonError',
            message: 'Failed to load target state: no such file',
          },
        ],
      }),
      { sourceError: true },
    ],
    [
      'ComparisonError',
      application('Healthy', { conditions: [{ type: 'ComparisonError' }] }),
      undefined,
    ],
  ])(
    'of an Application with the reason %s',
    async (reason, object, expected) => {
      const report = await probe(argoCd, {}, object);
      const { changes: _changes, ...diagnosis } = report.diagnosis ?? {};
      expect([report.reason, diagnosis]).toEqual([reason, expected ?? {}]);
    },
  );

  it.each([
    ['Healthy', 'healthy'],
    ['Progressing', 'notReady'],
    ['Degraded', 'unhealthy'],
  ])(
    'has the health of another revision that is %s',
    async (actual, health) => {
      const config = { promoted: { sources: [{ parameters: { tag: '2' } }] } };
      expect(await probe(argoCd, config, application(actual))).toEqual({
        status: 'Unknown',
        reason: 'OtherRevision',
        message: expect.stringMatching(`promoted revision.*is ${actual}`),
        diagnosis: expect.objectContaining({ health }),
      });
    },
  );

  it('of a selector is that of the least healthy Application', async () => {
    const matches = [];
    for (const object of [
      application('Suspended'),
      application('Progressing'),
    ]) {
      matches.push({
        report: await probe(argoCd, {}, object),
        origin: '',
      });
    }
    expect(combine(matches)).toMatchObject({
      reason: 'Suspended',
      diagnosis: notReady,
    });
  });

  it.each([
    ['changed a resource', 'deployment.apps/shop configured', {}, true],
    ['does not say', 'deployment.apps/shop serverside-applied', {}, undefined],
    ['changed nothing', 'deployment.apps/shop unchanged', {}, false],
    [
      'only healed drift',
      'deployment.apps/shop configured',
      { resources: [{}] },
      false,
    ],
  ])(
    'describes a last sync that %s',
    async (_, message, sync, changedResources) => {
      const at = '2026-01-10T11:59:00.000Z';
      const { operationState } = synced('a');
      const object = application('Progressing', {
        history: [
          { revision: 'z' },
          ...('resources' in sync
            ? []
            : [{ revision: 'a', deployStartedAt: at }]),
        ],
        operationState: {
          ...operationState,
          startedAt: at,
          operation: { sync },
          syncResult: { revision: 'a', resources: [{ message }] },
        },
      });
      const { diagnosis } = await probe(argoCd, {}, object);
      expect(diagnosis?.changes?.at(-1)).toEqual({
        from: ['z'],
        to: ['a'],
        at,
        changedResources,
      });
    },
  );

  it.each([
    ['Unknown', 'Progressing', 'Unknown', notReady],
    [
      'False',
      'BuildFailed',
      'False',
      { health: 'unhealthy', notApplied: true },
    ],
    ['False', 'DependencyNotReady', 'True', undefined],
  ])(
    'of a Kustomization that is %s, %s',
    async (status, reason, healthy, expected) => {
      const { conditions, ...rest } = ready(status, reason);
      const object = {
        metadata: { ...metadata, generation: 1 },
        spec: { wait: true },
        status: {
          ...rest,
          conditions: [
            ...conditions,
            { ...conditions[0], type: 'Healthy', status: healthy },
            {
              ...conditions[0],
              type: 'Reconciling',
              message: 'Running health checks for revision b',
            },
          ],
          lastAppliedRevision: 'a',
          lastAttemptedRevision: 'b',
        },
      };
      const report = await probe(
        fluxCondition,
        { kind: 'Kustomization', promoted },
        object,
      );
      expect([report.status, report.diagnosis]).toEqual(['Unknown', expected]);
    },
  );

  const deployment = (status: object, spec = {}) => ({
    metadata,
    spec: { replicas: 2, ...spec },
    status: {
      observedGeneration: 1,
      replicas: 2,
      updatedReplicas: 2,
      availableReplicas: 2,
      ...status,
    },
  });

  it.each([
    ['was deleted', undefined, { missing: true }],
    ['lost a pod', deployment({ availableReplicas: 1 }), notReady],
    [
      'has a crashing new pod',
      deployment({ replicas: 3, unavailableReplicas: 1 }),
      notReady,
    ],
    ['stops an old pod', deployment({ replicas: 3 }), { health: 'healthy' }],
    [
      'is paused',
      deployment({ availableReplicas: 1 }, { paused: true }),
      undefined,
    ],
  ])('of a Deployment that %s', async (_, object, expected) => {
    const create = ({ clusters }: Watches) =>
      workloadSource(clusters as Clusters);
    expect((await probe(create, {}, object)).diagnosis).toEqual(expected);
  });
});
