import { synced } from '../__testUtils__/controllers';
import { Application } from './application';
import { applicationReport } from './condition';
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

describe('an Application', () => {
  it.each<[string, Application['status'], object, string]>([
    ['is healthy', {}, {}, 'True Succeeded a'],
    ['rolls out', synced('a', 'Progressing'), {}, 'Unknown Started a'],
    ['is degraded', synced('a', 'Degraded'), {}, 'False Failed a'],
    ['has not synced a commit', behind, {}, 'True Succeeded a'],
    ['has to be in sync', behind, { synced: true }, 'False Succeeded a'],
    [
      'misses what a new commit adds',
      { ...synced('a', 'Missing'), ...behind },
      {},
      'False',
    ],
    ['had nothing to sync', { sync: synced('b').sync }, {}, 'True Succeeded b'],
    ['is being synced', toB('Running'), {}, 'Unknown Started b'],
    [
      'has the health of before its sync',
      { reconciledAt: '2026-01-10T11:59:59Z' },
      {},
      'Unknown',
    ],
    [
      'was synced in the second of its last comparison',
      { ...synced('b'), sync: behind.sync },
      {},
      'Unknown',
    ],
    ['failed to sync', { ...behind, ...toB('Failed') }, {}, 'False Failed b'],
    ['was reverted after that', toB('Failed'), {}, 'True Succeeded a'],
    [
      'got a commit after a failed hook',
      toB('Failed', {
        syncResult: {
          revision: 'b',
          resources: [{ hookType: 'PostSync', hookPhase: 'Failed' }],
        },
      }),
      {},
      'False Failed b',
    ],
    [
      'had a dry run',
      {
        ...behind,
        ...toB('Succeeded', { operation: { sync: { dryRun: true } } }),
      },
      {},
      'True',
    ],
    [
      'was synced in part',
      {
        ...behind,
        ...toB('Succeeded', { operation: { sync: { resources: [{}] } } }),
      },
      {},
      'True',
    ],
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
      'failed to replace an image',
      { ...running('1'), ...behind, ...toB('Failed') },
      image,
      'False Failed b?',
    ],
    [
      'failed to roll out an image',
      { ...synced('b', 'Degraded'), ...running('1', '2') },
      image,
      'False Failed 1?,2?,b?',
    ],
  ])('that %s', (_, given, config, expected) => {
    const { status, deployment } = read(given, config);
    expect(
      [
        status,
        deployment?.phase,
        deployment?.suspects?.map(one => `${one}?`) ?? deployment?.revisions,
      ]
        .join(' ')
        .trim(),
    ).toBe(expected);
  });

  it('tells why its source cannot be read, without the password', () => {
    expect(
      read({
        conditions: [
          {
            type: 'ComparisonError',
            message: 'https://me:p@ss@git.example.com/a refused',
          },
        ],
      }),
    ).toEqual({
      status: 'Unknown',
      reason: 'ComparisonError',
      message: expect.stringContaining(': https://git.example.com/a refused'),
    });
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

  it('keeps what it does not name', () => {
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

  it('is refused where it is unclear, impossible or not allowed', () => {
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
