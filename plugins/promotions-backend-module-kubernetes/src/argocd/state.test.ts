import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { synced } from '../__testUtils__/controllers';
import { Application } from './application';
import { combine } from './combine';
import { applicationReport } from './report';
import { applicationState } from './state';
import { updatedSpec } from './update';

function read(status: Application['status'], config = {}) {
  return applicationReport(
    applicationState({
      metadata: { name: 'shop' },
      status: { ...synced('a'), ...status },
    }),
    {
      cluster: 'c',
      namespace: 'n',
      name: 'shop',
      revisionFrom: 'revision',
      ...config,
    },
    [
      { artifacts: [{ kind: 'image', repository: 'shop', tag: '2' }] },
    ] as Freight[],
  );
}

const behind = {
  sync: { status: 'OutOfSync', revision: 'b' },
  reconciledAt: '2026-01-10T12:03:00Z',
};
const toB = (phase: string, more = {}) => ({
  operationState: { phase, syncResult: { revision: 'b' }, ...more },
});
const image = { revisionFrom: 'image:r:5000/shop' };
const running = (...tags: string[]) => ({
  summary: { images: tags.map(tag => `r:5000/shop:${tag}`) },
});

const withTag = (value: string) => ({
  operationState: {
    phase: 'Succeeded',
    syncResult: {
      revision: 'a',
      source: {
        repoURL: 'r',
        helm: { parameters: [{ name: 'tag', value, forceString: true }] },
      },
    },
  },
});
const updated = {
  promoted: { sources: [{ parameters: { tag: '2' } }], reportAs: 'tag=2' },
};

describe('an Application whose branch has a later commit', () => {
  const web = { kind: 'Deployment', name: 'web' };
  const resources = [{ ...web, status: 'OutOfSync', hook: false }];
  const failing = (health: string, more: object) =>
    read({
      ...behind,
      health: { status: health },
      resources,
      operationState: {
        ...synced('a').operationState,
        syncResult: {
          revision: 'a',
          resources: [{ ...web, status: 'Synced', images: ['r:5000/shop:2'] }],
        },
      },
      ...more,
    });

  it('is unhealthy if a resource that it applied is missing', () => {
    expect(failing('Missing', {})).toMatchObject({
      status: 'False',
      diagnosis: { missing: true },
    });
  });

  it('is not unhealthy if the commit adds the missing resource', () => {
    const added = [...resources, { kind: 'Service', name: 'web' }];
    expect(failing('Missing', { resources: added }).status).toBe('Unknown');
  });

  it.each(['Degraded', 'Progressing'])(
    'names an image that was set by hand while it is %s',
    health => {
      expect(failing(health, running('2', 'hotfix')).diagnosis).toMatchObject({
        unexpectedImages: ['r:5000/shop:hotfix'],
      });
    },
  );
});

