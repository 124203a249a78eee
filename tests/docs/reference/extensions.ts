import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  FreightSource,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { registerModules } from '@promotions/testkit/backend';
import { documentedRegistry, MODULES } from '../lib/registry';
import { fieldsOf, fieldTable, fromZod } from './fields';
import { code, codeList, paragraphs, sentence, table } from './markdown';
import { ReferencePage } from './regions';

type Kind = 'steps' | 'conditionSources' | 'freightSources';
type Source = ConditionSource | FreightSource;

/** A step or source, and the module that adds it. */
type Provided<T> = T & { module: string };

/** Generates the pages of the steps and sources of a backend with all modules. */
export async function extensionPages(): Promise<ReferencePage[]> {
  const registry = await documentedRegistry();
  const modules = await Promise.all(
    Object.entries(MODULES).map(async ([name, module]) => ({
      name,
      // Forge modules need the git module, which comes first in MODULES.
      added: await registerModules([...new Set([MODULES.git, module])]),
    })),
  );

  function list<T extends { uses: string }>(kind: Kind, all: Iterable<T>) {
    return Array.from(all, (extension): Provided<T> => {
      const from = modules.find(({ added }) => added[kind].has(extension.uses));
      return { ...extension, module: from ? code(from.name) : 'built in' };
    }).sort((a, b) => a.uses.localeCompare(b.uses, 'en'));
  }

  const steps = list('steps', registry.steps.values());
  return [
    stepIndex(steps),
    ...steps.map(stepPage),
    {
      file: 'sources.md',
      title: 'Sources',
      regions: {
        freight: sourceSections(
          list('freightSources', registry.freightSources.values()),
        ),
        conditions: sourceSections(
          list('conditionSources', registry.conditionSources.values()),
        ),
      },
    },
  ];
}

function stepIndex(steps: Array<Provided<StepRunner>>): ReferencePage {
  const rows = steps.map(({ uses, description, module }) => [
    `[${code(uses)}](${uses}.md)`,
    sentence(description),
    module,
  ]);
  return {
    file: 'steps/README.md',
    title: 'Steps',
    regions: { steps: table(['Step', 'Description', 'Module'], rows) },
  };
}

function stepPage(step: Provided<StepRunner>): ReferencePage {
  const { uses, schema, defaults: { timeout, errorThreshold = 1 } = {} } = step;
  const keys = fieldTable(fieldsOf(fromZod(schema.config)));
  // An output without a description is progress that the step stores for itself.
  const outputs = fieldTable(
    fieldsOf(schema.output ? fromZod(schema.output) : {})
      .filter(field => field.schema.description)
      .map(field => ({ ...field, required: false })),
  );
  const content = paragraphs(
    sentence(step.description),
    [
      `- Module: ${step.module}`,
      `- Default \`retry.timeout\`: ${
        timeout ? code(formatDuration(timeout)) : 'none'
      }`,
      `- Default \`retry.errorThreshold\`: ${errorThreshold}`,
      `- Keys that accept secrets: ${secretKeys(step)}`,
      `- Runs in previews: ${step.preview ? 'yes' : 'no'}`,
    ].join('\n'),
    keys && `## Configuration\n\nKeys of \`with\`:\n\n${keys}`,
    outputs && `## Outputs\n\n${outputs}`,
  );
  return { file: `steps/${uses}.md`, title: uses, regions: { step: content } };
}

function secretKeys({ secretFields }: Pick<StepRunner, 'secretFields'>) {
  return secretFields ? codeList(secretFields) || 'none' : 'all';
}

function sourceSections(sources: Array<Provided<Source>>): string {
  return paragraphs(
    ...sources.flatMap(source => [
      `### ${source.uses}`,
      `${sentence(source.description)} Module: ${source.module}.`,
      fieldTable(
        // Only steps set `promoted`, when they register a health check.
        fieldsOf(fromZod(source.schema)).filter(
          ({ key }) => !/^promoted\b/.test(key),
        ),
      ),
      'secretFields' in source
        ? `Keys that accept secrets: ${secretKeys(source)}.`
        : '',
    ]),
  );
}
