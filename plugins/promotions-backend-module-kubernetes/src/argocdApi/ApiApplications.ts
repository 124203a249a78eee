import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { Application, isRefreshing, projectOf } from '../argocd/application';
import { INITIATOR_INFO } from '../argocd/initiator';
import { ApplicationRequest, SyncRequest } from '../argocd/requests';
import { Applications } from '../argocd/transport';
import { ClusterError } from '../cluster';
import { ArgoCdClient } from './ArgoCdClient';
import { ArgoCdInstance } from './ArgoCdInstance';
import { isRefusal } from './errors';
import { INSTANCES_KEY } from './settings';

export function describeMissingToken(instance: string): string {
  return `Promotions has read-only access to Argo CD ${instance}, because it never writes with the portal's credentials. Ask an administrator to set the instance's \`token\` in \`${INSTANCES_KEY}\`.`;
}

/** Performs the requests of a step as calls to Argo CD's API. */
export class ApiApplications implements Applications {
  /** Argo CD refuses a revision with automated sync, and can require the `override` right for it. */
  readonly syncsHead = true;
  readonly #client: ArgoCdClient;

  constructor(
    private readonly instance: ArgoCdInstance,
    private readonly namespace: string,
    private readonly beforeEffect: () => Promise<void>,
    signal: AbortSignal,
  ) {
    this.#client = new ArgoCdClient(instance.writer ?? instance.reader, signal);
  }

  async get(name: string): Promise<Application | undefined> {
    const { instance, namespace } = this;
    return (
      (await this.#client.get({ namespace, name })) ??
      instance.assertDeleted({ namespace, name }, instance.writer)
    );
  }

  async list(selector?: string): Promise<Application[]> {
    const { namespace } = this;
    const applications: Array<Application | undefined> = [];
    for (const { name } of await this.#client.listNames({
      namespace,
      selector,
    })) {
      applications.push(await this.get(name));
    }
    return applications.filter(it => it !== undefined);
  }

  /** Argo CD treats every sync through its API as manual, and refuses it instead of queuing it. */
  mustAwaitWindow({ metadata }: Application, request: SyncRequest) {
    return this.#client.isWindowClosed(metadata, request);
  }

  async assertSyncable(application: Application): Promise<void> {
    await this.beforeEffect();
    if (!(await this.#client.maySync(application))) {
      throw new ClusterError(
        `Argo CD ${this.instance.name} does not allow Promotions to sync ${
          application.metadata.name
        }. Ask an administrator to allow \`applications, sync\` in project ${projectOf(
          application,
        )} for the account in \`${INSTANCES_KEY}\`.`,
        { status: 403, terminal: true },
      );
    }
  }

  async perform(
    application: Application,
    request: ApplicationRequest,
  ): Promise<Application> {
    if (!this.instance.writer) {
      throw new TerminalError(describeMissingToken(this.instance.name));
    }
    await this.beforeEffect();
    try {
      return await this.#send(application, request);
    } catch (error) {
      // The API has no preconditions. It responds with 400 if an operation has started or ended.
      const { name, resourceVersion } = application.metadata;
      const current = isRefusal(error, 400) && (await this.get(name));
      if (current && current.metadata.resourceVersion !== resourceVersion) {
        throw new ClusterError((error as Error).message, { status: 409 });
      }
      throw error;
    }
  }

  async #send(application: Application, request: ApplicationRequest) {
    const { metadata, status } = application;
    switch (request.kind) {
      case 'refresh':
        return this.#client.refresh(metadata, request.type);
      case 'remind':
        // A reminder must change the Application. Repeating a pending refresh
        // would not, so request a hard one instead.
        return this.#client.refresh(
          metadata,
          isRefreshing(application) ? 'hard' : 'normal',
        );
      case 'sync':
        return this.#client.sync(metadata, {
          prune: request.prune,
          retryStrategy: request.retry,
          infos: [{ name: INITIATOR_INFO, value: request.initiator }],
        });
      default:
        // The API cannot remove an operation that has not started. The caller tries again.
        if (status?.operationState?.phase === 'Running') {
          await this.#client.terminate(metadata);
        }
        return application;
    }
  }
}
