import {
  describeExternal,
  isControlFlow,
  Pipeline,
  Promotion,
} from '../../model';

/** The `gate` of a merge blocker that no override lifts. */
export const MISSING_RULES = 'rules:missing';

/** The `gate` of a merge blocker that lasts until an administrator corrects a rule. */
export const INVALID_RULE = 'rules:invalid';

export const PIPELINE_ARCHIVED = 'The catalog no longer declares the pipeline.';

type WorkKind = 'promotion' | 'task';

/**
 * Explains why a stage no longer accepts work of this kind, for example because it was removed.
 * An external stage accepts no promotions, but still runs tasks.
 */
export function describeRemoval(
  { pipeline, archivedAt }: { pipeline?: Pipeline; archivedAt?: string },
  name: string,
  kind: WorkKind = 'promotion',
): string | undefined {
  if (archivedAt || !pipeline) {
    return PIPELINE_ARCHIVED;
  }
  const stage = pipeline.stages.find(it => it.name === name);
  if (!stage) {
    return `${name} was removed from the pipeline.`;
  }
  if (stage.external && kind === 'promotion') {
    return describeExternal(stage);
  }
  return isControlFlow(stage)
    ? `${name} no longer deploys anything.`
    : undefined;
}

/**
 * Explains why the rules that a promotion started under can no longer be evaluated: its stage
 * was removed, or has left the environment. The steps would still write to the original
 * environment, but that environment's freezes and policies no longer select the stage.
 *
 * @param declared - with the stages assigned to their environments
 */
export function whyRulesAreMissing(
  declared: { pipeline?: Pipeline; archivedAt?: string },
  { stage: name, environment }: Pick<Promotion, 'stage' | 'environment'>,
  kind?: WorkKind,
): string | undefined {
  const hasLeft =
    environment !== undefined &&
    declared.pipeline?.stages.some(
      it => it.name === name && it.environment !== environment,
    );
  return (
    describeRemoval(declared, name, kind) ??
    (hasLeft
      ? `${name} has left the environment ${environment} since the request.`
      : undefined)
  );
}
