import {
  describeExternal,
  isControlFlow,
  Pipeline,
  Promotion,
} from '../../model';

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
  if (stage.external) {
    return describeExternal(stage);
  }
  return isControlFlow(stage)
    ? `${name} no longer deploys anything.`
    : undefined;
}

/**
 * Explains why the rules that a promotion started under no longer reach it. Its
 * steps still write to the environment of the request, whose freezes and
 * policies the stage has left behind.
 *
 * @param declared - with the stages assigned to their environments
 */
export function whyRulesAreMissing(
  declared: { pipeline?: Pipeline; archivedAt?: string },
  { stage: name, environment }: Pick<Promotion, 'stage' | 'environment'>,
): string | undefined {
  const hasLeft =
    environment !== undefined &&
    declared.pipeline?.stages.some(
      it => it.name === name && it.environment !== environment,
    );
  return (
    describeRemoval(declared, name) ??
    (hasLeft
      ? `${name} has left the environment ${environment} since the request.`
      : undefined)
  );
}
