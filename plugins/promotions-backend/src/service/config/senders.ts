import { Config } from '@backstage/config';
import { parseEntityRef } from '@backstage/catalog-model';
import { apiLimits } from '@promotions/backstage-plugin-promotions-common';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { entities } from '../../engine/administration/schemas';
import { ask } from './ask';
import {
  HOUR,
  MINUTE,
  number,
  NumberSetting,
  readNumbers,
  SECOND,
  duration,
} from './numbers';
import {
  DEFAULT_INTAKE,
  IntakeLimits,
} from '../../integrations/reportResolver/EventIntake';
import {
  DEFAULT_EVENT_LIMITS,
  EventLimits,
} from '../../integrations/events/EventReceiver';
import {
  PollConfig,
  EVENT_FORMATS,
  EventTopic,
} from '../../integrations/events/Sender';

const KIB = 1024;

const { perSender, total, failures } = DEFAULT_EVENT_LIMITS;

/** Settings of `promotions.events`: rate limits and batching. */
export const EVENTS = {
  bodyBytes: number(DEFAULT_EVENT_LIMITS.bodyBytes, KIB, 1024 * KIB),
  skew: duration(DEFAULT_EVENT_LIMITS.skewMs, SECOND, HOUR),
  senderPerSecond: number(perSender.perSecond, 1, 100_000),
  senderBurst: number(perSender.burst, 1, 1_000_000),
  totalPerSecond: number(total.perSecond, 1, 100_000),
  totalBurst: number(total.burst, 1, 1_000_000),
  failuresPerSecond: number(failures.perSecond, 1, 1_000),
  failureBurst: number(failures.burst, 1, 10_000),
  batch: number(DEFAULT_INTAKE.batch, 1, 5_000),
  batchDelay: duration(DEFAULT_INTAKE.delayMs, 0, SECOND),
  waiting: number(DEFAULT_INTAKE.waiting, 1, 100_000),
  timeout: duration(DEFAULT_INTAKE.timeoutMs, 100, MINUTE),
} satisfies Record<string, NumberSetting>;

/** Deployment event settings. Durations are in milliseconds. */
export interface EventsConfig {
  limits: EventLimits;
  intake: IntakeLimits;
  topics: EventTopic[];
}

/** A string that may contain wildcard references such as `$1`. */
const substitutable = (pattern: RegExp, message: string) =>
  z
    .string()
    .min(1)
    .max(apiLimits.reference)
    .refine(value => value.includes('$') || pattern.test(value), { message });

const glob = z.string().min(1).max(apiLimits.reference);

const mapping = z
  .strictObject({
    kind: glob.optional(),
    namespace: glob.optional(),
    name: glob.optional(),
    entityRef: z
      .string()
      .max(apiLimits.reference)
      .refine(isEntityRef, {
        message:
          'must be an entity reference, such as component:default/podinfo',
      })
      .optional(),
    pipeline: substitutable(
      /^[A-Za-z0-9][\w-]*$/,
      'must be a name or ID',
    ).optional(),
    stage: glob.optional(),
    target: glob.optional(),
    revisionFrom: z.string().min(1).max(apiLimits.reference).optional(),
  })
  .refine(
    ({ entityRef, pipeline, stage, target, revisionFrom }) =>
      [entityRef, pipeline, stage, target, revisionFrom].some(
        value => value !== undefined,
      ),
    {
      message:
        'must set at least one of entityRef, pipeline, stage, target and revisionFrom',
    },
  )
  .superRefine(({ kind, namespace, name, ...outputs }, context) => {
    const wildcards = [kind, namespace, name].join('').split('*').length - 1;
    for (const key of ['entityRef', 'pipeline', 'stage', 'target'] as const) {
      const unmatched = Array.from(
        outputs[key]?.matchAll(/\$([1-9])/g) ?? [],
      ).find(([, group]) => Number(group) > wildcards);
      if (unmatched) {
        context.addIssue({
          code: 'custom',
          path: [key],
          message: `${unmatched[0]} has no wildcard to refer to. Wildcards (*) in kind, namespace and name: ${wildcards}`,
        });
      }
    }
  });

const format = z.enum(EVENT_FORMATS);

