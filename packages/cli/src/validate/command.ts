import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { DocumentValidation } from '@promotions/backstage-plugin-promotions-common';
import { createReadStream } from 'node:fs';
import { basename, resolve } from 'node:path';
import { CliError, ExitCode } from '../exitCodes';
import { Io, print, printJson } from '../io';
import { connect, hasServer, ServerOptions } from '../server/connect';
import { checkReadiness, formatReadiness } from './readiness';
import { formatProblems, formatSummary, toFileResult } from './report';
import { validateOffline } from './validateOffline';

export interface ValidateOptions extends ServerOptions {
  config?: string[];
  entity?: string;
  environment?: string[];
  strict?: boolean;
  json?: boolean;
}

/** Reading stops here. The parser then reports its own, lower limit. */
const MAX_READ_BYTES = 16 * 1024 * 1024;

const CONFIG_FILE = /^app-config.*\.ya?ml$/;

export async function run(
  files: string[],
  options: ValidateOptions,
  io: Io,
): Promise<number> {
  const validate = validatorFor(options, io);
  const configFiles = [
    ...files.filter(file => CONFIG_FILE.test(basename(file))),
    ...(options.config ?? []),
  ];
  const documents = new Set(files.filter(file => !configFiles.includes(file)));
  if (documents.size + configFiles.length === 0) {
    throw new CliError('usage', 'Specify the files to validate.');
  }
  const results = [];
  const readiness = [];
  for (const file of documents) {
    const text = await readText(file, io);
    results.push(toFileResult(file, text, await validate(text)));
    readiness.push(...(await checkReadiness(text, options, io)));
  }
  if (configFiles.length > 0) {
    results.push(await validateConfigFiles(configFiles, options, io));
  }
  const hasFailed = results.some(
    ({ valid, warnings }) => !valid || (options.strict && warnings.length > 0),
  );
  const outcome = hasFailed ? 'failed' : 'ok';
  const complete = options.entity !== undefined;
  if (options.json) {
    printJson(io.stdout, {
      outcome,
      complete,
      files: results,
      ...(readiness.length > 0 && { readiness }),
    });
    return ExitCode[outcome];
  }
  for (const problem of results.flatMap(formatProblems)) {
    print(io.stdout, `${problem}\n`);
  }
  for (const stage of readiness) {
    print(io.stdout, `${formatReadiness(stage)}\n`);
  }
  print(io.stdout, formatSummary(results, hasFailed));
  if (!complete && documents.size > 0) {
    print(
      io.stderr,
      `Grants, environments, forges and custom steps were not checked. To check them, add --entity${
        hasServer(options, io) ? '' : ' and --url'
      }.`,
    );
  }
  return ExitCode[outcome];
}

/** Returns one result, because the backend reads the files merged. */
async function validateConfigFiles(
  files: string[],
  options: ValidateOptions,
  io: Io,
) {
  for (const file of files) {
    // Reports a missing file as a usage error.
    await readText(file, io);
  }
  const { validateConfig } = await import('./validateConfig');
  const { errors, warnings, unsetVariables } = await validateConfig(
    files,
    io,
    options.environment,
  );
  if (unsetVariables.length > 0) {
    print(
      io.stderr,
      `Checked with placeholders for unset environment variables: ${unsetVariables.join(
        ', ',
      )}. The backend needs their values.`,
    );
  }
  const toProblem = (message: string) => ({
    path: '',
    line: 0,
    column: 0,
    message,
  });
  return toFileResult(files.join(' + '), '', {
    errors: errors.map(toProblem),
    warnings: warnings.map(toProblem),
  });
}

function validatorFor(
  options: ValidateOptions,
  io: Io,
): (document: string) => Promise<DocumentValidation> {
  const { entity: entityRef } = options;
  if (entityRef !== undefined) {
    const client = connect(options, io);
    return document => client.validateDocument({ entityRef, document });
  }
  if (options.url !== undefined) {
    throw new CliError(
      'usage',
      'Grants depend on the entity. Add --entity, or remove --url to validate offline.',
    );
  }
  return async document => validateOffline(document);
}

/** Reads and decodes a file like the backend does. `-` is standard input. */
async function readText(file: string, io: Io) {
  const chunks: Buffer[] = [];
  let length = 0;
  try {
    const stream =
      file === '-' ? io.stdin : createReadStream(resolve(io.cwd, file));
    for await (const chunk of stream) {
      chunks.push(Buffer.from(chunk));
      length += chunk.length;
      if (length > MAX_READ_BYTES) {
        break;
      }
    }
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    const cause = { ENOENT: 'it does not exist', EISDIR: 'it is a directory' }[
      code ?? ''
    ];
    throw new CliError('usage', `Cannot read ${file}: ${cause ?? message}.`);
  }
  return legacyHookDecode(Buffer.concat(chunks));
}
