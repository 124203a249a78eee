import { useApi } from '@backstage/core-plugin-api';
import { Link } from '@backstage/ui';
import {
  Board,
  BoardStage,
  Decision,
  FreightWithStatus,
} from '@promotions/backstage-plugin-promotions-common';
import {
  displayVersion,
  isOpen,
  isRollbackPromotion,
  rootCauses,
} from '@promotions/backstage-plugin-promotions-common/pages';
import { promotionsApiRef } from '../../api';
import { useOpenRequest } from '../../navigation/useOpenRequest';
import { useRunHref } from '../../navigation/useRunHref';
import { ReviewButton } from '../../promotion/Requests';
import { useTexts } from '../../texts/useTexts';
import { requirementName } from '../../promotion/Decision/requirementName';
import { requiresAction } from '../../model/overrides';
import { skippedVersion } from '../../model/rollback';
import {
  Actor,
  Hint,
  RelativeTime,
  Section,
  Sentence,
  StatusBadge,
} from '../../ui';
import {
  DecisionTimes,
  DecisionWarnings,
  EachMember,
  Member,
  OpenRequirements,
  RequirementActions,
  UndoButton,
} from '../../promotion/Decision';
import { RootCauses } from '../RootCauses';
import { DoNotShip } from '../StageGraph/DoNotShip';
import { NextVerdict } from '../StageGraph/NextVerdict';
import { HoldList } from './HoldList';
import { StageActions } from './StageActions';
import shared from '../../ui/shared.module.css';

export interface WhyTabProps {
  pipelineId: string;
  stage: BoardStage;
  /** All stages of the pipeline. */
  stages: BoardStage[];
  decision: Decision | undefined;
  members: Member[];
  freightById: ReadonlyMap<string, FreightWithStatus>;
  /** Display name of the whole set. */
  name: string;
  /** The user's permissions for the whole pipeline. */
  permissions: Board['permissions'];
  /** Whether the pipeline is generated, so that a rejection would stop nothing. */
  isGenerated: boolean;
  onChanged(): void;
  onBreakGlass(): void;
}

/** Explains the decision for the freight, with all its requirements. */
export function WhyTab(props: WhyTabProps) {
  const t = useTexts();
  const { stage, decision, name } = props;
  if (stage.external) {
    return (
      <>
        <Hint>{t('panel.whyExternal', { stage: stage.name })}</Hint>
        {!props.isGenerated && <StageActions {...props} />}
      </>
    );
  }
  const skipped = skippedVersion(stage, props.freightById);
  return (
    <>
      <HoldList {...props} />
      {skipped && skipped.id !== decision?.freight && (
        <DoNotShip
          stage={stage}
          freight={skipped}
          name={displayVersion(skipped)}
          isSkipped
        />
      )}
      {decision ? (
        <>
          <div className={shared.row}>
            <NextVerdict {...props} decision={decision} />
            {requiresAction(decision) && (
              <StatusBadge tone="warning">
                {t('decisionTimes.notByTime')}
              </StatusBadge>
            )}
            <Hint>
              {t('panel.whyFor', { freight: name, stage: stage.name })}{' '}
              <RelativeTime at={decision.at} />
            </Hint>
          </div>
          <DecisionTimes decision={decision} />
          {decision.with && <Hint>{t('panel.together')}</Hint>}
          <EachMember members={props.members}>
            {member => (
              <>
                <DecisionWarnings
                  decisions={[member.decision]}
                  nameOf={() => member.name}
                />
                <ClearedBy {...props} {...member} />
                <Causes {...props} {...member} />
                <Requirements {...props} {...member} />
              </>
            )}
          </EachMember>
        </>
      ) : (
        !skipped && <Hint>{t('panel.whyNothing')}</Hint>
      )}
      <StageActions {...props} />
    </>
  );
}

/**
 * Shows who cleared the freight of upstream and soak requirements, with an undo
 * button.
 */
