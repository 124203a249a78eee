import { parse } from 'yaml';
import { readPage } from '../../docs/lib/pages';
import { Manifest } from './Manifest';

const GUIDE = readPage('docs/guides/flux-recipe.md');
const NOTIFICATIONS = readPage('docs/reference/controller-notifications.md');

/**
 * Replaces the guide's `timeout`. A Kustomization waits at least 30 seconds, and
 * may name no workload if the time ends during one of its five-second polls.
 */
const FLUX_TIMEOUT_SECONDS = 33;

interface Access {
  grants: [{ clusters: object[] }];
  environments: [{ owns: { clusters: object[] } }];
}

/**
 * The YAML of the Flux recipe, with short timeouts and the names of one
 * component. Each component has its own copy of the namespace `flux-system`.
 */
export class Recipe {
  constructor(
    readonly component: string,
    readonly repository: string,
    readonly stage = 'prod',
  ) {}

  get namespace(): string {
    return `${this.component}-${this.stage}`;
  }

  get systemNamespace(): string {
    return `${this.component}-system`;
  }

  get image(): string {
    return `registry.test/${this.component}`;
  }

  get clusters() {
    const { grants, environments } = this.block<{ promotions: Access }>(
      'grants:',
    ).promotions;
    return {
      granted: grants[0].clusters,
      production: environments[0].owns.clusters,
    };
  }

  /** The source that `flux bootstrap` creates. */
  get gitRepository(): Manifest {
    return this.source('GitRepository', this.systemNamespace, {
      url: this.repository,
      ref: { branch: 'main' },
    });
  }

  forStage(stage: string): Recipe {
    return new Recipe(this.component, this.repository, stage);
  }

  /** The interval is longer than a test, so only a request fetches it. */
  source(kind: string, name: string, spec: object): Manifest {
    return {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind,
      metadata: { name, namespace: this.systemNamespace },
      spec: { interval: '1h', ...spec },
    };
  }

  /** Returns the first object of a kind. */
  object(kind: string): Manifest {
    return this.block(`\nkind: ${kind}\n`);
  }

  /** Returns the first block that contains the text, in the guide or else in the reference that it links. */
  block<T = Manifest>(part: string): T {
    const block = [...GUIDE.blocks, ...NOTIFICATIONS.blocks].find(({ text }) =>
      text.includes(part),
    );
    return this.#parse(block?.text, part);
  }

  /** Returns the code span that sets a key. */
  inline(key: string): object {
    return this.#parse(
      GUIDE.text.split('`').find(text => text.startsWith(`${key}: `)),
      key,
    );
  }

  #parse<T>(text: string | undefined, subject: string): T {
    if (!text) {
      throw new Error(`${GUIDE.name} has no YAML with "${subject.trim()}".`);
    }
    return parse(
      text
        .replaceAll('https://git.example.com/acme/gitops.git', this.repository)
        .replaceAll('cluster: main', 'cluster: limited')
        .replaceAll('namespace: apps', 'namespace: orders-prod')
        .replaceAll('orders', this.component)
        .replaceAll('flux-system', this.systemNamespace)
        .replaceAll(/\bprod\b/g, this.stage)
        .replace('timeout: 3m', `timeout: ${FLUX_TIMEOUT_SECONDS}s`)
        .replace('retryInterval: 1m', 'retryInterval: 8s'),
    );
  }
}
