import { Config } from '@backstage/config';
import { JsonObject } from '@backstage/types';
import {
  didYouMean,
  suggest,
  windowWarnings,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { RESERVED_KEY } from '../../permissions/policy/settings';
import { HISTORY, LIMITS, OUTBOX } from './limits';
import { EVENTS } from './senders';

/** The keys of each section that is an object with fixed keys. */
const SECTIONS: Record<string, string[]> = {
  contacts: ['promote', 'override'],
  discovery: ['interval', 'timeout'],
  documents: ['refreshInterval', 'maxBytes', 'pushTopics', 'timeout'],
  events: ['topics', ...Object.keys(EVENTS)],
  health: ['behindAfter'],
  history: ['archiveFor', ...Object.keys(HISTORY)],
  limits: Object.keys(LIMITS),
  mcp: ['allowServiceWrites'],
  notifications: ['enabled', 'kinds'],
  outbox: Object.keys(OUTBOX),
  overrides: ['maxDuration'],
  people: ['refreshInterval'],
  queue: ['schema', 'listen', 'poll'],
  releases: ['progressDeadline', 'healthGracePeriod'],
  templates: ['documents', 'rollouts'],
};

const TOP_LEVEL = [
  ...Object.keys(SECTIONS),
  'chat',
  'environments',
  'freezes',
  'grants',
  'pauseAutomation',
  'policies',
  'secrets',
  'senders',
  'workingDirectory',
  // Read by modules.
  'argocd',
  'git',
  'helm',
  'kubernetes',
  'oci',
];

const POLICIES = 'promotions.policies';
const ENVIRONMENTS = 'promotions.environments';
const FREEZES = 'promotions.freezes';

/** The keys that hold rules, by each name that is close to them. */
const RULE_KEYS = new Map([
  ['policies', POLICIES],
  ['policy', POLICIES],
  ['freezes', FREEZES],
  ['environments', ENVIRONMENTS],
  ['reservedEnvironments', RESERVED_KEY],
]);

/**
 * The paths at which rules land if their key is indented too little. Other plugins may use
 * the same keys, so an entry counts only if it has one of the `fields` of such a rule.
 */
const OUTDENTED = [
  {
    path: 'policies',
    meant: POLICIES,
    fields: ['gates', 'autoPromotion', 'maxAutoChange'],
  },
  { path: 'freezes', meant: FREEZES, fields: ['windows'] },
  { path: 'environments', meant: ENVIRONMENTS, fields: ['owns'] },
  { path: 'permission.reservedEnvironments', meant: RESERVED_KEY },
];

interface UnknownKey {
  parent: string;
  key: string;
  /** The keys that are valid in its place. */
  known: string[];
}

/** Warns about unknown keys and ambiguous time zones under `promotions`. */
export function suspiciousKeyWarnings(rootConfig: Config): string[] {
  const config = rootConfig.getOptionalConfig('promotions');
  return [
    ...listUnknownKeys(rootConfig)
      .filter(it => !findRuleKey(it))
      // Any module may add a top-level key, so only a near miss is reported there.
      .filter(it => it.known !== TOP_LEVEL || suggest(it.key, TOP_LEVEL))
      .map(
        ({ parent, key, known }) =>
          `Unknown configuration key \`${parent}.${key}\` is ignored.${didYouMean(key, known)}`,
      ),
    ...['freezes', 'policies'].flatMap(key =>
      windowWarnings(config?.getOptional(key)).map(
        warning => `promotions.${key}: ${warning}`,
      ),
    ),
  ];
}

/**
 * Returns an error for each key that is a misspelling of a key that holds rules,
 * or is one of them in the wrong place.
 */
export function findMisspelledKeys(rootConfig: Config): string[] {
  return listMisplacedKeys(rootConfig).map(
    ({ path, meant }) =>
      `Unknown configuration key \`${path}\`, so its rules cannot apply. Change it to \`${meant}\`.`,
  );
}

/** Returns the entries under the misspelled or misplaced `policies`. */
export function readMisplacedPolicies(rootConfig: Config): unknown[] {
  return listMisplacedKeys(rootConfig)
    .filter(({ meant }) => meant === POLICIES)
    .flatMap<unknown>(({ value }) => value);
}

function listMisplacedKeys(rootConfig: Config) {
  const misspelled = listUnknownKeys(rootConfig).flatMap(unknown => {
    const { parent, key } = unknown;
    const meant = findRuleKey(unknown);
    // Backstage refuses to look up a key such as `_policies`.
    return meant
      ? {
          path: `${parent}.${key}`,
          meant,
          value: rootConfig.get<JsonObject>(parent)[key],
        }
      : [];
  });
  const outdented = OUTDENTED.map(it => ({
    ...it,
    value: rootConfig.getOptional(it.path),
  })).filter(({ value, fields }) =>
    [value ?? []]
      .flat()
      .some(entry => fields?.some(it => it in Object(entry)) ?? true),
  );
  return [...misspelled, ...outdented];
}

function listUnknownKeys(rootConfig: Config): UnknownKey[] {
  const sections = Object.entries(SECTIONS).map(
    ([name, known]) => [`promotions.${name}`, known] as const,
  );
  return [['promotions', TOP_LEVEL] as const, ...sections].flatMap(
    ([parent, known]) =>
      (rootConfig.getOptionalConfig(parent)?.keys() ?? [])
        .filter(key => !known.includes(key))
        .map(key => ({ parent, key, known })),
  );
}

function findRuleKey({ key, known }: UnknownKey): string | undefined {
  return RULE_KEYS.get(suggest(key, [...RULE_KEYS.keys(), ...known]) ?? '');
}
