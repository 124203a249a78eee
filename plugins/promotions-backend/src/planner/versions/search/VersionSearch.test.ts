import { Artifact } from '@promotions/backstage-plugin-promotions-common';
import { VersionSearch } from './VersionSearch';

const COMMIT = '9f2c1ab'.padEnd(40, '0');
const DIGEST = `sha256:${'c'.repeat(64)}`;
const API = 'ghcr.io/acme/api';

const image = (
  name: string,
  repository: string,
  tag: string,
  digest?: string,
): Artifact => ({ kind: 'image', name, repository, tag, digest });

const artifacts: Artifact[] = [
  image('pinned', API, '1.4.2', DIGEST),
  image('rebuilt', API, '1.4.2', `sha256:${'d'.repeat(64)}`),
  image('tagged', API, '1.4.2'),
  image('later', API, '1.4.20'),
  image('built', `${API}-docs`, 'sha-9f2c1ab'),
  image('hub', 'nginx', '1.27'),
  image('own', 'registry:5000/nginx', '1.27'),
  { kind: 'chart', name: 'chart', repository: 'oci://c', version: 'v3.0.0+7' },
  {
    kind: 'commit',
    name: 'source',
    repository: 'git@github.com:Acme/api.git',
    commit: COMMIT,
    subject: 'Retry (#12)',
  },
  {
    kind: 'commit',
    name: 'merged',
    repository: 'https://gitlab.com/a/b/c.git',
    commit: 'e9'.repeat(20),
    changeRequest: '77',
  },
];

describe('VersionSearch', () => {
  it.each([
    [' V1.4.2 ', 'pinned rebuilt tagged'],
    ['1.4', ''],
    ['a/b/c!77', 'merged'],
    ['https://gitlab.com/a/b/c/-/merge_requests/77', 'merged'],
    ['%', ''],
    ['3.0.0', 'chart'],
    ['3.0.0+8', ''],
    [API, 'pinned rebuilt tagged later'],
    ['api:1.4.2', 'pinned rebuilt tagged'],
    [`image: "${API}:1.4.20"`, 'later'],
    ['quay.io/acme/api:1.4.2', ''],
    [`${API}:1.4.2@${DIGEST}`, 'pinned tagged'],
    [`docker-pullable://${API}@${DIGEST}`, 'pinned'],
    ['sha256:cccccccc…', 'pinned'],
    ['nginx:1.27', 'hub own'],
    ['docker.io/nginx', 'hub'],
    ['registry:5000/nginx', 'own'],
    ['9F2C1AB', 'built source'],
    [`main@sha1:${COMMIT}`, 'built source'],
    [`https://github.com/acme/api/commit/${COMMIT}#diff`, 'built source'],
    ['https://github.com/acme/api/releases/tag/v1.4.20', 'later'],
    ['(#12)', 'source'],
    ['PR 12', 'source'],
    ['#1', ''],
    ['acme/api#12', 'source'],
    ['https://github.com/acme/api/pull/12/files', 'source'],
    ['https://dev.azure.com/org/acme/_git/api/pullrequest/12', 'source'],
    ['https://github.com/acme/web/pull/12', ''],
  ])('searches for %s and finds: %s', (text, names) => {
    const found = new VersionSearch(text).foundIn({ artifacts });
    expect(found.map(({ name }) => name).join(' ')).toBe(names);
  });

  it.each([
    [' ', /Enter a version/],
    ['sha256:cc', /at least 7/],
    ['https://example.com/', /not for a commit/],
  ])('rejects "%s"', (text, message) => {
    expect(() => new VersionSearch(text)).toThrow(message);
  });
});
