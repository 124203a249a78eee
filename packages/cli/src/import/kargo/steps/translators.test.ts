import {
  clone,
  importSteps,
  IMAGE,
  REPO,
} from './__testUtils__/importResources';

const TAG = `\${{ imageFrom("${IMAGE}").Tag }}`;
const IMPORTED_TAG = '${{ freight.images.web.tag }}';
const FREIGHT = '${{ ctx.targetFreight.name }}';
const chart = { repository: 'oci://registry.example.com/charts', name: 'db' };
const merge = {
  inFiles: ['a.yaml', 'b.yaml'],
  outFile: 'c.yaml',
  ignoreMissingFiles: true,
};

describe('translators', () => {
  it.each<[uses: string, config: object, expected: object, renamed?: string]>([
    [
      'git-tag',
      { path: 'repo', tag: TAG, message: 'Release' },
      { path: 'repo', tag: IMPORTED_TAG, message: 'Release' },
    ],
    [
      'git-merge-pr',
      { repoURL: REPO, prNumber: 7, mergeMethod: 'squash', wait: true },
      { repository: REPO, number: 7, method: 'squash' },
    ],
    [
      'git-commit',
      { path: 'repo', messageFromSteps: ['absent'] },
      { path: 'repo' },
    ],
    [
      'git-clone',
      {
        repoURL: REPO.replace('//', '//bot:token@'),
        checkout: [{ path: 'repo' }],
      },
      { url: REPO, path: 'repo' },
    ],
    ['yaml-merge', merge, merge],
    [
      'oci-push',
      {
        srcRef: `${IMAGE}:${TAG}`,
        destRef: `prod.example.com:5000/web:v${TAG}`,
      },
      {
        from: `${IMAGE}:${IMPORTED_TAG}`,
        to: 'prod.example.com:5000/web',
        tag: `v${IMPORTED_TAG}`,
        overwrite: true,
      },
      'oci-copy',
    ],
    [
      'oci-push',
      { srcRef: 'oci://example.com/db', destRef: 'oci://example.com/prod/db' },
      {
        from: 'oci://example.com/db:latest',
        to: 'oci://example.com/prod/db',
        tag: 'latest',
        overwrite: true,
      },
      'oci-copy',
    ],
    [
      'helm-update-chart',
      { path: 'chart', charts: [chart] },
      {
        path: 'chart',
        charts: [{ ...chart, version: '${{ freight.charts.db.version }}' }],
      },
    ],
    [
      'file-write',
      { path: 'VERSION', contents: TAG, permissions: '0644' },
      { path: 'VERSION', content: IMPORTED_TAG },
    ],
    [
      'json-update',
      {
        path: 'a.json',
        updates: [
          { key: 'apps.0.tag', value: TAG },
          { key: 'replicas', value: 2 },
        ],
      },
      {
        path: 'a.json',
        set: { 'apps[0].tag': IMPORTED_TAG, replicas: 2 },
        create: true,
      },
    ],
    [
      'json-parse',
      {
        path: 'a.json',
        outputs: [{ name: 'tag', fromExpression: 'apps[0].tag' }],
      },
      { path: 'a.json', outputs: { tag: 'document.apps[0].tag' } },
    ],
    [
      'toml-update',
      { path: 'a.toml', updates: [{ key: 'apps.0.a\\.b', value: TAG }] },
      { path: 'a.toml', set: { 'apps[0].a\\.b': IMPORTED_TAG } },
    ],
    [
      'toml-parse',
      { path: 'a.toml', outputs: [{ name: 'tag', fromExpression: 'a.tag' }] },
      { path: 'a.toml', outputs: { tag: 'document.a.tag' } },
    ],
    [
      'yaml-parse',
      {
        path: 'a.yaml',
        outputs: [{ name: 'tag', fromExpression: '$env["my-app"].tag' }],
      },
      { path: 'a.yaml', outputs: { tag: "document['my-app'].tag" } },
    ],
    [
      'set-metadata',
      { updates: [{ kind: 'Freight', name: FREIGHT, values: { tag: TAG } }] },
      { set: { tag: IMPORTED_TAG } },
    ],
    [
      'set-freight-alias',
      { name: FREIGHT, alias: TAG },
      { alias: IMPORTED_TAG },
      'set-alias',
    ],
  ])('translates %s', (uses, config, expected, renamed = uses) => {
    expect(importSteps({ uses, config }).steps).toEqual([
      { uses: renamed, with: expected },
    ]);
  });
});

describe('differences', () => {
  const sync = { uses: 'argocd-update', config: { apps: [{ name: 'web' }] } };
  const commit = { uses: 'git-commit', config: { path: './repo' } };
  const open = {
    uses: 'git-open-pr',
    config: {
      repoURL: REPO,
      sourceBranch: 'a',
      targetBranch: 'b',
      createTargetBranch: true,
    },
  };

  it.each([
    ['Each new tag or commit becomes a version', [clone]],
    ['cluster is named `main`', [sync, sync]],
    ['Commit messages that Kargo generates', [clone, commit, commit]],
    ['The target branch must exist', [open]],
    [
      '`git-tag` pushes the tag',
      [clone, { uses: 'git-push', config: { path: './repo', tag: 'v1' } }],
    ],
  ])('reports once: %s', (text, steps) => {
    const { changed } = importSteps(...steps);

    expect(
      changed.filter(([, message]) => message.includes(text)),
    ).toHaveLength(1);
  });
});
