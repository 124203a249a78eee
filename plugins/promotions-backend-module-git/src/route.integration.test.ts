import {
  pipelineComponent,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import { BareRemote } from '@promotions/testkit/git';
import gitModule from '.';

let remote: BareRemote;
let backend: RunningBackend;

const stage = (name: string, path: string, value = 'freight.version') => `
    - name: ${name}
      environment: staging
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, with: { url: '${remote.url}' } }
          - { uses: yaml-parse, with: { path: staging/values.yaml, outputs: { tag: document.tag } } }
          - uses: yaml-update
            with: { path: ${path}, set: { tag: '\${{ ${value} }}' } }
          - { uses: git-commit, with: { message: ${name} } }
          - { uses: git-push }`;

beforeAll(async () => {
  const values = 'tag: none\n';
  remote = await BareRemote.start(
    {},
    {
      'staging/values.yaml': values,
      'notes.yaml': values,
      'staging/notes.yaml': values,
    },
  );
  await remote.commit('Add the pipeline', {
    'promotions.yaml': `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:${stage('pretend', 'notes.yaml')}${stage(
    'note',
    'staging/notes.yaml',
    'promotion.id',
  )}${stage('real', 'staging/values.yaml')}
    - name: prod
      environment: production
      freight: [{ origin: default, sources: { direct: true } }]
      promotion: { steps: [{ uses: compose-output, with: { done: true } }] }
`,
  });
  const owning = (name: string, path: string) => ({
    name,
    owns: { repositories: [{ url: remote.url, paths: [path] }] },
  });
  const route = { name: 'route', verifiedIn: { environment: 'staging' } };
  backend = await startBackend({
    features: [gitModule],
    entities: [
      pipelineComponent(
        'shop',
        `${remote.server.baseUrl}/raw/deploy/main/promotions.yaml`,
      ),
    ],
    config: {
      promotions: {
        grants: [
          {
            name: 'git',
            repositories: [
              { url: remote.url, paths: ['**'], allowLoopback: true },
            ],
          },
        ],
        environments: [
          owning('staging', 'staging'),
          // If it owned a part of the repository, `pretend` could not write at all.
          { name: 'production' },
        ],
        policies: [
          { name: 'release', environments: ['production'], gates: [route] },
        ],
      },
    },
  });
});

afterAll(async () => {
  await backend?.stop();
  await remote?.stop();
});

describe('a required route through an environment', () => {
  it('is met by pushing the version to its files, but not by reading them or by a note', async () => {
    const { client } = backend;
    const { id } = await backend.pipeline();
    const { id: freight } = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'app', version: 'v1' }],
    });
    const verdictAfter = async (name: string) => {
      await client.createPromotion(id, { stage: name, freight });
      await until(async () => {
        const { stages } = await client.getBoard(id);
        return (
          stages.find(each => each.name === name)?.run?.state === 'Succeeded'
        );
      });
      const request = { stage: 'prod', freight, dryRun: true };
      return (await client.createPromotion(id, request)).decision.verdict;
    };
    expect(await verdictAfter('pretend')).toBe('Blocked');
    expect(await verdictAfter('note')).toBe('Blocked');
    expect(await verdictAfter('real')).toBe('Eligible');
  });
});
