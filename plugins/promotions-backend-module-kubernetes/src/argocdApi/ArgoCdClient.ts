import {
  Application,
  isRefreshing,
  projectOf,
  ResourceRef,
} from '../argocd/application';
import { RefreshType } from '../argocd/requests';
import { ClusterError, KubeObject, objectName } from '../cluster';
import { keyOf, ObjectName } from '../watch/ObjectIndex';
import { ApiConnection, ApiRequest } from './ApiConnection';
import { isRefusal, isUnknownRoute, notArgoCd, TIMEOUT } from './errors';
import { TreeNode } from './resourceTree';

/** Argo CD responds only when the refresh has ended, but continues without the caller. */
const REFRESH_WAIT_MS = 3_000;

export interface ApplicationEvent {
  type: string;
  application: Application;
}

interface ManagedResource extends ResourceRef {
  liveState?: string;
  targetState?: string;
}

interface SyncWindows {
  assignedWindows?: Array<{ kind: string }> | null;
  activeWindows?: Array<{ kind: string }> | null;
  /** Applies only to manual syncs. */
  canSync?: boolean;
}

/** The operations of Argo CD's API for one caller. It checks no grants. */
export class ArgoCdClient {
  constructor(
    private readonly connection: ApiConnection,
    private readonly signal?: AbortSignal,
  ) {}

  /** @returns undefined if the Application is missing, or the account may not read it */
  async get(object: ObjectName): Promise<Application | undefined> {
    try {
      return await this.#requestApplication(object);
    } catch (error) {
      if (isRefusal(error, 403)) {
        return undefined;
      }
      throw error;
    }
  }

  /** Argo CD responds with 404 only if the request names a project that the account may read. */
  async isDeleted(object: ObjectName & { project: string }): Promise<boolean> {
    try {
      await this.#request(object, { query: { projects: object.project } });
      return false;
    } catch (error) {
      if (isRefusal(error, 403) || isRefusal(error, 404)) {
        return isRefusal(error, 404);
      }
      throw error;
    }
  }

  /** Returns only names, because a list can be stale and lacks the health of resources. */
  async listNames({
    namespace,
    selector,
  }: { namespace?: string; selector?: string } = {}): Promise<ObjectName[]> {
    const fields = 'items.metadata.name,items.metadata.namespace';
    const { items, metadata } = await this.connection.json<{
      items?: KubeObject[] | null;
      metadata?: object;
    }>({
      path: '/applications',
      query: { fields, selector, appNamespace: namespace },
      signal: this.signal,
    });
    if (items === undefined && !metadata) {
      throw notArgoCd(this.connection.instance.name, 200);
    }
    return (items ?? [])
      .map(it => it.metadata)
      .filter(it => !namespace || it.namespace === namespace);
  }

  /** Sends a small request: a list for a namespace that cannot exist. */
  async ping(): Promise<void> {
    await this.listNames({ namespace: '-' });
  }

  /** @param from - with `start`, the stream begins with every Application */
  stream(from: 'start' | 'now', maxSilenceMs: number) {
    return this.connection.events<ApplicationEvent>({
      path: '/stream/applications',
      // With a `resourceVersion`, Argo CD neither sends the existing Applications nor replays past
      // events. It only drops events with a lower version, so `1` yields all future changes.
      query: { resourceVersion: from === 'now' ? '1' : undefined },
      timeoutMs: maxSilenceMs,
      signal: this.signal,
    });
  }

