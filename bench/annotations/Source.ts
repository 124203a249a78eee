import { RequestListener } from 'node:http';
import type { commands } from '../company/backendProcess';
import { Child } from '../company/Child';
import { STAGES } from '../company/recipe';
import { forEachLimited } from '../company/wait';

const MAX_CONCURRENT_WRITES = 8;

export interface RequestCounts {
  requests: number;
  /** Requests that neither list nor watch all objects of a kind. */
  singleRequests: number;
}

/** The system that the annotations point to, with one object for each component and stage. */
export abstract class Source {
  abstract readonly name: string;
  /** The plural noun for its objects. */
  abstract readonly objects: string;
  /** Says which parts are simulated. */
  abstract readonly description: string;
  /** The aim for the live heap, above the backend without Promotions. */
  abstract readonly maxHeapMb: number;
  abstract readonly needsKubernetesPlugin: boolean;
  /** Handles the requests to the portal's mock server that are not for Backstage. */
  readonly serve: RequestListener = (_, res) => res.writeHead(404).end();
  readonly #releases = new Map<string, number>();

  constructor(readonly components: string[]) {}

  abstract buildAnnotations(component: string): Record<string, string>;

  /** @param host - the portal's mock server */
  abstract buildConfig(host: string): { promotions: object };

  /** Returns totals, which are comparable only while the same backend runs. */
  abstract countRequests(
    backend: Child<typeof commands>,
  ): Promise<RequestCounts>;

  /** Creates all objects. */
  async start(): Promise<void> {
    for (const stage of STAGES) {
      await forEachLimited(this.components, MAX_CONCURRENT_WRITES, component =>
        this.deploy(component, stage),
      );
    }
  }

  async stop(): Promise<void> {}

  /** Each stage starts one minor version ahead of the next. */
  getTag(component: string, stage: string): string {
    const first = STAGES.length - STAGES.findIndex(it => it === stage);
    return `1.${first + this.countReleases(component, stage)}.0`;
  }

  /** Deploys a new version to `dev`. */
  async release(component: string): Promise<void> {
    this.#releases.set(component, this.countReleases(component, 'dev') + 1);
    await this.deploy(component, 'dev');
  }

  protected countReleases(component: string, stage: string): number {
    return stage === 'dev' ? (this.#releases.get(component) ?? 0) : 0;
  }

  protected getImage(component: string, stage: string): string {
    const tag = this.getTag(component, stage);
    return `registry.example.com/acme/${component}:${tag}`;
  }

  /** Creates or updates the stage's object, so that it is healthy with the current image. */
  protected abstract deploy(component: string, stage: string): Promise<void>;
}
