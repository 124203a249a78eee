/**
 * Returns the signals channel that announces changes to a pipeline. Signals
 * carry only the pipeline id; clients fetch the changes from the API, which
 * enforces permissions.
 *
 * @public
 */
export function signalsChannel(pipelineId: string): string {
  return `promotions:${pipelineId}`;
}
