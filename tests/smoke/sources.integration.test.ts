import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import helmModule from '@promotions/backstage-plugin-promotions-backend-module-helm';
import { RunningBackend, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { Remote } from '@promotions/testkit/git';
import { symlink } from 'node:fs/promises';
import { join } from 'node:path';

jest.setTimeout(120_000);

/* Renders sources with symbolic links and later changes, with Helm and Kustomize. */

const pod = (name: string) => `apiVersion: v1
kind: Pod
metadata: { name: ${name} }
spec:
  containers: [{ name: app, image: "shop:{{ .Values.tag }}" }]
`;

const FILES = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n',
  'shared/pod.yaml': pod('released'),
  'shared/kustomization.yaml': 'resources: [../base]\n',
  'base/kustomization.yaml': 'resources: [pod.yaml]\n',
  'overlays/dev/kustomization.yaml': 'resources: [linked]\n',
  'values/common.yaml': 'tag: none\n',
  'templates/NOTES.txt': '',
  'prod/values.yaml': 'tag: none\n',
  'pushed.yaml': 'tag: none\n',
};

const LINKS = {
  'chart/templates': '../templates',
  'templates/pod.yaml': '../shared/pod.yaml',
  'base/pod.yaml': '../shared/pod.yaml',
  'overlays/dev/linked': '../../shared',
  'values/dev.yaml': 'common.yaml',
  'values/other.yaml': '../prod/values.yaml',
};

let remote: Remote;
let backend: RunningBackend;
let pipelineId: string;

beforeAll(async () => {
  remote = await Remote.start({}, FILES);
  for (const [link, target] of Object.entries(LINKS)) {
    await symlink(target, join(remote.cloneDir, link));
  }
  await remote.commit('Add links', {});
  const { url } = remote;
  const update = (path: string) => ({
    path,
    set: { tag: '${{ freight.version }}' },
  });
  const chart = {
    strategy: 'render',
    update: update('values/dev.yaml'),
    helm: { path: 'chart', valuesFiles: ['values/dev.yaml'] },
  };
  const stages = Object.entries({
    chart,
    named: { ...chart, source: { branch: 'main' } },
    overlay: { strategy: 'render', kustomize: { path: 'overlays/dev' } },
    dev: { strategy: 'commit', update: update('values/dev.yaml') },
    other: { strategy: 'commit', update: update('values/other.yaml') },
    prod: { strategy: 'commit', update: update('prod/values.yaml') },
    pushed: {
      repository: undefined,
      steps: [
        { uses: 'git-clone', id: 'clone-source', with: { url, path: './src' } },
        { uses: 'yaml-update', with: update('src/pushed.yaml') },
        { uses: 'git-commit', with: { path: 'src' } },
        { uses: 'git-push', with: { path: 'src' } },
      ],
    },
  }).map(([name, promotion]) => ({
    name,
    freight: [{ origin: 'default', sources: { direct: true } }],
    promotion: { repository: url, ...promotion },
  }));
  backend = await startBackend({
    features: [gitModule, helmModule],
    documents: {
      shop: JSON.stringify({
        apiVersion: 'promotions/v1alpha1',
        kind: 'Pipeline',
        metadata: { name: 'shop' },
        spec: { stages },
      }),
    },
    config: {
      promotions: {
        grants: [
          {
            name: 'git',
            repositories: [{ url, paths: ['**'], allowLoopback: true }],
          },
        ],
        environments: [
          {
            name: 'production',
            owns: { repositories: [{ url, paths: ['prod'] }] },
          },
        ],
      },
    },
  });
  pipelineId = (await backend.pipeline()).id;
});

afterAll(async () => {
  await backend?.stop();
  await remote?.stop();
});

async function request(stage: string, version: string) {
  const { id } = await backend.client.createFreight(pipelineId, {
    artifacts: [{ kind: 'generic', name: 'app', version }],
  });
  return { stage, freight: id };
}

async function promote(stage: string, version: string) {
  const { client } = backend;
  const { promotion } = await client.createPromotion(
    pipelineId,
    await request(stage, version),
  );
  return until(async () => {
    const details = await client.getPromotion(promotion!.id);
    return details.finishedAt !== undefined && details;
  });
}

async function render(stage: string, version: string) {
  const { phase, message } = await promote(stage, version);
  expect({ phase, message }).toMatchObject({ phase: 'Succeeded' });
  return remote.served('grep', '-h', '', `stage/${stage}`);
}

it('follows links in an overlay', async () => {
  expect(await render('overlay', '1.0.0')).toContain('name: released');
});

it('writes to the target of a link, unless another environment owns it', async () => {
  expect(await promote('dev', '1.0.0')).toMatchObject({ phase: 'Succeeded' });
  expect(await promote('dev', '2.0.0')).toMatchObject({ phase: 'Succeeded' });
  expect(await remote.file('values/common.yaml')).toContain('2.0.0');
  expect(await remote.served('ls-tree', 'main', 'values/dev.yaml')).toMatch(
    /^120000/,
  );

  const { phase, message } = await promote('other', '1.0.0');
  expect(phase).not.toBe('Succeeded');
  expect(message).toContain('production');
  expect(await remote.file('prod/values.yaml')).toBe('tag: none');
});

it.each(['chart', 'named'])(
  'rolls %s back to the source that the version had',
  async stage => {
    await remote.commit('Release', { 'shared/pod.yaml': pod('released') });
    const released = await render(stage, '1.0.0');
    expect(released).toContain('shop:1.0.0');
    await remote.commit('Rename', { 'shared/pod.yaml': pod('unreleased') });
    expect(await render(stage, '2.0.0')).toContain('name: unreleased');

    const preview = await backend.client.previewPromotion(
      pipelineId,
      await request(stage, '1.0.0'),
    );
    expect(JSON.stringify(preview)).toContain('name: released');
    expect(await render(stage, '1.0.0')).toBe(released);
  },
);

it('rolls back on the head of a source that the stage pushes', async () => {
  for (const version of ['1.0.0', '2.0.0', '1.0.0']) {
    const { phase, message } = await promote('pushed', version);
    expect({ phase, message }).toMatchObject({ phase: 'Succeeded' });
    expect(await remote.file('pushed.yaml')).toContain(version);
  }
});
