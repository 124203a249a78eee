import {
  AuthService,
  DiscoveryService,
  LoggerService,
} from '@backstage/backend-plugin-api';
import { CatalogService } from '@backstage/plugin-catalog-node';
import { EventsService } from '@backstage/plugin-events-node';
import { NotificationService } from '@backstage/plugin-notifications-node';
import { SignalsService } from '@backstage/plugin-signals-node';
import { predatesPause } from '@promotions/backstage-plugin-promotions-common/internal';
import { hostname } from 'node:os';
import { ulid } from 'ulid';
import { pendingApproval } from '../../engine/approvals/pendingApproval';
import { readSnapshotIfDeclared } from '../../engine/changePipeline';
import { publishByStep, publishChange } from './changeEvents';
import { Audience } from '../notifications/Audience';
import { ChatChannel, ChatChannelConfig } from '../notifications/ChatChannel';
import { NotificationKind } from '../notifications/kinds';
import { Notifier } from '../notifications/Notifier';
import { OptionalNotifications } from '../notifications/OptionalNotifications';
import { findStageContacts } from '../notifications/findStageContacts';
import { placeOf } from '../notifications/placeOf';
import { withDisplayNames } from '../notifications/userNames';
import {
  OutboxLimits,
  OutboxSender,
  OutboxSenderOptions,
} from './OutboxSender';
import { signalChange } from './signals';
import { PipelineAccess } from '../../engine/PipelineAccess';

export interface OutboxServices {
  /** Without these two, notifications have user names instead of display names. */
  auth?: AuthService;
  catalog?: Pick<CatalogService, 'getEntitiesByRefs'>;
  discovery: DiscoveryService;
  events: EventsService;
  logger: LoggerService;
  notifications: NotificationService;
  signals: SignalsService;
}

interface OutboxOptions {
  services: OutboxServices;
  access: PipelineAccess;
  config: {
    outbox: OutboxLimits;
    notifications: { kinds: readonly NotificationKind[] };
    chat: ChatChannelConfig[];
  };
  appUrl: string;
  sent?: OutboxSenderOptions['sent'];
}

/** Creates the delivery channels: Backstage's notifications and the chats. */
export function createAudiences({
  services,
  config,
  appUrl,
}: OutboxOptions): Audience[] {
  const { logger } = services;
  const backstage = new OptionalNotifications({
    service: services.notifications,
    discovery: services.discovery,
    logger,
  });
  const { timeoutMs } = config.outbox;
  return [
    {
      id: 'backstage',
      isInbox: true,
      kinds: config.notifications.kinds,
      send: message => backstage.send(message),
    },
    ...config.chat.map(
      channel => new ChatChannel(channel, { appUrl, timeoutMs }),
    ),
  ];
}

/**
 * Creates the outbox sender with its signal, event and notification effects.
 */
export function createOutboxSender(
  options: OutboxOptions,
  audiences = createAudiences(options),
): OutboxSender {
  const { services, access, config } = options;
  const { store, now } = access;
  const { logger, auth, catalog } = services;
  const notifier = new Notifier({
    audiences,
    placeOf: (id, stage) => placeOf(access, id, stage),
    findStageContacts: (...args) => findStageContacts(access, ...args),
    store,
    withDisplayNames: async (id, text, facts) =>
      auth && catalog
        ? withDisplayNames({ auth, catalog }, text, async () => [
            facts,
            await readSnapshotIfDeclared(access, id, { partial: true }),
          ])
        : text,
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
