import { useRef } from 'react';
import { useLocation, useNavigate } from 'react-router-dom';
import { useQueryParams } from './useQueryParams';

export interface TabState {
  pipeline?: string;
  /** ID of the selected freight. */
  freight?: string;
  /** Name of the stage whose panel is open. */
  stage?: string;
  /** The selected tab of the panel. */
  view?: string;
  /** Type of the condition whose history the panel opens with. */
  condition?: string;
  /** Comma-separated IDs of the freight whose request in the stage is open. */
  request?: string;
  /** Set to `hidden` to collapse the pipeline history. */
  history?: string;
}

/** Marks the history entry that opening the panel has added. */
const PANEL_ENTRY = { isPromotionsPanel: true };

/** The change that closes the panel and the request view. */
export const CLOSED_PANEL = {
  stage: undefined,
  view: undefined,
  condition: undefined,
  request: undefined,
};

/**
 * Selection state of the entity tab, stored in the URL so that it can be
 * shared. Opening the panel adds a history entry, so that Back closes it.
 */
export function useTabState(): [TabState, (change: Partial<TabState>) => void] {
  const [params, setParams] = useQueryParams();
  const location = useLocation();
  const navigate = useNavigate();
  /** The location that is being left. Going back twice would leave the page. */
  const leaving = useRef<typeof location>();
  const state: TabState = {
    pipeline: params.get('pipeline') ?? undefined,
    freight: params.get('freight') ?? undefined,
    stage: params.get('stage') ?? undefined,
    view: params.get('view') ?? undefined,
    condition: params.get('condition') ?? undefined,
    request: params.get('request') ?? undefined,
    history: params.get('history') ?? undefined,
  };
  const change = (changes: Partial<TabState>) => {
    const isOpen = Boolean({ ...state, ...changes }.stage);
    const hasEntry = location.state?.isPromotionsPanel === true;
    const onlyPanel = Object.keys(changes).every(key => key in CLOSED_PANEL);
    if (isOpen && !state.stage) {
      setParams(changes, { replace: false, state: PANEL_ENTRY });
    } else if (!isOpen && hasEntry && onlyPanel) {
      if (leaving.current !== location) {
        leaving.current = location;
        navigate(-1);
      }
    } else {
      setParams(changes, { state: isOpen && hasEntry ? PANEL_ENTRY : null });
    }
  };
  return [state, change];
}