export const senders = z.array(
  z
    .strictObject({
      name: z.string().min(1).max(100),
      secrets: z
        .array(
          z
            .string()
            .min(16, 'must be at least 16 characters long')
            .refine(secret => secret.trim() !== '', 'must not be blank'),
        )
        .max(
          2,
          'must have at most two entries: the current secret and the next one',
        )
        .default([]),
      entities,
      auth: z.enum(['hmac', 'token']).default('hmac'),
      format: format.default('promotions'),
      mappings: z.array(mapping).max(1000).default([]),
      ask: ask.optional(),
    })
    .refine(sender => !sender.ask || sender.format !== 'promotions', {
      path: ['ask'],
      message: 'requires the format flux or argocd',
    })
    .refine(({ auth, secrets }) => auth !== 'token' || secrets.every(isToken), {
      path: ['secrets'],
      message:
        'must contain only letters, digits and symbols, without whitespace, when auth is token',
    }),
);

export const topics = z.array(
  z.strictObject({
    topic: z.string().min(1).max(255),
    sender: z.string().min(1),
    format: format.optional(),
  }),
);

/**
 * Reads `promotions.events`.
 *
 * @param config - the `promotions` configuration
 * @param eventTopics - the parsed `events.topics`
 * @throws InputError naming the invalid key
 */
export function readEvents(
  config: Config | undefined,
  eventTopics: EventTopic[],
): EventsConfig {
  const { bodyBytes, skew, waiting, timeout, batch, ...rates } = readNumbers(
    config,
    'events',
    EVENTS,
    ['topics'],
  );
  return {
    limits: {
      bodyBytes,
      skewMs: skew,
      perSender: {
        perSecond: rates.senderPerSecond,
        burst: rates.senderBurst,
      },
      total: { perSecond: rates.totalPerSecond, burst: rates.totalBurst },
      failures: {
        perSecond: rates.failuresPerSecond,
        burst: rates.failureBurst,
      },
    },
    intake: {
      batch,
      delayMs: rates.batchDelay,
      waiting,
      timeoutMs: timeout,
    },
    topics: eventTopics,
  };
}

/**
 * @throws InputError if a topic is duplicated or has an unknown sender, or a
 * sender has no way to report
 */
export function validateSenderTopics(
  all: Array<{ name: string; secrets: string[]; ask?: PollConfig }>,
  eventTopics: EventTopic[],
): void {
  const names = new Set(all.map(({ name }) => name));
  const seen = new Set<string>();
  for (const [index, { topic, sender }] of eventTopics.entries()) {
    const path = `promotions.events.topics[${index}]`;
    if (!names.has(sender)) {
      throw ConfigError.at(
        `${path}.sender`,
        `sender ${sender} not found in promotions.senders`,
      );
    }
    if (seen.has(topic)) {
      throw ConfigError.at(
        `${path}.topic`,
        `duplicate topic ${topic}. Remove one of the entries`,
      );
    }
    seen.add(topic);
  }
  const unusable = all.findIndex(
    ({ name, secrets, ask: polling }) =>
      secrets.length === 0 &&
      !polling &&
      !eventTopics.some(({ sender }) => sender === name),
  );
  if (unusable >= 0) {
    throw ConfigError.at(
      `promotions.senders[${unusable}].secrets`,
      `${all[unusable].name} needs a secret, a topic in promotions.events.topics, or ask`,
    );
  }
}

/**
 * Rejects secrets that senders share. The sender name is not signed, so a
 * shared secret would let one sender impersonate another.
 *
 * @throws InputError
 */
export function withUniqueSecrets<
  T extends { name: string; secrets: string[] },
>(items: T[]): T[] {
  const owners = new Map<string, string>();
  for (const [index, item] of items.entries()) {
    for (const secret of item.secrets) {
      const owner = owners.get(secret);
      if (owner !== undefined && owner !== item.name) {
        throw ConfigError.at(
          `promotions.senders[${index}].secrets`,
          `${item.name} has the same secret as ${owner}. Give each sender its own secret`,
        );
      }
      owners.set(secret, item.name);
    }
  }
  return items;
}

function isEntityRef(text: string): boolean {
  try {
    parseEntityRef(text.replace(/\$[1-9]/g, 'x'));
    return true;
  } catch {
    return false;
  }
}

/** Whether a secret can be sent in a header without encoding. */
function isToken(secret: string): boolean {
  return /^[\x21-\x7e]+$/.test(secret);
}
