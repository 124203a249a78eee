import http from 'node:http';
import { AddressInfo } from 'node:net';

/**
 * The packages of Backstage as a registry had them on a day: newer versions are
 * left out. The files themselves come from the registry.
 */
export class PastRegistry {
  private constructor(private readonly server: http.Server) {}

  static async serve(registry: string, day: string): Promise<PastRegistry> {
    const server = http.createServer((request, response) => {
      const target = new URL(
        (request.url ?? '/').replace(/^\/+/, ''),
        registry.replace(/\/*$/, '/'),
      );
      if (target.pathname.endsWith('.tgz')) {
        response.writeHead(302, { location: target.href }).end();
        return;
      }
      versionsUntil(target, day).then(
        found => response.end(JSON.stringify(found)),
        error => response.writeHead(502).end(String(error)),
      );
    });
    await new Promise<void>(resolve =>
      server.listen(0, '127.0.0.1', () => resolve()),
    );
    return new PastRegistry(server);
  }

  get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.server.close();
  }
}

interface Packument {
  versions: Record<string, unknown>;
  time: Record<string, string>;
}

async function versionsUntil(target: URL, day: string): Promise<Packument> {
  const response = await fetch(target);
  if (!response.ok) {
    throw new Error(`${target.pathname}: ${response.status}`);
  }
  const all = (await response.json()) as Packument;
  const versions = Object.fromEntries(
    Object.entries(all.versions).filter(
      ([version]) => all.time[version] <= day && !version.includes('-'),
    ),
  );
  return { ...all, 'dist-tags': {}, versions } as Packument;
}
