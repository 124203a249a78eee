import { useId, useState } from 'react';
import { Button, Link } from '@backstage/ui';
import {
  Decision,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import { TypedTimelineEntry } from '@promotions/backstage-plugin-promotions-common/pages';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import {
  decisionOf,
  decisionLabelKey,
  historyTone,
  reasonOf,
} from './timeline';
import {
  Actor,
  CommitHash,
  ExactTime,
  Hint,
  RelativeTime,
  Sentence,
  ToneIcon,
  useVersion,
  VersionSwatch,
} from '../../ui';
import { RequirementList, Verdict } from '../../promotion/Decision';
import { CommitLinks } from './CommitLinks';
import shared from '../../ui/shared.module.css';
import styles from './History.module.css';

/** A timeline entry with a collapsible view of its recorded decision. */
export function EventEntry(props: {
  entry: TypedTimelineEntry;
  /** Whether the list contains entries of multiple stages. */
  showStage: boolean;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const version = useVersion();
  const runHref = useRunHref();
  const { entry, freightById } = props;
  const { at, actor, stage, freight, promotionId, message } = entry;
  const decision = decisionOf(entry);
  const reason = reasonOf(entry);
  const commit = findCommit(entry);
  const entryFreight = freight ? freightById.get(freight) : undefined;
  const name = freight && version(entryFreight, freight);
  return (
    <li className={styles.entry} data-kind={entry.kind}>
      <ToneIcon tone={historyTone(entry)} />
      <div className={styles.body}>
        <p className={styles.message}>
          <Sentence text={message} />
        </p>
        {reason && <p className={styles.reason}>{reason}</p>}
        <p className={styles.meta}>
          <span>
            <Actor actor={actor} />
          </span>
          <RelativeTime at={at} />
          {props.showStage && stage && <span>{stage}</span>}
          {name && (
            <span>
              <VersionSwatch freight={entryFreight} />
              {name}
            </span>
          )}
          {commit ? (
            <span>
              <CommitHash
                repository={commit.repository}
                commit={commit.commit}
              />
            </span>
          ) : (
            entryFreight && <CommitLinks freight={entryFreight} />
          )}
          {promotionId && (
            <Link
              href={runHref(promotionId)}
              variant="body-small"
              aria-label={t('history.promotionOf', {
                freight: name ?? '',
                stage: stage ?? '',
              })}
            >
              {t('history.promotion')}
            </Link>
          )}
        </p>
        {decision && <RecordedDecision entry={entry} decision={decision} />}
      </div>
    </li>
  );
}

/** Returns the commit that changed the stage without a promotion. */
function findCommit(entry: TypedTimelineEntry) {
  if (entry.kind === 'stage.released') {
    return entry.data.commit;
  }
  return entry.kind === 'stage.changedOutside' ? entry.data : undefined;
}

/** Collapsible view of the decision recorded with an entry. */
function RecordedDecision(props: {
  entry: TypedTimelineEntry;
  decision: Decision;
}) {
  const t = useTexts();
  const id = useId();
  const [open, setOpen] = useState(false);
  const { entry, decision } = props;
  const label = t(`history.${decisionLabelKey(entry)}`);
  return (
    <>
      <div>
        <Button
          size="small"
          variant="tertiary"
          className={styles.unfold}
          aria-expanded={open}
          aria-controls={open ? id : undefined}
          // Distinguishes this button from those of other entries.
          aria-label={t('history.about', {
            question: label,
            message: entry.message,
          })}
          onPress={() => setOpen(!open)}
        >
          {label}
        </Button>
      </div>
      {open && (
        <div id={id} className={styles.decision}>
          <div className={shared.row}>
            <Verdict verdict={decision.verdict} />
            <Hint>
              {t('history.asOf')} <ExactTime at={decision.at} />
            </Hint>
          </div>
          <RequirementList decision={decision} historical />
        </div>
      )}
    </>
  );
}
