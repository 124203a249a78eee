import { z } from 'zod';
import { Schema, text } from '../../model/fields';

/**
 * Whether a stage is ready for a promotion, as far as reading can show it.
 *
 * @public
 */
export interface StageReadiness {
  pipeline: string;
  stage: string;
  items: Array<{
    /** Such as `grant` or `file`. Later versions may add checks. */
    check: string;
    status: 'ok' | 'open' | 'unchecked';
    /** For an open item, the cause and the fix. */
    message: string;
  }>;
}

export const stageReadinessSchema: Schema<StageReadiness> = z.object({
  pipeline: text.describe('The name of the pipeline.'),
  stage: text,
  items: z.array(
    z.object({
      check: text.describe(
        '`grant`, `credentials`, `annotations`, `file`, `version`, `environment`, or `steps` for any other problem of a step. Later versions may add checks.',
      ),
      status: z.enum(['ok', 'open', 'unchecked']),
      message: text.describe('For an open item, the cause and the fix.'),
    }),
  ),
});

export const documentReadinessSchema: Schema<{ stages: StageReadiness[] }> =
  z.object({ stages: z.array(stageReadinessSchema) });
