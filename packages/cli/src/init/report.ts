import { Prerequisites } from '../generate/prerequisites';
import { nextSteps } from '../generate/nextSteps';
import { PipelineStage } from './pipeline';

/** The result of the command, which is also its `--json` output. */
export interface Report {
  outcome: 'ok';
  entityRef: string;
  pipeline: string;
  stages: {
    name: string;
    /** The file or overlay that a promotion changes. */
    path: string;
    /** The version that it has today. */
    version?: string;
    object?: { kind: string; name: string; file: string };
  }[];
  guesses: string[];
  files: { document: string; catalog: string; configuration: string };
  /** The target that the app's `catalog.locations` lack for the catalog file. */
  missingLocation?: string;
  prerequisites: Prerequisites;
  nextSteps: string[];
}

export function summarizeStage({
  name,
  fields: [field],
  object,
}: PipelineStage): Report['stages'][number] {
  return {
    name,
    path: field.manifest?.file ?? field.path,
    version: field.tag,
    object: object && {
      kind: object.controller.kind,
      name: object.controller.name,
      file: object.controller.manifest.file,
    },
  };
}

export function describeReport(report: Report): string[] {
  const { entityRef, stages, guesses, files } = report;
  return [
    `Stages of ${entityRef}:`,
    ...stages.map(({ name, path, version = 'no version', object }) => {
      const deployer = object
        ? `, deployed by ${object.kind} ${object.name}`
        : '';
      return `  ${name}: ${version} in ${path}${deployer}`;
    }),
    '',
    ...(guesses.length > 0
      ? ['Check these guesses:', ...guesses.map(guess => `  - ${guess}`), '']
      : []),
    'Written:',
    `  ${files.document}: the pipeline`,
    `  ${files.catalog}: the annotation`,
    `  ${files.configuration}: the grant, and the rules for production`,
    '',
    ...nextSteps(report.nextSteps),
  ];
}
