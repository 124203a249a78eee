import { Freight } from '@promotions/backstage-plugin-promotions-common';
import { authorAfterBy } from '@promotions/backstage-plugin-promotions-common/pages';
import { freightSubject } from '../../model/freightSubject';
import { releaseLabel, releaseStatus, releaseTone } from '../../model/release';
import { exactTime } from '../../model/time';
import { useLanguage } from '../../texts/useLanguage';
import { useTexts } from '../../texts/useTexts';
import {
  CommitHash,
  Sentence,
  StatusBadge,
  useVersion,
  VersionSwatch,
} from '../../ui';
import { CommitLinks } from './CommitLinks';
import { timeOfDay } from './days';
import { ExternalRelease } from './externalReleases';
import styles from './History.module.css';

/** Shows a release that another tool deployed. It has no promotion page to link to. */
export function ExternalReleaseEntry(props: {
  release: ExternalRelease;
  /** Whether the list contains releases of multiple stages. */
  showStage: boolean;
  freightById: ReadonlyMap<string, Freight>;
}) {
  const t = useTexts();
  const language = useLanguage();
  const version = useVersion();
  const { release, freightById } = props;
  const { run, outcome } = release;
  const {
    firstSighting,
    rolledBack,
    commit,
    unmet = [],
  } = release.external ?? {};
  const { stage, startedAt: at } = run;
  const freight = freightById.get(run.freight);
  const before = rolledBack ? freightById.get(rolledBack) : undefined;
  const name = version(freight, run.freight, [before]);
  const subject = freight && freightSubject(freight);
  const status = releaseStatus(outcome);
  return (
    <li className={styles.release} data-state={outcome.state}>
      <div className={styles.releaseHead}>
        <span>
          <VersionSwatch freight={freight} />
          <strong>
            {props.showStage ? t('run.title', { freight: name, stage }) : name}
          </strong>
        </span>
        {rolledBack && (
          <span className={styles.rollback}>
            {t('history.backFrom', {
              freight: version(before, rolledBack, [freight]),
            })}
          </span>
        )}
        {subject && <span className={styles.subject}>{subject}</span>}
        <span className={styles.outcome}>
          <StatusBadge tone={releaseTone(status)} plain>
            {t(releaseLabel(status))}
          </StatusBadge>
        </span>
      </div>
      {outcome.state !== 'Succeeded' && outcome.message && (
        <p className={styles.statusMessage} title={outcome.message}>
          <Sentence text={outcome.message} />
        </p>
      )}
      {unmet.map(({ gate, message }) => (
        <StatusBadge key={gate} tone="warning" plain>
          <Sentence text={message} />
        </StatusBadge>
      ))}
      <p className={styles.meta}>
        <time dateTime={at} title={exactTime(at, language)}>
          {timeOfDay(at, language)}
        </time>
        <span>
          {t(firstSighting ? 'history.firstSighting' : 'history.external')}
        </span>
        {commit && (
          <span>
            {t('history.setBy', { author: authorAfterBy(commit.author) })}{' '}
            <CommitHash repository={commit.repository} commit={commit.commit} />
          </span>
        )}
        {freight && <CommitLinks freight={freight} />}
      </p>
    </li>
  );
}
