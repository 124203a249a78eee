import { mockServices } from '@backstage/backend-test-utils';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockSourceContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { synced } from '../__testUtils__/controllers';
import { argoCdCondition } from '../argocd/condition';
import { Cluster } from '../cluster';
import { fluxCondition } from '../flux/condition';
import { Watches } from '../watch/Watches';

const place = { cluster: 'main', namespace: 'apps', name: 'shop' };
const metadata = { name: 'shop' };
const promoted = {};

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
  ])('is %s for %s', async (status, __, config) => {
    const kind = 'Kustomization';
    expect([
      await probe(argoCdCondition, config, object),
      await probe(fluxCondition, { ...config, kind }, object),
    ]).toMatchObject([{ status }, { status }]);
  });
});

it('explains how to continue with a Suspended Application', async () => {
  const object = { metadata, status: synced('a', 'Suspended') };
  expect(await probe(argoCdCondition, { promoted }, object)).toMatchObject({
    status: 'Unknown',
    reason: 'Suspended',
    message: expect.stringMatching(/Resume the resource.*health\.persist/),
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
    const { status, reason } = await probe(argoCdCondition, config, object);
    expect(`${status} ${reason}`).toBe(expected);
  });

  it('is not reported as deployed', async () => {
    const { deployment } = await probe(argoCdCondition, {}, behind('Healthy'));
    expect(deployment).toMatchObject({ phase: 'Succeeded', revisions: ['a'] });
  });
});

it('reports the state if it may not request a refresh', async () => {
  const status = { ...synced('a'), reconciledAt: '2026-01-10T11:59:59Z' };
  expect(await probe(argoCdCondition, {}, { metadata, status })).toMatchObject({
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
      argoCdCondition,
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
    const prefix = `Application shop is Degraded and Synced. ${kind} ${name} is Degraded`;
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

  it('reports its last change, but not a repeated sync', async () => {
    const history = ['ada', 'promotions/01ABC/sync', 'rita'].map(
      (username, n) => ({
        revision: 'abb'[n],
        initiatedBy: { username },
      }),
    );
    expect((await degraded({ history })).lastChange).toMatchObject({
      from: [{ revision: 'a' }],
      to: [{ revision: 'b' }],
      promotionId: '01ABC',
    });
  });

  it.each([
    ['2', 'OtherChange'],
    ['1', 'Degraded'],
  ])(
    'after an update to 2 and a sync of %s has the reason %s',
    async (before, reason) => {
      const history = [
        { revision: 'a', source: { targetRevision: before } },
        { revision: 'b', source: { targetRevision: '2' } },
      ];
      const update = { sources: [{ targetRevision: '2' }], reportAs: '2' };
      expect(
        await degraded(
          { history, operationState: undefined },
          { promoted: update },
        ),
      ).toMatchObject({ reason });
    },
  );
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
  expect(await probe(argoCdCondition, {}, { metadata, status })).toMatchObject({
    deployment: { phase },
  });
});
