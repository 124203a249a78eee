import { Link } from '@backstage/ui';
import { PromotionDetails } from '@promotions/backstage-plugin-promotions-common';
import { supersededBy } from '@promotions/backstage-plugin-promotions-common/pages';
import { useRunHref } from '../../navigation/useRunHref';
import { CurrentStage } from './useCurrentStage';
import { useTexts } from '../../texts/useTexts';
import { parseActor } from '../../model/actors';
import {
  isInProgress,
  isWithdrawn,
  releaseOf,
  reportsOf,
} from '../../model/release';
import { Actor, Duration, Fact, RelativeTime } from '../../ui';
import styles from './PromotionPage.module.css';
import { useTrainHref } from '../../navigation/useTrainHref';

/** Shows the actors, times, trigger and reason of a promotion. */
export function PromotionFacts(props: {
  promotion: PromotionDetails;
  now: CurrentStage;
}) {
  const t = useTexts();
  const { promotion } = props;
  const trainHref = useTrainHref();
  const { startedAt, reason, abortRequestedBy } = promotion;
  const { outcome, endedAt } = releaseOf(promotion, promotion.run);
  const targets = reportsOf(promotion, props.now.stage).filter(
    ({ url }) => url,
  );
  return (
    <dl className={styles.facts}>
      <Fact title={t('run.pipeline')}>
        {promotion.pipeline.title ?? promotion.pipeline.name}
      </Fact>
      <Fact title={t('run.stage')}>{promotion.stage}</Fact>
      <Fact title={t('run.requestedBy')}>
        <Actor actor={promotion.requestedBy} />
      </Fact>
      <Fact title={t('run.requestedAt')}>
        <RelativeTime at={promotion.createdAt} />
      </Fact>
      {startedAt && (
        <Fact title={t('run.started')}>
          <RelativeTime at={startedAt} />
        </Fact>
      )}
      {startedAt && (endedAt || isInProgress(outcome.state)) && (
        <Fact title={t(endedAt ? 'run.took' : 'run.runningFor')}>
          <Duration from={startedAt} to={endedAt} />
        </Fact>
      )}
      {targets.length > 0 && (
        <Fact title={t('graph.targets')}>
          <span className={styles.links}>
            {targets.map(({ name, url }) => (
              <Link key={name} href={url} target="_blank" rel="noopener">
                {name}
              </Link>
            ))}
          </span>
        </Fact>
      )}
      <Fact title={t('run.trigger')}>
        {t(`run.triggers.${promotion.trigger}`)}
      </Fact>
      {promotion.trainId && (
        <Fact title={t('train.train')}>
          <Link href={trainHref(promotion.trainId)}>
            {promotion.trainTitle}
          </Link>
        </Fact>
      )}
      {reason && <Fact title={t('run.reason')}>{reason}</Fact>}
      {abortRequestedBy && (
        <AbortFact promotion={promotion} actor={abortRequestedBy} />
      )}
    </dl>
  );
}

/** The user, the newer promotion or the engine that ended the promotion. */
function AbortFact({
  promotion,
  actor,
}: {
  promotion: PromotionDetails;
  actor: string;
}) {
  const t = useTexts();
  const runHref = useRunHref();
  const newer = supersededBy({ abortRequestedBy: actor });
  if (newer !== undefined) {
    return (
      <Fact title={t('run.supersededBy')}>
        {newer ? (
          <Link href={runHref(newer)}>{t('run.newerPromotion')}</Link>
        ) : (
          t('run.newerVersion')
        )}
      </Fact>
    );
  }
  return parseActor(actor).kind === 'system' ? (
    <Fact title={t('run.ended')}>{t('run.automatically')}</Fact>
  ) : (
    <Fact
      title={t(isWithdrawn(promotion) ? 'request.withdrawnBy' : 'run.aborting')}
    >
      <Actor actor={actor} />
    </Fact>
  );
}
