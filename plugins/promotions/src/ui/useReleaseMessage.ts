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
  // The cause differs only if a cleanup step failed, which the message explains.
  const { cause = promotion.message, startedAt } = promotion;
  return cause === promotion.message
    ? t(`release.${startedAt ? 'abortedBy' : 'withdrawnBy'}`, { name })
    : message;
}
