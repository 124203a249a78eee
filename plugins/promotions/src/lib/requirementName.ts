import { Requirement } from '@promotions/backstage-plugin-promotions-common';

/**
 * Returns the display name of a requirement, without the freeze or policy
 * prefix of its ID.
 */
export function requirementName({
  id,
  kind,
  policy,
}: Pick<Requirement, 'id' | 'kind' | 'policy'>): string {
  const prefix = kind === 'freeze' ? 'freeze/' : policy && `${policy}/`;
  return prefix && id.startsWith(prefix) ? id.slice(prefix.length) : id;
}
