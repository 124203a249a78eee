import { useQueryParams } from './useQueryParams';

export interface TabState {
  pipeline?: string;
  /** ID of the selected freight. */
  freight?: string;
  /** Name of the stage whose panel is open. */
  stage?: string;
  /** The selected tab of the panel. */
  view?: string;
  /** Set to `hidden` to collapse the pipeline history. */
  history?: string;
}

/**
 * Selection state of the entity tab, stored in the URL so that it can be
 * shared.
 */
export function useTabState(): [TabState, (change: Partial<TabState>) => void] {
  const [params, change] = useQueryParams();
  return [
    {
      pipeline: params.get('pipeline') ?? undefined,
      freight: params.get('freight') ?? undefined,
      stage: params.get('stage') ?? undefined,
      view: params.get('view') ?? undefined,
      history: params.get('history') ?? undefined,
    },
    change,
  ];
}
