import { z } from 'zod';
import { IncomingDeployment, targetPhaseSchema } from '../../model';
import { Fields, Schema } from '../../model/fields';
import { apiLimits, entityRef, id, instant, line, link, prose } from './text';

/** @public */
export const deploymentEventFields = {
  id: line(255).describe(
    'Unique per sender. An event with a duplicate id is ignored.',
  ),
  at: instant.describe('Time of the event.'),
  entityRef: entityRef
    .optional()
    .describe(
      'Entity that the pipeline belongs to. Either this or `pipeline` is required.',
    ),
  pipeline: id
    .optional()
    .describe('Id of the pipeline, or its name if `entityRef` is also set.'),
  stage: line(apiLimits.reference),
  target: line(apiLimits.reference),
  revision: line(255),
  phase: targetPhaseSchema,
  url: link.optional(),
  message: prose(1000).optional(),
};

/**
 * Body of a signed deployment event.
 *
 * @public
 */
export type DeploymentEvent = Fields<typeof deploymentEventFields>;

/**
 * Accepts a missing or empty revision and invalid stage or target names, so
 * that the engine can reject them with status 422.
 */
export const deploymentEventSchema: Schema<IncomingDeployment> = z
  .strictObject({
    ...deploymentEventFields,
    revision: line(255).or(z.literal('')).optional(),
  })
  .refine(
    event => event.entityRef !== undefined || event.pipeline !== undefined,
    { message: 'must include an entityRef, a pipeline or both' },
  );

export const eventAnswerSchema = z.object({ message: z.string() });
