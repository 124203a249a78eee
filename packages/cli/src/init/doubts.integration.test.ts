import {
  application,
  deployment,
  Files,
  forEach,
  IMAGE,
  overlays,
} from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { commit, git, init, read, run } = useInit({
  env: { PATH: process.env.PATH },
});
const BOTH = ['dev', 'prod'];
const VERSION = '${{ freight.version }}';
const stagesAt = (address: string) =>
  BOTH.map(name => `--stage=${name}=${address.replace('*', name)}`);
const apps = (names: string[], root = 'overlays') => ({
  'apps.yaml': names.map(it => application(it, { path: `${root}/${it}` })),
});

/** Runs a printed command, and returns the lines that it adds to the last stage. */
async function answer(command: string) {
  const words = command.split(' ').map(it => it.replace(/^'|'$/g, ''));
  const { stdout, code } = await run([...words.slice(1), '--force']);
  const report = JSON.parse(stdout);
  expect([code, report.message]).toEqual([0, undefined]);
  const { changes } = report.stages.at(-1).check;
  const added = changes
    .flatMap((it: { lines: string[] }) => it.lines)
    .filter((line: string) => /^\+.*trial/.test(line));
  return { ...report, added };
}

describe('a key in --stage', () => {
  it.each([
    ['*.yaml', 'pins: { web: 1.10, db: 7 }', 'pins.web'],
    ['*.json', '{ "pins": { "web": "1.10" } }', 'pins.web'],
    ['*.toml', '[pins]\nweb = "1.10"\n', 'pins.web'],
    ['*.tfvars', 'pins = { web = "1.10" }\n', 'pins.web'],
    ['*.env', 'WEB=1.10\n', 'WEB'],
    ['*.properties', 'pins.web=1.10\n', 'pins.web'],
    ['*.yml', 'pins: [{ name: web, at: 1.10 }]', 'pins[name=web].at'],
  ])('names the value in %s', async (file, text, key) => {
    const { stages, spec } = await init(
      forEach(BOTH, name => ({ [file.replace('*', name)]: text })),
      `--image=${IMAGE}`,
      ...stagesAt(`${file}:${key}`),
    );

    expect(stages[1].version).toBe('1.10');
    expect(stages[1].check.changes[0].lines[1]).toContain('999.0.0-trial');
    expect(Object.values(spec.stages[1].promotion.update.set)).toEqual([
      VERSION,
    ]);
  });

  it('is rejected if it is missing or ambiguous', async () => {
    const file = BOTH.map(name => ({
      metadata: { name },
      image: `${IMAGE}:1`,
    }));
    const missing = await init({ 'a.yaml': file }, '--stage=dev=a.yaml:imag');
    const twice = await init({}, '--stage=dev=a.yaml:image');
    const { spec } = await init({}, ...stagesAt('a.yaml#*:image'));

    expect(missing).toMatchObject({ code: 2, written: [] });
    expect(missing.message).toContain('a.yaml has no tag or image at imag');
    expect(twice.message).toContain('a.yaml#<name>:image');
    expect(spec.stages[1].promotion.update.document).toBe(1);
  });

  it('is the only way to add a value beside the image', async () => {
    const values = { image: `${IMAGE}:1.0.0`, previous: `${IMAGE}:0.9.0` };
    const { spec } = await init({ 'a.yaml': values }, '--stage=prod=a.yaml');
    expect(Object.keys(spec.stages[0].promotion.update.set)).toEqual(['image']);
  });

  it("is not needed for the component's row in a table of tags", async () => {
    const services = { shop: { tag: '1.0.0' }, cart: { tag: '2.0.0' } };
    const { spec } = await init(
      forEach(BOTH, name => ({ [`${name}.yaml`]: { images: { services } } })),
      `--image=${IMAGE}`,
      ...stagesAt('*.yaml'),
    );
    expect(spec.stages[1].promotion.update.set).toEqual({
      'images.services.shop.tag': VERSION,
    });
  });
});

