import { IncomingMessage, ServerResponse } from 'node:http';
import { listen, RunningServer, sendJson, sendText } from '../http/http';
import {
  ApplicationOptions,
  buildDeployedApplication,
  DeployedApplication,
  toListItem,
} from './deployedApplication';
import {
  buildManagedResources,
  buildReplicaSet,
  buildResourceTree,
} from './deployedResources';

const ROUTE =
  /\/api\/v1\/(stream\/)?applications(?:\/([^/]+)(?:\/(resource-tree|managed-resources|resource|syncwindows))?)?$/;

/** The fields that a list can select. Argo CD silently omits the others. */
const SELECTABLE_FIELD =
  /^items\.(metadata\.(name|namespace|labels|annotations)|spec|status\.(summary|health|resources|sync\.status))$/;

const GRPC_CODES = { 401: 16, 403: 7, 404: 5, 501: 12 };

export interface SimulatedArgoCdApiOptions {
  token?: string;
  /** Defaults to Argo CD's 15 seconds. */
  keepAliveMs?: number;
}

/** An Application with the options that it was built from. */
export interface SimulatedApplication {
  options: ApplicationOptions;
  application: DeployedApplication;
}

type Subscriber = (type: string, application: DeployedApplication) => void;

/**
 * Simulates the read-only part of Argo CD's REST API. Methods identify an
 * Application as `namespace/name`, or by its name in the namespace `argocd`.
 */
export class SimulatedArgoCdApi {
  readonly token: string;
  /** Every request so far, as in `GET /api/v1/applications?projects=shop`. */
  readonly requests: string[] = [];
  readonly #entries = new Map<string, SimulatedApplication>();
  readonly #streams = new Map<ServerResponse, Subscriber>();
  readonly #keepAliveMs: number;
  #server?: RunningServer;
  #resourceVersion = 0;
  #isDown = false;
  #readableProjects = ['*'];

  /** Creates the API without a port, for a server that calls `serve`. */
  constructor(options: SimulatedArgoCdApiOptions = {}) {
    this.token = options.token ?? 'simulated-argocd-token';
    this.#keepAliveMs = options.keepAliveMs ?? 15_000;
  }

