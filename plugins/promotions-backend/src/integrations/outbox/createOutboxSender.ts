import { DiscoveryService, LoggerService } from '@backstage/backend-plugin-api';
import { EventsService } from '@backstage/plugin-events-node';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { SignalsService } from '@backstage/plugin-signals-node';
import { predatesPause } from '@promotions/backstage-plugin-promotions-common/engine';
import { hostname } from 'node:os';
import { ulid } from 'ulid';
import { pendingApproval } from '../../engine/approvals/pendingApproval';
import {
  PipelineAccess,
  readSnapshotIfDeclared,
} from '../../engine/changePipeline';
import { publishByStep, publishChange } from './changeEvents';
import { ChatChannel, ChatChannelConfig } from '../notifications/ChatChannel';
import { NotificationKind } from '../notifications/kinds';
import { Notifier } from '../notifications/Notifier';
import { OptionalNotifications } from '../notifications/OptionalNotifications';
import {
  OutboxLimits,
  OutboxSender,
  OutboxSenderOptions,
} from './OutboxSender';
import { signalChange } from './signals';

export interface OutboxServices {
  discovery: DiscoveryService;
  events: EventsService;
  logger: LoggerService;
  notifications: NotificationService;
  signals: SignalsService;
}

/**
 * Creates the outbox sender with its signal, event and notification effects.
 */
export function createOutboxSender(options: {
  services: OutboxServices;
  access: PipelineAccess;
  config: {
    outbox: OutboxLimits;
    notifications: { kinds: readonly NotificationKind[] };
    chat: ChatChannelConfig[];
  };
  appUrl: string;
  sent?: OutboxSenderOptions['sent'];
}): OutboxSender {
  const { services, access, config, appUrl } = options;
  const { store, now } = access;
  const { logger } = services;
  const backstage = new OptionalNotifications({
    service: services.notifications,
    discovery: services.discovery,
    logger,
  });
  const { timeoutMs } = config.outbox;
  const notifier = new Notifier({
    audiences: [
      {
        id: 'backstage',
        kinds: config.notifications.kinds,
        send: message => backstage.send(message),
      },
      ...config.chat.map(
        channel => new ChatChannel(channel, { appUrl, timeoutMs, logger }),
      ),
    ],
    placeOf: async (id, stage = '') => {
      const snapshot = await readSnapshotIfDeclared(access, id, {
        partial: true,
      });
      const {
        name: environment,
        formerNames,
        owners,
      } = snapshot?.memberships?.get(stage)?.environment ?? {};
      // A pipeline whose document was never valid has no snapshot.
      const entity = (snapshot ?? (await store.getPipelineDocument(id)))
        ?.entity;
      return entity && { entity, environment, formerNames, owners };
    },
    store,
    findPendingApproval: (...args) => pendingApproval(access, ...args),
  });
  return new OutboxSender({
    store,
    effects: {
      signal: id => signalChange(services.signals, id),
      publish: async (id, entry, entityRef) => {
        // The entity ref is missing if the pipeline was deleted.
        if (entityRef !== undefined) {
          await publishChange(services.events, { id, entityRef }, entry);
          // A step's event can trigger a deployment.
          if (!predatesPause(entry.at, access.configured.pausedSince)) {
            await publishByStep(services.events, { id, entityRef }, entry);
          }
        }
      },
      concernsPeople: entry => notifier.concerns(entry),
      notify: (...args) => notifier.notify(...args),
    },
    worker: `${hostname()}-${process.pid}-${ulid()}`,
    now,
    logger,
    limits: config.outbox,
    sent: options.sent,
  });
}
