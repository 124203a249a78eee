import { ConflictError } from '@backstage/errors';
import {
  describeExternal,
  whyNameVersion,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { freightOf } from './BoardView';
import { Invocation } from './Invocation';
import { loadStage } from './loadStage';
import { defineAction } from './defineAction';
import { freightName, pipelineName, stageName } from './schemas';
import {
  submitFields,
  promoteForAction,
  submittedSchema,
} from './promoteForAction';

export const rollbackAction = defineAction({
  name: 'rollback',
  title: 'Roll back a stage',
  description:
    'Rolls a stage back to an earlier version, and marks the current one as rolled back. Without a version, it returns to the last good one, or joins a rollback of the last day. To go further, name a version from earlierVersions of get-status. Call wait-for-promotion next.',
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
    const { note, ...target } =
      version === undefined
        ? await defaultTarget(api, input)
        : { freight: version, note: undefined };
    const result = await promoteForAction(api, {
      ...input,
      ...target,
      rollback: true,
    });
    return note && result.outcome !== 'created'
      ? { ...result, effect: { kind: 'none' as const, message: note } }
      : result;
  },
});

async function defaultTarget(
  api: Invocation,
  input: { pipeline: string; stage: string },
) {
  const { stage } = await loadStage(api, input);
  if (stage.external) {
    throw new ConflictError(describeExternal(stage));
  }
  const { rollback, noWayBack } = stage;
  const doubt = whyNameVersion(stage);
  if (doubt) {
    throw new ConflictError(doubt);
  }
  const ids = rollback ? freightOf(rollback) : noWayBack?.rollback?.freight;
  if (!ids) {
    throw new ConflictError(
      noWayBack?.message ?? `${stage.name} has no version to roll back.`,
    );
  }
  const [freight, ...others] = ids;
  return {
    freight,
    ...(others.length > 0 && { with: others }),
    // A rollback has already brought this version. With an empty `seen`, the API
    // returns that promotion instead of creating another.
    ...(!rollback && { seen: [], note: noWayBack?.message }),
  };
}
