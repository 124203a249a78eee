import {
  Cache,
  ResultCache,
} from '@promotions/backstage-plugin-promotions-node/internal';
import { Application } from '../argocd/application';
import { Selection } from '../argocd/selection';
import { ApplicationState } from '../argocd/state';
import {
  ArgoCdTransport,
  ReadContext,
  SelectContext,
  WaitContext,
  WriteKind,
} from '../argocd/transport';
import { authorize, GrantContext } from '../cluster/Clusters';
import { ignoreReason } from '../cluster';
import { digest } from '../gitops/healthCheck';
import { keyOf } from '../watch/ObjectIndex';
import { ApiApplications, describeMissingToken } from './ApiApplications';
import { ArgoCdInstance } from './ArgoCdInstance';
import { REFUSED } from './errors';
import { toApiState } from './projection';

/**
 * How long the state of a sync window is cached. This can be long, because a
 * window that opens starts the sync, which changes the Application anyway.
 */
const WINDOW_TTL_MS = 60 * 60_000;

/** Reaches Applications through Argo CD's API. */
export class ApiTransport implements ArgoCdTransport {
  readonly #windows = new ResultCache<boolean | undefined>({
    ttlMs: WINDOW_TTL_MS,
  });
  /** The `resourceVersion` at which a condition last refreshed each Application. */
  readonly #refreshed = new Cache<string>();

  constructor(private readonly instance: ArgoCdInstance) {}

  get url(): string {
    return this.instance.url;
  }

  async read(context: ReadContext): Promise<ApplicationState | undefined> {
    const { cache, client, stream } = this.instance;
    const { watch, config } = context;
    const object = { namespace: config.namespace, name: config.name };
    // Subscribe before authorizing. A grant from annotations cannot be checked during an
    // outage, and the condition must still be notified when the outage ends.
    if (watch) {
      cache.index.subscribe(object, watch);
    }
    await authorize(context, config);
    if (watch) {
      await stream.ready();
      watch.onRead?.(true);
      const entry = cache.index.find(object);
      if (!entry) {
        return this.instance.assertDeleted(object);
      }
      if (entry.state && !watch.fresh) {
        return entry.state;
      }
    }
    const application = await client.get(object);
    return application
      ? toApiState(application)
      : this.instance.assertDeleted(object);
  }

  async select(context: SelectContext): Promise<string[]> {
    const { cache, stream } = this.instance;
    const { watch, config } = context;
    const selection = {
      namespace: config.namespace,
      selector: config.selector,
    };
    await authorize(context, config);
    if (watch) {
      cache.index.subscribeToSelection(selection, watch);
    }
    await stream.ready();
    watch?.onRead?.(true);
    return cache.index.select(selection);
  }

  async isWindowClosed(
    { config }: ReadContext,
    { applied, unsynced }: ApplicationState,
  ) {
    const key = digest(JSON.stringify([keyOf(config), applied, unsynced]));
    const isClosed = await this.#windows.get(key, () =>
      this.instance.client
        .isWindowClosed(config, { automated: true })
        .catch(ignoreReason(REFUSED)),
    );
    return isClosed ?? false;
  }

  /** Argo CD treats a refresh as a read, so it needs neither a write grant nor a token. */
  async requestComparison({ config, logger }: ReadContext): Promise<void> {
    const { cache, client } = this.instance;
    const { namespace, name } = config;
    const { resourceVersion = '' } = cache.index.find(config) ?? {};
    if (
      resourceVersion &&
      this.#refreshed.get(keyOf(config)) === resourceVersion
    ) {
      return;
    }
    this.#refreshed.set(keyOf(config), resourceVersion);
    // The stream reports the result.
    client
      .refresh({ namespace, name, resourceVersion }, 'normal')
      .catch(error => {
        this.#refreshed.delete(keyOf(config));
        logger.debug(`Cannot refresh Application ${name}. ${error}`);
      });
  }

  findWriteRefusal(kind: WriteKind): string | undefined {
    const { name, cluster, writer } = this.instance;
    if (kind === 'update') {
      return `argocd-update needs Kubernetes, but cluster ${cluster} is reached through Argo CD's API. Change the version in git and use argocd-sync, or ask an administrator to add the cluster to Backstage's Kubernetes plugin.`;
    }
    return writer ? undefined : describeMissingToken(name);
  }

  async connect(context: GrantContext, place: Selection) {
    const beforeEffect = await authorize(context, place);
    return new ApiApplications(
      this.instance,
      place.namespace,
      beforeEffect,
      context.signal,
    );
  }

  async wakeOnChange(
    { wake, idempotencyKey }: WaitContext,
    { metadata }: Application,
  ) {
    const { cache, stream } = this.instance;
    if (!wake) {
      return false;
    }
    stream.start();
    cache.index.wakeOnChange(metadata, idempotencyKey, wake);
    return stream.isLive && cache.index.find(metadata) !== undefined;
  }

  cancelWake({ idempotencyKey }: WaitContext): void {
    this.instance.cache.index.cancelWake(idempotencyKey);
  }
}