describe('an Application', () => {
  it.each<[string, Application['status'], object, string]>([
    ['is healthy', {}, {}, 'True Succeeded a'],
    ['has to be in sync', behind, { synced: true }, 'False Succeeded a'],
    [
      'has a health from before its sync',
      { reconciledAt: '2026-01-10T11:59:59Z' },
      {},
      'Unknown',
    ],
    ['failed to sync', { ...behind, ...toB('Failed') }, {}, 'True Failed b'],
    [
      'has several sources',
      { sync: { status: 'Synced', revisions: ['x', 'y'] } },
      { revisionFrom: ['revisions.1', 'revision'] },
      'True Succeeded y,x',
    ],
    ['lacks that source', {}, { revisionFrom: 'revisions.1' }, 'Unknown'],
    ['runs one image', running('1'), image, 'True Succeeded 1'],
    ['still runs two', running('1', '2'), image, 'Unknown'],
    [
      'failed to roll out an image',
      {
        ...synced('b', 'Degraded'),
        ...running('1', '2'),
        reconciledAt: behind.reconciledAt,
      },
      image,
      'False Failed 1?,2?,b?',
    ],
    ['has the promoted update', withTag('2'), updated, 'True Succeeded tag=2'],
    ['has another update', withTag('3'), updated, 'Unknown Succeeded tag=3'],
  ])('that %s', (_, given, config, expected) => {
    const { status, deployment } = read(given, config);
    expect(
      [
        status,
        deployment?.phase,
        deployment?.suspects?.map(item => `${item}?`) ?? deployment?.revisions,
      ]
        .join(' ')
        .trim(),
    ).toBe(expected);
  });

  it.each([
    ['Healthy', 'True'],
    ['Degraded', 'False'],
    ['Progressing', 'Unknown'],
  ])('that is %s stays %s while a window blocks its sync', (health, status) => {
    const report = read({
      ...behind,
      ...toB('Running', { message: 'Sync operation blocked by sync window' }),
      health: { status: health },
    });
    const reason = 'SyncWindowClosed';
    expect(report).toMatchObject({
      status,
      reason,
      message: expect.stringContaining(`sync window. It is ${health}`),
      deployment: { phase: 'Started', revisions: ['b'] },
    });
    const matches = [read({}), report].map(it => ({ report: it, origin: '' }));
    expect(combine(matches)).toMatchObject({
      status,
      reason,
      message: report.message,
    });
  });

  it.each([
    ['RolloutPaused', { Rollout: 'Suspended', CronJob: 'Suspended' }],
    ['RolloutPaused', { Rollout: undefined, CronJob: undefined }],
    ['Suspended', { Rollout: 'Healthy', CronJob: 'Suspended' }],
    ['Suspended', { Deployment: undefined, CronJob: undefined }],
  ])('that is Suspended has the reason %s with %j', (reason, kinds) => {
    const resources = Object.entries(kinds).map(([kind, status]) => ({
      kind,
      name: 'shop',
      hook: false,
      health: { status },
    }));
    const report = read({ health: { status: 'Suspended' }, resources });

    expect(report).toMatchObject({
      status: 'Unknown',
      reason,
      deployment: { phase: 'Started' },
    });
    // Only a finding knows whether the paused version should continue.
    expect(report.message?.includes('Resume the resource')).toBe(
      reason === 'Suspended',
    );
  });

  it('names the revision that its health is about, unless it is the promoted one', () => {
    const about = (status: Application['status']) =>
      read(
        { history: [{ revision: 'a' }], ...status },
        {
          promoted: { revisions: ['a'] },
        },
      ).about?.map(({ revision }) => revision);
    const failedAfter = (resource: object) =>
      toB('Failed', { syncResult: { revision: 'b', resources: [resource] } });
    expect(about({})).toBeUndefined();
    expect(about(synced('b'))).toEqual(['b']);
    expect(about(failedAfter({ hookType: 'PreSync' }))).toBeUndefined();
    expect(about(failedAfter({ status: 'Synced' }))).toEqual(['b']);
  });

  it('needs a refresh if it was synced in the second of its last comparison', () => {
    const status = { ...synced('b'), sync: behind.sync };
    expect(
      applicationState({ metadata: { name: 'shop' }, status }),
    ).toMatchObject({ undecidedUntil: '2026-01-10T12:00:01.000Z' });
  });

  it('keeps a decided state during a refresh', () => {
    const stateWith = (annotations: Record<string, string>) =>
      applicationState({
        metadata: { name: 'shop', annotations },
        status: synced('b'),
      });
    expect(stateWith({ 'argocd.argoproj.io/refresh': 'normal' })).toEqual(
      stateWith({}),
    );
  });

  it('reports why its source cannot be read, without the password', () => {
    expect(
      read({
        conditions: [
          {
            type: 'ComparisonError',
            message: 'https://me:p@ss@git.example.com/a refused',
          },
        ],
      }),
    ).toMatchObject({
      status: 'Unknown',
      reason: 'ComparisonError',
      message: expect.stringContaining(': https://git.example.com/a refused'),
    });
  });
});

