import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { defineAction } from './defineAction';
import { describeRelease, releaseSchema } from './release';
import { promotionId } from './schemas';

export const abortAction = defineAction({
  name: 'abort',
  title: 'Abort a promotion',
  description:
    'Aborts a pending or running promotion, or the tasks that run after it. It does not undo what was already deployed: use rollback for that. A running step can take a moment to stop.',
  attributes: { readOnly: false, destructive: true, idempotent: false },
  schema: {
    input: z => z.object({ promotion: promotionId(z) }),
    output: releaseSchema,
  },
  run: async (input, api) => {
    const params = { promotionId: input.promotion };
    const read = async () =>
      (await api.call(operations.getPromotion, { params })).body;
    const { run } = await read();
    await (run?.state === 'Progressing'
      ? api.call(operations.abortRun, { params: { runId: run.id } })
      : api.call(operations.abortPromotion, { params }));
    return describeRelease(await read());
  },
});
