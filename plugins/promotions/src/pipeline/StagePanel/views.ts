/** The tab of each value of `view`. Shared links contain all of them. */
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
