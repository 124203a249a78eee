import { Link } from '@backstage/ui';
import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { useLanguage } from '../../texts/useLanguage';
import { useRunHref } from '../../navigation/useRunHref';
import { useTexts } from '../../texts/useTexts';
import { timeOfDay } from './days';
import { freightSubject } from '../../model/freightSubject';
import {
  isInProgress,
  PromotionWithOutcome,
  releaseTime,
  releaseLabel,
  releaseStatus,
  releaseTone,
} from '../../model/release';
import { releaseOverrides } from './overrides';
import { exactTime } from '../../model/time';
import {
  Actor,
  Duration,
  Sentence,
  useWithUserNames,
  StatusBadge,
  useVersion,
  VersionSwatch,
} from '../../ui';
import { CommitLinks } from './CommitLinks';
import { PromotionOutputLinks } from './PromotionOutputLinks';
import { ReleaseOverrides } from './ReleaseOverrides';
import styles from './History.module.css';

/** Shows the freight, stage, outcome, actor and time of a release. */
export function ReleaseEntry(props: {
  release: PromotionWithOutcome;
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
  const { id, stage, startedAt, reason, trigger } = promotion;
  const at = releaseTime(release);
  const overrides = releaseOverrides(promotion.decision);
  // A request that overrides and promotes stores the same reason on the
  // override and on the promotion. Show it only once.
  const hasOwnReason = reason && !overrides.some(it => it.reason === reason);
  const isManual = trigger !== 'policy';
  const withNames = useWithUserNames();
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
        <span>
          {releasedFreight.map(item => (
            <VersionSwatch key={item.id} freight={item} />
          ))}
          <Link href={runHref(id)} weight="bold" aria-label={name}>
            {props.showStage ? name : freight.join(', ')}
          </Link>
        </span>
        {from !== undefined && (
          <span className={styles.rollback}>
            {t('history.backFrom', {
              freight: version(before, from, releasedFreight),
            })}
          </span>
        )}
        {subject && <span className={styles.subject}>{subject}</span>}
        <span className={styles.outcome}>
          <StatusBadge
            tone={releaseTone(releaseStatus(outcome, promotion))}
            plain
          >
            {t(
              releaseLabel(
                releaseStatus(outcome, promotion),
                from !== undefined,
              ),
            )}
          </StatusBadge>
        </span>
      </div>
      {statusMessage && (
        <p className={styles.statusMessage} title={withNames(statusMessage)}>
          <Sentence text={statusMessage} />
        </p>
      )}
      {isManual && hasOwnReason && <p className={styles.reason}>{reason}</p>}
      <ReleaseOverrides overrides={overrides} />
      <p className={styles.meta}>
        <time dateTime={at} title={exactTime(at, language)}>
          {timeOfDay(at, language)}
        </time>
        <span>
          {t('history.requestedBy')} <Actor actor={promotion.requestedBy} />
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
