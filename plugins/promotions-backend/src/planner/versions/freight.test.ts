import * as fc from 'fast-check';
import {
  Artifact,
  artifactRevisions,
  artifactVersion,
  compareFreight,
  defaultArtifactName,
} from '@promotions/backstage-plugin-promotions-common';
import { generateAlias } from '@promotions/backstage-plugin-promotions-common/internal';
import { freightId } from './freightId';

const commit = 'a'.repeat(40);
const otherCommit = 'b'.repeat(40);
const digest = `sha256:${'c'.repeat(64)}`;
const otherDigest = `sha256:${'d'.repeat(64)}`;

const image: Artifact = {
  kind: 'image',
  name: 'podinfo',
  repository: 'ghcr.io/stefanprodan/podinfo',
  tag: '6.1.0',
  digest,
};
const chart: Artifact = {
  kind: 'chart',
  name: 'podinfo-chart',
  repository: 'oci://ghcr.io/stefanprodan/charts/podinfo',
  version: '6.1.0',
};
const source: Artifact = {
  kind: 'commit',
  name: 'source',
  repository: 'https://git.example.com/podinfo.git',
  commit,
};
const generic: Artifact = { kind: 'generic', name: 'app', version: '7' };

const text = fc.string({ minLength: 1, maxLength: 8 });
const artifacts: fc.Arbitrary<Artifact> = fc.oneof(
  fc.record(
    {
      kind: fc.constant('image' as const),
      name: text,
      repository: text,
      tag: text,
      digest: text,
    },
    { requiredKeys: ['kind', 'name', 'repository'] },
  ),
  fc.record({
    kind: fc.constant('chart' as const),
    name: text,
    repository: text,
    version: text,
  }),
  fc.record({
    kind: fc.constant('generic' as const),
    name: text,
    version: text,
  }),
);

describe('freightId', () => {
  it('is a SHA-256 that is stable across releases', () => {
    expect(freightId('app', [image, chart, source, generic])).toBe(
      '3beafbad11a4091ce965b8eba0c7a4d0347aa81f562363a6b130515617e7ac4e',
    );
  });

  it('does not depend on the order of the artifacts', async () => {
    await fc.assert(
      fc.property(
        text,
        fc
          .array(artifacts, { maxLength: 5 })
          .chain(list =>
            fc.tuple(
              fc.constant(list),
              fc.shuffledSubarray(list, { minLength: list.length }),
            ),
          ),
        (origin, [list, shuffled]) => {
          expect(freightId(origin, shuffled)).toBe(freightId(origin, list));
        },
      ),
    );
  });

  it('depends on the origin', () => {
    expect(freightId('other', [image])).not.toBe(freightId('app', [image]));
  });

  it.each<[string, Artifact, Artifact]>([
    ['tag', image, { ...image, tag: '6.1.1' }],
    ['digest', image, { ...image, digest: otherDigest }],
    ['presence of a tag', image, { ...image, tag: undefined }],
    ['repository', image, { ...image, repository: 'ghcr.io/other' }],
    ['name', image, { ...image, name: 'other' }],
    ['version of a chart', chart, { ...chart, version: '6.1.1' }],
    ['commit', source, { ...source, commit: otherCommit }],
    ['tag of a commit', source, { ...source, tag: 'v1' }],
    ['version', generic, { ...generic, version: '8' }],
  ])('depends on the %s', (_, item, other) => {
    expect(freightId('app', [item])).not.toBe(freightId('app', [other]));
  });

  it('ignores descriptive fields', () => {
    expect(
      freightId('app', [
        {
          ...source,
          branch: 'main',
          subject: 'Fix it',
          author: 'Ada',
          createdAt: '2026-01-10T12:00:00Z',
        },
      ]),
    ).toBe(freightId('app', [source]));
    expect(
      freightId('app', [{ ...generic, url: 'https://ci.example.com/7' }]),
    ).toBe(freightId('app', [generic]));
  });

  it('does not confuse fields that contain separators', () => {
    const a: Artifact = { ...chart, repository: 'a","b', version: 'c' };
    const b: Artifact = { ...chart, repository: 'a', version: 'b","c' };
    expect(freightId('app', [a])).not.toBe(freightId('app', [b]));
  });

  it('ignores duplicate artifacts', () => {
    expect(freightId('app', [image, { ...image }])).toBe(
      freightId('app', [image]),
    );
  });
});

