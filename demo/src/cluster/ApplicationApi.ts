import { readFields, sendJson } from '@promotions/testkit/http';
import { Application, applyPatch } from '@promotions/testkit/kubernetes';
import { IncomingMessage, ServerResponse } from 'node:http';
import { ClusterState } from './state';

const ROUTE =
  /^\/apis\/argoproj\.io\/v1alpha1(?:\/namespaces\/argocd)?\/applications(?:\/([^/]+))?$/;

const DEFAULT_WATCH_SECONDS = 60;

/** Serves the part of the Kubernetes API that reads, watches and patches Applications. */
export class ApplicationApi {
  readonly #watches = new Set<ServerResponse>();

  constructor(private readonly state: ClusterState) {}

  async serve(req: IncomingMessage, res: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(req.url ?? '', 'http://api');
    const [route, name] = ROUTE.exec(pathname) ?? [];
    if (route && !name && searchParams.has('watch')) {
      this.#watch(res, searchParams);
    } else if (route && !name) {
      sendJson(res, 200, {
        metadata: { resourceVersion: String(this.#newestVersion()) },
        items: this.state.applications,
      });
    } else if (!this.state.findApplication(name)) {
      sendStatus(res, 404, 'NotFound', 'Not found in the simulated cluster.');
    } else if (req.method !== 'PATCH' || searchParams.has('dryRun')) {
      sendJson(res, 200, this.state.findApplication(name));
    } else if (this.patch(name, await readFields(req))) {
      await this.state.save();
      sendJson(res, 200, this.state.findApplication(name));
    } else {
      sendStatus(res, 409, 'Conflict', 'The object has been modified.');
    }
  }

  /**
   * Applies a merge patch, which creates a missing Application.
   *
   * @returns false if the patch names an outdated `resourceVersion`
   */
  patch(name: string, patch: object): boolean {
    const before = this.state.findApplication(name);
    const after = applyPatch(before, patch);
    if (before && versionOf(after) !== versionOf(before)) {
      return false;
    }
    const resourceVersion = String(this.#newestVersion() + 1);
    const stored = applyPatch(after, { metadata: { resourceVersion } });
    this.state.setApplication(stored);
    this.#watches.forEach(res => sendEvent(res, stored));
    return true;
  }

  #newestVersion(): number {
    return Math.max(0, ...this.state.applications.map(versionOf));
  }

  #watch(res: ServerResponse, query: URLSearchParams): void {
    res.writeHead(200, { 'Content-Type': 'application/json' }).flushHeaders();
    this.state.applications
      .filter(it => versionOf(it) > Number(query.get('resourceVersion')))
      .sort((a, b) => versionOf(a) - versionOf(b))
      .forEach(it => sendEvent(res, it));
    const seconds =
      Number(query.get('timeoutSeconds')) || DEFAULT_WATCH_SECONDS;
    const timer = setTimeout(() => {
      this.#watches.delete(res);
      res.end();
    }, seconds * 1000);
    this.#watches.add(res);
    res.once('close', () => {
      clearTimeout(timer);
      this.#watches.delete(res);
    });
  }
}

function versionOf({ metadata }: Application): number {
  return Number(metadata.resourceVersion);
}

function sendEvent(res: ServerResponse, object: Application): void {
  res.write(`${JSON.stringify({ type: 'MODIFIED', object })}\n`);
}

function sendStatus(
  res: ServerResponse,
  code: number,
  reason: string,
  message: string,
): void {
  sendJson(res, code, { kind: 'Status', code, reason, message });
}
