import { DatabaseService, ServiceFactory } from '@backstage/backend-plugin-api';
import { startBackend } from '@promotions/testkit/backend';
import kubernetesModule from '..';

export type KubernetesBackend = Awaited<ReturnType<typeof startWithModule>>;

/**
 * Starts the test backend with this module and the component `podinfo`.
 *
 * @throws Error with the errors of the document
 */
export async function startWithModule(options: {
  /** Discovery service that resolves the Kubernetes plugin. */
  discovery?: ServiceFactory;
  document: string;
  promotions?: object;
  database?: DatabaseService;
}) {
  const { discovery, document, promotions, database } = options;
  const backend = await startBackend({
    features: discovery ? [kubernetesModule, discovery] : [kubernetesModule],
    documents: { podinfo: document },
    config: { promotions: { limits: { drain: '1s' }, ...promotions } },
    database,
  });
  try {
    return { ...backend, pipelineId: (await backend.pipeline()).id };
  } catch (error) {
    await backend.stop();
    throw error;
  }
}
