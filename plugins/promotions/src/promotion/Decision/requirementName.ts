import { Requirement } from '@promotions/backstage-plugin-promotions-common';
import {
  isArtifactWait,
  isOpen,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { Texts } from '../../texts/useTexts';

/**
 * Returns the display name of a requirement: the title of its freeze, or its ID
 * without the freeze or policy prefix.
 */
export function requirementName({
  id,
  kind,
  policy,
  details,
}: Pick<Requirement, 'id' | 'kind' | 'policy' | 'details'>): string {
  const freeze = details?.freeze as { title?: string } | undefined;
  if (kind === 'freeze' && freeze?.title) {
    return freeze.title;
  }
  const prefix = kind === 'freeze' ? 'freeze/' : policy && `${policy}/`;
  return prefix && id.startsWith(prefix) ? id.slice(prefix.length) : id;
}

/** Returns the translated title of a requirement, with its kind and name. An open one reads as unmet. */
export function requirementTitle(t: Texts, requirement: Requirement): string {
  if (isArtifactWait(requirement)) {
    return t('requirement.unmet.artifact');
  }
  const group = isOpen(requirement) ? 'requirement.unmet' : 'requirement';
  return t(`${group}.${requirement.kind}`, {
    name: requirementName(requirement),
  });
}
