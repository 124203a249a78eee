import { useAddress } from './useAddress';

export interface TabState {
  pipeline?: string;
  /** Id of the chosen freight. */
  freight?: string;
  /** Name of the stage whose panel is open. */
  stage?: string;
  /** The part of the panel that is shown. */
  view?: string;
  /** `hidden`: the history of the pipeline is not shown. */
  history?: string;
}

/** What is chosen on the tab, kept in the address so that it can be shared. */
export function useTabState(): [TabState, (change: Partial<TabState>) => void] {
  const [params, change] = useAddress();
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