it.each<[string, Files, string, string[]]>([
  [
    "other files have the component's name",
    { ...overlays(BOTH, '', 'acme/shop-operator'), 'shop/a.yaml': { a: 1 } },
    'overlays/prod: acme/shop-operator at 1.0.0',
    ['overlays/dev', 'overlays/prod'],
  ],
  [
    'nothing deploys a stage',
    { ...overlays(BOTH), ...apps(['logs'], '.') },
    'is known to deploy: overlays/dev',
    ['overlays/dev', 'overlays/prod'],
  ],
  [
    'a deployed overlay is left out',
    { ...overlays([...BOTH, 'eu']), ...apps([...BOTH, 'eu']) },
    `overlays/eu: ${IMAGE} at 1.0.0, deployed by Application eu`,
    ['overlays/dev', 'overlays/eu', 'overlays/prod'],
  ],
  [
    'a tag is not a version',
    forEach(BOTH, it => ({ [`${it}.yaml`]: { image: `${IMAGE}:latest` } })),
    'latest in prod.yaml',
    ['dev.yaml', 'prod.yaml'],
  ],
  [
    "an overlay's containers have different tags",
    {
      ...overlays([]),
      'base/deployment.yaml': ['1', '2'].map(it =>
        deployment(`web${it}`, `${IMAGE}:${it}`),
      ),
      'prod/kustomization.yaml': { resources: ['../base'] },
    },
    'prod has 1 and 2',
    ['prod'],
  ],
  [
    "production's version cannot be read",
    { 'dev.yaml': { image: `${IMAGE}:1` }, 'prod.yaml': { release: '1' } },
    'No stage is production',
    ['dev.yaml'],
  ],
])('asks once if %s', async (_, files, text, paths) => {
  const { code, written, message, commands } = await init(files);

  expect([code, written]).toEqual([2, []]);
  expect(message).toContain(text);
  expect((await answer(commands![0])).stages).toMatchObject(
    paths.map(path => ({ path })),
  );
});

it('offers each of two workloads that have different tags', async () => {
  const { commands } = await init(
    forEach(BOTH, name => ({
      [`${name}/all.yaml`]: [
        deployment('web', `${IMAGE}:2.0.0`),
        deployment('legacy', `${IMAGE}:1.0.0`),
      ],
    })),
  );
  const { stages } = await answer(commands![0]);

  expect(commands).toHaveLength(3);
  expect(stages[1].check.changes[0].lines).toEqual([
    expect.stringContaining(':2.0.0'),
    expect.stringContaining('trial'),
  ]);
});

it('moves the images that share a version, or warns that they stay behind', async () => {
  const images = [IMAGE, 'acme/migrations'];
  const { commands, message } = await init({
    ...overlays([]),
    'base/deployment.yaml': images.map((it, i) => deployment(`web${i}`, it)),
    ...forEach(BOTH, stage => ({
      [`${stage}/kustomization.yaml`]: {
        resources: ['../base'],
        images: images.map(name => ({ name, newTag: '1.0.0' })),
      },
    })),
  });
  const both = await answer(commands![0]);
  const { spec } = await read('promotions.yaml');
  const one = await answer(commands![1]);

  expect([both.added.length, both.warnings]).toEqual([2, []]);
  expect(both.stages[1].check.reason).toBe(
    'changes Deployment web0, Deployment web1',
  );
  expect(JSON.stringify(spec)).not.toContain('oci-copy');
  expect(message).toContain('# dev, prod: shop at 1.0.0, migrations at 1.0.0');
  expect(one.added).toHaveLength(1);
  expect(one.warnings).toEqual([expect.stringContaining('acme/migrations')]);
});

it('takes the overlays that are deployed, whatever their names', async () => {
  const { stages } = await init({
    ...overlays(BOTH, 'shop/'),
    ...forEach(BOTH, name => ({
      [`sites/${name}/kustomization.yaml`]: { resources: ['../../shop/base'] },
    })),
    ...apps(BOTH, 'sites'),
  });
  expect(stages.map(it => it.path)).toEqual(['sites/dev', 'sites/prod']);
});

it('asks if a stage is only a part of the overlay that is deployed', async () => {
  const { code, commands } = await init({
    ...overlays([]),
    'job/kustomization.yaml': { resources: ['job.yaml'] },
    'job/job.yaml': deployment('job', `${IMAGE}:1.0.0`),
    'job-app.yaml': application('job-dev', { path: 'job' }),
    ...forEach(BOTH, name => ({
      [`${name}/kustomization.yaml`]: { resources: ['../base', '../job'] },
    })),
    ...apps(BOTH, '.'),
  });
  expect(code).toBe(2);
  expect(commands).toContainEqual(
    expect.stringMatching(/json --stage dev=dev --stage prod=prod$/),
  );
});

it('keeps a digest that follows `newTag`', async () => {
  const newTag = `1.0.0@sha256:${'a'.repeat(64)}`;
  const { stages } = await init({
    ...overlays([], '', 'web'),
    'prod/kustomization.yaml': {
      resources: ['../base'],
      images: [{ name: 'web', newName: IMAGE, newTag }],
    },
  });
  expect(stages[0].version).toBe('1.0.0');
  expect(stages[0].check.changes[0].lines.join()).toContain('sha256:000');
});

