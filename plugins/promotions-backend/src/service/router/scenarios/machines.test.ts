import { authServiceFactory } from '@backstage/backend-defaults/auth';
import { httpAuthServiceFactory } from '@backstage/backend-defaults/httpAuth';
import { permissionsServiceFactory } from '@backstage/backend-defaults/permissions';
import {
  BackstageCredentials,
  coreServices,
  createServiceFactory,
} from '@backstage/backend-plugin-api';
import { mockCredentials } from '@backstage/backend-test-utils';
import { catalogServiceRef } from '@backstage/plugin-catalog-node';
import { catalogServiceMock } from '@backstage/plugin-catalog-node/testUtils';
import request from 'supertest';
import { describeSqlite } from '@promotions/testkit/databases';
import { goodDocument, pipeline } from '@promotions/testkit/fixtures';
import { component } from '@promotions/testkit/api';
import { startBackend } from '@promotions/testkit/backend';
import { toStoredEntity } from '../../../database/pipelines/storedEntity';
import { Store } from '../../../database/Store';

/** The tokens from the manual, with their permissions. */
const MACHINES = {
  build: 'promotions.pipeline.read, promotions.freight.create',
  monitor:
    'promotions.pipeline.read, promotions.stage.read, promotions.condition.report',
  agent: 'promotions.pipeline.read, promotions.stage.read',
};

const tokenOf = (name: string) => `token-of-${name}-0123456789`;

describeSqlite('a service with a restricted token', databases => {
  it('can only do what the token allows', async () => {
    const { database } = await databases.create();
    const store = await Store.create({ database });
    const entity = component('podinfo', 'group:default/team-a');
    const { id } = await store.savePipelineDocument(
      goodDocument({ pipeline: pipeline(), entity: toStoredEntity(entity) }),
      new Date(),
    );
    const backend = await startBackend({
      database,
      features: [
        authServiceFactory,
        httpAuthServiceFactory,
        permissionsServiceFactory,
        // Request a token first, as the real catalog client does.
        createServiceFactory({
          service: catalogServiceRef,
          deps: { auth: coreServices.auth },
          factory: ({ auth }) => {
            const catalog = catalogServiceMock({ entities: [entity] });
            return Object.assign(catalog, {
              getEntitiesByRefs: async (
                query: Parameters<typeof catalog.getEntitiesByRefs>[0],
                { credentials }: { credentials: BackstageCredentials },
              ) => {
                await auth.getPluginRequestToken({
                  onBehalfOf: credentials,
                  targetPluginId: 'catalog',
                });
                const { items } = await catalog.getEntities();
                return { items: query.entityRefs.map(() => items[0]) };
              },
            });
          },
        }),
      ],
      config: {
        permission: { enabled: true },
        backend: {
          auth: {
            externalAccess: Object.entries(MACHINES).map(
              ([subject, permission]) => ({
                type: 'static',
                options: { token: tokenOf(subject), subject },
                accessRestrictions: [{ plugin: 'promotions', permission }],
              }),
            ),
          },
        },
      },
    });
    const send = (
      service: keyof typeof MACHINES,
      method: 'get' | 'post' | 'put',
      path: string,
      body?: object,
    ) =>
      request(backend.server)
        [method](`/api/promotions${path}`)
        .set('Authorization', `Bearer ${tokenOf(service)}`)
        .send(body);
    const call = async (...args: Parameters<typeof send>) =>
      (await send(...args)).status;
    const errorsFor = async (service: keyof typeof MACHINES, stage: string) =>
      [
        await send(service, 'post', `/pipelines/${id}/promotions`, {
          stage,
          freight: 'any',
        }),
        await send(
          service,
          'put',
          `/pipelines/${id}/stages/${stage}/conditions/Healthy`,
          { status: 'True' },
        ),
      ].map(({ body }) => body.error.message.replace(stage, '<stage>'));
    const freight = {
      artifacts: [{ kind: 'generic', name: 'app', version: '1.0.0' }],
    };
    const condition = `/pipelines/${id}/stages/dev/conditions/Healthy`;
    const policy = { name: 'all', autoPromotion: true };
    try {
      const statuses: Record<string, number[]> = {};
      for (const service of ['build', 'monitor', 'agent'] as const) {
        statuses[service] = [
          await call(service, 'get', `/pipelines/${id}/board`),
          await call(service, 'post', `/pipelines/${id}/freight`, freight),
          await call(service, 'put', condition, { status: 'True' }),
          await call(service, 'post', '/policies', policy),
          await call(service, 'post', `/pipelines/${id}/promotions`, {
            stage: 'dev',
            freight: 'any',
          }),
        ];
      }
      expect(statuses).toEqual({
        build: [200, 201, 404, 403, 400],
        monitor: [200, 403, 200, 403, 403],
        agent: [200, 403, 403, 403, 403],
      });

      // The error names the missing permission, whether or not the stage exists.
      const hint = expect.stringContaining('promotions.stage.read');
      const hidden = await errorsFor('build', 'dev');
      expect(hidden).toEqual([hint, hint]);
      expect(await errorsFor('build', 'missing')).toEqual(hidden);
      expect(await errorsFor('agent', 'missing')).not.toContainEqual(hint);
    } finally {
      await backend.stop();
    }
  });
});

describe('a backend plugin', () => {
  it('reads the assignments of templates only if it is the catalog', async () => {
    const backend = await startBackend({});
    const readAs = (subject: string) =>
      request(backend.server)
        .get('/api/promotions/templates/assignments')
        .set(
          'Authorization',
          mockCredentials.service.header({
            onBehalfOf: mockCredentials.service(subject),
            targetPluginId: 'promotions',
          }),
        );

    try {
      expect((await readAs('plugin:catalog')).status).toBe(200);
      expect((await readAs('plugin:search')).status).toBe(403);
    } finally {
      await backend.stop();
    }
  });
});
