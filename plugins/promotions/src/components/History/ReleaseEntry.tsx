import { Link } from '@backstage/ui';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../hooks/useLanguage';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { timeOfDay } from '../../lib/days';
import { freightSubject } from '../../lib/freightSubject';
import { isInProgress, Release, releaseTone } from '../../lib/release';
import { exactTime } from '../../lib/time';
import { Actor, Duration, Sentence, StatusBadge, useVersion } from '../common';
import { CommitLinks } from './CommitLinks';
import { PromotionOutputLinks } from './PromotionOutputLinks';
import styles from './History.module.css';

/** Shows the freight, stage, outcome, actor and time of a release. */
export function ReleaseEntry(props: {
  release: Release;
  /** ID of the freight that was rolled back. */
  from: string | undefined;
  /** Whether the list contains releases of multiple stages. */
  showStage: boolean;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const language = useLanguage();
  const version = useVersion();
  const runHref = useRunHref();
  const { release, from, freightById } = props;
  const { promotion, outcome, endedAt } = release;
  const { id, stage, createdAt, startedAt, reason, trigger } = promotion;
  const isManual = trigger !== 'policy';
  const statusMessage =
    (outcome.state !== 'Succeeded' && outcome.message) ||
    // The reason for an automatic rollback. A user's reason is shown
    // separately.
    (!isManual && reason);
  const before = from === undefined ? undefined : freightById.get(from);
  const releasedFreight = promotion.freight.flatMap(
    item => freightById.get(item) ?? [],
  );
  const freight = promotion.freight.map(item =>
    version(freightById.get(item), item, [before]),
  );
  const subject = releasedFreight.map(freightSubject).find(Boolean);
  const name = t('run.title', { freight: freight.join(', '), stage });
  const isRunning = isInProgress(outcome.state);
  return (
    <li className={styles.release} data-state={outcome.state}>
      <div className={styles.releaseHead}>
        <Link href={runHref(id)} weight="bold" aria-label={name}>
          {props.showStage ? name : freight.join(', ')}
        </Link>
        {from !== undefined && (
          <span className={styles.rollback}>
            {t('history.backFrom', {
              freight: version(before, from, releasedFreight),
            })}
          </span>
        )}
        {subject && <span className={styles.subject}>{subject}</span>}
        <span className={styles.outcome}>
          <StatusBadge tone={releaseTone(outcome.state)} plain>
            {t(`release.${outcome.state}`)}
          </StatusBadge>
        </span>
      </div>
      {statusMessage && (
        <p className={styles.news} title={statusMessage}>
          <Sentence text={statusMessage} />
        </p>
      )}
      {reason && isManual && <p className={styles.reason}>{reason}</p>}
      <p className={styles.meta}>
        <time dateTime={createdAt} title={exactTime(createdAt, language)}>
          {timeOfDay(createdAt, language)}
        </time>
        <span>
          <Actor actor={promotion.requestedBy} />
        </span>
        {startedAt && (endedAt || isRunning) && (
          <span>
            {t(isRunning ? 'history.runsFor' : 'history.took')}{' '}
            <Duration from={startedAt} to={endedAt} />
          </span>
        )}
        {releasedFreight.map(item => (
          <CommitLinks key={item.id} freight={item} />
        ))}
        <PromotionOutputLinks promotion={promotion} />
      </p>
    </li>
  );
}
