import { RecordedRequest, TestServer } from '@promotions/testkit/net';
import { ChartRepository } from './ChartRepository';
import { createRecording } from './createRecording';
import { Flux } from './Flux';
import { createPipelineSpec } from './pipeline';
import { Portal } from './Portal';
import { Recorder } from './Recorder';
import { FluxEvent, writeRecording } from './recording';
import { GRACE_SECONDS, ScenarioCase } from './Scenario';
import { Shop } from './Shop';
import { Site } from './Site';

/** A component without a case, for scenarios that need a second pipeline. */
export const SPARE_COMPONENT = 'spare';

const SENDER = {
  name: 'flux-eu',
  secrets: ['the-secret-of-the-sender'],
  format: 'flux',
};
const EVENT_HEADERS = ['content-type', 'x-signature', 'x-promotions-sender'];

/** One backend and one chart repository, with a component and a git repository for each case. */
export class ScenarioSuite {
  readonly #sites = new Map<ScenarioCase, Site>();
  readonly #charts = new ChartRepository();
  readonly #portal = new Portal();
  readonly #recorder = new Recorder();
  #relay?: TestServer;

  constructor(private readonly cases: ScenarioCase[]) {}

  async start(flux: Flux): Promise<void> {
    this.#recorder.start(flux);
    await this.#charts.start();
    this.#relay = await TestServer.start(request => this.#relayEvent(request));
    for (const item of this.cases) {
      this.#sites.set(item, await Site.start(item, flux, this.#charts));
    }
    const components = this.cases.map(({ component }) => component);
    await this.#portal.start(
      flux,
      [...components, SPARE_COMPONENT],
      this.#config(),
    );
  }

  /** Also cleans up after a failed start. */
  async stop(): Promise<void> {
    this.#recorder.stop();
    await this.#relay?.stop();
    await this.#portal.stop();
    await this.#charts.stop();
    await Promise.all([...this.#sites.values()].map(it => it.remote.stop()));
  }

  async run(item: ScenarioCase): Promise<void> {
    const { component, integration, scenario, recording } = item;
    const site = this.#sites.get(item)!;
    const shop = new Shop(
      component,
      integration,
      site,
      this.#portal,
      this.#recorder,
    );
    await site.install(this.#relay!.url);
    await scenario.prepare?.(shop);
    await this.#portal.declare(
      component,
      createPipelineSpec(item, site.recipe, site.layout, this.#charts.url),
    );
    try {
      await scenario.run(shop);
    } catch (error) {
      const state = await shop.describe().catch(String);
      throw new Error(`${error}\n${state}`, { cause: error });
    } finally {
      if (recording && process.env.PROMOTIONS_FLUX_RECORD) {
        writeRecording(recording, await createRecording(shop));
      }
      await site.suspend();
    }
  }

  /** Records an event, and forwards it with Flux's signature if its case uses events. */
  async #relayEvent({ body, headers }: RecordedRequest) {
    const event: FluxEvent = JSON.parse(body);
    this.#recorder.addEvent(event);
    const item = this.cases.find(
      it => it.component === event.involvedObject.name,
    );
    if (item?.integration !== 'events') {
      return {};
    }
    return fetch(`${this.#portal.backend.url}/events/deployments`, {
      method: 'POST',
      headers: Object.fromEntries(
        EVENT_HEADERS.map(name => [name, String(headers[name])]),
      ),
      body,
    }).then(
      async response => ({
        status: response.status,
        body: await response.text(),
      }),
      () => ({ status: 502 }),
    );
  }

  #config() {
    const select = (name: string) => ({
      name,
      entities: { 'metadata.name': name },
    });
    const allow = ({ url }: { url: string }) => [
      { url, paths: ['**'], allowLoopback: true },
    ];
    return {
      limits: { drain: '1s', promotions: 20 },
      senders: [SENDER],
      grants: [
        { name: 'charts', repositories: allow(this.#charts) },
        ...[...this.#sites].map(([item, { remote, recipe }]) => ({
          ...select(item.component),
          repositories: allow(remote),
          ...(item.integration !== 'events' && {
            clusters: recipe.clusters.granted,
          }),
        })),
      ],
      policies: this.cases
        .filter(({ scenario }) => scenario.autoRollback)
        .map(({ component }) => ({
          ...select(component),
          autoRollback: true,
          rollbackGracePeriod: `${GRACE_SECONDS}s`,
        })),
    };
  }
}
