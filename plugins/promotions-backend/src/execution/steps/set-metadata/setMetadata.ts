import {
  apiLimits,
  Freight,
} from '@promotions/backstage-plugin-promotions-common';
import {
  createStepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { changeFreightByStep } from '../../../engine/commands/stepEffects';
import { StepServices } from '../services';
import { actingStep, subjectFreight } from '../subject';

const config = z.strictObject({
  set: z
    .record(z.string().min(1), z.json())
    .refine(value => Object.keys(value).length > 0, {
      message: 'Nothing to set.',
    })
    .describe(
      'Metadata keys and values to set. `null` removes a key; other keys are kept',
    ),
});

export function setMetadataRunner({ access }: Pick<StepServices, 'access'>) {
  return createStepRunner({
    uses: 'set-metadata',
    description: 'Sets or removes metadata of the version',
    passive: true,
    secretFields: [],
    schema: {
      config,
      output: z.object({
        changed: z.boolean().describe('Whether the metadata changed'),
      }),
    },
    changesFacts: true,
    async run(context) {
      const { set } = context.config;
      let changed = false;
      for (const { id } of subjectFreight(context)) {
        await context.beforeEffect();
        const result = await changeFreightByStep(
          access,
          actingStep(context, id),
          freight => ({ metadata: mergeMetadata(freight, set) }),
        );
        changed ||= result.changed;
      }
      const keys = Object.keys(set).join(', ');
      return {
        status: 'Succeeded',
        message: changed ? `Set ${keys}.` : `Already up to date: ${keys}.`,
        output: { changed },
      };
    },
  });
}

/** @throws TerminalError if the result exceeds the size limit */
function mergeMetadata(
  { alias, metadata }: Freight,
  set: Record<string, unknown>,
): Record<string, unknown> {
  const entries = Object.entries({ ...metadata, ...set }).filter(
    ([, value]) => value !== null,
  );
  const after = Object.fromEntries(entries);
  if (Buffer.byteLength(JSON.stringify(after)) > apiLimits.metadataBytes) {
    throw new TerminalError(
      `The metadata of ${alias} would exceed ${
        apiLimits.metadataBytes / 1024
      } KiB. Remove some keys.`,
    );
  }
  return after;
}