describe('an update that was changed in Argo CD', () => {
  const helm = (tag: string, token: string) => ({
    helm: {
      parameters: Object.entries({ tag, token }).map(([name, value]) => ({
        name,
        value,
      })),
    },
  });
  const parameters = { tag: '2', token: 'none' };

  it.each([
    [{ targetRevision: '2' }, { targetRevision: '1' }, '1', '1'],
    [
      { images: ['shop:2'] },
      { kustomize: { images: ['shop:1', 'db:5'] } },
      'shop:1',
      'shop:1',
    ],
    [{ parameters }, helm('1', 'secret'), 'tag=1, token=none', '1'],
    [{ parameters }, {}, 'tag=(unset), token=none', '(unset)'],
    [{ parameters }, helm('2', 'secret'), undefined, undefined],
    [{ parameters }, helm('2', 'none'), 'promoted', undefined],
  ])('from %j to %j is reported as %s', (update, fields, revision, version) => {
    const syncResult = { revision: 'a', source: { repoURL: 'r', ...fields } };
    const { deployment, diagnosis } = read(
      { operationState: { phase: 'Succeeded', syncResult } },
      { promoted: { sources: [update], reportAs: 'promoted' } },
    );
    expect(deployment?.revisions[0]).toBe(revision);
    expect(deployment?.aliases?.[revision!]).toBe(version);
    expect(diagnosis?.unexpectedImages?.[0]).toBe(version);
  });
});

describe('the matches of a selector', () => {
  const combined = (...all: Array<[string, Application['status']]>) => {
    const { status, deployment } = combine(
      all.map(([origin, item]) => ({ origin, report: read(item) })),
    );
    return [status, deployment?.phase].join(' ').trim();
  };

  it('have the worst status, and succeed only if they agree', () => {
    const rollingOut = synced('a', 'Progressing');
    expect(combined(['x', {}], ['x', {}])).toBe('True Succeeded');
    expect(combined(['x', {}], ['x', rollingOut])).toBe('Unknown Started');
    expect(combined(['x', {}], ['x', synced('b')])).toBe('True');
    expect(combined(['x', {}], ['y', synced('b')])).toBe('True Succeeded');
  });
});

describe('an update', () => {
  const metadata = {
    name: 'shop',
    annotations: { 'promotions.update': 'true' },
  };
  const spec = {
    sources: [
      { repoURL: 'a', kustomize: { images: ['r:5000/a=b:1', 'r:5000/c:1'] } },
      { repoURL: 'b', chart: 'shop' },
    ],
  };

  it('preserves other images and sources', () => {
    expect(
      updatedSpec({ metadata, spec }, [
        { index: 0, images: ['r:5000/a:2'] },
        { index: 1, parameters: { tag: '2' } },
      ])?.sources,
    ).toEqual([
      { repoURL: 'a', kustomize: { images: ['r:5000/a:2', 'r:5000/c:1'] } },
      {
        ...spec.sources[1],
        helm: { parameters: [{ name: 'tag', value: '2', forceString: true }] },
      },
    ]);
  });

  it('selects a source by its repository and chart', () => {
    const sources = [
      { repoURL: 'https://charts.example.com/stable', chart: 'db' },
      { repoURL: 'https://charts.example.com/stable', chart: 'web' },
      { repoURL: 'git@git.example.com:shop/deploy.git' },
    ];
    const update = (selection: object) =>
      updatedSpec({ metadata, spec: { sources } }, [
        { ...selection, targetRevision: '2' },
      ])?.sources?.map(source => source.targetRevision);
    const { repoURL } = sources[0];

    expect(update({ repoURL, chart: 'web' })).toEqual([
      undefined,
      '2',
      undefined,
    ]);
    expect(update({ repoURL: 'https://git.example.com/shop/deploy' })).toEqual([
      undefined,
      undefined,
      '2',
    ]);
    expect(() => update({ repoURL })).toThrow('Exactly one source');
  });

  it('is rejected if it is ambiguous, invalid or not allowed', () => {
    expect(() =>
      updatedSpec({ metadata, spec }, [{ targetRevision: '2' }]),
    ).toThrow('index below 2');
    expect(() =>
      updatedSpec({ metadata, spec }, [{ index: 1, images: ['a:2'] }]),
    ).toThrow('both Helm and Kustomize');
    expect(() => updatedSpec({ metadata: { name: 'shop' }, spec }, [])).toThrow(
      'promotions.update',
    );
  });
});
