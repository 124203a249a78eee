import { Finding } from '@promotions/backstage-plugin-promotions-common';
import {
  isInGroup,
  outsideChangeIn,
  sentence,
  firstSentence,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { hasKind } from '../../model/findings';
import { heldText } from '../../model/heldVersions';
import { useTexts } from '../../texts/useTexts';
import { CommitHash } from '../../ui';
import { useFindingSentence } from '../../ui/useFindingTexts';
import { findRemainingCause } from '../board/agreement';
import { Message } from './Message';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** Whether the title of a finding has a fact that its label lacks. */
export function needsTitle(finding: Finding): boolean {
  return (
    !finding.cause.message ||
    hasKind(finding, 'notStopped', 'originFailing', 'heldBack') ||
    (isInGroup(finding, 'partway') && !hasKind(finding, 'rollbackFailed'))
  );
}

/** The one sentence of an incident's card. It omits what the badge says. */
export function IncidentSentence(
  props: CardPartProps & {
    finding: Finding;
    /** The targets that are named beside the badge. */
    targets: string[];
  },
) {
  const t = useTexts();
  const { stage, nameOf, finding } = props;
  const sentenceOf = useFindingSentence(stage, nameOf);
  const outside = hasKind(finding, 'changedOutside') && outsideChangeIn(stage);
  if (outside) {
    return (
      <p className={styles.message} data-tone={finding.tone}>
        {t('facts.replacedBy', {
          author: outside.change.author,
          from: finding.freight.map(nameOf).join(', '),
          to: heldText(outside, nameOf) || t('facts.unknown'),
        })}{' '}
        <CommitHash
          repository={outside.repository}
          commit={outside.change.commit}
        />
      </p>
    );
  }
  const remaining = findRemainingCause(stage, finding);
  if (remaining === '' && !needsTitle(finding)) {
    return null;
  }
  const message =
    remaining === undefined
      ? summarizeCause(finding, props.targets)
      : firstSentence(remaining);
  const text =
    message && !needsTitle(finding)
      ? sentence(message)
      : sentenceOf({ ...finding, cause: { ...finding.cause, message } });
  return <Message text={text} tone={finding.tone} />;
}

function summarizeCause(finding: Finding, targets: string[]) {
  const { brief, target, message = '' } = finding.cause;
  // Keep the whole message, because its later sentences say why the version in
  // git is bad and what deploys it.
  if (hasKind(finding, 'badVersionInGit')) {
    return message;
  }
  const text = brief ?? firstSentence(message);
  return target && !targets.includes(target) ? `${target}: ${text}` : text;
}