describe('generateAlias', () => {
  it('returns the same two words for the same id', () => {
    const alias = generateAlias(freightId('app', [image]));
    expect(alias).toMatch(/^[a-z]+-[a-z]+$/);
    expect(generateAlias(freightId('app', [image]))).toBe(alias);
  });

  it('appends a suffix', () => {
    expect(generateAlias('f1', 2)).toBe(`${generateAlias('f1')}-2`);
  });

  it('distributes aliases evenly', () => {
    const seen = new Set<string>();
    for (let i = 0; i < 1000; i++) {
      seen.add(
        generateAlias(freightId('app', [{ ...generic, version: `${i}` }])),
      );
    }
    // 1,000 uniform draws from 4,096 give about 887 distinct values.
    expect(seen.size).toBeGreaterThan(850);
  });
});

describe('artifactVersion', () => {
  it.each<[string, Artifact, string]>([
    ['the tag of an image', image, '6.1.0'],
    [
      'the short digest of an untagged image',
      { ...image, tag: undefined },
      'cccccccc',
    ],
    ['the version of a chart', chart, '6.1.0'],
    ['the tag of a commit', { ...source, tag: 'v1' }, 'v1'],
    ['the short hash of an untagged commit', source, 'aaaaaaaa'],
    ['the version of a generic artifact', generic, '7'],
  ])('returns %s', (_, artifact, version) => {
    expect(artifactVersion(artifact)).toBe(version);
  });
});

describe('artifactRevisions', () => {
  it('returns the version, tag, digest and commit', () => {
    expect(artifactRevisions(image)).toEqual(['6.1.0', digest]);
    expect(artifactRevisions(chart)).toEqual(['6.1.0']);
    expect(artifactRevisions({ ...source, tag: 'v1' })).toEqual([commit, 'v1']);
    expect(artifactRevisions(generic)).toEqual(['7']);
  });
});

describe('compareFreight', () => {
  it('sorts newest first, then by descending id', () => {
    const list = [
      { id: 'aaa', createdAt: '2026-01-10T11:00:00Z' },
      { id: 'zzz', createdAt: '2026-01-10T10:00:00.000Z' },
      { id: 'bbb', createdAt: '2026-01-10T11:00:00.000Z' },
    ];
    expect(list.sort(compareFreight).map(f => f.id)).toEqual([
      'bbb',
      'aaa',
      'zzz',
    ]);
  });
});

describe('defaultArtifactName', () => {
  it.each([
    ['ghcr.io/stefanprodan/podinfo', 'podinfo'],
    ['https://git.example.com/team/podinfo.git', 'podinfo'],
    ['https://git.example.com/team/podinfo/', 'podinfo'],
    ['https://git.example.com/podinfo.git?ref=main', 'podinfo'],
    ['git@git.example.com:podinfo.git', 'podinfo'],
    ['oci://ghcr.io/charts/podinfo', 'podinfo'],
    ['podinfo', 'podinfo'],
  ])('uses the last segment of %s', (repository, name) => {
    expect(defaultArtifactName({ kind: 'image', repository })).toBe(name);
  });

  it('throws without a repository path', () => {
    expect(() => defaultArtifactName({ kind: 'generic' })).toThrow(
      /Set its name/,
    );
    expect(() =>
      defaultArtifactName({ kind: 'image', repository: '///' }),
    ).toThrow(/Set its name/);
  });
});
