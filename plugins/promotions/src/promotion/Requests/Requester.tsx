import { Promotion } from '@promotions/backstage-plugin-promotions-common';
import { useTexts } from '../../texts/useTexts';
import { Actor, RelativeTime } from '../../ui';

/** Names who requested a promotion, when and why. */
export function Requester({ promotion }: { promotion: Promotion }) {
  const t = useTexts();
  return (
    <>
      {t('inbox.requestedBy')} <Actor actor={promotion.requestedBy} />,{' '}
      <RelativeTime at={promotion.createdAt} />
      {promotion.reason && `: ${promotion.reason}`}
    </>
  );
}
