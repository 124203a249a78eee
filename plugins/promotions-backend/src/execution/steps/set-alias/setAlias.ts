import { isError } from '@backstage/errors';
import {
  NAME_HELP,
  NAME_PATTERN,
} from '@promotions/backstage-plugin-promotions-common/engine';
import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { changeFreightByStep } from '../../../engine/commands/stepEffects';
import { StepServices } from '../services';
import { actingStep, movedFreight } from '../subject';

const config = z.strictObject({
  alias: z
    .string()
    .regex(NAME_PATTERN, NAME_HELP)
    .describe('New alias of the freight'),
});

const output = z.object({
  alias: z.string().describe('New alias'),
  changed: z.boolean().describe('Whether the alias changed'),
});

/** `set-alias`: gives the freight that is promoted another name for people. */
export function setAliasRunner({ access }: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: 'set-alias',
    description: 'Sets the alias of the freight',
    secretFields: [],
    schema: { config, output },
    changesFacts: true,
    async run(context) {
      const { alias } = context.config;
      // Of a set the first member, which is the one of `freight.alias`.
      const [freight] = movedFreight(context);
      if (!freight) {
        const message = 'There is no version to give the alias to.';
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
            ? `The alias of the version is ${alias} now.`
            : `The alias of the version is ${alias} already.`,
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
