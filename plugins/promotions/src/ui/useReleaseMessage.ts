import { useDisplayName } from '../data/useDisplayName';
import { parseActor } from '../model/actors';
import { Release } from '../model/release';
import { useTexts } from '../texts/useTexts';

/** The message of a release, with the display name of a user who ended it. */
export function useReleaseMessage({ promotion, outcome }: Release) {
  const t = useTexts();
  const displayName = useDisplayName();
  const { state, message } = outcome;
  const by = state === 'Aborted' ? promotion.abortRequestedBy : outcome.by;
  if (!by || parseActor(by).kind !== 'entity') {
    return message;
  }
  const name = displayName(by);
  if (state === 'RolledBack') {
    return `${message ?? ''} ${t('release.by.rolledBack', { name })}`.trim();
  }
  if (state !== 'Aborted') {
    return t('release.by.tasksAborted', { name });
  }
  return promotion.startedAt
    ? t('release.by.aborted', { name })
    : t('release.by.withdrawn', { name });
}
