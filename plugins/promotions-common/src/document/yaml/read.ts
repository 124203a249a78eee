import { Document, isScalar, LineCounter, YAMLError } from 'yaml';
import { DocumentError } from '../../api';
import { Work } from '../../support/budget';
import { formatPath } from '../path';
import { MAX_ERRORS } from '../Report';
import { causeOf } from './causes';
import { composeDocuments, UnreadableYamlError } from './compose';
import { findMisreadings } from './misread';
import { findAnchors } from './nodes';
import { positionAt, SourceDocument } from './SourceDocument';
import { toValue } from './toValue';

/** Syntax errors follow from each other: more than these tell nothing new. */
const MAX_SYNTAX_ERRORS = 10;

/** What was read of a text; documents that do not parse are left out. */
export interface ReadYaml {
  documents: SourceDocument[];
  errors: DocumentError[];
}

/** Reads the YAML documents of a text. */
export function* readYaml(written: string, maxBytes: number): Work<ReadYaml> {
  // Each is the end of a line to YAML, but not to the library.
  const text = written.replace(/\r(?!\n)/g, '\n');
  const bytes = byteLength(text, maxBytes);
  if (bytes > maxBytes) {
    const message = `The document is larger than ${maxBytes} bytes, which is the limit. Make it smaller, or ask an administrator to raise \`promotions.documents.maxBytes\`.`;
    return { documents: [], errors: [aboutAll(message)] };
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
      'The document is empty. Write a pipeline into it, beginning with `apiVersion: promotions/v1alpha1` and `kind: Pipeline`.';
    return { documents: [], errors: [aboutAll(message)] };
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
 * Where the cause is known, it is told once, and nothing of what follows from
 * it; otherwise what the library says.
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

/** Longer lines are not looked through. */
const MAX_LINE = 1000;

function lineFrom(text: string, start: number): string {
  return text.slice(start, start + MAX_LINE).split(/\r?\n/, 1)[0];
}

function syntaxMessage(code: string, message: string): string {
  return code === 'BLOCK_AS_IMPLICIT_KEY'
    ? 'The lines below are indented as if they belonged to this value. Give them the indentation of the keys beside it.'
    : `This is not valid YAML: ${uncapitalized(
        message,
      )}. Fix it here or in the lines before.`;
}

/** Two lines of dashes, say, with nothing in between. */
function isEmpty({ contents }: Document.Parsed): boolean {
  return contents === null || (isScalar(contents) && contents.value === null);
}

/** Warnings are about tags and directives, which change what a value means. */
function hasErrors(document: Document.Parsed): boolean {
  return document.errors.length > 0 || document.warnings.length > 0;
}

function aboutAll(message: string): DocumentError {
  return { path: '', line: 0, column: 0, message };
}

function uncapitalized(text: string): string {
  return (text.charAt(0).toLowerCase() + text.slice(1)).replace(/\.$/, '');
}

/** UTF-8 bytes; not counted out where the characters alone are too many. */
function byteLength(text: string, limit: number): number {
  return text.length > limit
    ? text.length
    : new TextEncoder().encode(text).length;
}
