import { ComponentProps, ReactNode, useDeferredValue } from 'react';
import {
  Board,
  PipelineSummary,
} from '@promotions/backstage-plugin-promotions-common';
import { useDecisions } from '../board/useDecisions';
import { useRestoreFocus } from '../../navigation/useRestoreFocus';
import { RemovedStages } from './RemovedStages';
import { useOpenStage } from './useOpenStage';
import { usePanelDecision } from './usePanelDecision';
import { usePromotionDraft } from './usePromotionDraft';
import { CLOSED_PANEL, TabState } from '../../navigation/useTabState';
import { useTexts } from '../../texts/useTexts';
import { isGenerated } from '../../model/generated';
import { AutomationPausedAlert, Loading, Problem } from '../../ui';
import { DraftDialog } from '../../promotion/PromoteDialog';
import { RequestDialog } from '../../promotion/RequestView';
import { UnmatchedApplications, useGeneratedDocument } from '../Generated';
import { StageGraph } from '../StageGraph';
import { StagePanel } from '../StagePanel';
import { DocumentErrors } from './DocumentErrors';
import { DocumentWarnings } from './DocumentWarnings';
import { IdentityNotice } from './IdentityNotice';
import { PromotedAlert } from './PromotedAlert';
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
  const { live, state, change } = props;
  const { board } = live;
  const pipeline = board?.pipeline ?? props.pipeline;
  const selected = findSelected(state, live);
  const decisions = useDecisions(board, selected);
  const selectedDecisions = selected ? decisions : undefined;
  const generated = useGeneratedDocument(pipeline);
  const open = useOpenStage(board, state, change);
  const panelDecision = usePanelDecision({
    board,
    stage: open.stage,
    chosen: selectedDecisions,
  });
  const onChanged = () => {
    live.refresh();
    decisions.refresh();
  };
  const { draft, setDraft, dialog, confirmation } = usePromotionDraft({
    pipeline,
    live,
    onSubmitted() {
      // Close the panel, which would cover the confirmation. Passing `freight`
      // as well makes `change` replace the dialog's history entry instead of
      // going back.
      change({ ...CLOSED_PANEL, freight: state.freight });
      onChanged();
    },
  });
  useRestoreFocus(draft?.stage ?? open.stage?.name);
  const hasStages = board !== undefined && board.stages.length > 0;

  return (
    <>
      <PipelineHead
        {...props}
        pipeline={pipeline}
        generatedDocument={generated?.document}
      />
      {confirmation && <PromotedAlert {...confirmation} />}
      <BoardStatus live={live} decisionsError={selectedDecisions?.error} />
      {hasStages && (
        <StageGraph
          board={board}
          live={live}
          selected={selected}
          decisions={decisions}
          onDraft={setDraft}
          onOpen={(stage, view, condition) =>
            change({ stage, view, condition })
          }
          onChanged={onChanged}
        />
      )}
      {board && generated && (
        <UnmatchedApplications unmatched={generated.unmatched} />
      )}
      {/* The stages are painted first, without waiting for these sections. */}
      <Deferred>
        {hasStages && props.children?.({ board, selected, onChanged })}
      </Deferred>
      {hasStages && (
        <StagePanel
          board={board}
          live={live}
          // Hidden while a dialog is open, because both trap focus.
          stage={dialog || open.showsRequest ? undefined : open.stage}
          decision={panelDecision}
          view={state.view}
          onChanged={onChanged}
          onDraft={setDraft}
          condition={state.condition}
          onView={(view, condition) => change({ view, condition })}
          onClose={() => change(CLOSED_PANEL)}
        />
      )}
      {open.request && (
        <RequestDialog
          subject={{ pipelineId: pipeline.id, ...open.request }}
          onChanged={onChanged}
          onClose={() => change(CLOSED_PANEL)}
        />
      )}
      {dialog && <DraftDialog {...dialog} />}
    </>
  );
}

/** Returns the ID of the freight that the URL selects, if the pipeline has it. */
function findSelected({ freight }: TabState, { freightById }: LiveBoard) {
  return freight && freightById.has(freight) ? freight : undefined;
}

/** Shows the tab's toolbar, and the notices about the pipeline and its document. */
function PipelineHead(
  props: PipelineViewProps &
    Pick<ComponentProps<typeof TabHead>, 'generatedDocument'>,
) {
  const { pipeline, live, change } = props;
  const { board } = live;
  const choose = (id: string) => change({ ...EMPTY_SELECTION, pipeline: id });
  const refresh = () => {
    props.onRefreshed();
    live.refresh();
  };
  return (
    <>
      <TabHead
        pipelines={props.pipelines}
        pipeline={pipeline}
        board={board}
        generatedDocument={props.generatedDocument}
        onChoose={choose}
        onRefreshed={refresh}
      />
      {board?.automationPaused && <AutomationPausedAlert />}
      {board && <RemovedStages board={board} />}
      <DocumentErrors pipeline={pipeline} />
      {!isGenerated(pipeline) && <DocumentWarnings pipeline={pipeline} />}
      {pipeline.unconfirmed && (
        <IdentityNotice
          pipeline={pipeline}
          onConfirmed={id => {
            choose(id);
            refresh();
          }}
        />
      )}
    </>
  );
}

/** Says that the board is loading or has no stages, or that it or the decisions failed to load. */
function BoardStatus(props: { live: LiveBoard; decisionsError?: Error }) {
  const t = useTexts();
  const { live, decisionsError } = props;
  const { board, error } = live;
  return (
    <>
      {live.loading && <Loading heights={[200, 320]} />}
      {error && <Problem error={error} onRetry={live.refresh} />}
      {decisionsError && <Problem error={decisionsError} />}
      {board?.stages.length === 0 &&
        board.pipeline.document.state === 'Good' && (
          <p className={styles.hint}>{t('tab.noStages')}</p>
        )}
    </>
  );
}

/** Shows its children one render after they appear. */
function Deferred({ children }: { children: ReactNode }) {
  return useDeferredValue(Boolean(children)) ? <>{children}</> : null;
}
