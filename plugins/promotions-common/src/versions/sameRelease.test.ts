import { someFreight } from '@promotions/testkit/snapshots';
import { Artifact } from '../model';
import { shipsAllOf } from './sameRelease';

const image = (more: object = {}): Artifact => ({
  kind: 'image',
  name: 'app',
  repository: 'docker.io/shop/app',
  tag: '1.0.0',
  digest: 'sha256:aa',
  ...more,
});
const generic = (name: string, version: string): Artifact => ({
  kind: 'generic',
  name,
  version,
});
const commit: Artifact = {
  kind: 'commit',
  name: 'source',
  repository: 'https://git.example.com/app',
  commit: 'c'.repeat(40),
};

describe('shipsAllOf', () => {
  it.each<[string, Artifact[], Artifact[], boolean]>([
    ['true under another tag', [image()], [image({ tag: 'fixed' })], true],
    [
      'true in another registry',
      [image()],
      [image({ repository: 'r.io/x' })],
      true,
    ],
    [
      'true in another spelling',
      [image()],
      [
        image({
          name: 'x',
          repository: 'shop/app',
          tag: 'v1.0.0',
          digest: undefined,
        }),
      ],
      true,
    ],
    [
      'true with a forged digest',
      [image()],
      [image({ digest: 'sha256:bb' })],
      true,
    ],
    [
      'true with additional artifacts',
      [image()],
      [image(), generic('chart', '1')],
      true,
    ],
    ['true without the commit', [image(), commit], [image()], true],
    [
      'true with a tag on the commit',
      [commit],
      [{ ...commit, tag: 'v2' }],
      true,
    ],
    [
      'true with a version prefix',
      [generic('app', '1.0')],
      [generic('app', 'v1.0')],
      true,
    ],
    [
      'false for another build of a moving tag',
      [image({ tag: 'main' })],
      [image({ tag: 'main', digest: 'sha256:bb' })],
      false,
    ],
    [
      'false for another build of a major version tag',
      [image({ tag: 'v1' })],
      [image({ tag: 'v1', digest: 'sha256:bb' })],
      false,
    ],
    [
      'false with a different commit',
      [image(), commit],
      [image(), { ...commit, commit: 'd'.repeat(40) }],
      false,
    ],
    [
      'false if one artifact differs',
      [generic('app', '1'), generic('chart', '1')],
      [generic('app', '2'), generic('chart', '1')],
      false,
    ],
    [
      'false for another artifact with the same version',
      [generic('app', '1')],
      [generic('db', '1')],
      false,
    ],
  ])('%s', (_, rejected, other, expected) => {
    expect(
      shipsAllOf(
        someFreight('b', { origin: 'hotfix', artifacts: other }),
        someFreight('a', { artifacts: rejected }),
      ),
    ).toBe(expected);
  });
});
