import { LoggerService } from '@backstage/backend-plugin-api';
import { setMaxListeners } from 'node:events';
import { resultWithin } from '@promotions/backstage-plugin-promotions-node/internal';
import { linkToApplication } from '../argocd/urls';
import { CutMonitor } from '../watch/CutMonitor';
import { ObjectName } from '../watch/ObjectIndex';
import { ApiConnection } from './ApiConnection';
import { ApplicationCache, SummaryListener } from './ApplicationCache';
import { ApplicationStream, STREAM_TIMING } from './ApplicationStream';
import { ArgoCdClient } from './ArgoCdClient';
import { notVisible } from './errors';
import { ApplicationInventory, SummaryFilter } from './inventory';
import { InstanceSettings } from './settings';

/** How long `list` waits for images. Those that arrive later are reported through `onChange`. */
const MAX_IMAGES_WAIT_MS = 10_000;

/** One Argo CD, with its accounts and its cache. It connects on first use. */
export class ArgoCdInstance implements ApplicationInventory {
  readonly name: string;
  readonly cluster: string;
  readonly url: string;
  readonly proxyUrl?: string;
  readonly reader: ApiConnection;
  readonly writer?: ApiConnection;
  /** The client for reads that several callers share. One caller's abort does not cancel them. */
  readonly client: ArgoCdClient;
  readonly cache: ApplicationCache;
  readonly stream: ApplicationStream;
  readonly #stopped = new AbortController();

  constructor(
    settings: InstanceSettings,
    logger: LoggerService,
    { timing = STREAM_TIMING, monitor = new CutMonitor(logger) } = {},
  ) {
    this.name = settings.name;
    this.cluster = settings.cluster;
    this.url = settings.url;
    this.proxyUrl = settings.proxyUrl;
    this.reader = new ApiConnection(settings, settings.reader);
    this.writer =
      settings.writer && new ApiConnection(settings, settings.writer);
    setMaxListeners(0, this.#stopped.signal);
    this.client = new ArgoCdClient(this.reader, this.#stopped.signal);
    this.cache = new ApplicationCache(this.client, logger);
    this.stream = new ApplicationStream(
      this.reader,
      this.cache,
      monitor.createCounter(`Argo CD ${this.name}`, '`/api/v1/stream`'),
      logger,
      timing,
    );
  }

  urlOf(application: ObjectName): string {
    return linkToApplication(this.url, application);
  }

  async list(needsImages: SummaryFilter = () => true) {
    await this.stream.ready();
    await resultWithin(MAX_IMAGES_WAIT_MS, this.cache.loadImages(needsImages));
    return this.cache.list();
  }

  async find(application: ObjectName) {
    await this.stream.ready();
    return this.cache.find(application);
  }

  findDeleted(application: ObjectName) {
    return this.cache.findDeleted(application);
  }

  isDeleted(application: ObjectName & { project: string }): Promise<boolean> {
    return this.client.isDeleted(application);
  }

  onChange(listener: SummaryListener): void {
    this.cache.onChange(listener);
  }

  /** @throws ClusterError if an Application that the account does not see may still exist */
  async assertDeleted(
    object: ObjectName,
    { account } = this.reader,
  ): Promise<undefined> {
    if (!(await this.findDeleted(object))) {
      throw notVisible(this.name, account, object);
    }
  }

  /** Wakes the waiting steps, so that another replica or the next start takes them over. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    this.stream.stop();
    this.cache.workloads.reads.stop();
    this.reader.close();
    this.writer?.close();
    await this.cache.index.wakeAll();
  }
}
