import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  pipelineComponent,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import { sendEvent } from '@promotions/testkit/http';
import { randomUUID } from 'node:crypto';

const SECRET = 'the-secret-of-the-cluster';
const values = (tag: string) =>
  `# Edited by promotions.\nimage:\n  tag: ${tag}\n`;

const stage = (name: string, repository: string) => `
    - name: ${name}
      targets: [{ name: eu }]
      promotion:
        steps:
          - uses: git-clone
            with: { url: '${repository}' }
          - uses: yaml-update
            with:
              path: ${name}/values.yaml
              set: { image.tag: '\${{ freight.version }}' }
          - uses: git-commit
            with: { message: '${name}: \${{ freight.version }}' }
          - uses: git-push`;

const pipelineDocument = (repository: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:${stage('dev', repository)}${stage('prod', repository)}
`;

let remote: BareRemote;
let backend: RunningBackend;

beforeAll(async () => {
  remote = await BareRemote.start(
    {},
    { 'dev/values.yaml': values('1.0.0'), 'prod/values.yaml': values('1.0.0') },
  );
  await remote.commit('Add the pipeline', {
    'promotions.yaml': pipelineDocument(remote.url),
  });
  const documentUrl = `${remote.server.baseUrl}/raw/deploy/main/promotions.yaml`;
  backend = await startBackend({
    features: [gitModule],
    entities: [pipelineComponent('shop', documentUrl)],
    config: {
      promotions: {
        senders: [{ name: 'cluster', secrets: [SECRET] }],
        grants: [
          {
            name: 'deployments',
            repositories: [
              { url: remote.url, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  await remote?.stop();
});

/** Reports that `dev` runs a revision, and returns the HTTP status. */
async function reportDeployment(revision: string, secret: string) {
  return sendEvent(
    backend.url,
    { name: 'cluster', secret },
    {
      id: randomUUID(),
      at: new Date().toISOString(),
      entityRef: 'component:default/shop',
      stage: 'dev',
      target: 'eu',
      revision,
      phase: 'Succeeded',
    },
  );
}

it('promotes a version with a commit, and opens the next stage after a signed deployment event', async () => {
  const client = backend.as('ada');
  const { id } = await backend.pipeline();
  const { id: freight } = await client.createFreight(id, {
    artifacts: [{ kind: 'image', repository: 'acme/shop', tag: '2.0.0' }],
  });
  const promote = async (name: string) => {
    const { promotion } = await client.createPromotion(id, {
      stage: name,
      freight,
    });
    const finished = await until(async () => {
      const details = await client.getPromotion(promotion!.id);
      return details.finishedAt !== undefined && details;
    });
    return finished.phase;
  };
  const prodDecision = async () =>
    (await client.getDecisions(id, { stage: 'prod', freight })).items[0];

  expect(await promote('dev')).toBe('Succeeded');
  const commit = await remote.served('rev-parse', 'main');
  expect(await remote.subjects()).toEqual([
    'dev: 2.0.0',
    'Add the pipeline',
    'Begin',
  ]);
  expect(await remote.served('show', '--format=', '--name-only', commit)).toBe(
    'dev/values.yaml',
  );
  expect(await remote.file('dev/values.yaml')).toBe(values('2.0.0').trim());

  expect(await reportDeployment(commit, 'not-the-secret')).toBe(401);
  expect(await prodDecision()).toMatchObject({
    verdict: 'Blocked',
    requirements: expect.arrayContaining([
      expect.objectContaining({ kind: 'upstream', status: 'Unmet' }),
    ]),
  });
  await expect(promote('prod')).rejects.toMatchObject({
    name: 'PromotionRefusedError',
  });

  expect(await reportDeployment(commit, SECRET)).toBe(202);
  await until(async () => (await prodDecision()).verdict === 'Eligible');
  expect(await promote('prod')).toBe('Succeeded');
  expect(await remote.file('prod/values.yaml')).toBe(values('2.0.0').trim());
});
