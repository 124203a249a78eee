/** Valid topic names of the events service. */
export const TOPIC_PATTERN =
  /^[A-Za-z0-9](?:[A-Za-z0-9._-]{0,252}[A-Za-z0-9])?$/;
export const TOPIC_HELP =
  'must be a topic name (letters, digits, dots, dashes and underscores)';

/** A topic, or a prefix followed by `.*`. */
export const GRANTED_TOPIC_PATTERN =
  /^[A-Za-z0-9](?:[A-Za-z0-9._-]{0,250}[A-Za-z0-9])?(?:\.\*)?$/;

/**
 * Reserved for the plugin's own events, so that pipelines cannot forge them.
 */
const RESERVED_TOPIC = 'promotions';

/** Whether the topic is reserved and cannot be granted. */
export function isReservedTopic(topic: string): boolean {
  return topic === RESERVED_TOPIC || topic.startsWith(`${RESERVED_TOPIC}.`);
}

/** @param granted - a topic or pattern from a grant */
export function coversTopic(granted: string, topic: string): boolean {
  return granted.endsWith('.*')
    ? topic.startsWith(granted.slice(0, -1))
    : topic === granted;
}
