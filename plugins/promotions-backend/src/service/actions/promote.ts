import { defineAction } from './defineAction';
import { freightName, pipelineName, stageName } from './schemas';
import {
  submitFields,
  promoteForAction,
  submittedSchema,
} from './promoteForAction';

export const promoteAction = defineAction({
  name: 'promote',
  title: 'Promote a version to a stage',
  description:
    'Promotes a version to a stage, replacing the current one. Fails with the reason if the version may not enter the stage. Returns before the release has finished, so call wait-for-promotion next.',
  // Changes what is deployed. Repeating it after the promotion ends creates
  // another one.
  attributes: { readOnly: false, destructive: true, idempotent: false },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        stage: stageName(z),
        freight: freightName(z),
        with: z
          .array(freightName(z))
          .optional()
          .describe(
            'Versions from other origins to promote with it, all or nothing',
          ),
        rollback: z
          .boolean()
          .optional()
          .describe(
            'True to roll back. False refuses to replace a newer version',
          ),
        ...submitFields(z),
      }),
    output: submittedSchema,
  },
  run: (input, api) => promoteForAction(api, input),
});
