import {
  fingerprint,
  pipelineContext,
  PromotionFacts,
  inputPathsOf,
  valuesAt,
  releasePlan,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { Stage } from '@promotions/backstage-plugin-promotions-common';

/**
 * Returns the digest of each value that the expressions of the stage read.
 * Without freight, these are only the values of the entity and the pipeline.
 */
export function inputDigests(
  stage: Stage,
  facts: PromotionFacts,
): Record<string, string> {
  const inputs =
    facts.freight.length > 0
      ? releasePlan(stage, facts).inputs.content.inputs
      : valuesAt(inputPathsOf(stage), {
          entity: facts.entity,
          pipeline: pipelineContext(facts.pipeline),
        });
  return Object.fromEntries(
    Object.entries(inputs as Record<string, unknown>).map(([path, value]) => [
      path,
      fingerprint(value ?? null),
    ]),
  );
}
