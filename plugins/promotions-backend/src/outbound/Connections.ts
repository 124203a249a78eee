import http from 'node:http';
import https from 'node:https';
import { Socket } from 'node:net';
import { AddressRules } from './addresses';

/** About as long as names are kept: what moves is found at its new address then. */
const LONGEST_MS = 60_000;
/** Of all hosts together, since each takes memory. */
const MOST = 500;

/**
 * Connections that stay open after an answer, for whoever asks the same host
 * next. Where one leads to was checked when it was made; so they are kept apart
 * by what was allowed then.
 */
export class Connections {
  readonly #agents = new Map<string, http.Agent>();

  /** For requests that may be sent twice: a server may close one at any time. */
  for(
    { protocol }: URL,
    { allowLoopback, publicOnly }: AddressRules,
  ): http.Agent {
    const key = `${protocol} ${allowLoopback} ${publicOnly}`;
    const agent = this.#agents.get(key) ?? createAgent(protocol);
    this.#agents.set(key, agent);
    return agent;
  }
}

function createAgent(protocol: string): http.Agent {
  const Agent: typeof http.Agent =
    protocol === 'https:' ? https.Agent : http.Agent;
  const since = new WeakMap<Socket, number>();
  class BoundedAgent extends Agent {
    /** Documented by Node.js, but missing from its types. */
    declare totalSocketCount: number;

    override keepSocketAlive(socket: Socket) {
      const now = performance.now();
      const begun = since.get(socket) ?? now;
      since.set(socket, begun);
      return (
        this.totalSocketCount <= MOST &&
        now - begun < LONGEST_MS &&
        super.keepSocketAlive(socket)
      );
    }
  }
  return new BoundedAgent({ keepAlive: true, timeout: LONGEST_MS });
}
