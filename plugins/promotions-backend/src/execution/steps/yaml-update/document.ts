import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import {
  Document,
  isAlias,
  isMap,
  isNode,
  isScalar,
  isSeq,
  Node,
  parseAllDocuments,
  visit,
} from 'yaml';
import { placeOf } from '../files/mistakes';

export const BYTE_ORDER_MARK = '\uFEFF';

/**
 * Whole numbers keep all their digits, and `<<` merges. That keys are there
 * once is looked at here, in time that grows with the map.
 */
const OPTIONS = {
  intAsBigInt: true,
  keepSourceTokens: true,
  logLevel: 'error',
  merge: true,
  prettyErrors: false,
  uniqueKeys: false,
} as const;

/** What is pasted from web pages and chats in the place of a blank. */
const ODD_BLANK = /(?<=^[\t -]*|^[^#\n]*:[\t ]*)[\u00a0\u202f]/m;

/** What is wrong with a text that is to be YAML, and where. */
export class NotYaml extends Error {
  constructor(message: string, readonly offset: number) {
    super(message);
  }

  /** @param text - the whole file, of which `offset` speaks */
  in(text: string): TerminalError {
    const odd = ODD_BLANK.exec(text)?.index;
    const hint =
      odd === undefined
        ? ''
        : ` There is a no-break space ${placeOf(
            text,
            odd,
          )}, which YAML does not treat as a space. Replace it.`;
    return new TerminalError(
      `The file is not YAML: ${this.message}, ${placeOf(
        text,
        this.offset,
      )}.${hint}`,
      { cause: this },
    );
  }
}

/**
 * Reads a text that is one YAML document, or a part of one.
 *
 * @throws NotYaml
 */
export function parseDocument(text: string): Document {
  const documents = parseAllDocuments(text, OPTIONS);
  if (!Array.isArray(documents) || documents.length === 0) {
    return emptyDocument();
  }
  const [document, next] = documents;
  const [error] = document.errors;
  if (error || next) {
    throw new NotYaml(
      error?.message ?? 'Another document begins',
      error?.pos[0] ?? next.range[0],
    );
  }
  refuseRepeatedKeys(document);
  return document;
}

export function emptyDocument(): Document {
  return new Document(null, OPTIONS);
}

export function repeatedKey(key: string, offset: number): NotYaml {
  return new NotYaml(
    `Map keys must be unique, but '${key}' is there twice`,
    offset,
  );
}

function refuseRepeatedKeys(document: Document) {
  visit(document, {
    Map(_, map) {
      const seen = new Set<unknown>();
      for (const { key } of map.items) {
        const value = isScalar(key) ? key.value : key;
        if (seen.has(value)) {
          throw repeatedKey(keyText(key), asNode(key)?.range?.[0] ?? 0);
        }
        seen.add(value);
      }
    },
  });
}

/** A key as it is written in `set`; that of a merge is `<<`. */
export function keyText(key: unknown): string {
  const value = isScalar(key) ? key.value : key;
  return typeof value === 'symbol' ? value.description ?? '' : String(value);
}

export function isMergeKey(key: unknown): boolean {
  return isScalar(key) && typeof key.value === 'symbol';
}

/** `1` and `1.0` are the same. */
export function comparable(value: unknown): unknown {
  return Number.isInteger(value) ? BigInt(Number(value)) : value;
}

export function asNode(value: unknown): Node | undefined {
  return isNode(value) ? value : undefined;
}

/** Nothing, or `key:` without a value. */
export function isEmpty(node: Node | undefined): boolean {
  return node === undefined || (isScalar(node) && node.value === null);
}

/** Whether it has lines of its own below its key, or behind its dash. */
export function isBlock(node: unknown): boolean {
  return (isMap(node) || isSeq(node)) && !node.flow;
}

/** What a document calls by names. */
export interface Names {
  /** What has an anchor (`&name`). */
  anchors: Map<string, Node>;
  /** What is referred to (`*name`), and what is merged (`<<: *name`). */
  aliases: Set<string>;
  merged: Set<string>;
}

export function namesIn(document: Document): Names {
  const names: Names = {
    anchors: new Map(),
    aliases: new Set(),
    merged: new Set(),
  };
  const merge = (source: unknown) => {
    if (isAlias(source)) {
      names.merged.add(source.source);
    } else if (isSeq(source)) {
      source.items.forEach(merge);
    }
  };
  visit(document, {
    Pair(_, { key, value }) {
      if (isMergeKey(key)) {
        merge(value);
      }
    },
    Node(_, node) {
      if (isAlias(node)) {
        names.aliases.add(node.source);
      } else if ('anchor' in node && node.anchor) {
        names.anchors.set(node.anchor, node);
      }
    },
  });
  return names;
}
