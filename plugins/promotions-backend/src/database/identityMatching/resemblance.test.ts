import { parsePipelineDocument } from '@promotions/backstage-plugin-promotions-common';
import { createRegistry } from '../../engine/registry';
import { builtInSteps } from '../../execution/steps';
import { kindOf, Mark, marksOf } from './fingerprint';
import { repositoryOf } from './locations';
import { Fingerprinted, RENAME_WINDOW_MS, Resemblances } from './resemblance';

const NOW = 2 * RENAME_WINDOW_MS;
const file: Mark = 'writtenFile:1';
const address: Mark = 'writtenAddress:1';
const image: Mark = 'subscription:1';
const declaration: Mark = 'declaration:1';

const pipeline = (
  id: string,
  marks: Mark[],
  more: Partial<Fingerprinted> = {},
): Fingerprinted => ({
  id,
  marks,
  entityRef: id,
  isUnconfirmed: false,
  createdAt: 0,
  isNewlyArchived: false,
  isConfirmedAsNew: false,
  hasHistory: true,
  hasRestrictions: false,
  ...more,
});
const archived = { archivedAt: NOW };

async function resembled(subject: Fingerprinted, others: Fingerprinted[]) {
  const index = await Resemblances.create(
    [subject, ...others],
    new Set(['orphan']),
    NOW,
  );
  return index.of(subject).map(({ id }) => id);
}

describe('a new pipeline', () => {
  const subject = pipeline('new', [file, address, image, declaration], {
    unchecked: { isNew: true, marks: [] },
  });

  it.each<[string, Fingerprinted[]]>([
    [
      'an archived one with its subscription',
      [pipeline('a', [image], archived)],
    ],
    ['an orphaned one with its subscription', [pipeline('orphan', [image])]],
    ['a live one that writes its file', [pipeline('a', [file])]],
    [
      'a live one with its subscription and address',
      [pipeline('a', [image, address])],
    ],
    [
      'a live one with restrictions that calls its address',
      [pipeline('a', [address], { hasRestrictions: true })],
    ],
    ['several', ['a', 'b'].map(id => pipeline(id, [file], archived))],
  ])('resembles %s', async (_, others) => {
    expect(await resembled(subject, others)).toEqual(
      others.map(({ id }) => id),
    );
  });

  it.each<[string, Fingerprinted[]]>([
    ['a live one with only its subscription', [pipeline('a', [image])]],
    ['one without history', [pipeline('a', [file], { hasHistory: false })]],
    [
      'an archived one by a webhook that others use too',
      [pipeline('a', [address], archived), pipeline('b', [address])],
    ],
    [
      'one that left its shared catalog file long ago',
      [
        pipeline('a', [declaration], { archivedAt: 0 }),
        pipeline('b', [declaration]),
      ],
    ],
  ])('does not resemble %s', async (_, others) => {
    expect(await resembled(subject, others)).toEqual([]);
  });

  it('resembles one that has just left its shared catalog file', async () => {
    const others = [
      pipeline('a', [declaration], archived),
      pipeline('b', [declaration]),
    ];
    expect(await resembled(subject, others)).toEqual(['a']);
  });

  it.each([
    [true, ['a']],
    [false, []],
  ])(
    'resembles a sibling with its subscription only if the sibling has restrictions: %s',
    async (hasRestrictions, ids) => {
      const sibling = pipeline('a', [image], {
        entityRef: 'new',
        hasRestrictions,
      });
      const subscribers = ['b', 'c'].map(id => pipeline(id, [image]));
      expect(await resembled(subject, [sibling])).toEqual(ids);
      expect(await resembled(subject, [sibling, ...subscribers])).toEqual(ids);
    },
  );

  it('is not hidden by an unconfirmed decoy', async () => {
    const decoy = pipeline('b', [file], {
      isUnconfirmed: true,
      hasHistory: false,
    });
    expect(await resembled(subject, [pipeline('a', [file]), decoy])).toEqual([
      'a',
    ]);
  });
});

describe('a pipeline that starts to write a file', () => {
  it.each([
    [true, ['a']],
    [false, []],
  ])(
    'resembles its earlier writer if that has restrictions: %s',
    async (hasRestrictions, ids) => {
      const subject = pipeline('b', [file], {
        unchecked: { isNew: false, marks: [file] },
      });
      expect(
        await resembled(subject, [pipeline('a', [file], { hasRestrictions })]),
      ).toEqual(ids);
    },
  );
});

describe('the marks of a document', () => {
  const registry = createRegistry();
  registry.addStepRunner(...builtInSteps);
  const written = (url: string, path?: string, name = 'a') => {
    const steps = [
      { uses: 'http', with: { url } },
      ...(path
        ? [{ uses: 'yaml-update', with: { path, set: { a: 'b' } } }]
        : []),
    ];
    const { pipelines } = parsePipelineDocument(
      JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages: [{ name: 'prod', promotion: { steps } }] },
      }),
      registry,
    );
    return marksOf({
      id: 'a',
      entityRef: name,
      ref: 'dir:.',
      entity: { metadata: { name } },
      pipeline: pipelines![0],
    }).filter(mark => kindOf(mark).startsWith('written'));
  };
  const url = 'https://git.example.com/deploy';

  it('identify written locations regardless of spelling', () => {
    expect(written(url).map(kindOf)).toEqual(['writtenAddress']);
    expect(written(url, 'prod/a.yaml').map(kindOf)).toEqual(['writtenFile']);
    expect(written(`${url}.git`, './${{ stage.name }}/a.yaml')).toEqual(
      written(url, 'prod/a.yaml'),
    );
    expect(written(url, 'prod/b.yaml')).not.toEqual(
      written(url, 'prod/a.yaml'),
    );
  });

  it('tell the charts of one repository apart', () => {
    const [orders, billing] = ['orders', 'billing'].map(chart => {
      const subscriptions = [
        { uses: 'chart', config: { repository: url, chart } },
      ];
      const document = { name: 'a', stages: [], origins: [{ subscriptions }] };
      return marksOf({
        id: 'a',
        entityRef: 'a',
        ref: 'dir:.',
        entity: {},
        pipeline: document as never,
      });
    });
    expect(orders.filter(it => !billing.includes(it)).map(kindOf)).toEqual([
      'subscription',
    ]);
  });

  it('resolve entity expressions', () => {
    expect(
      written(url, '${{ stage.name }}/${{ entity.metadata.name }}.yaml'),
    ).toEqual(written(url, 'prod/a.yaml'));
  });

  it('scope unresolved locations to their entity', () => {
    const path = 'apps/${{ entity.metadata.name }}/${{ freight.alias }}.yaml';
    expect(written(url, path)).toHaveLength(1);
    expect(written(url, path)).not.toEqual(written(url, path, 'b'));
  });
});

describe('the repository of a location', () => {
  it.each([
    ['github.com/acme/src', '/blob/main/src/catalog-info.yaml'],
    ['gitlab.com/a/b/src/shop', '/-/blob/main/catalog-info.yaml'],
    ['dev.azure.com/acme/p/_git/shop', '?path=/a/catalog-info.yaml'],
    ['git.example.com/projects/a/repos/shop', '/browse/a/catalog-info.yaml'],
    ['files.example.com/shop', '/catalog-info.yaml'],
  ])('is %s', (repository, rest) => {
    expect(repositoryOf(`url:https://${repository}${rest}`)).toBe(repository);
  });
});
