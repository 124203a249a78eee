import { operations } from '@promotions/backstage-plugin-promotions-common/internal';
import { NotFoundError } from '@backstage/errors';
import { defineAction } from './defineAction';

export const explainTrainAction = defineAction({
  name: 'explain-train',
  title: 'Explain the state of a release train',
  description:
    'Explains a release train, which promotes several components in waves: what it waits for or what has stopped it, and the version, wave and state of each member. Specify `train`, or `system` for the newest train of a System. Read-only.',
  attributes: { readOnly: true, destructive: false, idempotent: true },
  schema: {
    input: z =>
      z.object({
        train: z
          .string()
          .optional()
          .describe('The ID of a train, as in `trainId` of a promotion.'),
        system: z
          .string()
          .optional()
          .describe('The name or entity reference of a System.'),
      }),
    output: z =>
      z.object({
        id: z.string(),
        title: z.string(),
        environment: z.string(),
        state: z.string(),
        isPartlyReleased: z.boolean(),
        message: z.string(),
        hiddenMembers: z.number(),
        members: z.array(
          z.object({
            entityRef: z.string(),
            stage: z.string(),
            wave: z.number(),
            versions: z.array(z.string()),
            replaces: z.array(z.string()),
            state: z.string(),
            message: z.string().optional(),
            promotionId: z.string().optional(),
          }),
        ),
      }),
  },
  run: async ({ train: trainId, system }, api) => {
    const train = trainId
      ? (await api.call(operations.getTrain, { params: { trainId } })).body
      : (
          await api.call(operations.listTrains, { query: { system, limit: 1 } })
        ).body.items.at(0);
    if (!train) {
      throw new NotFoundError('There is no train that you can view.');
    }
    const {
      id,
      title,
      environment,
      state,
      isPartlyReleased,
      message,
      hiddenMembers,
    } = train;
    const members = train.members.map(it => ({
      entityRef: it.pipeline.entityRef,
      stage: it.stage,
      wave: it.wave,
      versions: it.freight.map(({ version }) => version),
      replaces: it.replaces.map(({ version }) => version),
      state: it.state,
      message: it.message,
      promotionId: it.promotionId,
    }));
    return {
      id,
      title,
      environment,
      state,
      isPartlyReleased,
      message,
      hiddenMembers,
      members,
    };
  },
});
