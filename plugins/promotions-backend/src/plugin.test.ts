import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { durationToMilliseconds, HumanDuration } from '@backstage/types';
import {
  PromotionsExtensionPoint,
  promotionsExtensionPoint,
} from '@promotions/backstage-plugin-promotions-node';
import request from 'supertest';
import { describePostgres } from '@promotions/testkit/databases';
import { provideService, startBackend } from '@promotions/testkit/backend';
import { Registry } from './engine/registry';
import { runnerOf } from './execution/worker/__testUtils__/work';

describe('promotionsPlugin', () => {
  it('starts, serves its API and registers its actions', async () => {
    const backend = await startBackend();
    try {
      const get = (path: string) =>
        request(backend.server)
          .get(`/api/promotions${path}`)
          .set('Authorization', mockCredentials.service.header());

      expect((await get('/health')).body).toMatchObject({ status: 'ok' });
      expect((await get('/pipelines')).body).toEqual({ items: [] });
      const { body } = await get('/.backstage/actions/v1/actions');
      expect(body.actions.map(({ id }: { id: string }) => id)).toContain(
        'promotions:promote',
      );
    } finally {
      await backend.stop();
    }
  });

  it('starts every scheduled job within five minutes, so that frequent restarts skip none', async () => {
    const scheduler = mockServices.scheduler();
    const scheduleTask = jest.spyOn(scheduler, 'scheduleTask');
    const backend = await startBackend({
      features: [provideService(coreServices.scheduler, scheduler)],
      config: { promotions: { history: { interval: '1d' } } },
    });
    await backend.stop();

    const jobs = scheduleTask.mock.calls.map(([job]) => job);
    expect(jobs.map(({ id }) => id)).toContain('archive-history');
    const late = jobs.filter(
      ({ initialDelay = {} }) =>
        durationToMilliseconds(initialDelay as HumanDuration) > 5 * 60_000,
    );
    expect(late.map(({ id }) => id)).toEqual([]);
  });

  it('lets a module replace the steps whose names were free in 1.0.0', async () => {
    const runners = [
      'env-update',
      'properties-update',
      'tfvars-update',
      'toml-parse',
      'toml-update',
    ].map(uses => runnerOf(uses, () => ({})));
    let registry: PromotionsExtensionPoint | undefined;
    const module = createBackendModule({
      pluginId: 'promotions',
      moduleId: 'formats',
      register: reg =>
        reg.registerInit({
          deps: { promotions: promotionsExtensionPoint },
          async init({ promotions }) {
            registry = promotions;
            promotions.addStepRunner(...runners);
          },
        }),
    });
    const backend = await startBackend({ features: [module] });
    await backend.stop();
    for (const runner of runners) {
      expect((registry as Registry).steps.get(runner.uses)).toBe(runner);
    }
  });
});

describePostgres('promotionsPlugin with several replicas', databases => {
  it('starts, shares a queue in a separate schema, and stops', async () => {
    const first = await databases.createEmpty();
    const second = await first.replica();
    const backends = await Promise.all([
      startBackend({ database: first.database }),
      startBackend({ database: second.database }),
    ]);
    const { rows } = await first.knex.raw(
      "select nspname from pg_namespace where nspname = current_schema() || '_queue'",
    );
    expect(rows).toHaveLength(1);
    for (const backend of backends) {
      const { body } = await request(backend.server)
        .get('/api/promotions/health')
        .set('Authorization', mockCredentials.service.header());
      expect(body).toMatchObject({ status: 'ok' });
    }
    await Promise.all(backends.map(backend => backend.stop()));
  });
});
