import http from 'node:http';
import { AddressInfo } from 'node:net';
import { maxSatisfying } from 'semver';

/**
 * A view of an npm registry without the versions that were published on or after
 * a day. Downloads are redirected to the registry itself.
 */
export class PastRegistry {
  private constructor(private readonly server: http.Server) {}

  static async serve(
    registry: string,
    dayOf: (packageName: string) => string,
  ): Promise<PastRegistry> {
    const server = http.createServer((request, response) => {
      const path = (request.url ?? '/').replace(/^\/+/, '');
      const target = new URL(path, registry.replace(/\/*$/, '/'));
      if (target.pathname.endsWith('.tgz')) {
        response.writeHead(302, { location: target.href }).end();
        return;
      }
      versionsUntil(target, dayOf(decodeURIComponent(path))).then(
        found =>
          response
            .writeHead(found ? 200 : 404)
            .end(JSON.stringify(found ?? {})),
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
    this.server.close().closeAllConnections();
  }
}

interface Packument {
  'dist-tags': Record<string, string>;
  versions: Record<string, unknown>;
  time: Record<string, string>;
}

async function versionsUntil(
  target: URL,
  day: string,
): Promise<Packument | undefined> {
  const response = await fetch(target);
  if (response.status === 404) {
    return undefined;
  }
  if (!response.ok) {
    throw new Error(`${target.pathname}: ${response.status}`);
  }
  const all = (await response.json()) as Packument;
  const versions = Object.fromEntries(
    Object.entries(all.versions).filter(([version]) => all.time[version] < day),
  );
  const latest = maxSatisfying(Object.keys(versions), '*');
  return { ...all, 'dist-tags': latest ? { latest } : {}, versions };
}
