import { Prerequisites } from '../generate/prerequisites';
import { nextSteps } from '../generate/nextSteps';
import { isExternal } from './externalStages';
import { LeftOut } from './leftOut';
import { PipelineStage } from './model';
import { StageCheck } from './trial/tryPipeline';

type StageSummary = ReturnType<typeof summarizeStage>;

/** The result of the command, which is also its `--json` output. */
export interface Report {
  outcome: 'ok';
  entityRef: string;
  pipeline: string;
  stages: StageSummary[];
  leftOut: LeftOut[];
  /** Doubts that did not stop the command. */
  warnings: string[];
  guesses: string[];
  files: { document: string; catalog: string; configuration: string };
  /** Location of the catalog file, if it must still be added to `catalog.locations`. */
  missingLocation?: string;
  prerequisites: Prerequisites;
  nextSteps: string[];
}

export function summarizeStage(stage: PipelineStage, check: StageCheck) {
  const { name, fields, markers, branch, object } = stage;
  const field = markers[0]?.field ?? fields[0];
  return {
    name,
    external: isExternal(stage) || undefined,
    /** The file or overlay that has the version. */
    path: field.manifest?.file ?? field.path,
    branch,
    version: field.tag || field.digest,
    check,
    object: object && {
      kind: object.kind,
      name: object.name,
      file: object.manifest.file,
    },
  };
}

function describeStage(stage: StageSummary): string[] {
  const { name, path, branch, version = 'no version', object, check } = stage;
  const deployer = object ? `, deployed by ${object.kind} ${object.name}` : '';
  const status = check.status === 'proven' ? 'Rendered' : 'Not checked';
  const label = stage.external ? `${name} (external)` : name;
  return [
    `  ${label}: ${version} in ${path} on branch ${branch}${deployer}`,
    `    ${status}: ${check.reason}`,
    ...check.changes.flatMap(({ file, lines }) => [
      `    ${file}`,
      ...lines.map(line => `      ${line}`),
    ]),
  ];
}

export function describeReport(report: Report): string[] {
  const { entityRef, stages, warnings, guesses, files } = report;
  return [
    ...warnings.map(warning => `Warning: ${warning}`),
    `Stages of ${entityRef}:`,
    ...stages.flatMap(describeStage),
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
