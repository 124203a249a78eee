import { useState } from 'react';
import { alertApiRef, useApi } from '@backstage/core-plugin-api';
import { ButtonLink } from '@backstage/ui';
import {
  Board,
  BoardStage,
  Decision,
  MatrixRow,
} from '@promotions/backstage-plugin-promotions-common';
import { isOpen } from '@promotions/backstage-plugin-promotions-common/pages';
import { useBoard } from '../../pipeline/board/useBoard';
import { usePipelineHref } from '../../navigation/usePipelineHref';
import { useTexts } from '../../texts/useTexts';
import { fullNameOf } from './rows';
import { promoteState } from '../../pipeline/board/promoteState';
import { Dialog, Loading, Problem, useVersion } from '../../ui';
import {
  DraftDialog,
  PromotionDraft,
  promotionDraft,
} from '../../promotion/PromoteDialog';
import { promotedTextOf } from '../../pipeline/PromotionsTab/PromotedAlert';

/** Loads a stage, and offers the same version as its card does. */
export function CellPromotion(props: {
  row: MatrixRow;
  stage: string;
  onClose(): void;
  onDone(): void;
}) {
  const { row, onClose } = props;
  const t = useTexts();
  const alerts = useApi(alertApiRef);
  const hrefOf = usePipelineHref();
  const version = useVersion();
  const { board, freightById, error, loading, refresh } = useBoard(
    row.pipelineId,
  );
  const stage = board?.stages.find(({ name }) => name === props.stage);
  const component = fullNameOf(row);
  const obstacle = obstacleOf(stage);

  // Set once, so that a newer suggestion never replaces the previewed version.
  const [draft, setDraft] = useState<PromotionDraft>();
  if (!draft && stage?.suggestion && !obstacle) {
    setDraft(promotionDraft(stage, stage.suggestion.freight));
  }
  const freight = draft && freightById.get(draft.freight);
  const pipeline = { id: row.pipelineId, entityRef: row.entityRef };
  const linkTo = (name = props.stage) => (
    <ButtonLink href={hrefOf(pipeline, { stage: name })}>
      {t('matrix.openNamedStage', { stage: name })}
    </ButtonLink>
  );

  if (board && stage && draft && freight) {
    return (
      <DraftDialog
        pipelineId={row.pipelineId}
        component={component}
        blockedAction={decision => linkTo(findBlockingStage(board, decision))}
        stage={stage}
        freight={freight}
        freightById={freightById}
        draft={draft}
        onChange={setDraft}
        onClose={onClose}
        onDone={response => {
          alerts.post({
            message: t(promotedTextOf(response, draft.breakGlass), {
              freight: `${component} ${version(freight, freight.id)}`,
              stage: stage.name,
            }),
            severity: 'info',
            display: 'transient',
          });
          onClose();
          props.onDone();
        }}
      />
    );
  }
  return (
    <Dialog
      title={t('matrix.promote', { component, stage: props.stage })}
      width={680}
      onClose={onClose}
      closeLabel={t('matrix.close')}
      actions={linkTo()}
    >
      {loading && <Loading heights={[24, 24]} />}
      {!board && error && <Problem error={error} onRetry={refresh} />}
      {board && t(`matrix.${obstacle ?? 'upToDate'}`)}
    </Dialog>
  );
}

/** Returns the first stage that an open requirement waits for. */
function findBlockingStage({ stages }: Board, { requirements }: Decision) {
  return requirements
    .filter(isOpen)
    .flatMap(({ who = [] }) => who)
    .find(name => stages.some(it => it.name === name));
}

/**
 * Returns why there is nothing to preview. A blocked version is previewed,
 * because the dialog explains what blocks it.
 */
function obstacleOf(stage: BoardStage | undefined) {
  if (!stage) {
    return 'upToDate';
  }
  if (!stage.permissions.promote) {
    return 'forbidden';
  }
  const { kind } = promoteState({ stage, decision: stage.suggestion });
  if (kind === 'eligible' || kind === 'requestable' || kind === 'refused') {
    return undefined;
  }
  return kind === 'underWay' ? 'inProgress' : 'upToDate';
}
