import { z } from 'zod';
import { text } from './fields';

export const linkSchema = z.object({
  title: text,
  target: text.optional().describe('Absent for a link of the whole stage.'),
  url: text.optional().describe('An `http` or `https` URL.'),
  error: text.optional().describe('Why there is no `url`.'),
});

/** An evaluated link to where a stage runs. */
export type StageLink = z.infer<typeof linkSchema>;
