import { rolloutState } from '@promotions/backstage-plugin-promotions-common/internal';
import { z } from 'zod';
import { requestsSchema } from './requests';

/** The output of `flux-reconcile`. If it is lost, repeating a request is harmless. */
export const progressSchema = z.object({
  revision: z.string().optional().describe('Revision that Flux applied'),
  rollout: rolloutState.optional(),
  ...requestsSchema.shape,
  /** The requests to the sources of the Kustomization that applies the edited object. */
  owner: requestsSchema.optional(),
  /** The promoted commit, once that Kustomization has applied it. */
  ownerCommit: z.string().optional(),
  /** Whether the object was ready when the step started. */
  wasReady: z.boolean().optional(),
  /** Whether Flux was seen working on the promoted revision. */
  hasRun: z.boolean().optional(),
  /** The `resourceVersion` at which the object was last seen idle. */
  idleAt: z.string().optional(),
  /** The message of the last poll, if the rollout was blocked. */
  blockedBy: z.string().optional(),
});

export type ReconcileProgress = z.output<typeof progressSchema>;
