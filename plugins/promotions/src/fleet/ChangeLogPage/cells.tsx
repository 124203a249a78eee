import { ChangeLogEntry } from '@promotions/backstage-plugin-promotions-common';
import { Texts, useTexts } from '../../texts/useTexts';
import { shortRef } from '../../model/fleetFilter';
import { releaseLabel, releaseStatus, releaseTone } from '../../model/release';
import { phaseTone, Tone } from '../../model/tones';
import { ChangeRequestLink } from '../../promotion/Changes';
import { Actor, Fold, Hint, StatusBadge } from '../../ui';
import { PlanChanges } from '../../promotion/Decision/PlanChanges';
import { OutputCommitLink } from '../../pipeline/History/PromotionOutputLinks';
import styles from './ChangeLogPage.module.css';

interface Props {
  entry: ChangeLogEntry;
}

/** Names are not linked, because they are those at the time of the change. */
export function Change({ entry }: Props) {
  const t = useTexts();
  const { kind, entityRef, name = '', stage = '', pipelineName = '' } = entry;
  const versions = entry.versions?.join(', ') ?? '';
  const values = { name, stage, pipelineName, versions };
  return (
    <div className={`${styles.lines} ${styles.change}`}>
      <span>
        {entityRef && <strong>{shortRef(entityRef)}: </strong>}
        {t(`changeLog.kind.${entry.rollback ? 'rollback' : kind}`, values)}
      </span>
      <span className={styles.links}>
        {entry.changeRequests?.map(request => (
          <ChangeRequestLink key={request.url} {...request} />
        ))}
        {entry.commits?.map(commit => (
          <OutputCommitLink key={commit.commit} {...commit} orText />
        ))}
      </span>
      <Details entry={entry} />
    </div>
  );
}

function Details({ entry }: Props) {
  const t = useTexts();
  const { message, document, changes = [], unknown = [] } = entry;
  const notes = [
    entry.release?.message ?? message,
    document?.location,
    document?.blob && `${t('changeLog.blob')}: ${document.blob}`,
    ...unknown.map(gap => t(`changeLog.unknown.${gap}`)),
  ].filter(Boolean);
  return notes.length + changes.length === 0 ? null : (
    <Fold title={t('changeLog.details')}>
      {notes.map(note => (
        <Hint key={note}>{note}</Hint>
      ))}
      <PlanChanges title={t('changeLog.changes')} changes={changes} />
    </Fold>
  );
}

export function ChangedBy({ entry: { actor, author, reason } }: Props) {
  const t = useTexts();
  return (
    <div className={styles.lines}>
      <span>
        {actor ? (
          <Actor actor={actor} />
        ) : (
          author ?? t('changeLog.unknownActor')
        )}
      </span>
      {reason && <Hint>{reason}</Hint>}
    </div>
  );
}

export function AllowedBy({ entry }: Props) {
  const t = useTexts();
  const { kind, approvals = [], overrides = [] } = entry;
  const all = [
    ...approvals.map(({ by, gate, comment }) => ({
      by,
      action: t('changeLog.approved', { gate }),
      note: comment,
    })),
    ...overrides.map(({ by, gate, reason }) => ({
      by,
      action: t('changeLog.overrode', { gate }),
      note: reason,
    })),
  ];
  const isWrite = ['promotion', 'task', 'outside'].includes(kind);
  return (
    <div className={styles.lines}>
      {all.map(({ by, action, note }, index) => (
        <div key={index}>
          <Actor actor={by} /> {action}
          {note && <Hint>{note}</Hint>}
        </div>
      ))}
      {entry.blockedMerges?.map(({ url, by, gates }) => (
        <StatusBadge key={url} plain tone="warning">
          {t('changeLog.blockedMerge', {
            by: by ?? t('changeLog.unknownActor'),
            gates: gates.join(', '),
          })}
        </StatusBadge>
      ))}
      {all.length === 0 && isWrite && <Hint>{t('changeLog.noApproval')}</Hint>}
    </div>
  );
}

export function Outcome({ entry }: Props) {
  const [tone, label] = outcomeOf(useTexts(), entry);
  return (
    <StatusBadge plain tone={tone}>
      {label}
    </StatusBadge>
  );
}

function outcomeOf(t: Texts, entry: ChangeLogEntry): [Tone, string] {
  const { outcome, release, rollback } = entry;
  if (release?.state === 'Failed' && release.failedPhase) {
    return ['danger', t(`changeLog.failed.${release.failedPhase}`)];
  }
  if (release) {
    const status = releaseStatus(release);
    return [releaseTone(status), t(releaseLabel(status, rollback))];
  }
  const isEdit =
    outcome === 'Created' || outcome === 'Changed' || outcome === 'Deleted';
  const tone = isEdit ? 'neutral' : phaseTone(outcome);
  return [tone, t(`changeLog.outcome.${outcome}`)];
}
