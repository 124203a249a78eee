import { BackendFeature, coreServices } from '@backstage/backend-plugin-api';
import { Entity } from '@backstage/catalog-model';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
import gitModule from '@promotions/backstage-plugin-promotions-backend-module-git';
import githubModule from '@promotions/backstage-plugin-promotions-backend-module-github';
import kubernetesModule from '@promotions/backstage-plugin-promotions-backend-module-kubernetes';
import ociModule from '@promotions/backstage-plugin-promotions-backend-module-oci';
import {
  documentReader,
  documentUrlOf,
  pipelineComponent,
  provideService,
  RunningBackend,
  startBackend,
} from '@promotions/testkit/backend';
import { TestGithub } from '@promotions/testkit/github';
import { stringify } from 'yaml';
import { STAGES } from './manifests';
import { Service } from './Service';
import { Target } from './Target';

/** The developer and the owner are both in the team that owns the component. */
export const USERS = { developer: 'ada', owner: 'olga', approver: 'rita' };

interface RecipeOptions {
  service: Service;
  github: TestGithub;
  connection: Target['connection'];
  features: BackendFeature[];
  /** Whether another tool deploys every stage at first. */
  isWatching?: boolean;
  /** Receives the document, which can be edited afterwards. */
  documents: Record<string, string>;
}

/** Starts a backend with the pipeline and configuration of `docs/guides/gitops-recipe.md`. */
export async function startRecipe(
  options: RecipeOptions,
): Promise<RunningBackend> {
  const { service, connection, features, documents } = options;
  documents[service.name] = pipelineDocument(options);
  // The port is known only after the start.
  let baseUrl = '';
  const getBaseUrl = async (plugin: string) =>
    (plugin === 'kubernetes' && connection.kubernetesUrl) ||
    `${baseUrl}/api/${plugin}`;
  const backend = await startBackend({
    features: [
      gitModule,
      githubModule,
      kubernetesModule,
      ociModule,
      notificationsPlugin,
      provideService(coreServices.discovery, {
        getBaseUrl,
        getExternalBaseUrl: getBaseUrl,
      }),
      provideService(coreServices.urlReader, documentReader(documents)),
      ...features,
    ],
    entities: [
      {
        ...pipelineComponent(service.name, documentUrlOf(service.name)),
        relations: [{ type: 'ownedBy', targetRef: 'group:default/team' }],
      },
      group('team', [USERS.developer, USERS.owner]),
      group('release', [USERS.approver]),
    ],
    config: configuration(options),
  });
  baseUrl = backend.baseUrl;
  return backend;
}

function pipelineDocument(options: RecipeOptions) {
  const { service, github, connection, isWatching } = options;
  return stringify({
    apiVersion: 'promotions/v1alpha1',
    kind: 'Pipeline',
    metadata: { name: service.name },
    spec: {
      image: `http://${service.image}`,
      promotion: {
        strategy: isWatching ? 'external' : 'commit',
        repository: github.cloneUrl,
        kustomize: { path: 'app/${{ stage.name }}' },
        ...connection.promotion,
      },
      stages: STAGES.map(name => ({
        name,
        promotion:
          name === 'prod' && !isWatching
            ? { strategy: 'pull-request' }
            : undefined,
        ...connection.stage?.(name),
      })),
    },
  });
}

function configuration({ service, github, connection }: RecipeOptions) {
  const registry = { url: `http://${service.image}`, allowLoopback: true };
  const cluster = { cluster: 'test', namespaces: ['argocd'] };
  const { granted, production } = connection.clusters ?? {
    granted: [cluster],
    production: [{ ...cluster, names: ['*-prod', '*-prod-*'] }],
  };
  const folders = (...paths: string[]) => [{ url: github.cloneUrl, paths }];
  const approval = { from: ['group:default/release'] };
  return {
    integrations: { github: [github.integration] },
    promotions: {
      limits: { drain: '1s' },
      git: { pullRequests: { interval: '1s' } },
      senders: connection.senders,
      argocd: connection.argocd,
      grants: [
        {
          name: 'all',
          repositories: [registry, github.grant],
          clusters: granted,
        },
      ],
      environments: [
        {
          name: 'pre-production',
          owns: { repositories: folders('*/dev', '*/staging') },
        },
        {
          name: 'production',
          owns: {
            repositories: folders('*/prod', '*/prod-*', '*/base'),
            clusters: production,
          },
        },
      ],
      policies: [
        {
          name: 'automatic',
          environments: ['pre-production'],
          autoPromotion: true,
        },
        {
          name: 'release',
          environments: ['production'],
          gates: [{ name: 'release', approval }],
        },
      ],
    },
  };
}

function group(name: string, members: string[]): Entity {
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Group',
    metadata: { name, namespace: 'default' },
    relations: members.map(member => ({
      type: 'hasMember',
      targetRef: `user:default/${member}`,
    })),
  };
}
