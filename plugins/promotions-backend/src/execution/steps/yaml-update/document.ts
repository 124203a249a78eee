import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Document,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Node,
  parseAllDocuments,
  visit,
} from 'yaml';
import { formatPosition } from '../files/errors';

/**
 * Keeps all digits of integers and enables `<<` merges. Duplicate keys are
 * checked separately in linear time; the parser's check is quadratic.
 */
const OPTIONS = {
  intAsBigInt: true,
  keepSourceTokens: true,
  logLevel: 'error',
  merge: true,
  prettyErrors: false,
  uniqueKeys: false,
} as const;

/** No-break spaces, which are often pasted from web pages and chats. */
const NO_BREAK_SPACE = /(?<=^[\t -]*|^[^#\n]*:[\t ]*)[\u00a0\u202f]/m;

const TEMPLATE_BLOCK = /^[\t ]*\{\{/m;

/** A YAML syntax error and its offset. */
export class YamlSyntaxError extends Error {
  constructor(
    message: string,
    readonly offset: number,
  ) {
    super(message);
  }

  /** @param start - offset of the document in the file */
  toTerminalError(text: string, start: number): TerminalError {
    const spaceOffset = NO_BREAK_SPACE.exec(text)?.index;
    const templateHint = TEMPLATE_BLOCK.test(text)
      ? ' Template blocks such as `{{ if }}` are not supported. Move the version to a plain values file.'
      : '';
    const hint =
      spaceOffset === undefined
        ? templateHint
        : ` There is a no-break space ${formatPosition(
            text,
            spaceOffset,
          )}, which YAML does not treat as a space. Replace it.`;
    return new TerminalError(
      `Invalid YAML: ${this.message} ${formatPosition(
        text,
        start + this.offset,
      )}.${hint}`,
      { cause: this },
    );
  }
}

/** The text of a document, and its nodes. */
export interface Source {
  text: string;
  document: Document;
}

/**
 * Parses a single YAML document.
 *
 * @throws YamlSyntaxError
 */
export function parseDocument(text: string): Document {
  const documents = parseAllDocuments(text, OPTIONS);
  if (!Array.isArray(documents) || documents.length === 0) {
    return new Document(null, OPTIONS);
  }
  const [document, next] = documents;
  const [error] = document.errors;
  if (error || next) {
    throw new YamlSyntaxError(
      // After a colon, the parser quotes the file, which readers may not see.
      error?.message.replace(/(?<=\w): .*/s, '') ??
        'Unexpected start of another document',
      error?.pos[0] ?? next.range[0],
    );
  }
  assertUniqueKeys(document);
  return document;
}

function assertUniqueKeys(document: Document) {
  visit(document, {
    Map(_, map) {
      const seen = new Set<unknown>();
      for (const { key } of map.items) {
        const value = isScalar(key) ? key.value : key;
        if (seen.has(value)) {
          throw new YamlSyntaxError(
            `Duplicate map key '${keyText(key)}'`,
            asNode(key)?.range?.[0] ?? 0,
          );
        }
        seen.add(value);
      }
    },
  });
}

/** Returns a key as written in `set`, or `<<` for a merge key. */
export function keyText(key: unknown): string {
  const value = isScalar(key) ? key.value : key;
  return typeof value === 'symbol' ? (value.description ?? '') : String(value);
}

export function isMergeKey(key: unknown): boolean {
  return isScalar(key) && typeof key.value === 'symbol';
}

/** Normalizes numbers, so that `1` and `1.0` are equal. */
export function comparable(value: unknown): unknown {
  return Number.isInteger(value) ? BigInt(Number(value)) : value;
}

export function asNode(value: unknown): Node | undefined {
  return isNode(value) ? value : undefined;
}

/** Whether the node is missing or null, as in `key:`. */
export function isEmpty(node: Node | undefined): boolean {
  return node === undefined || (isScalar(node) && node.value === null);
}

/** Whether the document has only markers, comments and directives. */
export function isBlank({ contents }: Document): boolean {
  return isScalar(contents) && contents.value === null && !contents.source;
}

/** Whether the node is a block collection, as opposed to a flow collection. */
export function isBlock(node: unknown): boolean {
  return (isMap(node) || isSeq(node)) && !node.flow;
}
