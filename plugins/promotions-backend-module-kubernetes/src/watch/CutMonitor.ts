import { LoggerService } from '@backstage/backend-plugin-api';
import { StreamMonitor } from '@promotions/backstage-plugin-promotions-node/internal';
import { ClusterError } from '../cluster';

/** A restart cuts a stream too, but not this often in a row. */
const MAX_CUTS = 3;

/** Counts the consecutive cuts of one stream. */
export interface CutCounter {
  readonly isRepeated: boolean;
  add(): void;
  reset(): void;
}

/** Whether a stream's error can come from a timeout in a proxy, as opposed to a refusal. */
export function isCut(error: unknown): boolean {
  return (
    error instanceof ClusterError &&
    error.hostFailure !== undefined &&
    [undefined, 408, 504].includes(error.status)
  );
}

/** Reports each host whose streams are cut repeatedly, once for all its streams. */
export class CutMonitor implements StreamMonitor {
  readonly #hosts = new Map<string, Set<CutCounter>>();

  constructor(private readonly logger: LoggerService) {}

  countCutStreams(): number {
    return this.#hosts.size;
  }

  /**
   * @param name - the host, as in `Argo CD main`.
   * @param route - the requests that a proxy must not limit
   */
  createCounter(name: string, route: string): CutCounter {
    let cuts = 0;
    const counter: CutCounter = {
      get isRepeated() {
        return cuts >= MAX_CUTS;
      },
      add: () => {
        if (++cuts === MAX_CUTS) {
          this.#report(name, route, counter);
        }
      },
      reset: () => {
        cuts = 0;
        this.#withdraw(name, counter);
      },
    };
    return counter;
  }

  #report(name: string, route: string, counter: CutCounter) {
    const counters = this.#hosts.get(name) ?? new Set();
    if (counters.size === 0) {
      const message = `${name}: the event stream is cut repeatedly, probably by a proxy. Turn off the response timeout for ${route}. Envoy's default is 15 seconds: set the route's \`timeout: 0s\`, or \`timeouts.request: 0s\` in an HTTPRoute.`;
      this.logger.warn(message);
    }
    this.#hosts.set(name, counters.add(counter));
  }

  #withdraw(name: string, counter: CutCounter) {
    const counters = this.#hosts.get(name);
    if (counters?.delete(counter) && counters.size === 0) {
      this.#hosts.delete(name);
    }
  }
}
