import {
  changeOutput,
  createStepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { NEEDS_VALUES, update, updateFields } from '../files/updates';
import { editJson } from './editJson';

/**
 * `json-update`: sets values in a JSON file, and leaves order, blanks and
 * comments as they are.
 */
export const jsonUpdateRunner = createStepRunner({
  uses: 'json-update',
  description: 'Sets values in a JSON file and keeps its formatting',
  secretFields: ['set', 'updates'],
  files: ({ path }) => ({ reads: [path], writes: [path] }),
  schema: {
    config: z.strictObject(updateFields).refine(...NEEDS_VALUES),
    output: changeOutput,
  },
  buildsWorkDir: true,
  preview: true,
  run: context => update(context, editJson),
});
