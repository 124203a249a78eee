import { Fragment } from 'react';
import { Link } from '@backstage/ui';
import CallMergeIcon from '@material-ui/icons/CallMerge';
import CloudQueueIcon from '@material-ui/icons/CloudQueue';
import CodeIcon from '@material-ui/icons/Code';
import ErrorOutlineIcon from '@material-ui/icons/ErrorOutline';
import LocalOfferOutlinedIcon from '@material-ui/icons/LocalOfferOutlined';
import RadioButtonUncheckedIcon from '@material-ui/icons/RadioButtonUnchecked';
import UndoIcon from '@material-ui/icons/Undo';
import {
  entityName,
  Investigation,
  isWebAddress,
  StageChange,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { parseActor } from '../../model/actors';
import { useTabHref } from '../../navigation/usePipelineHref';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import {
  Actor,
  ClockTime,
  Hint,
  RelativeTime,
  Section,
  Sentence,
} from '../../ui';
import styles from './ChangeTimeline.module.css';

const ICONS = new Map([
  ['failure', ErrorOutlineIcon],
  ['release', LocalOfferOutlinedIcon],
  ['rollback', UndoIcon],
  ['commit', CodeIcon],
  ['promotion', CallMergeIcon],
  ['cluster', CloudQueueIcon],
]);

/** Lists the failures of a stage and the changes around them, newest first. */
export function ChangeTimeline({
  changes,
  gaps,
}: Pick<Investigation, 'changes' | 'gaps'>) {
  const t = useTexts();
  return (
    <Section
      title={t('investigation.changes')}
      note={changes.length > 1 && t('investigation.newestFirst')}
      level="h3"
    >
      {changes.length > 0 && (
        <ol className={styles.timeline}>
          {changes.map((change, index) => (
            <Entry key={index} change={change} />
          ))}
        </ol>
      )}
      {gaps.length > 0 && (
        <Hint>
          <Sentence text={gaps.join(' ')} />
        </Hint>
      )}
    </Section>
  );
}

function Entry({ change }: { change: StageChange }) {
  const t = useTexts();
  const runHref = useRunHref();
  const { kind, at, title, detail, target, promotionId } = change;
  const Icon = ICONS.get(kind) ?? RadioButtonUncheckedIcon;
  const href = promotionId && runHref(promotionId);
  const isFailure = kind === 'failure';
  return (
    <li className={styles.entry} data-kind={kind}>
      <span className={styles.marker}>
        <Icon aria-hidden fontSize="inherit" />
      </span>
      <div className={styles.body}>
        <div className={styles.head}>
          <span className={styles.title}>
            {href ? (
              <Link href={href} variant="body-medium">
                {title}
              </Link>
            ) : (
              title
            )}
            {target && ` ${t('investigation.onTarget', { target })}`}
          </span>{' '}
          {at && (
            <span className={styles.clock}>
              <ClockTime at={at} />
            </span>
          )}
        </div>
        {detail && (
          <p className={styles.detail}>
            {isFailure ? <Sentence text={detail} /> : detail}
          </p>
        )}
        <EntryFacts change={change} />
      </div>
    </li>
  );
}

/** The age, the author and the links of an entry, on one line. */
function EntryFacts({ change }: { change: StageChange }) {
  const t = useTexts();
  const tabHref = useTabHref();
  const { kind, at, event, title, by, commit, entityRef } = change;
  const url = change.url && isWebAddress(change.url) ? change.url : undefined;
  const hash = commit && (
    <span className={styles.hash}>{commit.slice(0, 8)}</span>
  );
  const tab = entityRef && tabHref(entityRef);
  const facts = [
    at ? (
      <>
        {kind !== 'firstSighting' && `${t(`investigation.event.${event}`)} `}
        <RelativeTime at={at} />
      </>
    ) : (
      t('investigation.unknownTime')
    ),
    by && (isActor(kind, by) ? <Actor actor={by} /> : by),
    url ? (
      <Link
        href={url}
        target="_blank"
        rel="noopener noreferrer"
        variant="body-small"
        aria-label={hash ? undefined : t('investigation.detailsOf', { title })}
      >
        {hash || t('investigation.details')}
      </Link>
    ) : (
      hash
    ),
    entityRef && tab && (
      <Link href={tab} variant="body-small">
        {entityName(entityRef)}
      </Link>
    ),
  ];
  return (
    <p className={styles.facts}>
      {facts.filter(Boolean).map((fact, index) => (
        <Fragment key={index}>
          {index > 0 && ' · '}
          {fact}
        </Fragment>
      ))}
    </p>
  );
}

/**
 * Whether `by` refers to an actor. A commit's author is free text, and a
 * deployment tool has its own user names.
 */
function isActor(kind: string, by: string): boolean {
  return (
    kind === 'release' ||
    kind === 'rollback' ||
    (kind !== 'commit' && parseActor(by).kind === 'entity')
  );
}
