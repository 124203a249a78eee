/**
 * Maps each value of the URL's `view` parameter to a tab. Shared links can
 * contain any of them.
 */
export const TAB_BY_VIEW = {
  now: 'now',
  conditions: 'now',
  configuration: 'now',
  why: 'why',
  approvals: 'why',
  history: 'history',
  runs: 'history',
  help: 'help',
} as const;

export type StagePanelView = keyof typeof TAB_BY_VIEW;
