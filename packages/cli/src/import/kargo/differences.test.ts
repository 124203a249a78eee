import { renderTemplate } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  clone,
  IMAGE,
  importResources,
  importSteps,
  push,
  REPO,
  resource,
  stage,
  write,
} from './steps/__testUtils__/importResources';

const step = (uses: string, config: object, rest?: object) => ({
  uses,
  config,
  ...rest,
});
const TAG = `\${{ imageFrom("${IMAGE}").Tag }}`;
const URL = 'https://status.example.com';
const pullRequest = { repoURL: REPO, prNumber: 1 };
const open = (targetBranch: string) =>
  step('git-open-pr', { repoURL: REPO, sourceBranch: 'work', targetBranch });
const sync = (source: object) =>
  step('argocd-update', {
    apps: [{ name: 'web', sources: [{ repoURL: REPO, ...source }] }],
  });
const setImage = (image: object) =>
  step('kustomize-set-image', {
    path: 'dev',
    images: [{ image: IMAGE, ...image }],
  });
const annotation = (name: string) =>
  `\${{ imageFrom("${IMAGE}").Annotations["org.opencontainers.image.${name}"] }}`;

describe("Kargo's defaults and special values", () => {
  it("renders a chart in the project's namespace", () => {
    const { steps } = importSteps(
      step('helm-template', { path: 'chart', outPath: 'out.yaml' }),
    );
    expect(steps[0].with.namespace).toBe('shop');
  });

  it('keeps the value of a Kustomize image for `*`', () => {
    const { steps } = importSteps(
      setImage({ newName: '*', tag: '2' }),
      setImage({ newName: 'mirror/web', tag: '*' }),
    );
    expect([steps[0].with.images, steps[1].with.images]).toEqual([
      [{ name: IMAGE, tag: '2' }],
      [{ name: IMAGE, newName: 'mirror/web' }],
    ]);
  });

  it('does not succeed on an error status with only a failure expression', () => {
    const { steps, changed } = importSteps(
      step('http', { url: URL, failureExpression: 'response.status == 410' }),
    );
    const succeeds = (status: number) =>
      renderTemplate(`\${{ ${steps[0].with.successExpression} }}`, {
        response: { status },
      });

    expect([200, 302, 503].map(succeeds)).toEqual([true, false, false]);
    expect(steps[0].with.every).toBe('30s');
    expect(`${changed}`).toContain('never succeeds in Kargo');
  });

  it('checks the desired revision of a pinned source, also after several pushes', () => {
    const { steps } = importSteps(
      clone,
      push,
      { ...push, as: 'second' },
      sync({
        desiredRevision: '${{ outputs.second.commit }}',
        updateTargetRevision: true,
      }),
    );
    expect(steps[3].with.revision).toBe('${{ outputs.second.commit }}');
  });

  it('pushes the branch if `tag` is empty', () => {
    const { steps } = importSteps(
      clone,
      step('git-push', { path: './repo', tag: '' }),
    );
    expect(steps[1].uses).toBe('git-push');
  });

  it("reads an image's commit from its annotations", () => {
    const { steps } = importSteps(
      write(annotation('revision')),
      write(annotation('source')),
    );
    expect([steps[0].with.set.value, steps[1].with.set.value]).toEqual([
      '${{ freight.commits.web.id }}',
      '${{ freight.commits.web.repository }}',
    ]);
  });

  it('does not confuse a git subscription with the commit of an image', () => {
    const repoURL = 'https://git.example.com/shop/web.git';
    const { spec } = importResources(
      resource('Warehouse', 'code', {
        spec: { subscriptions: [{ git: { repoURL } }] },
      }),
      stage('dev', [clone]),
    );
    expect(spec.origins[1].subscriptions[0].git.name).toBe('web_2');
  });

  it('gives the environment the branch that its pull requests change', () => {
    const { promotions } = importSteps(open('env/dev'));
    expect(promotions.environments).toEqual([
      {
        name: 'dev',
        owns: { repositories: [{ url: REPO, branches: ['env/dev'] }] },
      },
    ]);
  });

  it('grants both repositories of a copy, and maps its outputs', () => {
    const { steps, promotions } = importSteps(
      step(
        'oci-push',
        {
          srcRef: `build.example.com/web@\${{ imageFrom("${IMAGE}").Digest }}`,
          destRef: 'shop/web:${{ ctx.stage }}',
        },
        { as: 'copy' },
      ),
      write('${{ outputs.copy.image }}'),
    );

    expect(steps[0].with).toMatchObject({ to: 'shop/web', tag: 'dev' });
    expect(steps[1].with.set.value).toBe(
      '${{ outputs.copy.repository }}:${{ outputs.copy.tag }}',
    );
    expect(promotions.grants[0].repositories.slice(-2)).toEqual([
      { url: 'https://build.example.com/web' },
      { url: 'https://docker.io/shop/web', allowRegistryPush: true },
    ]);
  });

  it("grants the repository of a chart's dependency", () => {
    const charts = [
      { repository: 'oci://charts.example.com/a', name: 'b', version: '1.0.0' },
    ];
    const { promotions } = importSteps(
      step('helm-update-chart', { path: 'chart', charts }),
    );
    expect(promotions.grants[0].repositories).toContainEqual({
      url: 'https://charts.example.com/a/b',
    });
  });

  it.each([
    step('delete', { path: 'out/{a,b}.yaml', pathsAreGlobs: true }),
    step('json-update', { path: 'a', updates: [{ key: 'b.-1', value: 1 }] }),
    write(annotation('title')),
    step('oci-push', { srcRef: IMAGE, destRef: `${IMAGE}-${TAG}` }),
    step('oci-push', {
      srcRef: IMAGE,
      destRef: IMAGE,
      annotations: { a: 'b' },
    }),
  ])('fails in the place of %j', unsupported => {
    const { steps, untranslated } = importResources(
      stage('dev', [unsupported]),
    );
    expect([steps[0].uses, untranslated.length]).toEqual(['fail', 1]);
  });

  it.each<[string, ...object[]]>([
    ['Kargo never prunes', sync({})],
    [
      'Kargo replaces the whole list',
      sync({ kustomize: { images: [{ repoURL: IMAGE, tag: '1' }] } }),
    ],
    ['leaves their `targetRevision`', sync({ updateTargetRevision: true })],
    [
      'Kargo skips those',
      step('argocd-update', {
        apps: [{ selector: { matchLabels: { a: 'b' } } }],
      }),
    ],
    [
      'whatever `waitFor` says',
      step('argocd-wait', { apps: [{ name: 'web' }] }),
    ],
    ['Kargo skips links', step('copy', { inPath: 'a', outPath: 'b' })],
    ['Kargo removes it', setImage({ tag: TAG })],
    ['every subscribed image', step('kustomize-set-image', { path: 'dev' })],
    ['written as text', write(TAG)],
    [
      'that Kargo generates',
      { ...write(1), as: 'a' },
      write('Deploy: ${{ outputs.a.commitMessage }}'),
    ],
    ['other formats', write('${{ ctx.promotion }}')],
    ['Kargo rebases', clone, step('git-clear', { path: './repo' })],
    ['repeats the edits', clone, push],
    [
      'Generated branches',
      clone,
      step('git-push', { path: './repo', generateTargetBranch: true }),
    ],
    [
      'push the tag at once',
      clone,
      step('git-tag', { path: './repo', tag: 'v1' }),
    ],
    ['not the commit message', open('dev')],
    ['at most 7 days', step('git-wait-for-pr', pullRequest)],
    ["the forge's default", step('git-merge-pr', pullRequest)],
    ['at most an hour', step('http', { url: URL, successExpression: 'true' })],
    [
      'connects to tests.qa.svc',
      step('http', { url: 'https://tests.qa.svc/run' }),
    ],
    [
      'connects to tests.qa:80',
      step('http', { url: 'http://tests.qa:80/run' }),
    ],
  ])('reports once for all stages: %s', (text, ...steps) => {
    const { changed } = importResources(
      stage('dev', steps),
      stage('qa', steps),
    );
    expect(
      changed.filter(([, message]) => message.includes(text)),
    ).toHaveLength(1);
  });

  it.each([
    ['force: true', step('git-push', { path: './repo', force: true })],
    ['timeout: 0s', { ...push, retry: { timeout: '0s' } }],
    [
      'responseContentType: text/plain',
      step('http', { url: URL, responseContentType: 'text/plain' }),
    ],
  ])('reports %s', (line, different) => {
    const { changed } = importSteps(clone, different);
    expect(changed.map(([text]) => text)).toContain(line);
  });

  it('reports the differences of a Warehouse', () => {
    const git = {
      repoURL: 'https://gitea.git.svc/shop/docs.git',
      since: '2020-01-01T00:00:00Z',
      includePaths: ['pages/*'],
      expressionFilter: 'author contains "kargo"',
    };
    const { changed, untranslated } = importResources(
      resource('Warehouse', 'docs', {
        spec: { freightCreationPolicy: 'Manual', subscriptions: [{ git }] },
      }),
      stage('dev', [clone]),
    );

    expect(changed.slice(1).map(([line]) => line.split(':')[0])).toEqual([
      'freightCreationPolicy',
      'repoURL',
      'since',
      '- pages/*',
    ]);
    expect(untranslated).toHaveLength(1);
  });

  it('names the stages that a role may promote to', () => {
    const role = (name: string, rule: object) => ({
      ...resource('Role', name, {
        rules: [
          { apiGroups: ['kargo.akuity.io'], resources: ['stages'], ...rule },
        ],
      }),
      apiVersion: 'rbac.authorization.k8s.io/v1',
    });
    const { untranslated, configuration } = importResources(
      stage('dev', [clone]),
      stage('prod', [clone]),
      role('developers', { verbs: ['promote'], resourceNames: ['dev'] }),
      role('admins', { verbs: ['*'] }),
      role('viewers', { verbs: ['get'] }),
    );

    expect(untranslated.map(([, message]) => message)).toEqual([
      expect.stringContaining('Role developers may promote to dev.'),
      expect.stringContaining('Role admins may promote to dev, prod.'),
    ]);
    expect(configuration).toContain('Role developers may promote to dev.');
  });
});
