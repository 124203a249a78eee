import { forward } from '@promotions/testkit/http';
import { once } from 'node:events';
import { createServer, IncomingHttpHeaders } from 'node:http';
import { AddressInfo } from 'node:net';

export interface Asked {
  method?: string;
  url: URL;
  headers: IncomingHttpHeaders;
}

type Answer = {
  status?: number;
  headers?: Record<string, string>;
  body?: unknown;
};

export const challenge = (text: string): Answer => ({
  status: 401,
  headers: { 'www-authenticate': text },
});

/**
 * A proxy in front of a real registry that simulates other registries' behavior
 * and forwards the rest.
 */
export class Front {
  behind = '';
  asked: Asked[] = [];
  plays?: (asked: Asked) => Answer | false;

  readonly #server = createServer((req, res) => {
    const asked = {
      method: req.method,
      url: new URL(req.url!, this.url),
      headers: req.headers,
    };
    this.asked.push(asked);
    const answer = this.plays?.(asked);
    if (answer) {
      const { status = 200, headers, body = '' } = answer;
      res
        .writeHead(status, headers)
        .end(typeof body === 'string' ? body : JSON.stringify(body));
    } else {
      forward(req, res, this.behind);
    }
  });

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  async start() {
    await once(this.#server.listen(0, '127.0.0.1'), 'listening');
  }

  reset() {
    this.asked = [];
    this.plays = undefined;
  }

  stop() {
    this.#server.close().closeAllConnections();
  }
}
