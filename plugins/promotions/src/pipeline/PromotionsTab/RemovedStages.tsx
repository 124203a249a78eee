import { ButtonLink } from '@backstage/ui';
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { ActionAlert } from '../../ui';

/** Shows the open promotions of removed stages, which have no card. */
export function RemovedStages({ board }: { board: Board }) {
  const t = useTexts();
  const runHref = useRunHref();
  return (
    <>
      {board.inRemovedStages?.map(({ promotionId, message }) => (
        <ActionAlert
          key={promotionId}
          role="status"
          status="warning"
          icon
          title={message}
          customActions={
            <ButtonLink
              size="small"
              variant="secondary"
              href={runHref(promotionId)}
            >
              {t('tab.followRun')}
            </ButtonLink>
          }
        />
      ))}
    </>
  );
}
