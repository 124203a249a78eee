import { coreServices } from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import { notificationService } from '@backstage/plugin-notifications-node';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { Remote } from '@promotions/testkit/git';
import { bindRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/bindRole';
import { runCli } from '../../../packages/cli/src/__testUtils__/runCli';
import { gitopsRole } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/manual';
import { ARGOCD_NAMESPACE } from '../../../plugins/promotions-backend-module-kubernetes/src/__testUtils__/ArgoCd';
import { buildFiles, IMAGE } from './manifests';
import { Shop } from './Shop';
import { CLUSTERS, Component, Transport, World } from './World';

export interface Situation {
  title: string;
  /** The name of its recording. */
  name: string;
  manifests: object[];
  transports: Transport[];
  /** Whether it needs the step `argocd-sync`, which no recording can answer. */
  needsSync?: boolean;
  hasShortDeadline?: boolean;
  autoRollback?: boolean;
  /** Starts with 1.0.0 verified. */
  run(shop: Shop): Promise<void>;
}

export type Case = { situation: Situation; transport: Transport };

/** One backend, with a component and a repository for each case. */
export class Suite {
  readonly #components = new Map<Case, Component>();
  readonly #notifications: Shop['backend']['notifications'] = [];
  #backend?: RunningBackend;

  constructor(
    private readonly world: World,
    private readonly cases: Case[],
  ) {}

  /** Call it after the world has started. */
  async start(): Promise<void> {
    await bindRole(this.world.plane, gitopsRole, ARGOCD_NAMESPACE);
    const documents: Record<string, string> = {};
    for (const item of this.cases) {
      const { situation, transport } = item;
      const name = `${situation.name}-${transport}`;
      const remote = await Remote.start({}, buildFiles(situation.manifests));
      const component = { name, transport, remote, recording: situation.name };
      this.#components.set(item, component);
      documents[name] = this.#buildDocument(situation, component);
    }
    this.#backend = await startBackend({
      features: [
        gitModule,
        kubernetesModule,
        provideService(coreServices.discovery, this.world.plane.discovery),
        provideService(notificationService, {
          send: async ({ payload }) => void this.#notifications.push(payload),
        }),
      ],
      documents,
      config: { promotions: this.#buildConfig() },
    });
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    await this.#backend?.stop();
    await this.world.stop();
    await Promise.all(
      [...this.#components.values()].map(it => it.remote.stop()),
    );
  }

  async run(item: Case): Promise<void> {
    const component = this.#components.get(item)!;
    const { baseUrl, as } = this.#backend!;
    const client = as('ada');
    const entityRef = `component:default/${component.name}`;
    const [pipeline] = (await client.listPipelines({ entityRef })).items;
    expect(pipeline.document.errors).toEqual([]);
    const env = {
      PROMOTIONS_URL: baseUrl,
      PROMOTIONS_TOKEN: mockCredentials.user.token('user:default/ada'),
    };
    const shop = new Shop(component, this.world, {
      client,
      pipelineId: pipeline.id,
      notifications: this.#notifications,
      runCommand: (command, ...args) =>
        runCli([command, pipeline.id, ...args], { env }),
    });
    try {
      await this.world.add(component);
      await shop.promote('1.0.0');
      await shop.expectVerified('1.0.0');
      await item.situation.run(shop);
    } catch (error) {
      const { findings, canaries, conditions, targets } = await shop.stage();
      const state = [
        shop.notifications,
        findings,
        canaries,
        conditions,
        targets,
      ];
      const lines = [error, ...state.map(it => JSON.stringify(it))];
      throw new Error(lines.join('\n'), { cause: error });
    }
  }

  #buildDocument(situation: Situation, { name, transport, remote }: Component) {
    const { canSync, progressDeadline } = this.world;
    const argocd = { cluster: CLUSTERS[transport], namespace: 'argocd', name };
    const stage = {
      name: 'prod',
      targets: [{ name: 'eu' }],
      promotion: {
        strategy: 'commit',
        repository: remote.url,
        kustomize: {
          path: 'shop',
          images: [{ name: IMAGE, tag: '${{ freight.version }}' }],
        },
        ...(canSync && { argocd }),
      },
      ...(situation.hasShortDeadline && { progressDeadline }),
      ...(!canSync && {
        healthy: ['Healthy'],
        conditions: [{ type: 'Healthy', uses: 'argocd', with: argocd }],
      }),
    };
    return JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec: { stages: [stage] },
    });
  }

  #buildConfig() {
    const all = [...this.#components];
    const repositories = all.map(([, { remote }]) => ({
      url: remote.url,
      paths: ['**'],
      allowLoopback: true,
    }));
    const clusters = Object.values(CLUSTERS).map(cluster => ({
      cluster,
      namespaces: ['argocd'],
    }));
    return {
      limits: { drain: '1s' },
      releases: { healthGracePeriod: '2s' },
      grants: [{ name: 'shops', repositories, clusters }],
      policies: all
        .filter(([{ situation }]) => situation.autoRollback)
        .map(([, { name }]) => ({
          name,
          entities: { 'metadata.name': name },
          autoRollback: true,
          rollbackGracePeriod: '2s',
        })),
      argocd: {
        instances: [CLUSTERS.api, CLUSTERS.both].map(name => ({
          name,
          ...this.world.api,
        })),
      },
    };
  }
}

export function listCases(situations: Situation[]): Case[] {
  return situations.flatMap(situation =>
    situation.transports.map(transport => ({ situation, transport })),
  );
}
