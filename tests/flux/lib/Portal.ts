import { coreServices } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import {
  createDiscoveryTrigger,
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { once } from 'node:events';
import { Flux } from './Flux';

/** The backend that all scenarios share. Its components have no pipeline until they declare one. */
export class Portal {
  backend!: RunningBackend;
  readonly discovery = createDiscoveryTrigger();
  readonly #documents: Record<string, string> = {};
  readonly #entities = new Map<string, Entity>();
  #lastTask: Promise<unknown> = Promise.resolve();

  async start(flux: Flux, components: string[], promotions: object) {
    for (const name of components) {
      const entity = pipelineComponent(name, documentUrlOf(name));
      entity.metadata.annotations = {};
      this.#entities.set(name, entity);
    }
    const { host } = new URL(documentUrlOf(''));
    this.backend = await startBackend({
      features: [
        gitModule,
        ociModule,
        kubernetesModule,
        this.discovery.module,
        provideService(coreServices.discovery, flux.plane.discovery),
        provideService(coreServices.urlReader, documentReader(this.#documents)),
      ],
      entities: [...this.#entities.values()],
      config: { promotions, backend: { reading: { allow: [{ host }] } } },
    });
    // Backstage's test backend listens on all interfaces.
    const { server } = this.backend;
    const port = server.port();
    await once(server.close().listen(port, '127.0.0.1'), 'listening');
  }

  async stop(): Promise<void> {
    await this.backend?.stop();
  }

  /** Gives a component a pipeline of the same name. */
  async declare(name: string, spec: object): Promise<void> {
    this.#documents[name] = JSON.stringify({
      apiVersion: 'promotions/v1alpha1',
      kind: 'Pipeline',
      metadata: { name },
      spec,
    });
    this.#entities.get(name)!.metadata = pipelineComponent(
      name,
      documentUrlOf(name),
    ).metadata;
    await this.runTask('read-documents');
    expect(await this.listPipelines(name)).toMatchObject([
      { document: { errors: [] } },
    ]);
  }

  async remove(name: string): Promise<void> {
    this.#entities.get(name)!.metadata.annotations = {};
    await this.runTask('read-documents');
  }

  async listPipelines(component: string) {
    const entityRef = `component:default/${component}`;
    return (await this.backend.client.listPipelines({ entityRef })).items;
  }

  /** Queues a scheduled task, because the mock scheduler cannot run one twice at a time. */
  runTask(id: string): Promise<void> {
    const result = this.#lastTask.then(() => this.backend.runTask(id));
    this.#lastTask = Promise.allSettled([result]);
    return result;
  }
}