  /** Returns the Application after the refresh, or during a slow one. */
  async refresh(
    metadata: KubeObject['metadata'],
    refresh: RefreshType,
  ): Promise<Application> {
    try {
      return await this.#requestApplication(metadata, {
        query: { refresh },
        timeoutMs: REFRESH_WAIT_MS,
      });
    } catch (error) {
      const isSlow = error instanceof ClusterError && error.reason === TIMEOUT;
      const current = isSlow && (await this.get(metadata));
      if (
        current &&
        (isRefreshing(current) ||
          current.metadata.resourceVersion !== metadata.resourceVersion)
      ) {
        return current;
      }
      throw error;
    }
  }

  sync(object: ObjectName, options: object): Promise<Application> {
    const body = { ...options, appNamespace: object.namespace };
    return this.#requestApplication(object, {
      method: 'POST',
      path: '/sync',
      body,
    });
  }

  async terminate(object: ObjectName): Promise<void> {
    await this.#request(object, { method: 'DELETE', path: '/operation' });
  }

  async isWindowClosed(
    object: ObjectName,
    { automated }: { automated: boolean },
  ): Promise<boolean> {
    const { assignedWindows, activeWindows, canSync } =
      await this.#request<SyncWindows>(object, { path: '/syncwindows' });
    const [assigned, active] = [assignedWindows, activeWindows].map(windows =>
      (windows ?? []).map(it => it.kind),
    );
    const isClosed =
      active.includes('deny') ||
      (assigned.includes('allow') && !active.includes('allow'));
    return automated ? isClosed : !canSync;
  }

  /** Returns the live manifest of one of the Application's resources. */
  async getResource<T>(
    object: ObjectName,
    { group = '', version, kind, namespace, name }: ResourceRef,
  ): Promise<T> {
    const { manifest } = await this.#request<{ manifest: string }>(object, {
      path: '/resource',
      query: { group, version, kind, namespace, resourceName: name },
    });
    return JSON.parse(manifest);
  }

  /** Returns the live manifests of one kind, and those that git has, as of the last comparison. */
  async listManaged<T>(
    object: ObjectName,
    kind: string,
  ): Promise<Array<ResourceRef & { live?: T; target?: T }>> {
    const { items } = await this.#request<{ items?: ManagedResource[] | null }>(
      object,
      { path: '/managed-resources', query: { kind } },
    );
    const parse = (json = 'null') => JSON.parse(json) ?? undefined;
    return (items ?? []).map(({ namespace, name, liveState, targetState }) => ({
      kind,
      namespace,
      name,
      live: parse(liveState),
      target: parse(targetState),
    }));
  }

  async getResourceTree(object: ObjectName): Promise<TreeNode[]> {
    const { nodes } = await this.#request<{ nodes?: TreeNode[] | null }>(
      object,
      { path: '/resource-tree' },
    );
    return nodes ?? [];
  }

  /** Runs a resource action. One that does not apply succeeds, and changes nothing. */
  async runAction(
    object: ObjectName,
    { group, version, kind, namespace, name }: ResourceRef,
    action: string,
  ): Promise<void> {
    const resource = { group, version, kind, namespace, resourceName: name };
    try {
      await this.#request(object, {
        method: 'POST',
        path: '/resource/actions/v2',
        body: { ...resource, action, appNamespace: object.namespace },
      });
    } catch (error) {
      if (!isUnknownRoute(error)) {
        throw error;
      }
      // Argo CD before 3.1 has only this route, which is broken in early 3.1 releases.
      await this.#request(object, {
        method: 'POST',
        path: '/resource/actions',
        query: resource,
        body: action,
      });
    }
  }

  async maySync(application: Application): Promise<boolean> {
    const { namespace = '', name } = application.metadata;
    // Roles name the namespace only if it is not Argo CD's own.
    const own = application.status?.controllerNamespace ?? namespace;
    const parts = [
      projectOf(application),
      ...(own === namespace ? [] : [namespace]),
      name,
    ];
    const { value } = await this.connection.json<{ value?: string }>({
      path: `/account/can-i/applications/sync/${parts
        .map(toSegment)
        .join('/')}`,
      signal: this.signal,
    });
    return value === 'yes';
  }

  /** Grants name a namespace, which a server that ignores `appNamespace` must not bypass. */
  async #requestApplication(object: ObjectName, request?: Partial<ApiRequest>) {
    const application = await this.#request<Application>(object, request);
    if (
      !application.metadata ||
      keyOf(application.metadata) !== keyOf(object)
    ) {
      throw new ClusterError(
        `Argo CD ${
          this.connection.instance.name
        } returned a different object for Application ${keyOf(
          object,
        )}. Check the namespace.`,
        { terminal: true },
      );
    }
    return application;
  }

  #request<T>(
    { namespace, name }: ObjectName,
    { path = '', query, ...request }: Partial<ApiRequest> = {},
  ): Promise<T> {
    return this.connection.json<T>({
      ...request,
      path: `/applications/${toSegment(name)}${path}`,
      query: { ...query, appNamespace: namespace },
      signal: this.signal,
    });
  }
}

/** Encoding is not enough, because `..` would still change the path. */
function toSegment(name: string): string {
  if (!objectName.safeParse(name).success) {
    throw new ClusterError(
      `${JSON.stringify(name)} is not a valid name in Argo CD.`,
      { terminal: true },
    );
  }
  return name;
}
