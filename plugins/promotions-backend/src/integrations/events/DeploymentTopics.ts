import { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';
import { EventParams, EventsService } from '@backstage/plugin-events-node';
import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../lib/messageOf';
import { EventReceiver } from './EventReceiver';
import { EventTopic, EventSenders, ConfiguredSender } from './Sender';

/** Maximum number of attempts for an event that fails temporarily. */
const MAX_ATTEMPTS = 5;
const RETRY_MS = 1000;

export interface DeploymentTopicsOptions {
  events: EventsService;
  /**
   * The trusted topics, each with the sender that its events are attributed to.
   */
  topics: EventTopic[];
  senders: EventSenders;
  receiver: EventReceiver;
  logger: LoggerService;
  retryMs?: number;
}

/**
 * Subscribes to deployment events on the events service. Bodies, rules and
 * grants are the same as over HTTP. There is no response, so rejections appear
 * only in the log and the audit trail.
 */
export async function listenForDeployments(
  options: DeploymentTopicsOptions,
): Promise<void> {
  const { events, topics } = options;
  if (topics.length > 0) {
    await events.subscribe({
      id: 'promotions-deployments',
      topics: topics.map(({ topic }) => topic),
      onEvent: params => onEvent(options, params),
    });
  }
}

/** @throws ServiceUnavailableError if the event may be redelivered */
async function onEvent(
  options: DeploymentTopicsOptions,
  { topic, eventPayload }: EventParams,
): Promise<void> {
  const { topics, senders, logger } = options;
  const topicConfig = topics.find(item => item.topic === topic);
  const sender = topicConfig && senders.get(topicConfig.sender);
  if (!sender) {
    return;
  }
  const body = Buffer.from(JSON.stringify(eventPayload) ?? '');
  try {
    const { message } = await receive(
      options,
      sender,
      body,
      topicConfig.format,
    );
    logger.debug(`Deployment event on topic ${topic}: ${message}`);
  } catch (error) {
    logger.warn(
      `Rejected a deployment event on topic ${topic}: ${messageOf(error)}`,
    );
    if (error instanceof ServiceUnavailableError) {
      throw error;
    }
  }
}

async function receive(
  { receiver, retryMs = RETRY_MS }: DeploymentTopicsOptions,
  sender: ConfiguredSender,
  body: Buffer,
  format: EventTopic['format'],
) {
  for (let attempt = 1; ; attempt++) {
    try {
      if (receiver.admit(sender) > 0) {
        throw new ServiceUnavailableError(
          `Sender ${sender.name} has reached its rate limit.`,
        );
      }
      return await receiver.receive(sender, body, format);
    } catch (error) {
      if (
        attempt >= MAX_ATTEMPTS ||
        !(error instanceof ServiceUnavailableError)
      ) {
        throw error;
      }
      await sleep(retryMs * attempt);
    }
  }
}
