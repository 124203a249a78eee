import { Fragment } from 'react';
import {
  findingsOf,
  mergeHeld,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { heldText, nameVersion } from '../../model/heldVersions';
import { useTexts } from '../../texts/useTexts';
import { VersionSwatch } from '../../ui';
import { findShownIncoming, Incoming } from '../board/agreement';
import { CardPartProps } from './props';
import styles from './StageCard.module.css';

/** The line below the headline: the version that has failed, is arriving or is not synced. */
export function AgreementLine(props: CardPartProps) {
  const t = useTexts();
  const { stage, nameOf } = props;
  const incoming = findShownIncoming(stage);
  if (incoming) {
    return <IncomingLine {...props} incoming={incoming} />;
  }
  // Show this line only for a `notSynced` finding. Drift, outside changes and a
  // bad version in git also differ from what runs, but their own findings
  // explain that in more detail.
  if (!findingsOf(stage).some(({ kind }) => kind === 'notSynced')) {
    return null;
  }
  const inGit = mergeHeld(
    (stage.serving?.facts ?? [])
      .filter(({ agreement }) => agreement === 'notSynced')
      .flatMap(it => it.inGit ?? []),
  );
  return (
    <p className={styles.secondary}>
      {inGit
        ? t('serving.notSynced', { freight: heldText(inGit, nameOf) })
        : t('serving.changeNotSynced')}
    </p>
  );
}

function IncomingLine(props: CardPartProps & { incoming: Incoming }) {
  const t = useTexts();
  const { stage, live, nameOf, incoming } = props;
  const { workload, target, reason, ready = 0, replicas } = incoming;
  const freight = nameVersion(incoming, nameOf) || t('serving.lastChange');
  const hasFailed = stage.serving?.agreement === 'failed';
  const progress = reason ? 'notStarting' : 'starting';
  const isTrouble = hasFailed || reason !== undefined;
  const pods = [
    reason,
    replicas !== undefined &&
      t('serving.progress', { ready: String(ready), count: replicas }),
  ].filter(Boolean);
  return (
    <div
      className={styles.incoming}
      data-state={hasFailed ? 'failed' : progress}
      data-testid="incoming"
    >
      <VersionSwatch freight={live.freightById.get(incoming.freight ?? '')} />
      <p>
        <span className={styles.incomingStatus}>
          {t(`serving.${hasFailed ? 'failed' : progress}`, { freight })}
          {pods.length > 0 && ':'}
        </span>
        {pods.map((text, index) => (
          <Fragment key={index}>
            {index > 0 && ','} <span className={styles.phrase}>{text}</span>
          </Fragment>
        ))}
        {isTrouble && workload && (
          <span className={`${styles.secondary} ${styles.block}`}>
            {' '}
            {target && stage.targets.length > 1
              ? t('serving.workloadOn', { workload, target })
              : workload}
          </span>
        )}
      </p>
    </div>
  );
}
