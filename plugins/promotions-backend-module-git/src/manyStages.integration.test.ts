import { pipelineComponent, startBackend } from '@promotions/testkit/backend';
import { BareRemote } from '@promotions/testkit/git';
import { setTimeout as sleep } from 'node:timers/promises';
import gitModule from '.';

/** More stages than the four promotions that a backend runs at a time. */
const STAGES = Array.from({ length: 6 }, (_, index) => `stage-${index + 1}`);

/** Each stage sets its own line in one file and outputs the commit. */
const documentFor = (url: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: podinfo }
spec:
  stages:
${STAGES.map(
  name => `
    - name: ${name}
      freight: [{ origin: default, sources: { direct: true } }]
      promotion:
        steps:
          - { uses: git-clone, id: repo, with: { url: '${url}' } }
          - { uses: yaml-update, with: { path: values.yaml, set: { ${name}: '\${{ freight.version }}' } } }
          - { uses: git-commit, id: commit, with: { message: ${name} } }
          - { uses: git-push, id: push }
          - { uses: compose-output, id: told, with: { commit: '\${{ outputs.commit.commit }}' } }
`,
).join('')}`;

it('six stages concurrently change adjacent lines of one file, and all succeed', async () => {
  const remote = await BareRemote.start(
    {},
    { 'values.yaml': STAGES.map(name => `${name}: none\n`).join('') },
  );
  await remote.commit('Document', {
    'promotions.yaml': documentFor(remote.url),
  });
  const backend = await startBackend({
    features: [gitModule],
    entities: [
      pipelineComponent(
        'podinfo',
        `${remote.server.baseUrl}/raw/deploy/main/promotions.yaml`,
      ),
    ],
    config: {
      promotions: {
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
  try {
    const { client } = backend;
    const { id } = await backend.pipeline();
    const { alias } = await client.createFreight(id, {
      artifacts: [{ kind: 'generic', name: 'app', version: '2.0.0' }],
    });
    const promotions = await Promise.all(
      STAGES.map(async stage => {
        const request = { stage, freight: alias };
        return (await client.createPromotion(id, request)).promotion!.id;
      }),
    );
    for (const promotion of promotions) {
      let details = await client.getPromotion(promotion);
      while (details.finishedAt === undefined) {
        await sleep(250);
        details = await client.getPromotion(promotion);
      }
      expect(details).toMatchObject({ phase: 'Succeeded' });
      const output = (step: string) =>
        details.steps.find(each => each.id === step)?.output;
      // Later steps see the outputs of the rerun.
      expect(output('push')).toMatchObject({ pushed: true });
      expect(output('told')).toEqual({ commit: output('push')?.commit });
    }
    expect(await remote.file('values.yaml')).toBe(
      STAGES.map(name => `${name}: 2.0.0`).join('\n'),
    );
    expect((await remote.subjects()).sort()).toEqual(
      ['Begin', 'Document', ...STAGES].sort(),
    );
  } finally {
    await backend.stop();
    await remote.stop();
  }
}, 300_000);
