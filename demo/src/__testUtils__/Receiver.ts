import { listen, RunningServer, readBody } from '@promotions/testkit/http';
import { createHmac } from 'node:crypto';

/** A received event and the result of its signature check. */
export interface ReceivedEvent {
  body: Record<string, string>;
  signed: boolean;
  sender: unknown;
}

/** Stands in for the backend's events endpoint, and verifies signatures. */
export class Receiver {
  readonly received: ReceivedEvent[] = [];
  /** Queued responses. Defaults to 202 when empty. */
  readonly responses: Array<{ status: number; retryAfter?: number }> = [];
  private listening?: RunningServer;

  constructor(private readonly secret: string) {}

  async start(): Promise<void> {
    this.listening = await listen(
      async (req, res) => {
        const text = await readBody(req);
        const hmac = createHmac('sha256', this.secret).update(text);
        this.received.push({
          body: JSON.parse(text),
          signed:
            req.headers['x-signature'] === `sha256=${hmac.digest('hex')}` &&
            req.url === '/api/promotions/events/deployments',
          sender: req.headers['x-promotions-sender'],
        });
        const { status, retryAfter } = this.responses.shift() ?? {
          status: 202,
        };
        res
          .writeHead(status, retryAfter ? { 'Retry-After': retryAfter } : {})
          .end('response body');
      },
      { port: 0, host: '127.0.0.1' },
    );
  }

  async stop(): Promise<void> {
    await this.listening?.close();
  }

  get url(): string {
    return `http://localhost:${this.listening?.port}`;
  }

  /** The phases reported for one target, in order of arrival. */
  phases(component: string, target: string): string[] {
    return this.received
      .filter(
        ({ body }) =>
          body.entityRef === `component:default/${component}` &&
          body.target === target,
      )
      .map(({ body }) => body.phase);
  }
}

/** Retries until `check` passes. */
export async function eventually(check: () => unknown): Promise<void> {
  const end = Date.now() + 20_000;
  for (;;) {
    try {
      await check();
      return;
    } catch (error) {
      if (Date.now() > end) {
        throw error;
      }
      await new Promise(resolve => setTimeout(resolve, 25));
    }
  }
}
