import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { readJson, valueOf } from '../files/json';
import { parseConfig, parseOutput, putOut } from '../files/parsing';

export const jsonParseRunner = createStepRunner({
  uses: 'json-parse',
  description: 'Reads values from a JSON file',
  secretFields: [],
  files: ({ path }) => ({ reads: [path] }),
  schema: { config: parseConfig(['document']), output: parseOutput },
  pure: true,
  preview: true,
  run: context =>
    putOut(context, async text => ({
      document: valueOf(text, readJson(text)),
    })),
});
