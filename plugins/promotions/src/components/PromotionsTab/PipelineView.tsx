import { useState } from 'react';
import { Alert, Button } from '@backstage/ui';
import AddIcon from '@material-ui/icons/Add';
import {
  Board,
  BoardStage,
  CreatePromotionResponse,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { useBoard } from '../../hooks/useBoard';
import { useDecisions } from '../../hooks/useDecisions';
import { useFocusBack } from '../../hooks/useFocusBack';
import { usePanelDecision } from '../../hooks/usePanelDecision';
import { useRollback } from '../../hooks/useRollback';
import { TabState } from '../../hooks/useTabState';
import { useTexts } from '../../hooks/useTexts';
import { seenIn, Sight, sightOf } from '../../lib/seen';
import { companionsIn } from '../../lib/together';
import { ActionError, Loading, Problem, useVersion } from '../common';
import { EntityDelivery } from '../Delivery/Summary';
import { FreightStrip } from '../FreightStrip';
import { NewFreightDialog } from '../NewFreightDialog';
import { BreakGlassDialog, PromoteDialog } from '../PromoteDialog';
import { StageGraph } from '../StageGraph';
import { StagePanel } from '../StagePanel';
import { DocumentErrors } from './DocumentErrors';
import { IdentityNotice } from './IdentityNotice';
import { PipelineHistory } from './PipelineHistory';
import { cameTooLate, Promoted } from './Promoted';
import { TabHead } from './TabHead';
import styles from './PromotionsTab.module.css';

export interface PipelineViewProps {
  pipelines: PipelineSummary[];
  pipeline: PipelineSummary;
  state: TabState;
  change(changes: Partial<TabState>): void;
  onRefreshed(): void;
}

const NOTHING_CHOSEN = {
  freight: undefined,
  stage: undefined,
  view: undefined,
};

interface Offer extends Sight {
  stage: string;
  freight: string;
  /** IDs of freight from other origins to promote with it. */
  with?: string[];
  breakGlass?: boolean;
  /** The reason entered so far. */
  reason?: string;
}

/** Shows the document status, freight and stages of one pipeline. */
export function PipelineView(props: PipelineViewProps) {
  const t = useTexts();
  const version = useVersion();
  const { state, change } = props;
  const live = useBoard(props.pipeline.id, state.freight);
  const { board, error } = live;
  const selected =
    state.freight && live.freightById.has(state.freight)
      ? state.freight
      : undefined;
  const decisions = useDecisions(board, selected);
  const [offer, setOffer] = useState<Offer>();
  const [creating, setCreating] = useState(false);
  const [done, setDone] = useState<
    Omit<Offer, keyof Sight> & { response: CreatePromotionResponse | undefined }
  >();

  const pipeline = board?.pipeline ?? props.pipeline;
  const stageNamed = (name: string | undefined) =>
    board?.stages.find(stage => stage.name === name);
  const open = stageNamed(state.stage);
  const panelDecision = usePanelDecision({
    board,
    stage: open,
    chosen: selected ? decisions : undefined,
  });
  const offered = offer && stageNamed(offer.stage);
  const offeredFreight = offer && live.freightById.get(offer.freight);
  const currentOf = (stage: BoardStage, origin: string) =>
    stage.current
      .filter(current => current.origin === origin)
      .map(current => live.freightById.get(current.freight))[0];
  const changed = () => {
    live.refresh();
    decisions.refresh();
  };
  const rollback = useRollback(pipeline.id);
  useFocusBack(offer?.stage ?? open?.name ?? rollback.stage);
  const goBack = (stage: BoardStage, freight: string) => {
    const good = live.freightById.get(freight);
    const bad = good && currentOf(stage, good.origin);
    const reason = t('action.rollbackReason', {
      from: bad ? version(bad, bad.id, [good]) : '',
      stage: stage.name,
    });
    rollback.rollBack({ stage, freight, reason }, response => {
      setDone({ stage: stage.name, freight, response });
      changed();
    });
  };
  const dialog = offer &&
    offered &&
    offeredFreight && {
      pipelineId: pipeline.id,
      stage: offered,
      freight: offeredFreight,
      with: offer.with,
      seen: seenIn(offered, offer),
      freightById: live.freightById,
      current: currentOf(offered, offeredFreight.origin),
      onClose: () => setOffer(undefined),
      onDone: (response: CreatePromotionResponse | undefined) => {
        setDone({ ...offer, response });
        setOffer(undefined);
        // Close the panel, which would cover the confirmation.
        change({ stage: undefined, view: undefined });
        changed();
      },
    };

  return (
    <>
      <TabHead
        pipelines={props.pipelines}
        pipeline={pipeline}
        board={board}
        onChoose={id => change({ ...NOTHING_CHOSEN, pipeline: id })}
        onRefreshed={() => {
          props.onRefreshed();
          live.refresh();
        }}
      />
      {board && error && (
        <Alert role="status" status="warning" icon title={t('tab.stale')} />
      )}
      <DocumentErrors pipeline={pipeline} />
      {pipeline.unconfirmed && (
        <IdentityNotice
          pipeline={pipeline}
          onConfirmed={id => {
            change({ ...NOTHING_CHOSEN, pipeline: id });
            props.onRefreshed();
            live.refresh();
          }}
        />
      )}
      {done &&
        (cameTooLate(done.response) || !isOver(board, done.response)) && (
          <Promoted
            response={done.response}
            isHelped={done.breakGlass}
            stage={done.stage}
            freight={version(live.freightById.get(done.freight), done.freight)}
            onDismiss={() => setDone(undefined)}
          />
        )}
      <ActionError error={rollback.error} title={t('dialog.failedTitle')} />
      {live.loading && <Loading heights={[200, 320]} />}
      {!board && error && <Problem error={error} onRetry={live.refresh} />}
      {board && board.stages.length > 0 && (
        <>
          {decisions.error && selected && <Problem error={decisions.error} />}
          <StageGraph
            board={board}
            live={live}
            selected={selected}
            decisions={decisions}
            onPromote={(stage, freight, others) =>
              setOffer({
                stage: stage.name,
                freight,
                with: others ?? companionsIn(stage.suggestion, freight),
                ...sightOf(stage),
              })
            }
            onRollback={goBack}
            onOpen={(stage, view) => change({ stage, view })}
          />
          <FreightStrip
            board={board}
            live={live}
            selected={selected}
            onSelect={freight => change({ freight })}
            onChanged={changed}
            actions={
              board.permissions.createFreight && (
                <Button
                  size="small"
                  variant="secondary"
                  iconStart={<AddIcon aria-hidden fontSize="inherit" />}
                  onPress={() => setCreating(true)}
                >
                  {t('tab.newFreight')}
                </Button>
              )
            }
          />
          <PipelineHistory
            pipelineId={pipeline.id}
            live={live}
            open={state.history !== 'hidden'}
            onToggle={show => change({ history: show ? undefined : 'hidden' })}
          />
          <EntityDelivery board={board} />
          <StagePanel
            board={board}
            live={live}
            // Hidden while a dialog is open, because both trap focus.
            stage={dialog ? undefined : open}
            decision={panelDecision}
            view={state.view}
            onChanged={changed}
            onBreakGlass={(stage, freight) =>
              setOffer({
                stage,
                freight,
                with: companionsIn(panelDecision, freight),
                ...sightOf(open),
                breakGlass: true,
              })
            }
            onView={view => change({ view })}
            onClose={() => change({ stage: undefined, view: undefined })}
          />
        </>
      )}
      {board &&
        board.stages.length === 0 &&
        pipeline.document.state === 'Good' && (
          <p className={styles.hint}>{t('tab.noStages')}</p>
        )}
      {dialog && !offer.breakGlass && (
        <PromoteDialog
          {...dialog}
          onWith={ids => setOffer({ ...offer, with: ids })}
          onBreakGlass={reason =>
            setOffer({ ...offer, breakGlass: true, reason })
          }
        />
      )}
      {dialog && offer.breakGlass && (
        <BreakGlassDialog {...dialog} reason={offer.reason} />
      )}
      {creating && board && (
        <NewFreightDialog
          pipelineId={pipeline.id}
          origins={board.origins}
          onClose={() => setCreating(false)}
          onCreated={freight => {
            setCreating(false);
            live.refresh();
            change({ freight: freight.id });
          }}
        />
      )}
    </>
  );
}

/** Whether the user's promotion has finished, which hides its confirmation. */
function isOver(
  board: Board | undefined,
  response: CreatePromotionResponse | undefined,
): boolean {
  const id = response?.promotion?.id;
  return (board?.stages ?? []).some(
    ({ lastPromotion, run }) =>
      id !== undefined &&
      lastPromotion?.id === id &&
      run?.state !== 'Progressing',
  );
}
