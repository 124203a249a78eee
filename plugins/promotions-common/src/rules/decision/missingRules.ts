import { isControlFlow, Pipeline } from '../../model';

/** The `gate` of a merge blocker that no override lifts. */
export const MISSING_RULES = 'rules:missing';

export const PIPELINE_ARCHIVED = 'The catalog no longer declares the pipeline.';

/** Explains why a stage takes no work any more, if that is so. */
export function describeRemoval(
  { pipeline, archivedAt }: { pipeline?: Pipeline; archivedAt?: string },
  name: string,
): string | undefined {
  if (archivedAt || !pipeline) {
    return PIPELINE_ARCHIVED;
  }
  const stage = pipeline.stages.find(it => it.name === name);
  if (!stage) {
    return `${name} was removed from the pipeline.`;
  }
  return isControlFlow(stage)
    ? `${name} no longer deploys anything.`
    : undefined;
}
