import { ImageChange, setImage } from './setImage';

const DIGEST = `sha256:${'a'.repeat(64)}`;
const OTHER = `sha256:${'b'.repeat(64)}`;

/** Deliberately irregular formatting, which must be preserved. */
const irregular = `apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [ ../base ]   # one
images:
# the app
- name: podinfo          # in the manifests
  newName: ghcr.io/podinfo
  newTag:   6.0.0   # now
-   name: side
    digest: ${DIGEST}
- { name: flow, newTag: "1" }
`;

describe('setImage', () => {
  it.each<[string, ImageChange, string, string]>([
    [
      'sets a tag',
      { name: 'podinfo', tag: '6.1.0' },
      'newTag:   6.0.0   # now',
      'newTag:   6.1.0   # now',
    ],
    [
      'quotes a tag that looks like a number',
      { name: 'podinfo', tag: '6.1' },
      '6.0.0   # now',
      '"6.1"   # now',
    ],
    [
      'replaces a digest with a tag',
      { name: 'side', tag: 'v2' },
      `    digest: ${DIGEST}\n`,
      '    newTag: v2\n',
    ],
    [
      'replaces a tag with a digest',
      { name: 'podinfo', digest: OTHER },
      '  newTag:   6.0.0   # now\n',
      `  digest: ${OTHER}\n`,
    ],
    [
      'sets both',
      { name: 'side', tag: 'v2', digest: OTHER },
      `    digest: ${DIGEST}\n`,
      `    digest: ${OTHER}\n    newTag: v2\n`,
    ],
    [
      'sets a name and keeps the version',
      { name: 'podinfo', newName: 'mirror/podinfo' },
      'ghcr.io/podinfo\n',
      'mirror/podinfo\n',
    ],
    [
      'sets a tag within braces',
      { name: 'flow', tag: '2' },
      'newTag: "1" }',
      'newTag: "2" }',
    ],
    [
      'adds an image',
      { name: 'new', tag: 'v1' },
      '"1" }\n',
      '"1" }\n- name: new\n  newTag: v1\n',
    ],
  ])('%s', async (_, image, old, expected) => {
    expect(irregular.split(old)).toHaveLength(2);
    expect(await setImage(irregular, image)).toBe(
      irregular.replace(old, () => expected),
    );
  });

  it('preserves a byte order mark, CRLF and comments', async () => {
    const saved = `\uFEFF${irregular.replace(/\n/g, '\r\n')}images2: []`;
    const [first, second] = ['podinfo', 'side'].map(name => ({
      name,
      tag: '7',
    }));
    expect(await setImage(await setImage(saved, first), second)).toBe(
      saved
        .replace('6.0.0   #', '"7"   #')
        .replace(`digest: ${DIGEST}`, 'newTag: "7"'),
    );
    const empty = 'resources: [a]   # x\nimages: []   # none';
    expect(await setImage(empty, first)).toBe(
      empty.replace('[]', '[{ name: podinfo, newTag: "7" }]'),
    );
  });

  it('does nothing if the image is up to date', async () => {
    expect(await setImage(irregular, { name: 'podinfo', tag: '6.0.0' })).toBe(
      irregular,
    );
    expect(await setImage(irregular, { name: 'side', digest: DIGEST })).toBe(
      irregular,
    );
  });

  it.each([
    [
      'resources: [a]\n',
      'resources: [a]\nimages:\n  - name: x\n    newTag: v1\n',
    ],
    ['', 'images:\n  - name: x\n    newTag: v1\n'],
    ['images:\n', 'images:\n  - name: x\n    newTag: v1\n'],
  ])('creates the list in %j', async (text, expected) => {
    expect(await setImage(text, { name: 'x', tag: 'v1' })).toBe(expected);
  });

  it.each([
    ['images: {}\n', 'Invalid kustomization: `images` is not a list.'],
    ['- a\n', 'the document is not a map'],
    ['a: 1\n---\nb: 1\n', 'multiple YAML documents'],
    ['images: [{ name: x }, { name: x }]\n', "`images` lists 'x' 2 times."],
    ['a: [\n', 'Invalid YAML'],
  ])('rejects %j: %s', async (text, message) => {
    await expect(setImage(text, { name: 'x', tag: 'v1' })).rejects.toThrow(
      message,
    );
  });
});
