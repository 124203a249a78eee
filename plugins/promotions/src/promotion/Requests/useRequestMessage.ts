import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import {
  isOpen,
  withCause,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { useActorName } from '../../ui';
import { useRequirementMessage } from '../Decision/RequirementMessage';

/** Gives the message of a request, with the display name of a user who refused it. */
export function useRequestMessage() {
  const t = useTexts();
  const nameOf = useActorName();
  const messageOf = useRequirementMessage();
  return ({ request, message, freight }: Promotion, decision?: Decision) => {
    if (request?.state === 'declined' && request.declined) {
      const { by, comment } = request.declined;
      return withCause(t('request.declinedBy', { name: nameOf(by) }), comment);
    }
    const rejection =
      request?.state === 'rejected' &&
      decision?.freight === freight.join() &&
      decision.requirements
        .filter(isOpen)
        .find(it => it.kind === 'rejected' || it.approval?.rejections.length);
    return rejection ? messageOf(rejection) : message;
  };
}
