import {
  changeOutput,
  createStepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { REQUIRE_VALUES, updateValues, updateFields } from '../files/updates';
import { editJson } from './editJson';
import { updateDeclarations } from '../files/updateDeclarations';

export const jsonUpdateRunner = createStepRunner({
  uses: 'json-update',
  description: 'Sets values in a JSON file and keeps its formatting',
  ...updateDeclarations,
  secretFields: ['set', 'updates'],
  files: ({ path }) => ({ reads: [path], writes: [path] }),
  schema: {
    config: z.strictObject(updateFields).refine(...REQUIRE_VALUES),
    output: changeOutput,
  },
  buildsWorkDir: true,
  preview: true,
  run: context => updateValues(context, editJson),
});
