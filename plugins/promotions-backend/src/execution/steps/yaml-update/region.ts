import { isAlias, Node, visit } from 'yaml';
import { KeySegment } from '../files/keyPath';
import { Names, parseDocument } from './document';
import { partsOf } from './parts';

/** The text around a region. */
export interface Surroundings {
  before: string;
  after: string;
}

/** A part of a document that an edit can be made in without the rest. */
export interface Region {
  text: string;
  /** How many segments of the key lead to it. */
  from: number;
  /** Which element its list begins with. */
  first: number;
  /** All keys of the map that it is a part of. */
  names?: string[];
  around(): Surroundings;
}

export interface Edit {
  key: KeySegment[];
  /** Whether the key is removed. */
  removes?: boolean;
  /** Gives the new text of a region. */
  run(region: Region): string;
}

/** Where a region is. */
export type Place = Omit<Region, 'text'>;

/** For a region that is a whole document. */
export const WHOLE: Place = {
  from: 0,
  first: 0,
  around: () => ({ before: '', after: '' }),
};

/** A name was given twice, so that it depends on the place what it stands for. */
export class AmbiguousAnchor extends Error {}

const ANCHOR = /(?<![^\s[{,])&([^\s,[\]{}]+)/g;
const ALIAS = /(?<![^\s[{,])\*([^\s,[\]{}]+)/g;
const MERGED = /<<["']?\s*:\s*(?:\[[^\]]*|\*[^\s,[\]{}]+)/g;

/**
 * What an alias stands for that has its anchor around the region.
 *
 * @throws AmbiguousAnchor
 */
export function anchoredAround(
  { around }: Region,
  name: string,
): Node | undefined {
  const { before, after } = around();
  const isIt = (match: RegExpMatchArray) => match[1] === name;
  const places = [...before.matchAll(ANCHOR)].filter(isIt);
  if (places.length + [...after.matchAll(ANCHOR)].filter(isIt).length > 1) {
    throw new AmbiguousAnchor();
  }
  return places[0] && nodeAt(before, places[0].index!, name);
}

/** Reads only the item in which the anchor is. */
function nodeAt(
  text: string,
  position: number,
  name: string,
): Node | undefined {
  let start = 0;
  const item = partsOf(text)?.texts.find(part => {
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

/** The names that the text around the region refers to, or seems to. */
export function namesAround({
  around,
}: Region): Pick<Names, 'aliases' | 'merged'> {
  const { before, after } = around();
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
