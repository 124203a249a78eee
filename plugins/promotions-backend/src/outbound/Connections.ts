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
  const { Agent } = protocol === 'https:' ? https : http;
  const agent = new Agent({
    keepAlive: true,
    timeout: LONGEST_MS,
  }) as KeptAgent;
  const keep = agent.keepSocketAlive.bind(agent);
  const since = new WeakMap<Socket, number>();
  agent.keepSocketAlive = socket => {
    const now = performance.now();
    const begun = since.get(socket) ?? now;
    since.set(socket, begun);
    return (
      agent.totalSocketCount <= MOST && now - begun < LONGEST_MS && keep(socket)
    );
  };
  return agent;
}

/** What Node.js documents of its agents, and its types lack. */
interface KeptAgent extends http.Agent {
  totalSocketCount: number;
  keepSocketAlive(socket: Socket): boolean;
}