  /** Starts the API on a free loopback port. */
  static async start(options?: SimulatedArgoCdApiOptions) {
    const api = new SimulatedArgoCdApi(options);
    api.#server = await listen((req, res) => api.serve(req, res), {
      host: '127.0.0.1',
      port: 0,
    });
    return api;
  }

  get url(): string {
    return `http://127.0.0.1:${this.#server?.port}`;
  }

  async stop(): Promise<void> {
    this.dropStreams();
    await this.#server?.close();
  }

  /** Creates or replaces an Application. */
  put(options: ApplicationOptions): void {
    const before = this.#entries.get(toKey(options.name, options.namespace));
    const status = before?.application.status;
    const application = buildDeployedApplication(options, status);
    this.restore({ options, application });
  }

  /** Changes some options of an Application, such as its health. */
  update(name: string, changes: Partial<ApplicationOptions>): void {
    this.put({ ...this.#get(name).options, ...changes });
  }

  /** Syncs an Application to other images. */
  release(name: string, images: string[], health = 'Healthy'): void {
    this.update(name, {
      images,
      health,
      message: undefined,
      crashesOver: undefined,
    });
  }

  delete(name: string): void {
    const { application } = this.#get(name);
    this.#entries.delete(toKey(name));
    this.#publish('DELETED', application);
  }

  /** Returns the Applications as JSON values that `restore` accepts. */
  snapshot(): SimulatedApplication[] {
    return [...this.#entries.values()];
  }

  restore(entry: SimulatedApplication): void {
    const key = toKey(entry.options.name, entry.options.namespace);
    const type = this.#entries.has(key) ? 'MODIFIED' : 'ADDED';
    this.#entries.set(key, entry);
    this.#publish(type, entry.application);
  }

  /** During an outage, streams break and every request gets 503. */
  setOutage(isDown: boolean): void {
    this.#isDown = isDown;
    if (isDown) {
      this.dropStreams();
    }
  }

  /** Sets the account's rights: `[]` for none, `['*']` for all. Streams stay open. */
  setReadableProjects(projects: string[]): void {
    this.#readableProjects = projects;
  }

  dropStreams(): void {
    this.#streams.forEach((_, res) => res.destroy());
    this.#streams.clear();
  }

  /** Handles a request, whose path may have a prefix. */
  serve(req: IncomingMessage, res: ServerResponse): void {
    this.requests.push(`${req.method} ${req.url}`);
    const url = new URL(req.url ?? '', 'http://argocd');
    const query = url.searchParams;
    const [route, stream, name, part] = ROUTE.exec(url.pathname) ?? [];
    if (this.#isDown) {
      sendText(res, 503, 'Service Unavailable');
    } else if (req.headers.authorization !== `Bearer ${this.token}`) {
      sendError(res, 401, 'invalid session: token signature is invalid');
    } else if (!route || req.method !== 'GET' || query.has('selector')) {
      sendError(res, 501, `${req.method} ${req.url} is not simulated`);
    } else if (stream) {
      this.#stream(res, query, req.headers.accept === 'text/event-stream');
    } else if (name) {
      this.#read(res, query, name, part);
    } else {
      const items = this.#select(query)
        .map(toListItem)
        .map(item => selectFields(item, query.get('fields')));
      sendJson(res, 200, {
        metadata: { resourceVersion: String(this.#resourceVersion) },
        items: items.length > 0 ? items : null,
      });
    }
  }

  #read(
    res: ServerResponse,
    query: URLSearchParams,
    name: string,
    part?: string,
  ): void {
    const key = toKey(name, query.get('appNamespace') || undefined);
    const entry = this.#entries.get(key);
    const [project] = listProjects(query);
    if (!entry || !this.#matches(entry.application, query)) {
      if (project && this.#mayRead(project)) {
        sendError(res, 404, `applications.argoproj.io "${name}" not found`);
      } else {
        sendError(res, 403, 'permission denied');
      }
    } else if (part === 'syncwindows') {
      sendJson(res, 200, { canSync: true });
    } else if (part === 'resource-tree') {
      sendJson(res, 200, buildResourceTree(entry));
    } else if (part === 'managed-resources') {
      sendJson(res, 200, buildManagedResources(entry));
    } else if (part === 'resource') {
      const found = buildReplicaSet(entry, query.get('resourceName'));
      sendJson(res, found ? 200 : 400, found ?? {});
    } else {
      sendJson(res, 200, entry.application);
    }
  }

  #stream(res: ServerResponse, query: URLSearchParams, isSse: boolean): void {
    // Node.js sends the headers with the first event or keep-alive.
    res.setHeader(
      'Content-Type',
      isSse ? 'text/event-stream' : 'application/json',
    );
    const send: Subscriber = (type, application) => {
      if (this.#matches(application, query)) {
        const json = JSON.stringify({ result: { type, application } });
        res.write(isSse ? `data: ${json} \n\n` : `${json}\n`);
      }
    };
    // With a `resourceVersion`, Argo CD replays nothing.
    if (!query.get('resourceVersion') || query.get('name')) {
      this.#select(query).forEach(application => send('ADDED', application));
    }
    const timer = isSse
      ? setInterval(() => res.write(':\n'), this.#keepAliveMs)
      : undefined;
    this.#streams.set(res, send);
    res.once('close', () => {
      clearInterval(timer);
      this.#streams.delete(res);
    });
  }

  #publish(type: string, application: DeployedApplication): void {
    application.metadata.resourceVersion = String(++this.#resourceVersion);
    this.#streams.forEach(send => send(type, application));
  }

  #select(query: URLSearchParams): DeployedApplication[] {
    return [...this.#entries.keys()]
      .sort()
      .map(key => this.#get(key).application)
      .filter(application => this.#matches(application, query));
  }

  #matches({ metadata, spec }: DeployedApplication, query: URLSearchParams) {
    const projects = listProjects(query);
    return (
      this.#mayRead(spec.project) &&
      (projects.length === 0 || projects.includes(spec.project)) &&
      [null, metadata.name].includes(query.get('name')) &&
      [null, metadata.namespace].includes(query.get('appNamespace'))
    );
  }

  #mayRead(project: string): boolean {
    return this.#readableProjects.some(it => it === '*' || it === project);
  }

  #get(name: string): SimulatedApplication {
    const entry = this.#entries.get(toKey(name));
    if (!entry) {
      throw new Error(`Unknown Application ${name}. Create it with put().`);
    }
    return entry;
  }
}

function toKey(name: string, namespace = 'argocd'): string {
  return name.includes('/') ? name : `${namespace}/${name}`;
}

function listProjects(query: URLSearchParams): string[] {
  return [...query.getAll('project'), ...query.getAll('projects')];
}

function selectFields(item: object, fields: string | null): object {
  const paths = fields?.split(',').filter(it => SELECTABLE_FIELD.test(it));
  const pick = (value: object, parent: string): object =>
    Object.fromEntries(
      Object.entries(value).flatMap(([key, child]) => {
        const path = `${parent}.${key}`;
        if (paths?.includes(path)) {
          return [[key, child]];
        }
        const isAncestor = paths?.some(it => it.startsWith(`${path}.`));
        return isAncestor ? [[key, pick(child, path)]] : [];
      }),
    );
  return paths ? pick(item, 'items') : item;
}

function sendError(
  res: ServerResponse,
  status: keyof typeof GRPC_CODES,
  message: string,
): void {
  sendJson(res, status, { error: message, code: GRPC_CODES[status], message });
}
