import {
  Clearing,
  Freeze,
  Rejection,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useTexts } from '../../texts/useTexts';
import { Sentence, useActorName } from '../../ui';

type Details = Partial<Rejection> & {
  clearing?: Clearing;
  freeze?: Pick<Freeze, 'createdBy'>;
};

export function RequirementMessage(props: { requirement: Requirement }) {
  return <Sentence text={useRequirementMessage()(props.requirement)} />;
}

/**
 * Gives the message of a requirement. One that is about people is built from
 * its data, because the backend does not know their display names.
 */
export function useRequirementMessage() {
  const t = useTexts();
  const nameOf = useActorName();
  const byline = (label: string, people: string[], why?: string) =>
    `${label} ${people.map(nameOf).join(', ')}${why ? `: ${why}` : '.'}`;
  return (requirement: Requirement): string => {
    const { kind, status, approval, override, message } = requirement;
    const { clearing, freeze, by, reason }: Details = requirement.details ?? {};
    const rejection =
      kind === 'rejected' && by
        ? { by, comment: reason }
        : approval?.rejections.at(0);
    if (override) {
      return byline(t('override.by'), [override.by], override.reason);
    }
    if (clearing) {
      return byline(t('panel.cleared'), [clearing.by], clearing.reason);
    }
    if (rejection) {
      return byline(
        t('requirement.rejectedBy'),
        [rejection.by],
        rejection.comment,
      );
    }
    if (status === 'Met' && approval?.approvals.length) {
      const approvers = approval.approvals.map(it => it.by);
      return byline(t('requirement.approvedBy'), approvers);
    }
    const creator = isOpen(requirement) && freeze?.createdBy;
    return creator
      ? `${message} ${byline(t('freezes.by'), [creator])}`
      : message;
  };
}
