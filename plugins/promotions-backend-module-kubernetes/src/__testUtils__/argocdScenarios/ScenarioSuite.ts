import { coreServices } from '@backstage/backend-plugin-api';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import {
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { Remote } from '@promotions/testkit/git';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import kubernetesModule from '../..';
import { ArgoCd, ARGOCD_NAMESPACE } from '../ArgoCd';
import { CHART } from './chart';
import { pipelineDocument } from './pipeline';
import { CLUSTERS, Integration, Scenario, Transport } from './Scenario';
import { Shop } from './Shop';

const SENDER = { name: 'argocd-eu', secret: 'the-secret-of-argo-cd' };

export interface ScenarioCase {
  /** Name of the component. */
  name: string;
  scenario: Scenario;
  integration: Integration;
  transport: Transport;
}

/** One Argo CD and one backend, with a component and a git repository for each case. */
export class ScenarioSuite {
  readonly #remotes = new Map<string, Remote>();
  readonly #webhookErrors = new Map<string, string>();
  readonly #started: Promise<void>[] = [];
  #argoCd!: ArgoCd;
  #backend!: RunningBackend;

  constructor(private readonly cases: ScenarioCase[]) {}

  async start(...options: Parameters<typeof ArgoCd.start>): Promise<void> {
    this.#argoCd = await ArgoCd.start(...options);
    const { url, tokens } = await this.#argoCd.startSecureApi();
    const instances = [{ name: CLUSTERS.api, url, token: tokens.promotions }];
    const documents: Record<string, string> = {};
    for (const item of this.cases) {
      const remote = await this.#startRemote(item);
      this.#remotes.set(item.name, remote);
      documents[item.name] = pipelineDocument({
        ...item,
        repository: remote.url,
      });
    }
    this.#backend = await startBackend({
      features: [
        gitModule,
        kubernetesModule,
        provideService(coreServices.discovery, this.#argoCd.plane.discovery),
      ],
      documents,
      config: {
        promotions: {
          ...this.#config(await this.#argoCd.startApi()),
          argocd: { instances },
        },
      },
    });
    // Backstage's test backend listens on all interfaces.
    const { server } = this.#backend;
    const port = server.port();
    await once(server.close().listen(port, '127.0.0.1'), 'listening');
    await this.#startNotifications(port);
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    await this.#backend?.stop();
    await this.#argoCd?.stop();
    await Promise.all([...this.#remotes.values()].map(item => item.stop()));
  }

  run(item: ScenarioCase): Promise<void> {
    const before = item.scenario.exclusive ? this.#started : [];
    const result = Promise.allSettled(before).then(() => this.#run(item));
    this.#started.push(result);
    return result;
  }

  async #run({
    name,
    scenario,
    integration,
    transport,
  }: ScenarioCase): Promise<void> {
    const client = this.#backend.as('ada');
    const entityRef = `component:default/${name}`;
    const [pipeline] = (await client.listPipelines({ entityRef })).items;
    expect(pipeline.document.errors).toEqual([]);
    const remote = this.#remotes.get(name)!;
    const shop = new Shop(name, integration, remote, this.#argoCd, {
      client,
      pipelineId: pipeline.id,
      transport,
      poll: () => this.#backend.runTask(`ask-${SENDER.name}`),
    });
    try {
      await scenario.run(shop);
    } catch (error) {
      // Summaries show only the first lines.
      const state = await shop.describe().catch(String);
      const lines = [error, this.#webhookErrors.get(name), state];
      throw new Error(lines.filter(Boolean).join('\n'), { cause: error });
    }
  }

  /** A simulated webhook notifies Argo CD of pushes, but only for auto-sync: the step must not need one. */
  #startRemote({ name, scenario, integration }: ScenarioCase) {
    const onPush = async (moment: string) => {
      if (moment === 'after' && integration === 'auto-sync') {
        // A push does not wait for its webhook.
        this.#argoCd.refresh(name).catch(error => {
          this.#webhookErrors.set(name, `Webhook failed: ${error}`);
        });
      }
    };
    return Remote.start({ onPush }, { ...CHART, ...scenario.files });
  }

  #config(argoCdUrl: string) {
    const repositories = [...this.#remotes.values()].map(({ url }) => ({
      url,
      paths: ['**'],
      allowLoopback: true,
    }));
    const clusters = Object.values(CLUSTERS).map(cluster => ({
      cluster,
      namespaces: [ARGOCD_NAMESPACE],
    }));
    return {
      limits: { drain: '1s' },
      grants: [{ name: 'shops', repositories, clusters }],
      policies: this.cases
        .filter(({ scenario }) => scenario.policy)
        .map(({ name, scenario }) => ({
          name,
          entities: { 'metadata.name': name },
          ...scenario.policy,
        })),
      senders: [
        {
          name: SENDER.name,
          secrets: [SENDER.secret],
          auth: 'token',
          format: 'argocd',
          ask: { url: argoCdUrl, selector: 'integration=polling' },
        },
      ],
    };
  }

  /** Uses the ConfigMap of the documentation. */
  #startNotifications(port: number) {
    const page = join(
      __dirname,
      '../../../../../docs/reference/controller-notifications.md',
    );
    const configMap = readFileSync(page, 'utf8')
      .split('```')
      .find(block => block.includes('name: argocd-notifications-cm'))!
      .replace(/^yaml/, '');
    return this.#argoCd.startNotifications({
      port,
      configMap: parse(
        configMap.replace(
          'https://backstage.example.com',
          `http://127.0.0.1:${port}`,
        ),
      ),
      secrets: { 'promotions-token': SENDER.secret },
    });
  }
}
