import { ConflictError } from '@backstage/errors';
import { freightOf } from './BoardView';
import { Invocation } from './Invocation';
import { loadStage } from './loadStage';
import { defineAction } from './defineAction';
import { freightName, pipelineName, stageName } from './schemas';
import {
  submitFields,
  submitPromotion,
  submittedSchema,
} from './submitPromotion';

export const rollbackAction = defineAction({
  name: 'rollback',
  title: 'Roll back a stage',
  description:
    'Rolls a stage back to an earlier version, and marks the current one as rolled back. Without a version, each call goes back one verified version further, and finally to the version from before the first promotion. Call wait-for-promotion next.',
  attributes: { readOnly: false, destructive: true, idempotent: false },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        stage: stageName(z),
        version: freightName(z)
          .optional()
          .describe(
            'The version to return to. Defaults to rollbackTo of get-status',
          ),
        force: z
          .boolean()
          .optional()
          .describe(
            'Rolls back to a version that its source has deleted. Ask the user first',
          ),
        ...submitFields(z),
      }),
    output: submittedSchema,
  },
  run: async ({ version, ...input }, api) => {
    const target =
      version === undefined
        ? await defaultTarget(api, input)
        : { freight: version };
    return submitPromotion(api, {
      ...input,
      ...target,
      rollback: true,
    });
  },
});

async function defaultTarget(
  api: Invocation,
  input: { pipeline: string; stage: string },
) {
  const { stage } = await loadStage(api, input);
  if (!stage.rollback) {
    throw new ConflictError(
      stage.noWayBack?.message ?? `${stage.name} has no version to roll back.`,
    );
  }
  const [freight, ...others] = freightOf(stage.rollback);
  return { freight, ...(others.length > 0 && { with: others }) };
}
