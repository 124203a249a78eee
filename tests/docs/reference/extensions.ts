import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import {
  ConditionSource,
  FreightSource,
  StepRunner,
} from '@promotions/backstage-plugin-promotions-node';
import { registerModules } from '@promotions/testkit/backend';
import { documentedRegistry, MODULES } from '../lib/registry';
import { Field, fieldsOf, fieldTable, fromZod } from './fields';
import { code, codeList, paragraphs, sentence, table } from './markdown';
import { ReferencePage } from './regions';

type Kind = 'steps' | 'conditionSources' | 'freightSources';
type Source = ConditionSource | FreightSource;

/** A step or source, and the module that adds it. */
type Provided<T> = T & { module: string };

const BUILT_IN = 'built in';

/** For a step, the step whose page has the keys and outputs that both share. */
const BASE_STEPS: Record<string, string | undefined> = {
  'argocd-update': 'argocd-sync',
  'env-update': 'json-update',
  'properties-update': 'json-update',
  'tfvars-update': 'json-update',
  'toml-update': 'json-update',
};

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
      return { ...extension, module: from ? code(from.name) : BUILT_IN };
    }).sort((a, b) => a.uses.localeCompare(b.uses, 'en'));
  }

  const steps = list('steps', registry.steps.values());
  return [
    stepIndex(steps),
    ...steps.map(step => stepPage(step, steps)),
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

function stepPage(
  step: Provided<StepRunner>,
  steps: StepRunner[],
): ReferencePage {
  const { uses, defaults: { timeout, errorThreshold = 1 } = {} } = step;
  const base = steps.find(other => other.uses === BASE_STEPS[uses]);
  const secrets = secretKeys(step);
  // The index of the steps has the values that apply otherwise.
  const facts = [
    step.module !== BUILT_IN && `Module: ${step.module}`,
    timeout && `Default \`retry.timeout\`: ${code(formatDuration(timeout))}`,
    errorThreshold !== 1 &&
      `Default \`retry.errorThreshold\`: ${errorThreshold}`,
    secrets !== 'none' && `Keys that accept secrets: ${secrets}`,
    step.preview && 'Runs in previews',
  ];
  const content = paragraphs(
    sentence(step.description),
    facts.flatMap(fact => (fact ? [`- ${fact}`] : [])).join('\n'),
    fieldSection('Configuration', listKeys, step, base),
    fieldSection('Outputs', listOutputs, step, base),
  );
  return { file: `steps/${uses}.md`, title: uses, regions: { step: content } };
}

function listKeys({ schema }: StepRunner): Field[] {
  return fieldsOf(fromZod(schema.config));
}

/** An output without a description is progress that the step stores for itself. */
function listOutputs({ schema }: StepRunner): Field[] {
  return fieldsOf(schema.output ? fromZod(schema.output) : {})
    .filter(field => field.schema.description)
    .map(field => ({ ...field, required: false }));
}

/** Links to the base step instead of repeating its fields, if the step has all of them. */
function fieldSection(
  heading: string,
  list: (step: StepRunner) => Field[],
  step: StepRunner,
  base?: StepRunner,
): string {
  const fields = list(step);
  const inherited = (base ? list(base) : []).map(field => fieldTable([field]));
  const own = fields.filter(field => !inherited.includes(fieldTable([field])));
  if (!base || own.length + inherited.length !== fields.length) {
    return fields.length > 0 ? `## ${heading}\n\n${fieldTable(fields)}` : '';
  }
  const link = `[${code(base.uses)}](${base.uses}.md#${heading.toLowerCase()})`;
  return paragraphs(
    `## ${heading}`,
    own.length > 0 ? `As in ${link}, and:` : `As in ${link}.`,
    fieldTable(own),
  );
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
