import { Config } from '@backstage/config';
import {
  didYouMean,
  windowWarnings,
} from '@promotions/backstage-plugin-promotions-common/engine';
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

/**
 * Warns about unknown keys and ambiguous time zones under `promotions`. Any
 * module may add a top-level key, so only a near miss is reported there.
 */
export function suspiciousKeyWarnings(rootConfig: Config): string[] {
  const config = rootConfig.getOptionalConfig('promotions');
  const misspelled = (config?.keys() ?? []).filter(
    key => !TOP_LEVEL.includes(key) && didYouMean(key, TOP_LEVEL),
  );
  return [
    ...misspelled.map(key => unknownKey('promotions', key, TOP_LEVEL)),
    ...Object.entries(SECTIONS).flatMap(([section, known]) =>
      (config?.getOptionalConfig(section)?.keys() ?? [])
        .filter(key => !known.includes(key))
        .map(key => unknownKey(`promotions.${section}`, key, known)),
    ),
    ...['freezes', 'policies'].flatMap(key =>
      windowWarnings(config?.getOptional(key)).map(
        warning => `promotions.${key}: ${warning}`,
      ),
    ),
  ];
}

function unknownKey(parent: string, key: string, known: string[]): string {
  return `Unknown configuration key \`${parent}.${key}\` is ignored.${didYouMean(
    key,
    known,
  )}`;
}
