import { HttpRequest } from '@promotions/backstage-plugin-promotions-node/internal';
import http from 'node:http';
import { Socket } from 'node:net';
import { AddressRules } from './addresses';

/** About the TTL of the DNS cache, so that address changes are picked up. */
const MAX_AGE_MS = 60_000;
/** Across all hosts, because each socket uses memory. */
const MAX_SOCKETS = 500;

/**
 * Pool of keep-alive connections. The address is only checked on connect, so
 * each set of address rules has its own agent.
 */
export class Connections {
  readonly #agents = new Map<string, http.Agent>();

  /**
   * Use only for idempotent requests: a server may close a connection at any
   * time.
   */
  for(
    { protocol }: URL,
    { allowLoopback, publicOnly }: AddressRules,
  ): HttpRequest['pool'] {
    return Agent => {
      const key = `${Agent.name} ${protocol} ${allowLoopback} ${publicOnly}`;
      const agent = this.#agents.get(key) ?? createAgent(Agent);
      this.#agents.set(key, agent);
      return agent;
    };
  }
}

function createAgent(Agent: typeof http.Agent): http.Agent {
  const since = new WeakMap<Socket, number>();
  class BoundedAgent extends Agent {
    /** Documented by Node.js, but missing from its types. */
    declare totalSocketCount: number;

    override keepSocketAlive(socket: Socket) {
      const now = performance.now();
      const startedAt = since.get(socket) ?? now;
      since.set(socket, startedAt);
      return (
        this.totalSocketCount <= MAX_SOCKETS &&
        now - startedAt < MAX_AGE_MS &&
        super.keepSocketAlive(socket)
      );
    }
  }
  return new BoundedAgent({ keepAlive: true, timeout: MAX_AGE_MS });
}
