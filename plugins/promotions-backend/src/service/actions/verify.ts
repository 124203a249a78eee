import { ConflictError } from '@backstage/errors';
import {
  describeExternal,
  operations,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { loadStage } from './loadStage';
import { defineAction } from './defineAction';
import { pipelineName, stageName } from './schemas';

export const verifyAction = defineAction({
  name: 'verify',
  title: 'Verify a stage again',
  description:
    "Runs the verification of a stage's promoted version again, followed by its promotion tasks. Use it after you have fixed the cause of a failed verification. Call wait-for-promotion next.",
  // Destructive, because tasks can write, and a success can start promotions.
  attributes: { readOnly: false, destructive: true, idempotent: false },
  schema: {
    input: z =>
      z.object({
        pipeline: pipelineName(z),
        stage: stageName(z),
        phase: z
          .enum(['verification', 'promotionTasks'])
          .optional()
          .describe('promotionTasks skips the verification'),
      }),
    output: z =>
      z.object({
        stage: z.string(),
        version: z.string(),
        state: z.string(),
        message: z.string(),
        promotion: z
          .string()
          .optional()
          .describe('Pass it to wait-for-promotion'),
      }),
  },
  run: async (input, api) => {
    const { view, stage } = await loadStage(api, input);
    if (!stage.run) {
      const next = stage.external
        ? describeExternal(stage)
        : 'Promote one first.';
      throw new ConflictError(
        `${stage.name} has no version to verify. ${next}`,
      );
    }
    const { body: run } = await api.call(operations.rerun, {
      params: { runId: stage.run.id },
      body: input.phase ? { phase: input.phase } : {},
    });
    return {
      ...run,
      version: view.version([run.freight]),
      promotion: run.promotionId,
    };
  },
});
