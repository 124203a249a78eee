import { OffloadedFunctions } from '../../lib/OffloadedFunctions';
import { KeyUpdate } from './files/updates';
import { editFormat } from './formats/editFormat';
import { FormatName, readFormat } from './formats/formats';
import { mergeFiles, YamlFile } from './yaml-merge/mergeYaml';
import { readDocuments, readVariables } from './yaml-parse/readYaml';
import { applyChanges, KeyEdit } from './yaml-update/applyChanges';
import { DocumentSelector } from './yaml-update/documentSelector';

/** Parsing a longer text would stall the event loop, so a worker does it. */
const MAX_INLINE_LENGTH = 16 * 1024;

/** A last resort: `parseFile` refuses most files that would need more. */
const MAX_HEAP_MB = 512;

/** Time limit of a call, and its extension for each further parse of a file. */
const TIMEOUT_MS = 60_000;
const TIMEOUT_PER_PARSE_MS = 10_000;

const functions = {
  applyChanges,
  editFormat,
  mergeFiles,
  readDocuments,
  readFormat,
  readVariables,
};
const worker = new OffloadedFunctions(__filename, functions, MAX_HEAP_MB);

type Functions = typeof functions;

async function run<Name extends keyof Functions>(
  name: Name,
  input: Parameters<Functions[Name]>[0],
  length: number,
  signal: AbortSignal | undefined,
  furtherParses = 0,
): Promise<Awaited<ReturnType<Functions[Name]>>> {
  const timeoutMs = TIMEOUT_MS + furtherParses * TIMEOUT_PER_PARSE_MS;
  return length > MAX_INLINE_LENGTH
    ? worker.run(name, input, { signal, timeoutMs })
    : (functions[name] as (input: unknown) => any)(input);
}

/**
 * Applies changes to a YAML text in order, and preserves everything else.
 *
 * @throws TerminalError if the text is not YAML or a change cannot be applied
 */
export function editYaml(
  text: string,
  changes: KeyEdit[],
  options: { document?: DocumentSelector; signal?: AbortSignal } = {},
): Promise<string> {
  const { document: selector, signal } = options;
  const edit = { text, changes, selector };
  return run('applyChanges', edit, text.length, signal, changes.length);
}

/**
 * Parses all YAML documents of a text. An empty document is null.
 *
 * @param options - `asWritten` returns numbers as text, such as `1.20`
 * @throws TerminalError with the line and column of a syntax error
 */
export function readYamlDocuments(
  text: string,
  { asWritten, signal }: { asWritten?: boolean; signal?: AbortSignal } = {},
): Promise<unknown[]> {
  return run('readDocuments', { text, asWritten }, text.length, signal);
}

/** Parses a YAML text into the variables of `yaml-parse`. */
export function readYamlVariables(
  text: string,
  withAsWritten: boolean,
  signal: AbortSignal,
) {
  return run('readVariables', { text, withAsWritten }, text.length, signal);
}

/** Merges YAML files into one text. Later files take precedence. */
export function mergeYaml(
  files: YamlFile[],
  signal: AbortSignal,
): Promise<string> {
  const length = files.reduce((sum, { text }) => sum + text.length, 0);
  return run('mergeFiles', files, length, signal, files.length);
}

/** Like `editYaml`, for the formats whose scalars are replaced in place. */
export function editFile(
  format: FormatName,
  text: string,
  updates: KeyUpdate[],
  signal: AbortSignal,
): Promise<string> {
  const edit = { format, text, updates };
  return run('editFormat', edit, text.length, signal, updates.length);
}

/** Like `readYamlVariables`, for those formats. */
export function readFileVariables(
  format: FormatName,
  text: string,
  withAsWritten: boolean,
  signal?: AbortSignal,
) {
  const input = { format, text, withAsWritten };
  return run('readFormat', input, text.length, signal);
}
