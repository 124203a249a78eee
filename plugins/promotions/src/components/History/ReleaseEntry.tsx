import { Link } from '@backstage/ui';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../hooks/useLanguage';
import { useRunHref } from '../../hooks/useRunHref';
import { useTexts } from '../../hooks/useTexts';
import { timeOfDay } from '../../lib/days';
import { freightSubject } from '../../lib/freightSubject';
import { isUnderWay, Release, releaseTone } from '../../lib/release';
import { exactTime } from '../../lib/time';
import { Actor, Duration, Sentence, StatusBadge, useVersion } from '../common';
import { CommitLinks } from './CommitLinks';
import { MadeLinks } from './MadeLinks';
import styles from './History.module.css';

/** One release: what came where, how that ended, who did it, and when. */
export function ReleaseEntry(props: {
  release: Release;
  /** Id of the freight that it went back from. */
  from: string | undefined;
  /** Releases to several stages are listed. */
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
  const isPerson = trigger !== 'policy';
  const news =
    (outcome.state !== 'Succeeded' && outcome.message) ||
    // Why a policy went back; people say it in their own words.
    (!isPerson && reason);
  const before = from === undefined ? undefined : freightById.get(from);
  const known = promotion.freight.flatMap(one => freightById.get(one) ?? []);
  const freight = promotion.freight.map(one =>
    version(freightById.get(one), one, [before]),
  );
  const subject = known.map(freightSubject).find(Boolean);
  const name = t('run.title', { freight: freight.join(', '), stage });
  const goesOn = isUnderWay(outcome.state);
  return (
    <li className={styles.release} data-state={outcome.state}>
      <div className={styles.releaseHead}>
        <Link href={runHref(id)} weight="bold" aria-label={name}>
          {props.showStage ? name : freight.join(', ')}
        </Link>
        {from !== undefined && (
          <span className={styles.rollback}>
            {t('history.backFrom', {
              freight: version(before, from, known),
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
      {news && (
        <p className={styles.news} title={news}>
          <Sentence text={news} />
        </p>
      )}
      {reason && isPerson && <p className={styles.reason}>{reason}</p>}
      <p className={styles.meta}>
        <time dateTime={createdAt} title={exactTime(createdAt, language)}>
          {timeOfDay(createdAt, language)}
        </time>
        <span>
          <Actor actor={promotion.requestedBy} />
        </span>
        {startedAt && (endedAt || goesOn) && (
          <span>
            {t(goesOn ? 'history.runsFor' : 'history.took')}{' '}
            <Duration from={startedAt} to={endedAt} />
          </span>
        )}
        {known.map(one => (
          <CommitLinks key={one.id} freight={one} />
        ))}
        <MadeLinks promotion={promotion} />
      </p>
    </li>
  );
}
