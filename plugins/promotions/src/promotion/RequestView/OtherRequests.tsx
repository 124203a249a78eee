import {
  isLiveRequest,
  promotionNoun,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { useVersionIn } from '../../ui';
import { Requester } from '../Requests';
import { RequestPartProps } from './props';

/** Lists the stage's other requests that can still start. */
export function OtherRequests({
  stage,
  promotion,
  freightById,
}: RequestPartProps) {
  const t = useTexts();
  const nameOf = useVersionIn(stage, freightById);
  return stage.queue
    .filter(other => other.id !== promotion?.id && isLiveRequest(other))
    .map(other => {
      const request = t(`request.${promotionNoun(other)}`, {
        stage: stage.name,
        freight: other.freight.map(nameOf).join(', '),
      });
      return (
        <p key={other.id}>
          {t('request.other', { request })} <Requester promotion={other} />
        </p>
      );
    });
}
