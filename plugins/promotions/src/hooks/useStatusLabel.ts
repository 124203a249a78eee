import { BoardStage } from '@promotions/backstage-plugin-promotions-common';
import { failedToArrive } from '../lib/arrival';
import { stageStatus } from '../lib/stageStatus';
import { useTexts } from './useTexts';

/**
 * Labels the status of a stage next to its current version. A failed promotion
 * is about another version, so the label names it.
 */
export function useStatusLabel() {
  const t = useTexts();
  return (stage: BoardStage, nameOf: (freight: string) => string): string => {
    const { status } = stageStatus(stage);
    return status === 'promotionFailed'
      ? t('arrival.promotionFailed', {
          freight: failedToArrive(stage).map(nameOf).join(', '),
        })
      : t(`stageStatus.${status}`);
  };
}
