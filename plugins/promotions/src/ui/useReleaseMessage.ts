import { personName } from '@promotions/backstage-plugin-promotions-common/engine';
import { useDisplayName } from '../data/useDisplayName';
import { Release } from '../model/release';

/** The message of a release, with the display name of a user who ended it. */
export function useReleaseMessage({ promotion, outcome }: Release) {
  const displayName = useDisplayName();
  const { state, message } = outcome;
  const by = state === 'Aborted' ? promotion.abortRequestedBy : outcome.by;
  return by?.startsWith('user:')
    ? message?.replace(
        ` by ${personName(by)}.`,
        () => ` by ${displayName(by)}.`,
      )
    : message;
}
