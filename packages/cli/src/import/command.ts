import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { CliError, ExitCode } from '../exitCodes';
import { Io, print, printJson } from '../io';
import { Entity, locationIn } from '../generate/administration/entities';
import { APP_CONFIG, findConfigurationFile } from '../generate/appConfig';
import { remoteLocation } from '../generate/catalogLocations';
import { FORMATS } from './formats';
import { importPipelines } from './importPipelines';
import { prerequisitesOf } from '../generate/prerequisites';
import { readInputs } from '../generate/readInputs';
import { describeFindings, describeReport, Report } from './report';
import { writeFiles } from '../generate/writeFiles';

export interface ImportOptions {
  output?: string;
  entity?: string;
  location?: string;
  mergeInto?: string;
  force?: boolean;
  json?: boolean;
}

const ENTITY_REF = /^(?:([a-z][a-z0-9]*):)?(?:([\w.-]+)\/)?([\w.-]+)$/i;

export async function run(
  paths: string[],
  { output = '.', entity, location, mergeInto, force, json }: ImportOptions,
  io: Io,
): Promise<number> {
  const owner = entity === undefined ? undefined : parseEntity(entity);
  const { file: configurationFile, existing } = await findConfigurationFile(
    { mergeInto, output },
    io,
  );
  const { pipelines, configuration, findings } = importPipelines(
    await readInputs(paths, io),
    owner,
    existing,
    location ? [locationIn(location)] : await guessLocations(output, io),
  );
  if (pipelines.length === 0) {
    const tools = FORMATS.map(({ name }) => name).join(', ');
    throw new CliError(
      findings.length > 0 ? 'failed' : 'usage',
      [
        ...describeFindings(findings),
        `No pipeline found in ${paths.join(', ')}. Supported tools: ${tools}.`,
      ].join('\n'),
      { findings },
    );
  }
  if (owner && pipelines.length > 1) {
    // The policies of one entity would apply to the stages of all its pipelines.
    throw new CliError(
      'usage',
      `--entity applies to one pipeline, but the input has ${pipelines.length}. Import them separately, or omit --entity.`,
    );
  }

  const documents = pipelines.map(pipeline => ({
    ...pipeline,
    file: join(
      output,
      `${pipelines.length > 1 ? `${pipeline.name}.` : ''}promotions.yaml`,
    ),
  }));
  await writeFiles(
    [
      ...documents,
      {
        file: configurationFile,
        text: configuration,
        isUpdate: Boolean(existing),
      },
    ],
    { cwd: io.cwd, output, force },
  );

  const isComplete =
    documents.every(({ errors }) => errors.length === 0) &&
    findings.every(({ kind }) => kind !== 'untranslated');
  const report: Report = {
    outcome: isComplete ? 'ok' : 'failed',
    pipelines: documents.map(({ text: _, ...document }) => ({
      ...document,
      annotation: `promotions/pipeline-ref: dir:./${basename(document.file)}`,
    })),
    configurationFile,
    prerequisites: prerequisitesOf(pipelines.map(({ text }) => text)),
    findings,
  };
  if (json) {
    printJson(io.stdout, report);
  } else {
    print(io.stdout, describeReport(report).join('\n'));
  }
  return ExitCode[report.outcome];
}

/** A catalog file beside the documents shows where they will be registered. */
async function guessLocations(output: string, io: Io): Promise<string[]> {
  const file = resolve(io.cwd, output, 'catalog-info.yaml');
  const isApp = existsSync(resolve(io.cwd, output, APP_CONFIG));
  return existsSync(file) && !isApp ? remoteLocation(file, io) : [];
}

function parseEntity(text: string): Entity {
  const match = ENTITY_REF.exec(text);
  if (!match) {
    throw new CliError(
      'usage',
      `--entity must be an entity reference such as component:default/shop, not \`${text}\`.`,
    );
  }
  const [, kind = 'Component', namespace = 'default', name] = match;
  return { kind, namespace, name };
}
