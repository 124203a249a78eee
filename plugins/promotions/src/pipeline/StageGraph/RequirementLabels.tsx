import {
  Decision,
  Requirement,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';
import { needsApproval } from '../../model/approvals';
import { upstreamProgress } from '../../promotion/Decision/checklist';
import { requirementTitle } from '../../promotion/Decision/requirementName';
import { exactTime } from '../../model/time';
import { Countdown } from '../../ui';

/** With more upstream stages than this, the title does not name them. */
const MAX_NAMED_STAGES = 2;
/** A later end is shown as a date instead of a countdown. */
const MAX_COUNTDOWN_MS = 2 * 24 * 60 * 60_000;

/** Short name of a requirement in a checklist. */
export function RequirementTitle(props: {
  decision: Decision;
  requirement: Requirement;
}) {
  const t = useTexts();
  const language = useLanguage();
  const { requirement, decision } = props;
  const { kind, status } = requirement;
  const open = isOpen(requirement);
  if (kind === 'upstream' && (open || status === 'Met')) {
    const { verified, missing } = upstreamProgress(requirement);
    const names = open ? missing : verified;
    const met = requirement.details?.isUnproven
      ? 'checklist.passed'
      : 'checklist.verifiedIn';
    if (names.length > 0 && names.length <= MAX_NAMED_STAGES) {
      const stages = new Intl.ListFormat(language, {
        type: open ? 'disjunction' : 'conjunction',
      }).format(names);
      return (
        <>
          {t(open ? 'checklist.notVerifiedIn' : met, {
            stages,
          })}
        </>
      );
    }
  }
  const isOnlyApproval =
    kind === 'approval' &&
    decision.requirements.filter(each => each.kind === kind).length === 1;
  return (
    <>
      {isOnlyApproval
        ? t(open ? 'checklist.needsApproval' : 'checklist.approvals')
        : requirementTitle(t, requirement)}
    </>
  );
}

/** How far a requirement is from being met, in a few words. */
export function RequirementProgress(props: {
  decision: Decision;
  requirement: Requirement;
}) {
  const t = useTexts();
  const { decision, requirement } = props;
  const { kind, status, approval, until } = requirement;
  const share = (done: number, total: number) => (
    <>{t('checklist.share', { done: String(done), total: String(total) })}</>
  );
  if (status === 'NotEvaluated') {
    // Checks and locks are evaluated last, once all other requirements are met.
    return (
      <>
        {t(
          needsApproval(decision)
            ? 'checklist.afterApproval'
            : 'checklist.last',
        )}
      </>
    );
  }
  if (status === 'Overridden') {
    // The title already has the status for screen readers.
    return <span aria-hidden>{t(`requirement.${status}`)}</span>;
  }
  if (approval?.unattainable) {
    return <>{t('checklist.unattainable')}</>;
  }
  if (approval) {
    return share(approval.count - approval.missing, approval.count);
  }
  if (status === 'Met') {
    return null;
  }
  if (kind === 'upstream') {
    const { verified, required } = upstreamProgress(requirement);
    return required > 1 ? share(verified.length, required) : null;
  }
  // For other requirements, `until` is only the time of the next evaluation.
  const isTimed = status === 'Waiting' && kind !== 'check';
  return until && (isTimed || kind === 'freeze') ? <End at={until} /> : null;
}

function End({ at }: { at: string }) {
  const t = useTexts();
  const language = useLanguage();
  if (Date.parse(at) - Date.now() < MAX_COUNTDOWN_MS) {
    return <Countdown at={at} messageKey="checklist.remaining" />;
  }
  const date = new Date(at).toLocaleDateString(language, {
    day: 'numeric',
    month: 'short',
  });
  return (
    <time dateTime={at} title={exactTime(at, language)}>
      {t('checklist.until', { date })}
    </time>
  );
}
