/* eslint-disable jest/no-export -- the tests of each forge run these */
import { BackendFeature } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { eventsServiceRef } from '@backstage/plugin-events-node';
import { provideService, RunningBackend, startBackend } from '../backend';
import { until } from '../engine';
import { CompanyNetwork, setEnvironment } from '../net';
import { RestForge, StoredPull, TOKEN } from './RestForge';

/** In no DNS, so the backend can reach it only through the proxy. */
export const FORGE_HOST = 'forge.corp.test';

const documentFor = (repository: string) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: shop }
spec:
  stages:
    - name: prod
      gates:
        - name: ci
          check: { uses: commit-status, with: { required: [ci] } }
      promotion:
        steps:
          - uses: git-clone
            with: { url: ${repository}, branch: main }
          - uses: yaml-update
            with: { path: a.txt, set: { a: '\${{ freight.images.app.tag }}' } }
          - uses: git-commit
          - uses: git-push
            id: push
            with: { generateTargetBranch: true }
          - uses: git-open-pr
            id: open
            with:
              repository: ${repository}
              targetBranch: main
              body: ${'Why '.repeat(10_000)}
          - uses: git-merge-pr
            with:
              repository: ${repository}
              number: '\${{ outputs.open.number }}'
              commit: '\${{ outputs.push.commit }}'
`;

/**
 * Declares a test that promotes through the simulated forge with a real backend,
 * over HTTPS.
 */
export function releaseScenario(
  forge: RestForge,
  options: {
    /** The git module, the forge's module and Backstage's events module. */
    features: BackendFeature[];
    integrations: object;
    /** Those of the grant. Defaults to those of the integration. */
    credentials?: object;
    /** The topic on which Backstage receives the forge's webhooks. */
    topic: string;
  },
): void {
  const events = mockServices.events();
  let network: CompanyNetwork;
  let backend: RunningBackend;
  let restoreEnvironment: () => void;

  beforeAll(async () => {
    network = await CompanyNetwork.start();
    await forge.start();
    await network.expose(FORGE_HOST, forge.port);
    forge.publicOrigin = `https://${FORGE_HOST}`;
    restoreEnvironment = setEnvironment(network.environment);
    const { features, integrations, credentials } = options;
    const repositories = [
      { url: `${forge.origin}/*`, paths: ['**'], credentials },
    ];
    backend = await startBackend({
      features: [...features, provideService(eventsServiceRef, events)],
      documents: { shop: documentFor(forge.cloneUrl) },
      config: {
        integrations,
        promotions: {
          grants: [{ name: 'forge', repositories }],
          // A waiting merge continues only on a webhook.
          git: { pullRequests: { interval: '1h' } },
          limits: { drain: '1s' },
        },
      },
    });
  });

  afterAll(async () => {
    await backend?.stop();
    restoreEnvironment?.();
    await Promise.all([forge.stop(), network?.stop()]);
  });

  function sendWebhook(pull: StoredPull) {
    const { eventPayload, key } = forge.webhook(pull);
    const metadata = { 'x-event-key': key };
    return events.publish({ topic: options.topic, eventPayload, metadata });
  }

  /** Polls until the serialized result contains the text. */
  async function untilShown(read: () => Promise<unknown>, text: string) {
    let seen = '';
    await until(async () => {
      seen = JSON.stringify(await read());
      return seen.includes(text) || /"(Errored|Failed)"/.test(seen);
    }).catch(() => {});
    expect(seen.replaceAll('Why ', '')).toContain(text);
    expect(seen).not.toContain(TOKEN);
  }

  it('closes a pull request on abort, and merges the next after approval and a webhook', async () => {
    const { client } = backend;
    const { id } = await backend.pipeline();
    const commit = (await forge.head('change/one'))!;
    forge.builds.push({ commit, name: 'ci', state: 'passed' });
    forge.requires.approval = true;
    const { alias } = await client.createFreight(id, {
      artifacts: [
        { kind: 'image', name: 'app', repository: 'acme/shop', tag: '2.0.0' },
        { kind: 'commit', name: 'code', repository: forge.cloneUrl, commit },
      ],
    });
    const request = { stage: 'prod', freight: alias };
    await untilShown(() => client.getDecisions(id, request), 'ci passed');
    const promote = async () => {
      const { promotion } = await client.createPromotion(id, request);
      const read = () => client.getPromotion(promotion!.id);
      await untilShown(read, 'is blocked by');
      return read;
    };

    const aborted = await promote();
    await client.abortPromotion((await aborted()).id);
    await untilShown(aborted, '"phase":"Aborted"');
    await until(async () => !(await forge.head(forge.pulls[0].source)));
    expect(forge.pulls[0]).toMatchObject({
      state: 'closed',
      comments: [expect.stringContaining('/promotions/runs/')],
    });

    const promotion = await promote();
    const [, pull] = forge.pulls;
    forge.requires.approval = false;
    await untilShown(
      () => sendWebhook(pull).then(promotion),
      '"phase":"Succeeded"',
    );
    expect(await forge.file('a.txt')).toBe('a: 2.0.0');
    expect((await promotion()).steps.at(-1)?.output).toMatchObject({
      number: 2,
      commit: await forge.head('main'),
    });
    expect(await forge.head(pull.source)).toBeUndefined();
    expect([...forge.violations]).toEqual([]);
  });
}
