import { useNavigate } from 'react-router-dom';
import { Button, ButtonLink } from '@backstage/ui';
import {
  PromotionDetails,
  StageRunDetails,
} from '@promotions/backstage-plugin-promotions-common';
import { memberDecisions } from '@promotions/backstage-plugin-promotions-common/engine';
import { usePipelineHref } from '../../hooks/usePipelineHref';
import { useRollback } from '../../hooks/useRollback';
import { useRunHref } from '../../hooks/useRunHref';
import { CurrentStage } from '../../hooks/useCurrentStage';
import { useTexts } from '../../hooks/useTexts';
import { rollbackDecision } from '../../lib/rollbackDecision';
import { ActionError, useVersion } from '../common';
import { RetryButton } from '../Retry';
import { RunActions } from '../StageRun';
import styles from './PromotionPage.module.css';

/** Recovery actions for a failed release. */
export function NextActions(props: {
  promotion: PromotionDetails;
  /** The stage run that the promotion started, with its permissions. */
  run: StageRunDetails | undefined;
  now: CurrentStage;
  onChanged(): void;
}) {
  const t = useTexts();
  const version = useVersion();
  const navigate = useNavigate();
  const runHref = useRunHref();
  const pipelineHref = usePipelineHref();
  const { promotion, now, onChanged } = props;
  const { pipeline, stage: name } = promotion;
  const { busy, error, rollBack } = useRollback(pipeline.id);
  const { stage } = now;
  const current = stage?.current.find(({ freight }) =>
    promotion.freight.includes(freight),
  );
  const rollbackTarget = current && stage && rollbackDecision(stage);
  const stageHref = pipelineHref(pipeline, { stage: name });
  const nameOf = (id: string) =>
    version(
      now.freightById.get(id),
      id,
      [current, rollbackTarget].map(
        it => it && now.freightById.get(it.freight),
      ),
    );
  return (
    <>
      <div className={styles.actions}>
        <RetryButton
          promotion={promotion}
          knownFreight={promotion.freightDetails}
        />
        {props.run && <RunActions run={props.run} onChanged={onChanged} />}
        {rollbackTarget && (
          <Button
            size="small"
            variant="primary"
            isPending={busy}
            onPress={() =>
              rollBack(
                {
                  stage,
                  freight: rollbackTarget.freight,
                  reason: t('action.rollbackReason', {
                    from: nameOf(current.freight),
                    stage: name,
                  }),
                },
                response => {
                  const href =
                    response.promotion && runHref(response.promotion.id);
                  if (href) {
                    navigate(href);
                  }
                  onChanged();
                },
              )
            }
          >
            {t('action.rollback', {
              freight: memberDecisions(rollbackTarget)
                .map(own => nameOf(own.freight))
                .join(', '),
            })}
          </Button>
        )}
        {stageHref && (
          <ButtonLink size="small" variant="secondary" href={stageHref}>
            {t('release.openStage', { stage: name })}
          </ButtonLink>
        )}
      </div>
      <ActionError error={error} title={t('dialog.failedTitle')} />
    </>
  );
}
