import { NAME_PATTERN } from '@promotions/backstage-plugin-promotions-common/internal';

const MAX_NAME_LENGTH = 63;

/**
 * Converts a Kubernetes name, which can be longer and contain dots, into a valid
 * name of a pipeline, origin, stage, target or bundle that is not in `taken`.
 */
export function toName(name: string, taken: Iterable<string> = []): string {
  const used = new Set(taken);
  const base = NAME_PATTERN.test(name)
    ? name
    : name.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  for (let count = 1; ; count++) {
    const suffix = count === 1 ? '' : `-${count}`;
    const stem = base
      .slice(0, MAX_NAME_LENGTH - suffix.length)
      .replace(/^-+|-+$/g, '');
    const candidate = `${stem || 'unnamed'}${suffix}`;
    if (!used.has(candidate) && !(candidate in Object.prototype)) {
      return candidate;
    }
  }
}
