import {
  createServer,
  IncomingMessage,
  Server,
  ServerResponse,
} from 'node:http';
import { once } from 'node:events';
import { AddressInfo } from 'node:net';
import { REPLICA_HEADER } from '../replica/effectHooks';
import { monotonic } from '../replica/FaultPoints';
import { sleep } from './until';
import { KEY_SET } from './users';

/** One request that reached the server. */
export interface Effect {
  /** Monotonic time of arrival. */
  at: number;
  /** When the response was sent or the client disconnected. */
  endedAt?: number;
  /** Its `Idempotency-Key`. */
  key: string;
  replica: string;
  pipeline: string;
  version: string;
  name: string;
  traceparent?: string;
}

/** Default response delay. */
const DEFAULT_DELAY_MS = 10;

/**
 * Stands in for external systems. Records each
 * `POST /effects/<pipeline>/<version>/<name>` before responding, and serves the
 * pipeline documents at `GET /documents/<name>.json`, and the keys of user
 * tokens under `/auth`. Accepts and discards notifications.
 */
export class EffectsServer {
  readonly effects: Effect[] = [];
  readonly documents = new Map<string, string>();
  /** Response delays in milliseconds, by effect name or `documents`. */
  readonly delays = new Map<string, number>();
  readonly #withheld = new Map<string, Promise<void>>();
  readonly #server: Server;

  private constructor() {
    this.#server = createServer((request, response) => {
      this.#handle(request, response).catch(() => response.destroy());
    });
  }

  static async start(): Promise<EffectsServer> {
    const effects = new EffectsServer();
    effects.#server.listen(0, 'localhost');
    await once(effects.#server, 'listening');
    return effects;
  }

  get host(): string {
    return `localhost:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Withholds the responses to an effect until the returned function is called. */
  withhold(name: string): () => void {
    let respond = () => {};
    this.#withheld.set(name, new Promise(resolve => (respond = resolve)));
    return respond;
  }

  async stop(): Promise<void> {
    this.#server.close();
    this.#server.closeAllConnections();
  }

  async #handle(request: IncomingMessage, response: ServerResponse) {
    const [, kind, ...rest] = (request.url ?? '').split('/');
    if (kind === 'documents') {
      await sleep(this.delays.get('documents') ?? 0);
      const text = this.documents.get(rest[0]);
      response.writeHead(text ? 200 : 404).end(text);
      return;
    }
    if (kind === 'auth') {
      response.end(JSON.stringify(KEY_SET));
      return;
    }
    if (kind === 'notifications') {
      response.end('[]');
      return;
    }
    // An effect counts only once the whole request has arrived.
    request.resume();
    await once(request, 'end');
    const [pipeline, version, name] = rest;
    const { headers } = request;
    const effect: Effect = {
      at: monotonic(),
      key: String(headers['idempotency-key']),
      replica: String(headers[REPLICA_HEADER]),
      traceparent: headers.traceparent && String(headers.traceparent),
      pipeline,
      version,
      name,
    };
    this.effects.push(effect);
    response.once('close', () => {
      effect.endedAt = monotonic();
    });
    response.writeProcessing();
    await this.#withheld.get(name);
    await sleep(this.delays.get(name) ?? DEFAULT_DELAY_MS);
    response.writeHead(200, { 'Content-Type': 'application/json' });
    response.end(JSON.stringify({ name, version }));
  }
}
