import { isError } from '@backstage/errors';
import {
  NAME_HELP,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { changeFreightByStep } from '../../../engine/commands/stepEffects';
import { StepServices } from '../services';
import { actingStep, subjectFreight } from '../subject';

const config = z.strictObject({
  alias: z
    .string()
    .regex(NAME_PATTERN, NAME_HELP)
    .describe('New alias of the version'),
});

const output = z.object({
  alias: z.string().describe('New alias'),
  changed: z.boolean().describe('Whether the alias changed'),
});

export function setAliasRunner({ access }: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: 'set-alias',
    description: 'Sets the alias of the version',
    passive: true,
    secretFields: [],
    schema: { config, output },
    changesFacts: true,
    async run(context) {
      const { alias } = context.config;
      // For a set, use the first member, which `freight.alias` refers to.
      const [freight] = subjectFreight(context);
      if (!freight) {
        const message = 'There is no version to set the alias on.';
        return { status: 'Failed', message, terminal: true };
      }
      await context.beforeEffect();
      try {
        const { changed } = await changeFreightByStep(
          access,
          actingStep(context, freight.id),
          () => ({ alias }),
        );
        return {
          status: 'Succeeded',
          message: changed
            ? `Set the alias to ${alias}.`
            : `The alias is already ${alias}.`,
          output: { alias, changed },
        };
      } catch (error) {
        if (isError(error) && error.name === 'ConflictError') {
          const { message } = error;
          return { status: 'Failed', message, terminal: true };
        }
        throw error;
      }
    },
  });
}
