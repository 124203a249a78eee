import { RetryStart } from '@promotions/backstage-plugin-promotions-common';
import { stepName } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';

/** Returns a function that says where a retry starts, and why. */
export function useStartText(): (start: RetryStart) => string {
  const t = useTexts();
  return ({ continuesAt, restartReason = 'NothingToReuse' }) => {
    if (!continuesAt) {
      return t(`retry.restart.${restartReason}`);
    }
    const { target } = continuesAt;
    const step = stepName(continuesAt);
    return target === undefined
      ? t('retry.continuesAt', { step })
      : t('retry.continuesAtTarget', { step, target });
  };
}
