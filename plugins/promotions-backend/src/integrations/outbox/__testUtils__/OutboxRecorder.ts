import { EventParams } from '@backstage/plugin-events-node';
import { NotificationSendOptions } from '@backstage/plugin-notifications-node';
import { createMockStepContext } from '@promotions/backstage-plugin-promotions-node/testUtils';
import { TestEngine, until } from '@promotions/testkit/engine';
import { ChatChannelConfig } from '../../notifications/ChatChannel';
import { createOutboxSender, OutboxServices } from '../createOutboxSender';
import {
  NOTIFICATION_KINDS,
  NotificationKind,
} from '../../notifications/kinds';
import { OutboxSender } from '../OutboxSender';
import { PipelineAccess } from '../../../engine/PipelineAccess';

/** Runs the real outbox sender, and records what it sends. */
export class OutboxRecorder {
  readonly notifications: NotificationSendOptions[] = [];
  readonly events: EventParams[] = [];
  /** Pipeline IDs. */
  readonly signals: string[] = [];
  readonly #sender: OutboxSender;

  /** Sends what the outbox has, and returns the notifications. */
  static async drain(
    { access, knex }: Pick<TestEngine, 'access' | 'knex'>,
    chat?: ChatChannelConfig[],
    services?: Partial<OutboxServices>,
  ) {
    const recorder = new OutboxRecorder(access, chat, services);
    await until(async () => !(await knex('outbox').first()));
    await recorder.stop();
    return recorder.notifications.map(it => ({
      ...it.recipients,
      ...it.payload,
    }));
  }

  constructor(
    access: PipelineAccess,
    chat: ChatChannelConfig[] = [],
    services?: Partial<OutboxServices>,
  ) {
    const { logger } = createMockStepContext({ config: {} });
    this.#sender = createOutboxSender({
      services: {
        logger,
        discovery: {
          getBaseUrl: async () => '',
          getExternalBaseUrl: async () => '',
        },
        signals: {
          publish: async ({ message }) => {
            this.signals.push(String(Object(message).pipelineId));
          },
        },
        events: {
          publish: async params => void this.events.push(params),
          subscribe: async () => {},
        },
        notifications: {
          send: async options => void this.notifications.push(options),
        },
        ...services,
      },
      access,
      config: {
        outbox: {
          batch: 50,
          concurrency: 2,
          leaseMs: 20_000,
          pollMs: 50,
          timeoutMs: 5_000,
          giveUpAfterMs: 60_000,
        },
        notifications: { kinds: NOTIFICATION_KINDS },
        chat,
      },
      appUrl: 'https://backstage.example.com',
    });
    this.#sender.start();
  }

  of(kind: NotificationKind): NotificationSendOptions[] {
    return this.notifications.filter(({ payload }) => payload.topic === kind);
  }

  stop(): Promise<void> {
    return this.#sender.stop();
  }
}
