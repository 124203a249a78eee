import { isAlias, Node, visit } from 'yaml';
import { KeySegment } from '../files/keyPath';
import { AnchorUsage, parseDocument } from './document';
import { splitItems } from './parts';

/** The text around a region. */
export interface EnclosingText {
  before: string;
  after: string;
}

/** A part of a document that can be edited on its own. */
export interface Region {
  text: string;
  /** Number of key segments that lead to the region. */
  from: number;
  /** Index of its first element within the whole list. */
  first: number;
  /** All keys of the enclosing map. */
  names?: string[];
  enclosingText(): EnclosingText;
}

export interface Edit {
  key: KeySegment[];
  /** Whether the key is removed. */
  removes?: boolean;
  /** Returns the new text of the region. */
  run(region: Region): string;
}

/** The position of a region in its document. */
export type RegionPosition = Omit<Region, 'text'>;

/** The position of a region that is a whole document. */
export const WHOLE: RegionPosition = {
  from: 0,
  first: 0,
  enclosingText: () => ({ before: '', after: '' }),
};

/**
 * An anchor is defined more than once, so the meaning of its aliases depends on
 * their position.
 */
export class AmbiguousAnchor extends Error {}

const ANCHOR = /(?<![^\s[{,])&([^\s,[\]{}]+)/g;
const ALIAS = /(?<![^\s[{,])\*([^\s,[\]{}]+)/g;
const MERGED = /<<["']?\s*:\s*(?:\[[^\]]*|\*[^\s,[\]{}]+)/g;

/**
 * Resolves an anchor that is defined outside the region.
 *
 * @throws AmbiguousAnchor
 */
export function findOuterAnchor(
  { enclosingText }: Region,
  name: string,
): Node | undefined {
  const { before, after } = enclosingText();
  const hasName = (match: RegExpMatchArray) => match[1] === name;
  const matches = [...before.matchAll(ANCHOR)].filter(hasName);
  if (matches.length + [...after.matchAll(ANCHOR)].filter(hasName).length > 1) {
    throw new AmbiguousAnchor();
  }
  return matches[0] && nodeAt(before, matches[0].index!, name);
}

/** Parses only the item that contains the anchor. */
function nodeAt(
  text: string,
  position: number,
  name: string,
): Node | undefined {
  let start = 0;
  const item = splitItems(text)?.texts.find(part => {
    start += part.length;
    return start > position;
  });
  let found: Node | undefined;
  visit(parseDocument(item ?? text), {
    Node(_, node) {
      if (!isAlias(node) && 'anchor' in node && node.anchor === name) {
        found = node;
        return visit.BREAK;
      }
      return undefined;
    },
  });
  return found;
}

/** Returns the aliases used outside the region. May include false positives. */
export function outerAliases({
  enclosingText,
}: Region): Pick<AnchorUsage, 'aliases' | 'merged'> {
  const { before, after } = enclosingText();
  const text = `${before}\n${after}`;
  const namesOf = (part: string) =>
    [...part.matchAll(ALIAS)].map(([, name]) => name);
  return {
    aliases: new Set(namesOf(text)),
    merged: new Set(
      [...text.matchAll(MERGED)].flatMap(([merge]) => namesOf(merge)),
    ),
  };
}
