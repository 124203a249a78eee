import { mockServices } from '@backstage/backend-test-utils';
import {
  Artifact,
  artifactVersion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  Discovery,
  FreightSource,
} from '@promotions/backstage-plugin-promotions-node';
import { createMockOutbound } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { z } from 'zod';
import { createTestEngine } from '@promotions/testkit/engine';
import { TestDatabases } from '@promotions/testkit/databases';
import { pipeline, stage } from '@promotions/testkit/fixtures';
import { readDiscoveryNotes } from '../../../engine/queries/discoveryNotes';
import { readSnapshot } from '../../../engine/changePipeline';
import { discoverOnce, DiscoveryContext } from '../subscriptions';

export const REPOSITORY = 'https://git.example.com/app';
export const SECRET = 'k7Qz-very-long-and-secret';

export const image = (tag: string, createdAt?: string): Artifact => ({
  kind: 'image',
  name: 'app',
  repository: 'registry.example.com/app',
  tag,
  ...(createdAt && { createdAt }),
});

export const chart = (version: string, createdAt?: string): Artifact => ({
  kind: 'chart',
  name: 'chart',
  repository: 'registry.example.com/charts',
  version,
  ...(createdAt && { createdAt }),
});

const subscribe = (of: string) => ({ uses: 'list', config: { of } });

export async function setUp(
  databases: TestDatabases,
  subscriptions = ['images'],
  criteria?: string,
) {
  const engine = await createTestEngine(databases, {
    startTime: '2026-11-21T12:00:00.000Z',
    automatic: ['dev'],
    pipeline: pipeline({
      origins: [
        {
          name: 'app',
          creation: 'Automatic',
          criteria,
          subscriptions: subscriptions.map(subscribe),
        },
      ],
      stages: [stage('dev')],
    }),
  });
  const { id, store, access, advanceSeconds } = engine;
  const found: Record<string, Discovery | Error> = {};
  const list: FreightSource = {
    uses: 'list',
    description: 'Finds what the test wants.',
    schema: z.unknown(),
    discover: async ({ config, outbound }) => {
      await outbound.repository(REPOSITORY);
      const result = found[(config as { of: string }).of];
      if (result instanceof Error) {
        throw result;
      }
      return result ?? { artifacts: [] };
    },
  };
  const context: DiscoveryContext = {
    access,
    source: () => list,
    outboundFor: () =>
      createMockOutbound({
        repositories: { [REPOSITORY]: { username: 'bot', password: SECRET } },
      }),
    logger: mockServices.logger.mock(),
    timeoutMs: 1000,
  };
  return {
    engine,
    access,
    context,
    list,
    id,
    store,
    /**
     * Advances the clock one minute and polls with the given results.
     *
     * @param listed - the subscriptions, if the document has changed them
     */
    poll: async (
      next: Record<string, Discovery | Error>,
      listed?: string[],
    ) => {
      advanceSeconds(60);
      Object.assign(found, next);
      const snapshot = await readSnapshot(access, id);
      const [origin] = snapshot.pipeline.origins;
      await discoverOnce(context, snapshot, {
        ...origin,
        subscriptions: listed?.map(subscribe) ?? origin.subscriptions,
      });
    },
    /** Newest first. */
    versions: async () =>
      (await store.listFreight(id, { limit: 500 })).items.map(({ artifacts }) =>
        artifacts
          .map(a => (a.kind === 'image' ? a.tag : 'version' in a && a.version))
          .join(' '),
      ),
    /** The reason of each withdrawn version. */
    withdrawn: async () =>
      Object.fromEntries(
        (await readSnapshot(access, id)).freight.flatMap(
          ({ artifacts, withdrawn }) =>
            withdrawn
              ? [[artifacts.map(artifactVersion).join(' '), withdrawn.reason]]
              : [],
        ),
      ),
    promoted: async () => {
      const { promotions, freight } = await readSnapshot(access, id);
      return promotions.map(
        ({ freight: [of] }) => freight.find(f => f.id === of)?.artifacts[0],
      );
    },
    notes: async () =>
      (await readDiscoveryNotes(store, await readSnapshot(access, id)))
        .originNotes ?? [],
    timelineNotes: async () =>
      (await store.listTimeline(id, { limit: 500 })).items
        .filter(({ kind }) => kind === 'origin.noted')
        .map(({ message }) => message),
  };
}
