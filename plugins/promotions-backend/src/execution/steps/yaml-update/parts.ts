import { parse } from 'yaml';
import { keyText } from './document';
import { flowAt } from './flow';

/**
 * The items of a list or map, found without reading it as YAML: by how far lines
 * are indented, or by brackets. Each can be read without the others.
 */
export interface Parts extends Form {
  /** Each with the comments after it. */
  texts: string[];
  /** Where in its text each item has its key, or its dash. */
  heads: number[];
}

/** What kind of list or map it is. */
export interface Form {
  /** The keys of a map; undefined for a list. */
  names?: string[];
  /** Where it is in brackets: the text up to the first, and from the last on. */
  brackets?: [string, string];
}

/** The text of items beside each other. */
export function joined({ brackets }: Form, texts: string[]): string {
  return texts.join(brackets ? ',' : '');
}

/** The text of some items, as a list or map of its own. */
export function alone(form: Form, texts: string[]): string {
  const [before, after] = form.brackets ?? ['', ''];
  return before.slice(-1) + joined(form, texts) + after.slice(0, 1);
}

/** What can be told to be a key without reading the file. */
const KEY =
  /("(?:[^"\\\n]|\\.)*"|'(?:[^'\n]|'')*'|[\w./$~<-][^\s:#]*(?:[ \t]+[^\s:#]+)*)[ \t]*:(?=\s|$)/y;

/** A mark on a line of its own. */
const MARK_LINE = /^(?:---|\.\.\.)[ \t]*(?:#.*)?$/my;

/**
 * Takes the text of one document, or of a part of it, apart.
 *
 * @returns undefined where it is no list or map in lines of its own, or where it
 * has to be read to be sure
 */
export function partsOf(text: string): Parts | undefined {
  const starts: number[] = [];
  const heads: number[] = [];
  const names: string[] = [];
  let column = -1;
  let isList = false;
  for (let line = 0; line < text.length; line = nextLine(text, line)) {
    let head = line;
    while (text[head] === ' ') {
      head += 1;
    }
    const isDeeper = column >= 0 && head - line > column;
    if (
      isDeeper ||
      isBlankOrComment(text, head) ||
      matchAt(MARK_LINE, text, head)
    ) {
      continue;
    }
    const isItem = text[head] === '-' && isBlank(text[head + 1]);
    if (column < 0) {
      if (text.startsWith('---', line)) {
        return undefined;
      }
      if (text[head] === '[' || text[head] === '{') {
        return partsInBrackets(text, head);
      }
      column = head - line;
      isList = isItem;
    } else if (head - line < column) {
      return undefined;
    } else if (/[\]}]/.test(text[head]) || (isItem && !isList)) {
      // It belongs to the item before it.
      continue;
    }
    const name = isList ? '' : nameAt(text, head);
    if (name === undefined || isItem !== isList) {
      return undefined;
    }
    starts.push(heads.length === 0 ? 0 : line);
    heads.push(head);
    names.push(name);
  }
  return starts.length === 0
    ? undefined
    : {
        texts: starts.map((start, index) =>
          text.slice(start, starts[index + 1]),
        ),
        heads: heads.map((head, index) => head - starts[index]),
        ...(!isList && { names }),
      };
}

/** Blanks, comments, and the comma behind the last item. */
const NOTHING = /(?:[\s,]|(?<=\s)#.*)*$/y;

function partsInBrackets(text: string, start: number): Parts | undefined {
  const flow = flowAt(text, start);
  if (!flow?.items.length || !matchAt(NOTHING, text, flow.end)) {
    return undefined;
  }
  const { items, heads, names, end } = flow;
  return {
    texts: items.map(item => text.slice(item.start, item.end)),
    heads: heads.map((head, index) => head - items[index].start),
    names: names?.map(nameOf),
    brackets: [text.slice(0, start + 1), text.slice(end - 1)],
  };
}

/** What may stand between `key:` and its value, below or in brackets. */
const BEFORE_VALUE =
  /[ \t]*(?:&[^\s,[\]{}]+[ \t]*)?(?:(?:#.*)?(?:\r?\n|$)|(?=[[{]))/y;

/**
 * Takes an item apart whose value may be taken apart in turn.
 *
 * @returns its key, and the rest; an element of a list has no key, and its dash
 * is a blank
 */
export function openItem(
  text: string,
  head: number,
  { names, brackets }: Form,
): { header: string; rest: string } | undefined {
  if (!names) {
    const rest = `${text.slice(0, head)} ${text.slice(head + 1)}`;
    return { header: '', rest: brackets ? text : rest };
  }
  if (
    !matchAt(KEY, text, head) ||
    !matchAt(BEFORE_VALUE, text, KEY.lastIndex)
  ) {
    return undefined;
  }
  const end = BEFORE_VALUE.lastIndex;
  return { header: text.slice(0, end), rest: text.slice(end) };
}

function nextLine(text: string, position: number): number {
  return text.indexOf('\n', position) + 1 || text.length;
}

function isBlankOrComment(text: string, position: number): boolean {
  switch (text[position]) {
    case undefined:
    case '\n':
    case '\r':
    case '#':
      return true;
    case '\t':
      return /^\s*(#|$)/.test(text.slice(position, nextLine(text, position)));
    default:
      return false;
  }
}

function isBlank(character: string | undefined): boolean {
  return character === undefined || /\s/.test(character);
}

function matchAt(pattern: RegExp, text: string, position: number) {
  pattern.lastIndex = position;
  return pattern.exec(text);
}

/** The name of the key there. */
function nameAt(text: string, position: number): string | undefined {
  const written = matchAt(KEY, text, position)?.[1];
  return written === undefined ? undefined : nameOf(written);
}

/** As `keyText` gives it. */
function nameOf(written: string): string {
  const isItself =
    written === '<<' ||
    (/^[A-Za-z_]/.test(written) && !/^(true|false|null)$/i.test(written));
  return isItself ? written : keyText(parse(written, { intAsBigInt: true }));
}

/** A line that begins a document, or ends one. */
const MARK = /^(?:---|\.\.\.)(?=\s|$)/gm;

const END = { index: undefined, 0: '' };

/**
 * Takes a file apart into its documents, each with the marks (`---`) and the
 * comments before it.
 */
export function documentsIn(text: string): string[] {
  const starts = [0];
  let isBegun = false;
  let closedAt: number | undefined;
  let from = 0;
  const begin = (at: number) => {
    starts.push(closedAt ?? at);
    closedAt = undefined;
  };
  for (const { index, 0: mark } of [...text.matchAll(MARK), END]) {
    const at = index ?? text.length;
    if (hasContent(text.slice(from, at))) {
      if (closedAt !== undefined) {
        begin(at);
      }
      isBegun = true;
    }
    if (mark === '---') {
      if (isBegun) {
        begin(at);
      }
      isBegun = true;
    } else if (mark === '...' && isBegun) {
      closedAt = nextLine(text, at);
    }
    from = at + mark.length;
  }
  return starts.map((start, index) => text.slice(start, starts[index + 1]));
}

/** Whether there is more than marks, comments and directives (`%YAML 1.2`). */
export function hasContent(text: string): boolean {
  return /^(?!%|(?:---|\.\.\.)\s*(?:#|$))[ \t]*[^\s#]/m.test(text);
}
