import {
  coreServices,
  createBackendModule,
} from '@backstage/backend-plugin-api';
import { mockCredentials, mockServices } from '@backstage/backend-test-utils';
import { Entity } from '@backstage/catalog-model';
import {
  NotificationSendOptions,
  notificationService,
} from '@backstage/plugin-notifications-node';
import notificationsPlugin from '@backstage/plugin-notifications-backend';
import { startBackend } from '@promotions/testkit/backend';
import request from 'supertest';
import { TestServer } from '@promotions/testkit/net';
import { OptionalNotifications } from './OptionalNotifications';

const entity = (
  kind: string,
  name: string,
  relations: Array<[string, string]>,
): Entity => ({
  apiVersion: 'backstage.io/v1alpha1',
  kind,
  metadata: { name, namespace: 'default' },
  relations: relations.map(([type, targetRef]) => ({ type, targetRef })),
});

const entities = [
  entity('Component', 'podinfo', [['ownedBy', 'group:default/team']]),
  entity('Group', 'team', [
    ['hasMember', 'user:default/ada'],
    ['hasMember', 'user:default/ben'],
  ]),
];

/** Starts a backend with a module that sends notifications. */
async function start(options: { installed: boolean }) {
  const logger = mockServices.logger.mock();
  let time = 0;
  let notifications!: OptionalNotifications;
  const sender = createBackendModule({
    pluginId: 'promotions',
    moduleId: 'sender',
    register(reg) {
      reg.registerInit({
        deps: {
          discovery: coreServices.discovery,
          service: notificationService,
        },
        async init(services) {
          notifications = new OptionalNotifications({
            ...services,
            logger,
            monotonic: () => time,
          });
        },
      });
    },
  });
  const backend = await startBackend({
    entities,
    features: options.installed ? [sender, notificationsPlugin] : [sender],
  });
  return {
    backend,
    logger,
    send: (sent: NotificationSendOptions) => notifications.send(sent),
    later: (ms: number) => {
      time += ms;
    },
    of: async (user: string) => {
      const { body } = await request(backend.server)
        .get('/api/notifications')
        .set('Authorization', mockCredentials.user.header(user));
      return body.notifications as Array<{
        payload: NotificationSendOptions['payload'];
      }>;
    },
  };
}

function notification(title: string, except?: string): NotificationSendOptions {
  return {
    recipients: {
      type: 'entity',
      entityRef: ['component:default/podinfo'],
      ...(except && { excludeEntityRef: [except] }),
    },
    payload: {
      title,
      link: '/promotions/runs/p1',
      topic: 'stage-failed',
      scope: 'stage-failed:p1',
      severity: 'high',
    },
  };
}

describe('OptionalNotifications', () => {
  it('notifies the owners of an entity once per scope', async () => {
    const { backend, send, of } = await start({ installed: true });
    try {
      await send(notification('v1 failed in prod.', 'user:default/ben'));
      await send(notification('v1 failed in prod again.', 'user:default/ben'));

      expect(await of('user:default/ada')).toMatchObject([
        {
          payload: {
            title: 'v1 failed in prod again.',
            link: '/promotions/runs/p1',
            topic: 'stage-failed',
          },
        },
      ]);
      expect(await of('user:default/ben')).toEqual([]);
    } finally {
      await backend.stop();
    }
  });

  it('drops notifications and logs once if the plugin is not installed', async () => {
    const { backend, logger, send, later } = await start({ installed: false });
    try {
      // During startup, the plugin may not be available yet.
      await expect(send(notification('One.'))).rejects.toThrow('404');

      later(60_000);
      await send(notification('Two.'));
      later(60 * 60_000);
      await send(notification('Three.'));

      expect(logger.info).toHaveBeenCalledTimes(1);
      expect(logger.info).toHaveBeenCalledWith(
        expect.stringContaining('The notifications plugin is not installed'),
      );
    } finally {
      await backend.stop();
    }
  });

  it('rethrows the 404 of another backend that is still starting', async () => {
    const server = await TestServer.start(({ path }) => ({
      status: path.endsWith('/readiness') ? 503 : 404,
    }));
    let time = 0;
    const notifications = new OptionalNotifications({
      service: {
        send: () => Promise.reject(new Error('Failed with status 404')),
      },
      discovery: mockServices.discovery.mock({
        getBaseUrl: async () => `${server.url}/api/notifications`,
      }),
      logger: mockServices.logger.mock(),
      monotonic: () => time,
    });
    time = 60 * 60_000;

    await expect(
      notifications.send(notification('One.')).finally(() => server.stop()),
    ).rejects.toThrow('404');
  });

  it('rethrows other errors for a retry', async () => {
    const logger = mockServices.logger.mock();
    const discovery = mockServices.discovery.mock();
    const failing = new OptionalNotifications({
      service: {
        send: async () => {
          throw new Error('Failed with status 503');
        },
      },
      discovery,
      logger,
      monotonic: (() => {
        let now = 0;
        return () => (now += 120_000);
      })(),
    });

    await expect(failing.send(notification('One.'))).rejects.toThrow('503');
    await expect(failing.send(notification('One.'))).rejects.toThrow('503');
    expect(discovery.getBaseUrl).not.toHaveBeenCalled();
  });
});
