import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { selectionFields } from './selection';
import { SourceUpdate } from './update';

export const syncFields = {
  ...selectionFields,
  prune: z
    .boolean()
    .optional()
    .describe(
      'Whether to delete resources that are no longer in the source. Default: the setting of the automated sync, if it is enabled.',
    ),
  allowEmpty: z
    .boolean()
    .optional()
    .describe(
      'Whether to sync a source that has no resources. Default: the setting of the automated sync, if it is enabled.',
    ),
  revision: z
    .union([z.string().min(1).max(255), z.literal(false)])
    .optional()
    .describe(
      'The commit or chart version that must be synced. Defaults to the commit that an earlier step pushed; false turns the check off.',
    ),
  healthCheck: z
    .boolean()
    .optional()
    .describe(
      'Whether verification waits until the Application is healthy. Default: true.',
    ),
};

export type SyncContext = StepContext<
  z.output<z.ZodObject<typeof syncFields>> & { sources?: SourceUpdate[] }
>;
