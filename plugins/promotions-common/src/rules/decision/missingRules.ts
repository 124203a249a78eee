import { isControlFlow, Pipeline, Promotion } from '../../model';

/** The `gate` of a merge blocker that no override lifts. */
export const MISSING_RULES = 'stage';

export const PIPELINE_ARCHIVED = 'The catalog no longer declares the pipeline.';

/** Explains why a valid document no longer takes a promotion, if that is so. */
export function describeRemoval(
  { stages }: Pipeline,
  { stage: name }: Pick<Promotion, 'stage'>,
): string | undefined {
  const stage = stages.find(it => it.name === name);
  if (!stage) {
    return `${name} was removed from the pipeline.`;
  }
  return isControlFlow(stage)
    ? `${name} no longer deploys anything.`
    : undefined;
}
