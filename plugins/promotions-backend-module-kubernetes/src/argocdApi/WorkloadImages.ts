import { LoggerService } from '@backstage/backend-plugin-api';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { ArgoCdClient } from './ArgoCdClient';
import { ImageQuery } from './projection';

const MAX_CONCURRENT_LOOKUPS = 4;
const RETRY_MS = 5 * 60_000;

/** The nested specs that lead from a workload to its containers. */
interface Spec {
  containers?: Array<{ image?: string }>;
  template?: { spec?: Spec };
  jobTemplate?: { spec?: Spec };
  jobTargetRef?: Spec;
}

export type PodOwner = { spec?: Spec };

interface Lookup {
  key: string;
  images: Promise<string[] | undefined>;
  failedAt?: number;
}

/**
 * Reads and caches the images in the live manifests of workloads. Their pods would
 * also have injected sidecars, and names that a mirror has rewritten.
 */
export class WorkloadImages {
  readonly #lookups = new Map<string, Lookup>();
  /** The last lookup of each queue. New lookups join the queues in rotation. */
  readonly #queues: Promise<unknown>[] = Array(MAX_CONCURRENT_LOOKUPS).fill(
    Promise.resolve(),
  );
  #hasWarned = false;

  constructor(
    private readonly client: ArgoCdClient,
    private readonly logger: LoggerService,
  ) {}

  /** @returns undefined if a manifest is unreadable, or a newer query has replaced this one */
  get(
    { namespace, name }: ObjectName,
    query: ImageQuery,
  ): Promise<string[] | undefined> {
    const object = { namespace, name };
    const last = this.#lookups.get(keyOf(object));
    const retryAt = (last?.failedAt ?? Infinity) + RETRY_MS;
    if (last?.key === query.key && performance.now() < retryAt) {
      return last.images;
    }
    const images = this.#queues.shift()!.then(() => this.#read(object, query));
    this.#queues.push(images);
    this.#lookups.set(keyOf(object), { key: query.key, images });
    return images;
  }

  delete(object: ObjectName): void {
    this.#lookups.delete(keyOf(object));
  }

  retryFailed(): void {
    this.#lookups.forEach(
      (it, key) => it.failedAt && this.#lookups.delete(key),
    );
  }

  async #read(object: ObjectName, { key, workloads }: ImageQuery) {
    const lookup = this.#lookups.get(keyOf(object));
    if (lookup?.key !== key) {
      return undefined;
    }
    try {
      const images: string[] = [];
      for (const workload of workloads) {
        const { spec } = await this.client.getResource<PodOwner>(
          object,
          workload,
        );
        images.push(...listImages(spec));
      }
      return [...new Set(images)];
    } catch (error) {
      lookup.failedAt = performance.now();
      this.logger[this.#hasWarned ? 'debug' : 'warn'](
        `Cannot read the workloads of Application ${keyOf(
          object,
        )}, so its version is unknown. ${error}`,
      );
      this.#hasWarned = true;
      return undefined;
    }
  }
}

export function listImages({ containers = [], ...spec }: Spec = {}): string[] {
  const nested = (spec.template ?? spec.jobTemplate)?.spec ?? spec.jobTargetRef;
  return nested ? listImages(nested) : containers.flatMap(it => it.image ?? []);
}
