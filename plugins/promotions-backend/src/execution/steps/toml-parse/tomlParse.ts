import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import {
  extractOutputs,
  parseStepConfig,
  parseStepOutput,
} from '../files/parsing';
import { readFileVariables } from '../yaml';

export const tomlParseRunner = createStepRunner({
  uses: 'toml-parse',
  description: 'Reads values from a TOML file',
  secretFields: [],
  files: ({ path }) => ({ reads: [path] }),
  schema: { config: parseStepConfig(['document']), output: parseStepOutput },
  pure: true,
  preview: true,
  run: context =>
    extractOutputs(context, (text, withAsWritten) =>
      readFileVariables('toml', text, withAsWritten, context.signal),
    ),
});
