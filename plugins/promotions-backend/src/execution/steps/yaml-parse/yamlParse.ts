import { createStepRunner } from '@promotions/backstage-plugin-promotions-node';
import { parseConfig, parseOutput, putOut } from '../files/parsing';
import { readYamlDocuments } from './readYaml';

export const yamlParseRunner = createStepRunner({
  uses: 'yaml-parse',
  description: 'Reads values from a YAML file',
  secretFields: [],
  files: ({ path }) => ({ reads: [path] }),
  schema: {
    config: parseConfig(['document', 'documents']),
    output: parseOutput,
  },
  pure: true,
  preview: true,
  run: context =>
    putOut(context, async text => {
      const documents = await readYamlDocuments(text);
      return { document: documents[0], documents };
    }),
});
