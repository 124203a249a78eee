import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { PlanChanges } from '../../promotion/Decision/PlanChanges';
import { Texts } from '../../texts/useTexts';
import { Actor, Hint, Sentence } from '../../ui';

/** Returns the reasons, decisions and changed values of an entry, if it has any. */
export function detailsOf(t: Texts, entry: ChangeLogEntry) {
  const { reason, document, changes = [], unknown = [] } = entry;
  const decisions = [
    ...(entry.approvals ?? []).map(({ by, gate, comment }) => ({
      by,
      action: t('changeLog.approved', { gate: requirementOf(t, gate) }),
      note: comment,
    })),
    ...(entry.overrides ?? []).map(({ by, gate, reason: note }) => ({
      by,
      action: t('changeLog.overrode', { gate: requirementOf(t, gate) }),
      note,
    })),
  ];
  const message = entry.release?.message ?? entry.message;
  const notes = [
    entry.train && `${t('train.train')}: ${entry.train.title}`,
    reason && t('changeLog.reason', { reason }),
    message && <Sentence text={message} />,
    // `entry.message` names the unmet requirements. List them separately if the
    // release's message is shown instead.
    ...(entry.release?.message ? (entry.unmet ?? []) : []).map(
      it => it.message,
    ),
    document?.location,
    document?.blob && `${t('changeLog.blob')}: ${document.blob}`,
    ...unknown.map(gap => t(`changeLog.unknown.${gap}`)),
  ].filter(Boolean);
  return decisions.length + notes.length + changes.length === 0 ? undefined : (
    <>
      {decisions.map(({ by, action, note }, index) => (
        <Hint key={index}>
          <Actor actor={by} /> {action}
          {note && `: ${note}`}
        </Hint>
      ))}
      {notes.map((note, index) => (
        <Hint key={index}>{note}</Hint>
      ))}
      <PlanChanges title={t('changeLog.changes')} changes={changes} />
    </>
  );
}

/** The ID of a requirement starts with `freeze/`, or with its policy. */
function requirementOf(t: Texts, id: string): string {
  const [, policy, name] = /^([\w.-]+)\/(.+)$/.exec(id) ?? [];
  if (!policy) {
    return t('changeLog.requirement.own', { name: id });
  }
  return policy === 'freeze'
    ? t('changeLog.requirement.freeze', { name })
    : t('changeLog.requirement.ofPolicy', { name, policy });
}