function ClearedBy(props: WhyTabProps & Member) {
  const t = useTexts();
  const api = useApi(promotionsApiRef);
  const { pipelineId, stage, freight, name } = props;
  const clearing = freight?.status.clearedFor[stage.name];
  if (!freight || !clearing) {
    return null;
  }
  return (
    <div>
      <StatusBadge tone="warning" plain>
        {t('panel.cleared')} <Actor actor={clearing.by} />,{' '}
        <RelativeTime at={clearing.at} />
      </StatusBadge>
      {clearing.reason && <Hint>{clearing.reason}</Hint>}
      {stage.permissions.clear && (
        <UndoButton
          label={t('panel.withdrawClearing')}
          name={t('panel.withdrawClearingOf', {
            freight: name,
            stage: stage.name,
          })}
          failed={t('panel.failed')}
          action={() =>
            api.withdrawClearing(pipelineId, {
              stage: stage.name,
              freight: freight.id,
            })
          }
          onChanged={props.onChanged}
        />
      )}
    </div>
  );
}

/** Lists the requirements. An approval is decided in the request view. */
function Requirements(props: WhyTabProps & Member) {
  const openRequest = useOpenRequest();
  const { stage, decision, name } = props;
  return (
    <OpenRequirements
      decision={decision}
      actions={requirement => (
        <>
          {requirement.kind === 'approval' && stage.permissions.approve && (
            <div className={shared.buttons}>
              <ReviewButton
                variant="secondary"
                freight={name}
                stage={stage.name}
                gate={requirementName(requirement)}
                onPress={() => openRequest(stage.name, [decision.freight])}
              />
            </div>
          )}
          <RequirementActions {...props} requirement={requirement} />
        </>
      )}
    />
  );
}

/**
 * Shows the stages where the freight is stuck, and its other failures in this
 * stage and in the stages it waits for.
 */
function Causes(props: WhyTabProps & Member) {
  const t = useTexts();
  const { pipelineId, stage, stages, freight, decision } = props;
  const board = { freight: [...props.freightById.values()] };
  const causes = freight
    ? rootCauses({ ...decision, stages, board, freight })
    : [];
  const awaited = decision.requirements
    .filter(isOpen)
    .flatMap(({ who = [] }) => who)
    .filter(name => !causes.some(cause => cause.stage === name));
  return (
    <>
      {causes.length > 0 && (
        <Section title={t('rootCause.heading')} level="h3">
          <RootCauses pipelineId={pipelineId} causes={causes} />
        </Section>
      )}
      {stages
        .filter(({ name }) => name === stage.name || awaited.includes(name))
        .map(it => (
          <Failure
            key={it.name}
            stage={it}
            freight={freight}
            isHere={it.name === stage.name}
          />
        ))}
    </>
  );
}

/** Shows a failure of the freight in a stage, with links to the details. */
function Failure(props: {
  stage: BoardStage;
  freight: Member['freight'];
  isHere: boolean;
}) {
  const { stage, freight, isHere } = props;
  const t = useTexts();
  const runHref = useRunHref();
  const failure = stage.failures?.find(it => it.freight === freight?.id);
  if (!failure) {
    return null;
  }
  const href = failure.promotionId && runHref(failure.promotionId);
  const last = stage.lastPromotion;
  const isRollback =
    last?.id === failure.promotionId && isRollbackPromotion(last);
  return (
    <div>
      <StatusBadge tone="danger" plain>
        {isHere
          ? t(`panel.failure.${failure.what}`)
          : t('panel.failedIn', { stage: stage.name })}{' '}
        <RelativeTime at={failure.at} />
      </StatusBadge>
      <Hint>
        <Sentence text={failure.message} />{' '}
        {href && (
          <Link href={href} variant="body-small">
            {t(isRollback ? 'tab.rollback.followRun' : 'tab.followRun')}
          </Link>
        )}{' '}
        {failure.url && (
          <Link href={failure.url} target="_blank" variant="body-small">
            {t('requirement.more')}
          </Link>
        )}
      </Hint>
    </div>
  );
}
