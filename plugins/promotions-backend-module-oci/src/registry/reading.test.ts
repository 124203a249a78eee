import { readAddress } from '@promotions/backstage-plugin-promotions-node/internal';
import { chartConfig, imageConfig } from '../sources/config';
import { provenanceOf } from './provenance';

it.each([
  'nginx',
  'docker.io/nginx',
  'library/nginx',
  'oci://registry-1.docker.io/library/nginx',
])('%s is on Docker Hub', name => {
  expect(readAddress(name)).toMatchObject({
    url: 'https://docker.io/library/nginx',
    api: 'https://registry-1.docker.io/v2/library/nginx',
  });
});

it.each([
  ...[
    'nginx:1',
    'r.example/a:1',
    'r.example/a/../b',
    'r.example/Acme',
    'u:p@r.example/a',
    'r.example/a?b',
    '',
  ].map(repository => ({ repository })),
  { tag: 'main' },
  { select: 'digest' },
  { select: 'digest', tag: '../a' },
  { select: 'lexical', constraint: '^1' },
  { allow: ['^v\\d+$'] },
  { platforms: ['arm64'] },
])('an image with %j is rejected', config => {
  expect(
    imageConfig.safeParse({ repository: 'nginx', ...config }).success,
  ).toBe(false);
});

it('a classic repository requires the chart name', () => {
  expect(() =>
    chartConfig.parse({ repository: 'https://charts.example/stable' }),
  ).toThrow('with `chart`');
});

it.each([
  'git@git.example:acme/shop',
  'ssh://git@git.example:22/acme/shop',
  'https://gitlab-ci-token:secret@git.example/acme/shop',
  'https://git.example/acme/shop#abc:folder',
  'https://git.example/acme/shop/-/tree/main',
])('%s names the repository', source => {
  expect(
    provenanceOf({ 'org.opencontainers.image.source': source }).source,
  ).toBe('https://git.example/acme/shop');
});

it.each([
  [`main@sha1:${'a'.repeat(40)}`, 'a'.repeat(40)],
  ['abc1234', undefined],
])('the revision %s is the commit %s', (revision, commit) => {
  expect(provenanceOf({ 'org.label-schema.vcs-ref': revision }).commit).toBe(
    commit,
  );
});

it.each(['0001-01-01T00:00:00Z', '1980-01-01T00:00:01Z', 'today'])(
  '%s is not a build time',
  created => {
    expect(provenanceOf({}, created).createdAt).toBeUndefined();
  },
);
