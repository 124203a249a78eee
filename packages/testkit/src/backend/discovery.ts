import { createBackendModule } from '@backstage/backend-plugin-api';
import {
  Board,
  freightVersion,
  PromotionsApi,
} from '@promotions/backstage-plugin-promotions-common';
import {
  PromotionsExtensionPoint,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import { until } from '../engine';

/** A pipeline with one origin, whose stages dev and prod only produce output. */
export function discoveringDocument(name: string, origin: object): string {
  const promotion = {
    steps: [{ uses: 'compose-output', with: { done: true } }],
  };
  return JSON.stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name },
    spec: {
      origins: [{ name: 'app', ...origin }],
      stages: ['dev', 'prod'].map(stage => ({ name: stage, promotion })),
    },
  });
}

/** Triggers discovery like a webhook. Add `module` to the backend's features. */
export function createDiscoveryTrigger() {
  let extension: PromotionsExtensionPoint | undefined;
  return {
    module: createBackendModule({
      pluginId: 'promotions',
      moduleId: 'discovery-trigger',
      register: reg =>
        reg.registerInit({
          deps: { promotions: promotionsExtensionPoint },
          async init({ promotions }) {
            extension = promotions;
          },
        }),
    }),

    /**
     * Returns a function that polls the subscriptions whose configuration
     * contains the pipeline's name, and waits for a state of the board.
     */
    async open(client: PromotionsApi, name: string) {
      const { items } = await client.listPipelines({
        entityRef: `component:default/${name}`,
      });
      const [{ id, document }] = items;
      if (document.errors.length > 0) {
        throw new Error(JSON.stringify(document.errors));
      }
      return async (
        isExpected: (view: ReturnType<typeof viewOf>) => unknown,
      ) => {
        await extension?.discoverNow?.(({ config }) =>
          JSON.stringify(config).includes(name),
        );
        let last: ReturnType<typeof viewOf> | undefined;
        const read = async () => {
          last = viewOf(await client.getBoard(id));
          return Boolean(isExpected(last)) && last;
        };
        // A poll stores its freight and its notes separately, so the first board
        // that matches may show only one of them.
        return until(async () => (await read()) && read()).catch(error => {
          throw new Error(
            `${error}: ${JSON.stringify({
              ...last,
              board: last?.board.originNotes,
            })}`,
          );
        });
      };
    },
  };
}

function viewOf(board: Board) {
  const versionOf = (id?: string) =>
    board.freight.filter(item => item.id === id).map(freightVersion)[0];
  return {
    board,
    versions: board.freight.map(freightVersion),
    /** The reasons, newest freight first. */
    withdrawn: board.freight.flatMap(item => item.withdrawn?.reason ?? []),
    /** The reason for each tag or commit. */
    excluded: Object.fromEntries(
      (board.excludedVersions ?? []).flatMap(({ versions, reason }) =>
        versions.map(version => [version, reason]),
      ),
    ),
    /** The version that dev runs and has verified. */
    dev: versionOf(
      board.stages[0].current.find(({ freight }) =>
        board.freight.some(
          ({ id, status }) => id === freight && status.verifiedIn.dev,
        ),
      )?.freight,
    ),
    /** The version that is suggested for prod. */
    suggested: versionOf(board.stages[1]?.suggestion?.freight),
  };
}
