import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'yaml';
import { BareRemote } from '@promotions/testkit/git';
import { until } from '../../e2e/Demo';
import { parseLog } from '../../happyPath/watchApp';
import { promoteInContainer } from '../container/promoteInContainer';
import { ExamplePipeline } from '../ExamplePipeline';
import { blocksOf } from '../manual';
import { PAGE, PrebuiltImage } from './PrebuiltImage';
import { promoteInBrowser } from './promoteInBrowser';

const [BASIC_CONFIG] = blocksOf(PAGE, 'Configure it', 'yaml');
const [POLICY_CONFIG] = blocksOf(PAGE, 'Choose the permission policy', 'yaml');

const VALUES = 'image: { tag: 1.0.0 }\n';

/** The page's configuration, with the modules for search and the scaffolder as well. */
function withOtherModules(text: string): string {
  const config = parse(text);
  config.dynamicPlugins.promotions.optionalModules.push('scaffolder', 'search');
  return JSON.stringify(config);
}

/** Assigns a template, so that the component has a tab only if the catalog module runs. */
function pipelineConfig(repository: string, credentials: object): string {
  const stage = (name: string) => ({
    name,
    promotion: {
      strategy: 'commit',
      repository,
      update: {
        path: `${name}/values.yaml`,
        set: { 'image.tag': '${{ freight.version }}' },
      },
    },
  });
  const template = {
    apiVersion: 'promotions/v1alpha1',
    kind: 'PipelineTemplate',
    metadata: { name: 'website', version: 1 },
    spec: { stages: [stage('dev'), stage('prod')] },
  };
  return JSON.stringify({
    auth: { providers: { guest: { userEntityRef: 'user:default/guest' } } },
    catalog: {
      processingInterval: { seconds: 3 },
      locations: ['entities', 'org'].map(name => ({
        type: 'file',
        target: `examples/${name}.yaml`,
        rules: [{ allow: ['User', 'Group'] }],
      })),
    },
    events: { useEventBus: 'never' },
    promotions: {
      documents: { refreshInterval: '2s' },
      environments: [
        {
          name: 'production',
          owns: { repositories: [{ url: repository, paths: ['prod'] }] },
        },
      ],
      grants: [
        {
          name: 'deployments',
          repositories: [
            {
              url: repository,
              paths: ['**'],
              credentials,
              allowLoopback: true,
            },
          ],
        },
      ],
      templates: {
        documents: [JSON.stringify(template)],
        rollouts: { website: { version: 1, assign: { kind: 'Component' } } },
      },
    },
  });
}

/** The bundle has each of its packages once, and none that it must share with the image. */
export function expectSharedPackages(image: PrebuiltImage) {
  const bundle = 'dynamic-plugins-root/promotions-backend';
  const { peerDependencies } = JSON.parse(image.read(`${bundle}/package.json`));
  const names = fs
    .globSync('**/node_modules/@{backstage,promotions}/*', {
      cwd: path.join(image.folder, bundle),
    })
    .map(folder => folder.split('/').slice(-2).join('/'));
  assert.ok('@backstage/backend-plugin-api' in peerDependencies);
  assert.ok(names.includes('@promotions/backstage-plugin-promotions-node'));
  assert.deepEqual(
    names.filter(
      (name, at) => name in peerDependencies || names.indexOf(name) !== at,
    ),
    [],
  );
}

/** An image without a permission policy, search or the scaffolder. */
export async function promoteWithRecommendedPolicy(image: PrebuiltImage) {
  const credentials = { username: 'promotions', password: randomUUID() };
  const remote = await BareRemote.start(
    { credentials },
    { 'dev/values.yaml': VALUES, 'prod/values.yaml': VALUES },
  );
  try {
    await image.restart({
      plugins: [],
      configs: [
        BASIC_CONFIG,
        withOtherModules(POLICY_CONFIG),
        pipelineConfig(remote.url, credentials),
      ],
    });
    await until('the catalog module to annotate the component', async () => {
      const response = await image.get(
        '/api/catalog/entities/by-name/component/default/example-website',
      );
      const { metadata } = await response.json();
      return metadata.annotations['promotions/pipeline-ref'];
    });
    const { api, id } = await ExamplePipeline.open(
      image.url,
      await signInAsOwner(image),
    );

    await promoteInBrowser(image, remote);

    const { stages } = await api.getBoard(id);
    const { freight } = stages[1].suggestion!;
    await assert.rejects(api.createPromotion(id, { stage: 'prod', freight }), {
      statusCode: 403,
    });
    const problems = parseLog(fs.readFileSync(image.logFile, 'utf8'));
    assert.deepEqual(
      problems.filter(({ plugin }) => plugin === 'promotions'),
      [],
    );
  } finally {
    await remote.stop();
  }
}

/** An image with a permission policy, which would not start with a second one. */
export async function extendOtherPlugins(image: PrebuiltImage) {
  const secret = randomUUID();
  await image.restart({
    plugins: [
      '@backstage/plugin-permission-backend-module-allow-all-policy',
      '@backstage/plugin-scaffolder-backend',
      '@backstage/plugin-search-backend',
    ],
    configs: [
      withOtherModules(BASIC_CONFIG),
      JSON.stringify({ promotions: { gitea: { webhookSecrets: [secret] } } }),
    ],
  });
  const read = async (address: string) => (await image.get(address)).text();
  assert.match(await read('/api/scaffolder/v2/actions'), /promotions:wait/);
  assert.match(image.read('backend.log'), /PromotionsCollatorFactory/);
  const schema = await read('/api/promotions/schemas/pipeline.json');
  for (const step of ['argocd-sync', 'git-push', 'helm-template', 'oci-copy']) {
    assert.ok(schema.includes(step), `No module has added ${step}.`);
  }

  // Only the configuration schema of a module says that this value is a secret.
  await image.get(`/api/promotions/probe-${secret}`);
  await until('the log to redact the secret', async () =>
    image.read('backend.log').includes('/probe-***'),
  );
}

/** PostgreSQL, Kustomize and a private CA need further dependencies of the bundle. */
export async function promoteInProduction(image: PrebuiltImage) {
  await image.stop();
  await promoteInContainer(image.folder, [
    'packages/backend',
    ...image.writeConfigs([BASIC_CONFIG, POLICY_CONFIG]),
  ]);
}

function signInAsOwner(image: PrebuiltImage): Promise<string> {
  return until('the guest to own the component', async () => {
    const response = await fetch(`${image.url}/api/auth/guest/refresh`);
    const { identity, token } = (await response.json()).backstageIdentity;
    return (
      identity.ownershipEntityRefs.includes('group:default/guests') && token
    );
  });
}
