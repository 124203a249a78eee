import {
  Clearing,
  Freeze,
  Rejection,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/engine';
import { useTexts } from '../../texts/useTexts';
import { Actors, Sentence } from '../../ui';

type Details = Partial<Rejection> & {
  clearing?: Clearing;
  freeze?: Pick<Freeze, 'createdBy'>;
};

/**
 * The message of a requirement. One that is about people is built from its
 * data, because the backend does not know their display names.
 */
export function RequirementMessage(props: { requirement: Requirement }) {
  const t = useTexts();
  const { requirement } = props;
  const { kind, status, approval, override, message } = requirement;
  const { clearing, freeze, by, reason }: Details = requirement.details ?? {};
  const byline = (label: string, people: string[], why?: string) => (
    <>
      {label} <Actors actors={people} plain />
      {why ? `: ${why}` : '.'}
    </>
  );
  const [rejection] = approval?.rejections ?? [];
  if (override) {
    return byline(t('override.by'), [override.by], override.reason);
  }
  if (clearing) {
    return byline(t('panel.cleared'), [clearing.by], clearing.reason);
  }
  if (kind === 'rejected' && by) {
    return byline(t('requirement.rejectedBy'), [by], reason);
  }
  if (rejection) {
    return byline(
      t('requirement.rejectedBy'),
      [rejection.by],
      rejection.comment,
    );
  }
  if (status === 'Met' && approval?.approvals.length) {
    return byline(
      t('requirement.approvedBy'),
      approval.approvals.map(it => it.by),
    );
  }
  const creator = isOpen(requirement) && freeze?.createdBy;
  return (
    <>
      <Sentence text={message} />
      {creator && <> {byline(t('freezes.by'), [creator])}</>}
    </>
  );
}
