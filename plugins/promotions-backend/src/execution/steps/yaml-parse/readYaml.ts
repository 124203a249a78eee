import { isLongNumber } from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Document,
  isAlias,
  isCollection,
  isNode,
  isPair,
  isScalar,
  Scalar,
  visit,
} from 'yaml';
import { FileVariables, fileVariables, ReadNumber } from '../files/numbers';
import { parseFile } from '../yaml-update/parseFile';

/** Guard against files that expand exponentially through aliases. */
const MAX_VALUES = 1_000_000;
const MAX_CHARACTERS = 32_000_000;

/** Returns the value of each document. */
export function readDocuments(input: {
  text: string;
  asWritten?: boolean;
}): unknown[] {
  return parse(input.text)((value, written) =>
    input.asWritten ? written : value,
  );
}

export function readVariables(input: {
  text: string;
  withAsWritten: boolean;
}): FileVariables {
  const convert = parse(input.text);
  return fileVariables(readNumber => {
    const documents = convert(readNumber);
    return { document: documents[0], documents };
  }, input.withAsWritten);
}

/**
 * Returns a function that converts the documents with a given reading of their
 * numbers, including those in keys.
 */
function parse(text: string): (readNumber: ReadNumber) => unknown[] {
  const documents = parseFile(text).map(({ document }) => document);
  assertExpandable(documents);
  const numbers = new Map<Scalar, unknown>();
  const keys = new Set<Scalar>();
  for (const document of documents) {
    visit(document, {
      Scalar(role, node) {
        if (typeof node.value === 'number' || typeof node.value === 'bigint') {
          numbers.set(node, asJson(node.value));
          if (role === 'key') {
            keys.add(node);
          }
        }
      },
    });
  }
  return readNumber => {
    for (const [node, value] of numbers) {
      const read = readNumber(value, node.source ?? String(value));
      node.value = keys.has(node) && isLongNumber(read) ? value : read;
    }
    return documents.map(document => asJson(valueOf(document)));
  };
}

function valueOf(document: Document): unknown {
  try {
    return document.toJS({ maxAliasCount: -1 });
  } catch (error) {
    throw new TerminalError(
      `Cannot read the file: ${(error as Error).message}`,
      { cause: error },
    );
  }
}

function assertExpandable(documents: Document[]) {
  const total = (weigh: Weigh) =>
    documents.reduce((sum, { contents }) => sum + sizeOf(contents, weigh), 0);
  if (
    total(() => 1) > MAX_VALUES ||
    total(node => (isScalar(node) && node.source?.length) || 0) > MAX_CHARACTERS
  ) {
    throw new TerminalError(
      `Cannot read the file: it has more than ${MAX_VALUES} values after expanding aliases (*name), or more than ${MAX_CHARACTERS} characters.`,
    );
  }
}

type Weigh = (node: unknown) => number;

/** Adds up the weights of the values, with aliases expanded. */
function sizeOf(
  node: unknown,
  weigh: Weigh,
  anchors = new Map<string, number>(),
): number {
  if (isAlias(node)) {
    return anchors.get(node.source) ?? 1;
  }
  if (isPair(node)) {
    return (
      sizeOf(node.key, weigh, anchors) + sizeOf(node.value, weigh, anchors)
    );
  }
  let size = weigh(node);
  if (isCollection(node)) {
    for (const item of node.items) {
      size += sizeOf(item, weigh, anchors);
    }
  }
  if (isNode(node) && node.anchor) {
    anchors.set(node.anchor, size);
  }
  return size;
}

/**
 * Converts to JSON values. Unsafe integers become strings to keep all their
 * digits.
 */
function asJson(value: unknown): unknown {
  if (typeof value === 'bigint') {
    const number = Number(value);
    return Number.isSafeInteger(number) ? number : value.toString();
  }
  if (typeof value === 'number' && !Number.isFinite(value)) {
    return String(value);
  }
  if (Array.isArray(value)) {
    return value.map(asJson);
  }
  if (typeof value === 'object' && value !== null && !isLongNumber(value)) {
    return Object.fromEntries(
      Object.entries(value).map(([key, member]) => [key, asJson(member)]),
    );
  }
  return value ?? null;
}
