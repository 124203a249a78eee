import { useDisplayName } from '../data/useDisplayName';
import { Release } from '../model/release';
import { useTexts } from '../texts/useTexts';

/** The message of a release, with the display name of a user who ended it. */
export function useReleaseMessage({ promotion, outcome }: Release) {
  const t = useTexts();
  const displayName = useDisplayName();
  const { state, message, failure = '' } = outcome;
  const by = state === 'Aborted' ? promotion.abortRequestedBy : outcome.by;
  if (!by?.startsWith('user:')) {
    return message;
  }
  const name = displayName(by);
  if (state === 'RolledBack') {
    return `${failure} ${t('release.rolledBackBy', { name })}`.trim();
  }
  if (state !== 'Aborted') {
    // It also says whose run it shows, if the promotion changed nothing.
    return promotion.unchanged
      ? message
      : t('release.tasksAbortedBy', { name });
  }
  // The cause omits the names of failed steps, so it differs only if one failed.
  const { cause = promotion.message, startedAt } = promotion;
  const key = cause === promotion.message ? 'abortedBy' : 'cleanupFailed';
  return t(`release.${startedAt ? key : 'withdrawnBy'}`, { name });
}
