import { ResourceLease } from '@promotions/backstage-plugin-promotions-node';
import { ResourceLeases } from './ResourceLeases';

/** The resource leases of one session. None outlives it. */
export class HeldLeases {
  readonly #held = new Map<string, ResourceLease>();

  constructor(private readonly leases?: Pick<ResourceLeases, 'acquire'>) {}

  get isEmpty(): boolean {
    return this.#held.size === 0;
  }

  /** See `StepContext.acquireLease`. */
  async acquire(
    name: string,
    signal: AbortSignal,
  ): Promise<ResourceLease | undefined> {
    const lease =
      this.#held.get(name) ?? (await this.leases?.acquire(name, signal));
    if (!lease) {
      return undefined;
    }
    this.#held.set(name, lease);
    return {
      release: () => {
        if (this.#held.get(name) === lease) {
          this.#held.delete(name);
        }
        return lease.release();
      },
    };
  }

  async releaseAll(): Promise<void> {
    const leases = [...this.#held.values()];
    this.#held.clear();
    await Promise.all(leases.map(lease => lease.release()));
  }
}
