import { StageWatch } from '../../database/conditions/stageWatches';

export interface Probe extends StageWatch {
  pipelineId: string;
  /** The target whose deployments it reports. */
  reportsFor?: string;
  /**
   * Targets without a reporter that this probe could report for if it set
   * `target`.
   */
  couldReportFor?: string[];
}
