import { coreServices, DatabaseService } from '@backstage/backend-plugin-api';
import { mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import { NotFoundError } from '@backstage/errors';
import {
  CatalogService,
  catalogServiceRef,
} from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import {
  AuthorizeResult,
  Permission,
} from '@backstage/plugin-permission-common';
import { StagePermission } from '@promotions/backstage-plugin-promotions-common';
import { ALLOW } from '@promotions/testkit/api';
import { provideService, startBackend } from '@promotions/testkit/backend';
import { until } from '@promotions/testkit/engine';
import {
  createPromotionsStageConditionalDecision,
  promotionsStageConditions as stages,
} from '../../..';

export const fileUrl = (repository: string, path: string) =>
  `https://github.com/acme/${repository}/blob/main/${path}`;

export const document = (name = 'shop', stageNames = ['dev', 'prod']) => `
apiVersion: promotions/v1alpha1
kind: Pipeline
metadata: { name: ${name} }
spec:
  stages:
${stageNames
  .map(
    stage =>
      `    - { name: ${stage}, targets: [{ name: ${stage} }], freight: [{ origin: default, sources: { direct: true } }] }`,
  )
  .join('\n')}
`;

export interface Declaration {
  name?: string;
  namespace?: string;
  owner?: string;
  repository?: string;
  catalogFile?: string;
  /** Defaults to `dir:.`. */
  annotations?: Record<string, string>;
}

function entity({
  name = 'shop',
  namespace = 'default',
  owner = 'team',
  repository = 'shop',
  catalogFile = 'catalog-info.yaml',
  annotations = { 'promotions/pipeline-ref': 'dir:.' },
}: Declaration = {}): Entity {
  const location = `url:${fileUrl(repository, catalogFile)}`;
  return {
    apiVersion: 'backstage.io/v1alpha1',
    kind: 'Component',
    metadata: {
      name,
      namespace,
      annotations: {
        'backstage.io/managed-by-location': location,
        ...annotations,
      },
    },
    spec: { owner },
    relations: [{ type: 'ownedBy', targetRef: `group:default/${owner}` }],
  };
}

/** The editor may act in `dev` only, the rival in the pipelines of `rivals` only. */
function decide(permission: Permission, user: string | undefined) {
  const condition = {
    'user:default/editor': stages.hasStage({ names: ['dev'] }),
    'user:default/rival': stages.isEntityOwner({
      claims: ['group:default/rivals'],
    }),
  }[user ?? ''];
  return condition && /promotion\.create|reject|hold/.test(permission.name)
    ? createPromotionsStageConditionalDecision(
        permission as StagePermission,
        condition,
      )
    : ALLOW;
}

const template = (version: number) =>
  document(`service, version: ${version}`).replace(
    'kind: Pipeline',
    'kind: PipelineTemplate',
  );

/** The real plugin with a mock catalog, URL reader and permission policy. */
export async function identityWorld(database: DatabaseService) {
  const files = new Map([[fileUrl('shop', 'promotions.yaml'), document()]]);
  let entities: Entity[] = [];
  const policies: object[] = [{ name: 'automatic', autoPromotion: true }];
  const start = () =>
    startBackend({
      database,
      entities: false,
      config: {
        promotions: { policies },
      },
      features: [
        provideService(
          catalogServiceRef,
          new Proxy({} as CatalogService, {
            get: (_, method: keyof CatalogService) => {
              const catalog = catalogServiceMock({ entities });
              return catalog[method]?.bind(catalog);
            },
          }),
        ),
        provideService(
          coreServices.urlReader,
          mockServices.urlReader.mock({
            readUrl: async url => {
              const text = files.get(url.replace('/tree/', '/blob/'));
              if (text === undefined) {
                throw new NotFoundError(url);
              }
              return { buffer: async () => Buffer.from(text) };
            },
          }),
        ),
        provideService(
          coreServices.permissions,
          mockServices.permissions.mock({
            authorize: async requests =>
              requests.map(() => ({ result: AuthorizeResult.ALLOW })),
            authorizeConditional: async (queries, { credentials }) =>
              queries.map(({ permission }) =>
                decide(permission, Object(credentials.principal).userEntityRef),
              ),
          }),
        ),
      ],
    });
  let backend = await start();
  const admin = () => backend.as('admin');
  const deployed = async (id: string) => {
    const { stages: all, freight } = await admin().getBoard(id);
    return all.map(
      ({ current }) =>
        freight.find(item => item.id === current[0]?.freight)?.alias,
    );
  };
  const world = {
    files,
    /** The configured policies. A change needs a restart. */
    policies,
    deployed,
    as: (name: string) => backend.as(name),
    /** Replaces the catalog, syncs, and returns the pipelines that are in use. */
    async sync(...declarations: Declaration[]) {
      entities = declarations.map(entity);
      await backend.runTask('read-documents');
      await backend.runTask('roll-out-templates');
      const { items } = await admin().listPipelines({});
      return items.filter(({ state }) => state !== 'Archived');
    },
    async publishTemplate() {
      await admin().publishTemplate({ document: template(1) });
      await admin().publishTemplate({ document: template(2) });
    },
    push: (id: string, alias: string, version: string) =>
      admin().createFreight(id, {
        alias,
        artifacts: [{ kind: 'generic', name: 'shop', version }],
      }),
    untilDeployed: (id: string, alias: string) =>
      until(async () => (await deployed(id)).every(each => each === alias)),
    /** A pipeline that runs `good` everywhere, with a hold on `prod`. */
    async establish(declaration: Declaration = {}, ...others: Declaration[]) {
      const { name = 'shop' } = declaration;
      const { id } = (await world.sync(declaration, ...others)).find(each =>
        each.entityRef.endsWith(`/${name}`),
      )!;
      await world.push(id, 'good', '1.0.0');
      await world.untilDeployed(id, 'good');
      await admin().setHold(id, {
        stage: 'prod',
        origin: 'default',
        reason: 'Incident.',
      });
      return id;
    },
    async restart() {
      await backend.stop();
      backend = await start();
    },
    stop: () => backend.stop(),
  };
  return world;
}
