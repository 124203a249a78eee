import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import {
  parseStepConfig,
  parseStepOutput,
  extractOutputs,
} from '../files/parsing';
import { readYamlDocuments } from './readYaml';

export const yamlParseRunner = createStepRunner({
  uses: 'yaml-parse',
  description: 'Reads values from a YAML file',
  secretFields: [],
  files: ({ path }) => ({ reads: [path] }),
  schema: {
    config: parseStepConfig(['document', 'documents']),
    output: parseStepOutput,
  },
  pure: true,
  preview: true,
  run: context =>
    extractOutputs(context, async text => {
      const documents = await readYamlDocuments(text);
      return { document: documents[0], documents };
    }),
});
