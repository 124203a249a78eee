import { Config } from '@backstage/config';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import {
  DAY,
  MINUTE,
  NumberSetting,
  readNumbers,
  SECOND,
  sectionOf,
  duration,
} from './numbers';

/** Numeric settings of `promotions.queue`. */
const QUEUE = {
  poll: duration(500, 100, MINUTE),
} satisfies Record<string, NumberSetting>;

const HEALTH = {
  behindAfter: duration(MINUTE, SECOND, DAY),
} satisfies Record<string, NumberSetting>;

/**
 * Settings for sharing work between replicas. Durations are in milliseconds.
 */
export interface QueueConfig {
  queue: { schema?: string; listen: boolean; pollMs: number };
  health: { behindAfterMs: number };
}

/**
 * @param config - the `promotions` configuration
 * @throws InputError naming the invalid key
 */
export function readQueue(config: Config | undefined): QueueConfig {
  const { poll } = readNumbers(config, 'queue', QUEUE, ['schema', 'listen']);
  const { behindAfter } = readNumbers(config, 'health', HEALTH);
  const section = sectionOf(config, 'queue');
  const schema = section?.getOptional('schema');
  const listen = section?.getOptional('listen') ?? true;
  if (
    schema !== undefined &&
    !(typeof schema === 'string' && /^[a-zA-Z_][\w-]{0,49}$/.test(schema))
  ) {
    throw ConfigError.at(
      'promotions.queue.schema',
      'must be at most 50 letters, digits, dashes and underscores, and start with a letter or an underscore',
    );
  }
  if (typeof listen !== 'boolean') {
    throw ConfigError.at('promotions.queue.listen', 'must be true or false');
  }
  return {
    queue: { ...(schema !== undefined && { schema }), listen, pollMs: poll },
    health: { behindAfterMs: behindAfter },
  };
}
