import { ADJECTIVES, NOUNS } from './words';

/**
 * Generates a readable two-word alias, such as `brisk-otter`. The same id
 * always gives the same words.
 *
 * @param id - The id of the freight.
 * @param suffix - A number to append (`brisk-otter-2`) if the alias is already
 * in use.
 */
export function generateAlias(id: string, suffix?: number): string {
  const hash = fnv1a(id);
  const adjective = ADJECTIVES[hash % ADJECTIVES.length];
  const noun = NOUNS[Math.floor(hash / ADJECTIVES.length) % NOUNS.length];
  const words = `${adjective}-${noun}`;
  return suffix === undefined ? words : `${words}-${suffix}`;
}

/**
 * Returns the first generated alias that is not in use.
 *
 * @param taken - the existing aliases of the pipeline
 */
export function freeAlias(id: string, taken: ReadonlySet<string>): string {
  for (let tries = 1; ; tries++) {
    const alias = generateAlias(id, tries > 1 ? tries : undefined);
    if (!taken.has(alias)) {
      return alias;
    }
  }
}

/** A 32-bit non-cryptographic hash that distributes well over short lists. */
function fnv1a(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) {
    hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  }
  return (hash ^ (hash >>> 15)) >>> 0;
}

/** Whether the alias was generated, and not chosen by a user or a step. */
export function hasGeneratedAlias(freight: {
  id: string;
  alias: string;
}): boolean {
  return freight.alias.replace(/-\d+$/, '') === generateAlias(freight.id);
}
