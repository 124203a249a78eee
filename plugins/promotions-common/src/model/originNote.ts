import { Fields, flag, text, timestamp } from './fields';

/** @public */
export const originNoteFields = {
  origin: text,
  message: text.describe('Full sentences.'),
  failed: flag.describe(
    'True if discovery failed; false if it found nothing that matches.',
  ),
  waiting: flag
    .optional()
    .describe(
      "True if the newest artifacts do not meet the origin's criteria.",
    ),
  since: timestamp.optional().describe('When discovery began to fail.'),
  outage: text
    .optional()
    .describe('The registry or git host, if the failure affects all of it.'),
};

/**
 * Explains why an origin discovers no freight.
 *
 * @public
 */
export type OriginNote = Fields<typeof originNoteFields>;
