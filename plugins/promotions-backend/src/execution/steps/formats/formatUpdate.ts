import {
  changeOutput,
  createStepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { updateDeclarations } from '../files/updateDeclarations';
import { REQUIRE_VALUES, updateFields, updateValues } from '../files/updates';
import { editFile } from '../yaml';
import { FormatName } from './formats';

function updateRunner(format: FormatName, file: string) {
  return createStepRunner({
    uses: `${format}-update`,
    description: `Sets values in ${file} and keeps its comments and formatting`,
    writes: updateDeclarations.writes,
    versionFields: (config, context) =>
      updateDeclarations
        .versionFields(config, context)
        .map(field => ({ ...field, format })),
    secretFields: ['set', 'updates'],
    files: ({ path }) => ({ reads: [path], writes: [path] }),
    schema: {
      config: z.strictObject(updateFields).refine(...REQUIRE_VALUES),
      output: changeOutput,
    },
    buildsWorkDir: true,
    preview: true,
    run: context =>
      updateValues(
        context,
        (text, updates) => editFile(format, text, updates, context.signal),
        { allowLatin1: format === 'properties' },
      ),
  });
}

export const formatUpdateRunners = [
  updateRunner('env', 'a `.env` file'),
  updateRunner('properties', 'a Java properties file'),
  updateRunner('tfvars', 'a Terraform variable file'),
  updateRunner('toml', 'a TOML file'),
];