it.each([
  ['.Chart.AppVersion', 'appVersion'],
  ['.Values.image.tag | default .Chart.AppVersion', 'image.tag'],
])('reads the version of a chart whose tag is %s', async (tag, key) => {
  const { stages, checks, spec } = await init({
    'prod/Chart.yaml': {
      apiVersion: 'v2',
      name: 'web',
      version: '0.1.0',
      appVersion: '1.2.0',
    },
    'prod/values.yaml': { image: { repository: IMAGE } },
    'prod/templates/web.yaml': deployment(
      'web',
      `${IMAGE}:{{${tag.replaceAll(' | ', '|')}}}`,
    ),
  });
  expect([stages[0].version, checks]).toEqual(['1.2.0', ['prod proven']]);
  expect(spec.stages[0].promotion.update.set).toEqual({ [key]: VERSION });
});

it('warns first if the only image has another name, and reports what it rendered', async () => {
  await commit(overlays(BOTH, '', 'acme/web'));
  const { stdout } = await run(['init', 'shop', 'gitops']);

  expect(stdout).toMatch(/^Warning: The names differ: shop .* acme\/web/);
  expect(stdout).toContain('Rendered: changes Deployment web');
});

it('says where Flux checks no workload', async () => {
  const specs = { dev: { wait: true }, qa: { healthChecks: [{}] }, prod: {} };
  const { guesses } = await init({
    ...overlays(Object.keys(specs)),
    'flux.yaml': Object.entries(specs).map(([name, spec]) => ({
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      metadata: { name },
      spec: { path: `overlays/${name}`, ...spec },
    })),
  });
  expect(guesses.filter(it => it.includes('Flux checks no workload'))).toEqual([
    expect.stringMatching(/of prod.*`wait: true`/),
  ]);
});

describe('a lost digest', () => {
  const digest = `sha256:${'a'.repeat(64)}`;

  it('is asked about, and the answer warns of it', async () => {
    const { code, message, commands } = await init({
      'prod/Chart.yaml': { apiVersion: 'v2', name: 'web', version: '0.1.0' },
      'prod/values.yaml': { image: { repository: IMAGE, tag: '1.0.0' } },
      'prod/templates/web.yaml': `kind: Pod
image: ${IMAGE}:{{ .Values.image.tag }}{{ if eq .Values.image.tag "1.0.0" }}@${digest}{{ end }}
`,
    });
    const doubt = `A promotion loses the digest of: ${IMAGE}.`;

    expect([code, message]).toEqual([2, expect.stringContaining(doubt)]);
    expect((await answer(commands![0])).warnings).toEqual([doubt]);
  });

  it('is the price of moving another pinned image', async () => {
    const images = [IMAGE, 'acme/jobs'].map(it => `${it}:1.0.0@${digest}`);
    const { message, commands } = await init({
      'prod/all.yaml': images.map((it, i) => deployment(`web${i}`, it)),
    });
    const { added, warnings } = await answer(commands![0]);

    expect(message).toContain('acme/jobs (or loses its digest)');
    expect(commands![0]).toMatch(/all.yaml:shop .*all.yaml:jobs$/);
    expect(added.join()).toMatch(/shop:999.0.0-trial@.*jobs:999.0.0-trial$/);
    expect(warnings).toEqual([expect.stringContaining('digest of: acme/jobs')]);
  });
});

it("edits the override of the stage's Application, and no other", async () => {
  const override = { kustomize: { images: [`${IMAGE}:2.0.0`] } };
  const { stages } = await init({
    ...overlays(BOTH),
    ...apps(BOTH),
    'overlays/dev/.argocd-source-dev.yaml': override,
    'overlays/prod/.argocd-source-former.yaml': override,
  });
  expect(stages).toMatchObject([
    {
      version: '2.0.0',
      path: 'overlays/dev/.argocd-source-dev.yaml',
      check: { reason: 'the trial renders no container with the image' },
    },
    { path: 'overlays/prod', check: { status: 'proven' } },
  ]);
});

it('lists an environment with a chart of its own, and trusts a stated branch', async () => {
  await commit({
    ...forEach(['rdev', ...BOTH], name => ({
      [`${name}/Chart.yaml`]: { name },
      [`${name}/values.yaml`]: { image: `${IMAGE}:1.0.0` },
    })),
    'apps.yaml': BOTH.map(it =>
      application(it, { path: it, targetRevision: 'develop' }),
    ),
  });
  git('checkout', '-qb', 'develop');
  const { leftOut, stages } = await init({});

  expect(leftOut).toEqual([{ path: 'rdev/values.yaml', reason: 'has 1.0.0' }]);
  expect(stages[1].check.reason).not.toContain('named for');
});
