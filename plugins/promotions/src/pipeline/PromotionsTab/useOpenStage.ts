import { useEffect } from 'react';
import { Board } from '@promotions/backstage-plugin-promotions-common';
import { findStage } from '../../model/findStage';
import { TabState } from '../../navigation/useTabState';
import { rankedRequests } from '../board/requests';

/**
 * Returns the stage and the request that the URL opens. A link with `view=approvals` is
 * redirected to the dialog of that stage's request.
 */
export function useOpenStage(
  board: Board | undefined,
  state: TabState,
  change: (changes: Partial<TabState>) => void,
) {
  const stage =
    board && state.stage ? findStage(board, state.stage) : undefined;
  // Links with `view=approvals` do not always name the version.
  const linkedRequest =
    stage && state.view === 'approvals'
      ? (state.freight ??
        rankedRequests(stage)[0]?.freight.join() ??
        stage.suggestion?.freight)
      : undefined;
  useEffect(() => {
    if (linkedRequest) {
      change({ view: undefined, request: linkedRequest });
    }
  }, [change, linkedRequest]);
  return {
    stage,
    request:
      stage && state.request
        ? { stage: stage.name, freight: state.request.split(',') }
        : undefined,
    /** Also true during the redirect. */
    showsRequest: Boolean(state.request || linkedRequest),
  };
}
