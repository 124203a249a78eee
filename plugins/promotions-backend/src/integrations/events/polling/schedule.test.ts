import { DefaultSchedulerService } from '@backstage/backend-defaults/scheduler';
import { mockServices } from '@backstage/backend-test-utils';
import { metricsServiceMock } from '@backstage/backend-test-utils/alpha';
import { setTimeout as sleep } from 'node:timers/promises';
import { describeEachDatabase } from '@promotions/testkit/databases';
import { SharedJobs } from '../../../queue/SharedJobs';
import {
  createPollingFixture,
  applications,
  stopServers,
} from '../__testUtils__/polling';
import { SenderPoller } from './SenderPoller';

afterEach(stopServers);

describeEachDatabase('replicas at startup', databases => {
  it('poll the controller immediately and only once', async () => {
    const database = await databases.create();
    // Delay the response: a replica that starts after it would correctly poll
    // again.
    let allStarted = () => {};
    const started = new Promise<void>(resolve => {
      allStarted = resolve;
    });
    const api = await createPollingFixture(database, 'argocd', async () => {
      await started;
      return applications();
    });
    const stops: Array<() => void> = [];
    const replica = () =>
      DefaultSchedulerService.create({
        database: mockServices.database.mock({
          getClient: async () => database.knex,
        }),
        logger: mockServices.logger.mock(),
        metrics: metricsServiceMock.mock(),
        pluginMetadata: { getId: () => 'promotions' },
        httpRouter: mockServices.httpRouter.mock(),
        rootLifecycle: mockServices.rootLifecycle.mock({
          addShutdownHook: stop => stops.push(stop),
        }),
      });
    const poller = new SenderPoller({
      ...api,
      now: () => api.state.now,
      logger: api.logger,
    });
    for (const scheduler of [replica(), replica()]) {
      const jobs = new SharedJobs({ ...api, scheduler });
      await poller.schedule(jobs, api.senders.values());
    }
    allStarted();
    for (let i = 0; i < 200 && api.server.recorded.length === 0; i++) {
      await sleep(100);
    }
    await sleep(1000);
    stops.forEach(stop => stop());
    expect(api.server.recorded).toHaveLength(1);
  });
});
