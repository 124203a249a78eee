import { StepContext } from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { PreflightContext } from '../gitops/preflight';
import { fluxFields } from './objects';

export const reconcileConfig = z.strictObject({
  ...fluxFields,
  source: z
    .boolean()
    .default(true)
    .describe('Whether to fetch the source first.'),
  revision: z
    .union([z.string().min(1).max(255), z.literal(false)])
    .optional()
    .describe(
      'The commit or version that must be applied. Defaults to the commit that an earlier step pushed; false turns the check off.',
    ),
  healthCheck: z
    .boolean()
    .optional()
    .describe(
      'Whether verification waits until the object is ready. Default: true.',
    ),
});

export type ReconcileContext = StepContext<z.output<typeof reconcileConfig>>;

/** The part of the context that the setup check also has. */
export type ChainContext = PreflightContext<ReconcileContext['config']>;

/** Lists the fields to which the stage writes the version, if its document names them. */
export function listVersionFields({ declaredPushes }: ChainContext) {
  return (declaredPushes?.() ?? []).flatMap(it => it.fields);
}

export function hasPushed({ left = [] }: ReconcileContext): boolean {
  return left.some(({ unchanged }) => !unchanged);
}
