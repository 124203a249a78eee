import { ReactNode, useDeferredValue, useEffect, useState } from 'react';
import {
  Board,
  CreatePromotionResponse,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { rankedRequests } from '../board/requests';
import { useDecisions } from '../board/useDecisions';
import { useRestoreFocus } from '../../navigation/useRestoreFocus';
import { RemovedStages } from './RemovedStages';
import { usePanelDecision } from './usePanelDecision';
import { CLOSED_PANEL, TabState } from '../../navigation/useTabState';
import { useTexts } from '../../texts/useTexts';
import { findStage } from '../../model/findStage';
import { isGenerated } from '../../model/generated';
import { StageSnapshot } from '../../model/stageSnapshot';
import { AutomationPausedAlert, Loading, Problem, useVersion } from '../../ui';
import { DraftDialog, PromotionDraft } from '../../promotion/PromoteDialog';
import { RequestDialog } from '../../promotion/RequestView';
import { UnmatchedApplications, useGeneratedDocument } from '../Generated';
import { StageGraph } from '../StageGraph';
import { StagePanel } from '../StagePanel';
import { DocumentErrors } from './DocumentErrors';
import { DocumentWarnings } from './DocumentWarnings';
import { IdentityNotice } from './IdentityNotice';
import { isOutdated, PromotedAlert } from './PromotedAlert';
import { TabHead } from './TabHead';
import { LiveBoard } from '../board/useBoard';
import styles from './PromotionsTab.module.css';

export interface PipelineViewProps {
  pipelines: PipelineSummary[];
  pipeline: PipelineSummary;
  live: LiveBoard;
  state: TabState;
  change(changes: Partial<TabState>): void;
  onRefreshed(): void;
  /** Renders the sections below the stages. */
  children?(context: SectionContext): ReactNode;
}

export interface SectionContext {
  board: Board;
  /** ID of the selected freight. */
  selected: string | undefined;
  /** Called after an action that may have changed the board. */
  onChanged(): void;
}

const EMPTY_SELECTION = { ...CLOSED_PANEL, freight: undefined };

/** Shows the document status and the stages of one pipeline. */
export function PipelineView(props: PipelineViewProps) {
  const t = useTexts();
  const version = useVersion();
  const { live, state, change } = props;
  const { board, error } = live;
  const selected =
    state.freight && live.freightById.has(state.freight)
      ? state.freight
      : undefined;
  const decisions = useDecisions(board, selected);
  const [draft, setDraft] = useState<PromotionDraft>();
  const [done, setDone] = useState<
    Omit<PromotionDraft, keyof StageSnapshot> & {
      response: CreatePromotionResponse | undefined;
      revision: number;
    }
  >();

  const pipeline = board?.pipeline ?? props.pipeline;
  const generated = useGeneratedDocument(pipeline);
  const hasStages = board !== undefined && board.stages.length > 0;
  const stageNamed = (name: string | undefined) =>
    board && name ? findStage(board, name) : undefined;
  const open = stageNamed(state.stage);
  const panelDecision = usePanelDecision({
    board,
    stage: open,
    chosen: selected ? decisions : undefined,
  });
  // Links with `view=approvals` do not always name the version.
  const linkedRequest =
    open && state.view === 'approvals'
      ? state.freight ??
        rankedRequests(open)[0]?.freight.join() ??
        open.suggestion?.freight
      : undefined;
  useEffect(() => {
    if (linkedRequest) {
      change({ view: undefined, request: linkedRequest });
    }
  }, [change, linkedRequest]);
  const draftStage = draft && stageNamed(draft.stage);
  const draftFreight = draft && live.freightById.get(draft.freight);
  const changed = () => {
    live.refresh();
    decisions.refresh();
  };
  useRestoreFocus(draft?.stage ?? open?.name);
  const dialog = draft &&
    draftStage &&
    draftFreight && {
      pipelineId: pipeline.id,
      stage: draftStage,
      freight: draftFreight,
      freightById: live.freightById,
      draft,
      onChange: setDraft,
      onClose: () => setDraft(undefined),
      onDone: (response: CreatePromotionResponse | undefined) => {
        setDone({ ...draft, response, revision: pipeline.revision });
        setDraft(undefined);
        // Close the panel, which would cover the confirmation. With another
        // key, this replaces the dialog's history entry instead of going back.
        change({ ...CLOSED_PANEL, freight: state.freight });
        changed();
      },
    };

  return (
    <>
      <TabHead
        pipelines={props.pipelines}
        pipeline={pipeline}
        board={board}
        generatedDocument={generated?.document}
        onChoose={id => change({ ...EMPTY_SELECTION, pipeline: id })}
        onRefreshed={() => {
          props.onRefreshed();
          live.refresh();
        }}
      />
      {board?.automationPaused && <AutomationPausedAlert />}
      {board && <RemovedStages board={board} />}
      <DocumentErrors pipeline={pipeline} />
      {!isGenerated(pipeline) && <DocumentWarnings pipeline={pipeline} />}
      {pipeline.unconfirmed && (
        <IdentityNotice
          pipeline={pipeline}
          onConfirmed={id => {
            change({ ...EMPTY_SELECTION, pipeline: id });
            props.onRefreshed();
            live.refresh();
          }}
        />
      )}
      {done && !isOutdated(board, done) && (
        <PromotedAlert
          response={done.response}
          isOverridden={done.breakGlass}
          stage={done.stage}
          freight={version(live.freightById.get(done.freight), done.freight)}
          onDismiss={() => setDone(undefined)}
        />
      )}
      {live.loading && <Loading heights={[200, 320]} />}
      {error && <Problem error={error} onRetry={live.refresh} />}
      {hasStages && (
        <>
          {decisions.error && selected && <Problem error={decisions.error} />}
          <StageGraph
            board={board}
            live={live}
            selected={selected}
            decisions={decisions}
            onDraft={setDraft}
            onOpen={(stage, view, condition) =>
              change({ stage, view, condition })
            }
            onChanged={changed}
          />
        </>
      )}
      {board && generated && (
        <UnmatchedApplications unmatched={generated.unmatched} />
      )}
      {/* The stages are painted first, without waiting for these sections. */}
      <Deferred>
        {hasStages && props.children?.({ board, selected, onChanged: changed })}
      </Deferred>
      {hasStages && (
        <StagePanel
          board={board}
          live={live}
          // Hidden while a dialog is open, because both trap focus.
          stage={dialog || state.request || linkedRequest ? undefined : open}
          decision={panelDecision}
          view={state.view}
          onChanged={changed}
          onDraft={setDraft}
          condition={state.condition}
          onView={(view, condition) => change({ view, condition })}
          onClose={() => change(CLOSED_PANEL)}
        />
      )}
      {board &&
        board.stages.length === 0 &&
        pipeline.document.state === 'Good' && (
          <p className={styles.hint}>{t('tab.noStages')}</p>
        )}
      {open && state.request && (
        <RequestDialog
          subject={{
            pipelineId: pipeline.id,
            stage: open.name,
            freight: state.request.split(','),
          }}
          onChanged={changed}
          onClose={() => change(CLOSED_PANEL)}
        />
      )}
      {dialog && <DraftDialog {...dialog} />}
    </>
  );
}

/** Shows its children one render after they appear. */
function Deferred({ children }: { children: ReactNode }) {
  return useDeferredValue(Boolean(children)) ? <>{children}</> : null;
}
