import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { PipelineSnapshot } from '@promotions/backstage-plugin-promotions-common/internal';
import { freight } from '@promotions/testkit/fixtures';
import { emptyFreightStatus } from '../../planner/pass/state/stays';
import { checkImages } from './runningImages';

const [OURS, OTHER] = [...'ab'].map(digit => `sha256:${digit.repeat(64)}`);

/** The first version is promoted, and the stage writes it to the key. */
function find(versions: Artifact[], images: string[], key: string[] = []) {
  const all = versions.map((it, n) => ({
    ...freight(n + 1, { artifacts: [it] }),
    status: emptyFreightStatus(),
  }));
  const fields = [
    {
      path: 'values.yaml',
      key,
      origin: all[0].origin,
      image: 'cache.example.com/store',
    },
  ];
  const desiredStates = [{ stage: 'dev', fields }];
  const snapshot = {
    freight: all,
    desiredStates,
    targets: [],
  } as unknown as PipelineSnapshot;
  const verdict = checkImages(
    { snapshot, place: { stage: 'dev' }, listed: { images }, now: new Date() },
    [all[0]],
  );
  return verdict?.kind === 'contradicted' ? verdict.image : undefined;
}

describe('a version with an image', () => {
  const tag = { tag: '2.0.0' };
  const both = { ...tag, digest: OURS };
  const image = (reference: object, repository = 'acme/shop'): Artifact[] => [
    { kind: 'image', name: 'shop', repository, ...reference },
  ];

  it.each([
    ['another tag', tag, 'acme/shop:1.0.0'],
    ['another tag with a digest', tag, `acme/shop:1.0.0@${OTHER}`],
    ['another tag in a mirror', both, 'mirror.example.com/hub/acme/shop:1.0.0'],
    [
      'another tag under the name in its files',
      both,
      'cache.example.com/store:1.0.0',
    ],
    ['another digest', both, `acme/shop@${OTHER}`],
    ['its tag with another digest', both, `acme/shop:2.0.0@${OTHER}`],
    ['the full Docker Hub name', tag, 'docker.io/acme/shop:1.0.0'],
  ])('is contradicted by %s', (_, reference, running) => {
    expect(find(image(reference), ['envoy:2.0.0', running])).toBe(running);
  });

  it.each([
    ['its tag', tag, ['acme/shop:2.0.0']],
    ['its tag under the full name', tag, ['docker.io/acme/shop:2.0.0']],
    ['its digest', both, [`acme/shop@${OURS}`]],
    ['its digest with another tag', both, [`acme/shop:stable@${OURS}`]],
    ['its tag with a digest', tag, [`acme/shop:2.0.0@${OTHER}`]],
    ['a finished Job', tag, ['acme/shop:1.0.0', 'acme/shop:2.0.0']],
    ['a sidecar', tag, ['envoy:1.0.0']],
    ['its tag in a mirror', tag, ['mirror.example.com/acme/shop:2.0.0']],
    ['a derived tag', both, ['acme/shop:2.0.0-alpine']],
    ['an image of another team', tag, ['other/shop:1.0.0']],
    ['a digest, if it has only a tag', tag, [`acme/shop@${OTHER}`]],
    ['a tag, if it has only a digest', { digest: OURS }, ['acme/shop:1.0.0']],
  ])('is not contradicted by %s', (_, reference, running) => {
    expect(find(image(reference), running)).toBeUndefined();
  });

  it('can be in a registry with a port', () => {
    const versions = image(tag, 'registry:5000/shop');
    expect(find(versions, ['registry:5000/shop:2.0.0'])).toBeUndefined();
    expect(find(versions, ['registry:5000/shop:1.0.0'])).toBeDefined();
  });
});

describe('a version without an image', () => {
  const versions = ['2.0.0', '1.0.0'].map((version): Artifact => ({
    kind: 'generic',
    name: 'shop',
    version,
  }));

  it.each([
    [['image', 'tag'], ['shop:1.0.0'], 'shop:1.0.0'],
    [['image', 'tag'], ['shop:1.0.0', 'shop:2.0.0'], undefined],
    [['image', 'tag'], ['envoy:1.30.0'], undefined],
    [['chart', 'version'], ['shop:1.0.0'], undefined],
  ])('that is written to %j finds in %j: %s', (key, images, expected) => {
    expect(find(versions, images, key)).toBe(expected);
  });
});

describe('manifests with another image than the promoted one', () => {
  const artifacts: Artifact[] = [
    { kind: 'image', name: 'shop', repository: 'acme/shop', tag: '2.0.0' },
  ];
  const version = {
    ...freight(1, { artifacts }),
    status: emptyFreightStatus(),
  };
  const place = { stage: 'dev', target: 'dev' };
  const ours = { ...place, freight: version.id };
  const drift = { ...place, phase: 'Succeeded', expected: version.id };

  it.each([
    ['its first sync', { ...ours, phase: 'Started' }, 'Progressing', true],
    ['an override', { ...drift, imageMatch: 'overridden' }, 'Failed', true],
    ['a failed release', { ...ours, phase: 'Failed' }, 'Failed', false],
    ['a later sync of it', { ...ours, phase: 'Started' }, 'Failed', false],
    ['a rollback', { ...drift, imageMatch: 'confirmed' }, 'Failed', false],
  ])('after %s', (_, target, state, isOverridden) => {
    const snapshot = {
      freight: [version],
      targets: [target],
      runs: [{ ...ours, state }],
    } as unknown as PipelineSnapshot;
    const images = ['acme/shop:1.0.0'];
    const workloads = { applied: images, isOutOfSync: false, isBehind: false };
    const listed = { images, workloads };
    expect(
      checkImages({ snapshot, place, listed, now: new Date() }, [version]),
    ).toEqual({
      kind: 'contradicted',
      image: images[0],
      freight: version.id,
      ...(isOverridden && { isOverridden }),
    });
  });
});
