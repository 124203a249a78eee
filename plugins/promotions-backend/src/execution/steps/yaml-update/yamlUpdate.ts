import { formatOfFile } from '@promotions/backstage-plugin-promotions-common/internal';
import {
  changeOutput,
  createStepRunner,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { z } from 'zod';
import { isJson } from '../files/json';
import { REQUIRE_VALUES, updateValues, updateFields } from '../files/updates';
import { editJson } from '../json-update/editJson';
import { editYaml } from '../yaml';
import { documentSelector } from './documentSelector';
import { updateDeclarations } from '../files/updateDeclarations';

const config = z
  .strictObject({
    ...updateFields,
    document: documentSelector
      .optional()
      .describe(
        'Document to change in a multi-document file: its zero-based index, or values that it contains, such as `kind: Deployment`. Defaults to the only document that has the key',
      ),
  })
  .refine(...REQUIRE_VALUES);

export const yamlUpdateRunner = createStepRunner({
  uses: 'yaml-update',
  description:
    'Sets values in a YAML file and keeps its comments and formatting',
  ...updateDeclarations,
  secretFields: ['set', 'updates'],
  files: ({ path }) => ({ reads: [path], writes: [path] }),
  schema: {
    config,
    output: changeOutput,
  },
  buildsWorkDir: true,
  preview: true,
  run: context =>
    updateValues(context, (text, settings) => {
      const { document } = context.config;
      return !document && isJson(text)
        ? editJson(text, settings)
        : editYaml(text, settings, { document, signal: context.signal });
    }).catch(error => {
      const format = formatOfFile(context.config.path);
      throw error instanceof TerminalError && format !== 'yaml'
        ? new TerminalError(
            `${error.message} If the file is not YAML, use \`${format}-update\`, or \`format: ${format}\` in a strategy's \`update\`.`,
          )
        : error;
    }),
});
