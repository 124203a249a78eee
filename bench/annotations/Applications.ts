import { SimulatedArgoCdApi } from '@promotions/testkit/kubernetes';
import { STAGES } from '../company/recipe';

/** Argo CD's default for `timeout.reconciliation`, with its jitter. */
const RECONCILE_MS = 180_000;

/** A simulated Argo CD with one Application for each component and stage. */
export class Applications {
  readonly api = new SimulatedArgoCdApi();
  /** The minor version of each Application. */
  readonly #versions = new Map<string, number>();

  constructor(readonly components: string[]) {
    for (const component of components) {
      STAGES.forEach((stage, n) =>
        this.#deploy(component, stage, STAGES.length - n),
      );
    }
    // Argo CD streams an Application after each comparison, even if it is unchanged.
    const names = [...this.#versions.keys()];
    let next = 0;
    setInterval(
      () => this.api.update(names[next++ % names.length], {}),
      RECONCILE_MS / names.length,
    ).unref();
  }

  getTag(component: string, stage: string): string {
    return `1.${this.#versions.get(`${component}-${stage}`)}.0`;
  }

  /** Deploys a new version to `dev`. */
  release(component: string): void {
    this.#deploy(component, 'dev', this.#versions.get(`${component}-dev`)! + 1);
  }

  #deploy(component: string, stage: string, version: number): void {
    const name = `${component}-${stage}`;
    this.#versions.set(name, version);
    const image = `registry.example.com/acme/${component}`;
    this.api.put({
      name,
      labels: { app: component },
      images: [`${image}:${this.getTag(component, stage)}`],
    });
  }
}
