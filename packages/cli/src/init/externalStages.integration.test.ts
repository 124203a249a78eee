import { placesNamed } from '@promotions/backstage-plugin-promotions-common/internal';
import { parseStages } from '../generate/parseStages';
import { toYaml } from '../generate/toYaml';
import { validateOffline } from '../validate/validateOffline';
import { Files, forEach, IMAGE, URL } from './__testUtils__/repositories';
import { useInit } from './__testUtils__/useInit';

const { init, read, run } = useInit();

const pod = (name: string, isMarked: boolean, image = IMAGE) => `kind: Pod
metadata: { name: ${name} }
spec:
  containers:
    - name: web
      image: ${image}:1.0.0${
        isMarked ? ' # {"$imagepolicy": "flux-system:shop"}' : ''
      }
`;

const repository = (...marked: string[]): Files => ({
  'automation.yaml': {
    apiVersion: 'image.toolkit.fluxcd.io/v1',
    kind: 'ImageUpdateAutomation',
    metadata: { name: 'all' },
  },
  ...forEach(['dev', 'prod'], name => ({
    [`apps/${name}/pod.yaml`]: pod('web', marked.includes(name)),
    [`flux/${name}.yaml`]: {
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      metadata: { name: `shop-${name}`, namespace: 'flux-system' },
      spec: { path: `apps/${name}`, wait: true },
    },
  })),
});

async function generate(files: Files, ...options: string[]) {
  const report = await init(files, ...options);
  expect(report.message).toBeUndefined();
  const document = await read('promotions.yaml');
  expect(validateOffline(toYaml(document, [])).warnings).toEqual([]);
  const { promotions } = await read(report.files.configuration);
  return {
    ...report,
    promotions,
    grant: promotions.grants[0],
    parsed: parseStages(document),
    guesses: report.guesses.join('\n'),
    nextSteps: report.nextSteps.join('\n'),
  };
}

it('makes a stage with a marker external, and says how to take it over', async () => {
  const { spec, stages, grant, guesses, nextSteps } = await generate(
    repository('dev'),
    '--cluster=eu',
  );

  expect(spec.promotion.strategy).toBe('commit');
  expect(spec.stages[0].promotion).toMatchObject({
    strategy: 'external',
    update: { path: 'apps/dev/pod.yaml' },
    flux: { cluster: 'eu', name: 'shop-dev' },
  });
  expect(stages.map(it => it.external)).toEqual([true, undefined]);
  expect(guesses).toMatch(
    /dev is external.* remove the marker, change its `strategy` to `commit`, and grant the rights to write. See docs\/guides\/take-over.md/,
  );
  expect(guesses).not.toContain('Turn it off');
  expect(grant.repositories[0].paths).toEqual(['apps/prod/pod.yaml']);
  expect(nextSteps).toContain('promotions.stage: prod');
  expect(nextSteps).not.toContain('promotions.stage: dev');

  const { stdout } = await run(['init', 'shop', 'gitops', '--force']);
  expect(stdout).toContain('dev (external): 1.0.0 in apps/dev/pod.yaml');
});

it('grants only reading if all stages are external, and keeps production in its environment', async () => {
  const { grant, promotions, parsed, guesses, nextSteps } = await generate(
    repository('dev', 'prod'),
    '--cluster=eu',
  );
  const place = { cluster: 'eu', namespaces: ['flux-system'] };

  expect(grant.repositories[0]).toEqual({ url: URL });
  expect(grant.clusters).toEqual([
    { ...place, names: ['shop-dev', 'shop-prod'] },
  ]);
  expect(JSON.stringify(promotions.policies)).not.toContain('auto');
  expect(nextSteps).not.toContain('Annotate');
  expect(guesses).toContain('No approval or freeze can stop a release to prod');

  const { owns } = promotions.environments.at(-1);
  const named = placesNamed(parsed[1], { name: '', id: '', entityRef: '' });
  expect(owns.clusters).toEqual([{ ...place, names: ['shop-prod'] }]);
  expect(owns.repositories[0].paths).toContain('apps/prod/pod.yaml');
  expect(named.paths).toContain('apps/prod/pod.yaml');
});

it('says that an external stage needs reports, and not that a push deploys it', async () => {
  const { guesses } = await generate(repository('dev', 'prod'));

  expect(guesses).toContain('dev shows no release until');
  expect(guesses).not.toContain('A push counts');
});

it('names the marked file of a stage whose promotions would need several steps', async () => {
  const mirror = 'registry.example.com/prod/shop';
  const { spec, grant, guesses } = await generate(
    {
      ...repository(),
      'apps/prod/pod.yaml': pod('web', false, mirror),
      'apps/prod/worker.yaml': pod('worker', true, mirror),
    },
    `--image=${IMAGE}`,
    '--stage=dev=apps/dev',
    '--stage=prod=apps/prod',
  );

  expect(spec.stages[1].promotion).toEqual({
    strategy: 'external',
    update: expect.objectContaining({ path: 'apps/prod/worker.yaml' }),
  });
  expect(JSON.stringify(grant)).not.toContain('allowRegistryPush');
  expect(guesses).toMatch(/prod is external.* again with --force/);
  expect(guesses).not.toContain('oci-copy');
});
