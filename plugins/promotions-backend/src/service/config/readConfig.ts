import { Config } from '@backstage/config';
import {
  Environment,
  Freeze,
  Policy,
} from '@promotions/backstage-plugin-promotions-common';
import {
  ParseGatesOptions,
  toEntityFilter,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { workingDirectory } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { ConfigError } from '@promotions/backstage-plugin-promotions-node/internal';
import { PUSH_TOPICS } from '../../catalog/RepositoryPushes';
import { Contacts } from '../../engine/administration/rules';
import { check, entities, host } from '../../engine/administration/schemas';
import { ChatChannelConfig } from '../../integrations/notifications/ChatChannel';
import { chatChannels } from './chat';
import { readContacts } from './contacts';
import { LimitsConfig, readLimits } from './limits';
import { QueueConfig, readQueue } from './queue';
import { IntervalsConfig, readIntervals } from './intervals';
import {
  configuredEnvironments,
  configuredFreezes,
  configuredPolicies,
  misplacedPolicies,
} from './rules';
import {
  secretName,
  secrets,
  withKnownSecrets,
  withOwnedSecrets,
} from './secrets';
import {
  validateSenderTopics,
  EventsConfig,
  readEvents,
  senders,
  topics,
  withUniqueSecrets,
} from './senders';
import { findMisspelledKeys, readMisplacedPolicies } from './suspiciousKeys';
import { readPolicySettings } from '../../permissions/policy/settings';
import { grantedCluster } from '../../outbound/clusters';
import { GRANTED_TOPIC_PATTERN, isReservedTopic } from '../../outbound/topics';
import { grantedPath } from '../../outbound/writablePaths';
import { SenderConfig } from '../../integrations/events/configuredSenders';
import { GrantOptions } from '../../outbound/grants';
import { builtInConditionSources } from '../../execution/sources';

/**
 * The backend configuration with defaults applied. Durations are in
 * milliseconds.
 */
export interface PromotionsConfig
  extends GrantOptions, LimitsConfig, QueueConfig, IntervalsConfig {
  documents: IntervalsConfig['documents'] & {
    /** Events service topics that report repository pushes. */
    pushTopics: string[];
  };
  senders: SenderConfig[];
  events: EventsConfig;
  chat: ChatChannelConfig[];
  contacts: Contacts;
  /** Ordered from least to most strict. */
  environments: Environment[];
  policies: Policy[];
  freezes: Freeze[];
  /** See `findMisspelledKeys`. */
  misspelledKeys: string[];
  misplacedPolicies: Policy[];
  reservedEnvironments: string[];
  mcp: { allowServiceWrites?: boolean };
  workingDirectory: string;
  /** When the backend started, if `pauseAutomation` is set. */
  pausedSince?: string;
  /** When this backend started. */
  upSince: string;
}

const name = z.string().min(1).max(100);

const DEPLOYMENTS_HELP =
  'must be true, false or a name such as `{entity}/{stage}`: letters, digits, `-_./`, {entity}, {pipeline} and at least {stage}';

const deployments = z.union(
  [
    z.boolean().transform(on => (on ? '{stage}' : undefined)),
    z
      .string()
      .max(100)
      .regex(
        /^(?=.*\{stage\})([\w./-]|\{(entity|pipeline|stage)\})+$/,
        DEPLOYMENTS_HELP,
      ),
  ],
  DEPLOYMENTS_HELP,
);

const grants = z.array(
  z.strictObject({
    name,
    entities,
    environments: z.array(name).min(1).optional(),
    repositories: z
      .array(
        z.strictObject({
          url: z.url({ protocol: /^https?$/ }),
          paths: z.array(grantedPath).optional(),
          deployments: deployments.optional(),
          allowBypass: z.boolean().optional(),
          allowRegistryPush: z.boolean().optional(),
          allowLoopback: z.boolean().default(false),
          credentials: z
            .strictObject({
              username: z.string().min(1),
              password: z.string().min(1),
            })
            .optional(),
        }),
      )
      .default([]),
    hosts: z
      .array(
        z.strictObject({
          host,
          allowLoopback: z.boolean().default(false),
        }),
      )
      .default([]),
    secrets: z.array(secretName).default([]),
    clusters: z.array(grantedCluster).optional(),
    topics: z
      .array(
        z
          .string()
          .regex(
            GRANTED_TOPIC_PATTERN,
            'must be a topic such as `deployments`, or `deployments.*` for all of its subtopics',
          )
          .refine(topic => !isReservedTopic(topic), {
            message:
              'must not be `promotions` or start with `promotions.`, which are reserved for this plugin',
          }),
      )
      .optional(),
  }),
);

const pushTopics = z.array(z.string().min(1).max(255));

/** Each entry is validated separately below. */
const rules = z.array(z.unknown());

const builtIn: ParseGatesOptions['registry'] = {
  conditionSources: new Map(
    builtInConditionSources.map(source => [source.uses, source]),
  ),
};

/**
 * Reads and validates the `promotions` configuration.
 *
 * @param registry - the condition sources that `check` gates in policies may
 * use
 * @throws InputError naming the invalid key
 */
export function readConfig(
  rootConfig: Config,
  registry: ParseGatesOptions['registry'] = builtIn,
): PromotionsConfig {
  const config = rootConfig.getOptionalConfig('promotions');
  const read = <T>(key: string, schema: z.ZodType<T>, fallback: unknown): T =>
    check(`promotions.${key}`, schema, config?.getOptional(key) ?? fallback);
  const secretValues = new Map(Object.entries(read('secrets', secrets, {})));
  const senderConfigs = withUniqueSecrets(
    unique('senders', read('senders', senders, [])),
  );
  const eventTopics = read('events.topics', topics, []);
  validateSenderTopics(senderConfigs, eventTopics);
  const intervals = readIntervals(config);
  return {
    ...intervals,
    documents: {
      ...intervals.documents,
      pushTopics: read('documents.pushTopics', pushTopics, PUSH_TOPICS),
    },
    grants: withKnownSecrets(
      unique('grants', read('grants', grants, [])),
      secretValues,
    ).map(grant => ({ ...grant, entities: toEntityFilter(grant.entities) })),
    secrets: secretValues,
    senders: senderConfigs.map(sender => ({
      ...sender,
      entities: toEntityFilter(sender.entities),
    })),
    events: readEvents(config, eventTopics),
    chat: unique('chat', read('chat', chatChannels, [])),
    contacts: readContacts(rootConfig),
    environments: withOwnedSecrets(
      unique(
        'environments',
        configuredEnvironments(read('environments', rules, [])),
      ),
      secretValues,
    ),
    policies: unique(
      'policies',
      configuredPolicies(read('policies', rules, []), registry),
    ),
    freezes: unique('freezes', configuredFreezes(read('freezes', rules, []))),
    misspelledKeys: findMisspelledKeys(rootConfig),
    misplacedPolicies: misplacedPolicies(
      readMisplacedPolicies(rootConfig),
      registry,
    ),
    reservedEnvironments: readPolicySettings(rootConfig).reservedEnvironments,
    mcp: {
      allowServiceWrites: config?.getOptionalBoolean('mcp.allowServiceWrites'),
    },
    workingDirectory: workingDirectory(rootConfig),
    ...(config?.getOptionalBoolean('pauseAutomation') && {
      pausedSince: new Date().toISOString(),
    }),
    upSince: new Date().toISOString(),
    ...readLimits(config),
    ...readQueue(config),
  };
}

function unique<T extends { name: string }>(key: string, items: T[]): T[] {
  const seen = new Set<string>();
  for (const [index, item] of items.entries()) {
    if (seen.has(item.name)) {
      throw ConfigError.at(
        `promotions.${key}[${index}].name`,
        `duplicate name ${item.name}. Names must be unique`,
      );
    }
    seen.add(item.name);
  }
  return items;
}
