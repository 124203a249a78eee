import {
  Decision,
  Promotion,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useRequirementMessage } from '../Decision/RequirementMessage';

/** Gives the message of a request, or of the requirement that rejects it. */
export function useRequestMessage() {
  const messageOf = useRequirementMessage();
  return ({ request, message, freight }: Promotion, decision?: Decision) => {
    const rejection =
      request?.state === 'rejected' &&
      decision?.freight === freight.join() &&
      decision.requirements
        .filter(isOpen)
        .find(it => it.kind === 'rejected' || it.approval?.rejections.length);
    return rejection ? messageOf(rejection) : message;
  };
}
