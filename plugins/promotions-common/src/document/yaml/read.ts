import { Document, isScalar, LineCounter, YAMLError } from 'yaml';
import { Work } from '../../lib/budget';
import { DocumentError } from '../../model';
import { formatPath } from '../path';
import { MAX_ERRORS } from '../Report';
import { causeOf } from './causes';
import { composeDocuments, UnreadableYamlError } from './compose';
import { findMisreadings } from './misread';
import { findAnchors } from './nodes';
import { positionAt, SourceDocument } from './SourceDocument';
import { toValue } from './toValue';

/** Syntax errors cascade, so further ones add no information. */
const MAX_SYNTAX_ERRORS = 10;

/** The result of reading a file. Documents that do not parse are omitted. */
export interface ReadYaml {
  documents: SourceDocument[];
  errors: DocumentError[];
}

export function* readYaml(rawText: string, maxBytes: number): Work<ReadYaml> {
  // YAML treats a lone CR as a line break, but the library does not.
  // Nor does it accept a byte order mark before a later document.
  const text = rawText.replace(/\r(?!\n)/g, '\n').replace(/\n\ufeff/g, '\n');
  const bytes = byteLength(text, maxBytes);
  if (bytes > maxBytes) {
    const message = `The document exceeds the limit of ${maxBytes} bytes. Make it smaller, or ask an administrator to raise \`promotions.documents.maxBytes\`.`;
    return { documents: [], errors: [fileError(message)] };
  }
  // Decoding replaces an invalid byte with U+FFFD, and UTF-16 without a byte order mark has zeros.
  const undecoded = text.search(/[\ufffd\0]/);
  if (undecoded >= 0) {
    const before = text.slice(0, undecoded).split('\n');
    const position = { line: before.length, column: before.at(-1)!.length + 1 };
    const message =
      'The file is not valid UTF-8. Save it as UTF-8, and type this character again.';
    return { documents: [], errors: [{ path: '', ...position, message }] };
  }
  const lines = new LineCounter();
  let composed: Document.Parsed[];
  try {
    composed = yield* composeDocuments(text, lines);
  } catch (error) {
    if (error instanceof UnreadableYamlError) {
      const { message } = error;
      const position = positionAt(lines, error.offset);
      return { documents: [], errors: [{ path: '', ...position, message }] };
    }
    throw error;
  }
  const read: ReadDocument[] = [];
  for (const document of composed) {
    if (!isEmpty(document) || hasErrors(document)) {
      read.push(yield* readDocument(document, lines, text));
    }
  }
  if (read.length === 0) {
    const message =
      'The document is empty. Add a pipeline, starting with `apiVersion: promotions/v1alpha1` and `kind: Pipeline`.';
    return { documents: [], errors: [fileError(message)] };
  }
  return {
    documents: read.flatMap(({ document }) => document ?? []),
    errors: read.flatMap(({ errors }) => errors),
  };
}

interface ReadDocument {
  document?: SourceDocument;
  errors: DocumentError[];
}

function* readDocument(
  document: Document.Parsed,
  lines: LineCounter,
  text: string,
): Work<ReadDocument> {
  yield;
  if (hasErrors(document)) {
    const problems = [...document.errors, ...document.warnings];
    return { errors: syntaxErrors(problems, lines, text) };
  }
  const misreadings = findMisreadings(document, text);
  if (misreadings.length > 0) {
    return {
      errors: misreadings
        .slice(0, MAX_SYNTAX_ERRORS)
        .map(({ offset, message }) => ({
          path: '',
          ...positionAt(lines, offset),
          message,
        })),
    };
  }
  yield;
  const anchors = findAnchors(document);
  const { value, inexact, problems } = toValue(document, anchors);
  yield;
  return {
    document: new SourceDocument(value, inexact, document, anchors, lines),
    errors: problems.slice(0, MAX_ERRORS).map(({ path, offset, message }) => ({
      path: formatPath(path),
      ...positionAt(lines, offset),
      message,
    })),
  };
}

/**
 * Reports a recognized cause once and suppresses the errors that follow from
 * it. Falls back to the parser's messages.
 */
function syntaxErrors(
  problems: readonly YAMLError[],
  lines: LineCounter,
  text: string,
): DocumentError[] {
  const errors = new Map<string, DocumentError>();
  let isExplained = false;
  for (const { pos, code, message } of problems.slice(0, MAX_SYNTAX_ERRORS)) {
    const { line, column } = positionAt(lines, pos[0]);
    const start = lines.lineStarts[line - 1] ?? 0;
    const cause = causeOf(lineFrom(text, start), column - 1);
    if (!cause && isExplained) {
      continue;
    }
    isExplained ||= cause !== undefined;
    const place = { line, column: cause ? cause.index + 1 : column };
    const key = `${place.line}:${place.column}`;
    errors.set(
      key,
      errors.get(key) ?? {
        path: '',
        ...place,
        message: cause?.message ?? syntaxMessage(code, message),
      },
    );
  }
  return [...errors.values()];
}

/** Number of characters of a line that are searched for a cause. */
const MAX_LINE = 1000;

function lineFrom(text: string, start: number): string {
  return text.slice(start, start + MAX_LINE).split(/\r?\n/, 1)[0];
}

function syntaxMessage(code: string, message: string): string {
  return code === 'BLOCK_AS_IMPLICIT_KEY'
    ? 'The following lines are indented as part of this value. Align them with the neighboring keys.'
    : `Invalid YAML: ${uncapitalized(
        message,
      )}. Check this line and the lines before it.`;
}

/** True for two consecutive `---` lines, for example. */
function isEmpty({ contents }: Document.Parsed): boolean {
  return contents === null || (isScalar(contents) && contents.value === null);
}

/**
 * Warnings count as errors: they concern tags and directives, which change
 * values.
 */
function hasErrors(document: Document.Parsed): boolean {
  return document.errors.length > 0 || document.warnings.length > 0;
}

function fileError(message: string): DocumentError {
  return { path: '', line: 0, column: 0, message };
}

function uncapitalized(text: string): string {
  return (text.charAt(0).toLowerCase() + text.slice(1)).replace(/\.$/, '');
}

/**
 * Returns the UTF-8 size, without encoding a text that is clearly over the
 * limit.
 */
function byteLength(text: string, limit: number): number {
  return text.length > limit
    ? text.length
    : new TextEncoder().encode(text).length;
}
