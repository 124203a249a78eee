import pLimit, { LimitFunction } from 'p-limit';
import { abortable } from '@promotions/backstage-plugin-promotions-node/internal';

/** Limits the number of concurrent calls per host. */
export class HostLimits {
  readonly #hosts = new Map<string, { limit: LimitFunction; calls: number }>();

  constructor(private readonly callsPerHost: number) {}

  /**
   * Runs the call when a slot is free. The signal also aborts the wait.
   *
   * @throws the abort reason of the signal; a queued call is then skipped
   */
  async run<T>(
    host: string,
    call: () => Promise<T>,
    signal?: AbortSignal,
  ): Promise<T> {
    signal?.throwIfAborted();
    const entry = this.#hosts.get(host) ?? {
      limit: pLimit(this.callsPerHost),
      calls: 0,
    };
    this.#hosts.set(host, entry);
    entry.calls += 1;
    const result = entry
      .limit(() => {
        signal?.throwIfAborted();
        return call();
      })
      .finally(() => {
        entry.calls -= 1;
        // Remove idle hosts to keep the map small.
        if (entry.calls === 0) {
          this.#hosts.delete(host);
        }
      });
    return signal ? abortable(result, signal) : result;
  }
}
