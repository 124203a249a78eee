import { Document, isAlias, isMap, isScalar, isSeq, LineCounter } from 'yaml';
import { Path } from '../path';
import { Anchors, findPair, offsetOf, resolved, writtenText } from './nodes';

/** 1-based line and column. */
export interface Position {
  line: number;
  column: number;
}

/** One YAML document of a file: its value, and where everything in it stands. */
export class SourceDocument {
  /**
   * @param inexact - paths of numbers that, written again, would be another text
   */
  constructor(
    readonly value: unknown,
    readonly inexact: readonly Path[],
    private readonly document: Document.Parsed,
    private readonly anchors: Anchors,
    private readonly lines: LineCounter,
  ) {}

  /** Another value, whose parts stand where those of this one do. */
  withValue(value: unknown): SourceDocument {
    const { inexact, document, anchors, lines } = this;
    return new SourceDocument(value, inexact, document, anchors, lines);
  }

  /**
   * The place of the value at the path, or of its key. Where there is no such
   * value, the place of the nearest one that would hold it.
   */
  positionOf(path: Path, at: 'key' | 'value' = 'value'): Position {
    const way = this.#follow(path);
    const { key, node } = way.at(-1)!;
    const keyWanted = at === 'key' && way.length > path.length;
    const place = keyWanted || isEmpty(node) ? key ?? node : node;
    const offset = [place, ...way.map(step => step.node).reverse()]
      .map(offsetOf)
      .find(known => known !== undefined);
    return positionAt(this.lines, offset ?? this.document.range[0]);
  }

  /** What is written for the number, or for `true` or `false`, at the path. */
  textAt(path: Path): string | undefined {
    const way = this.#follow(path);
    const node = resolved(way.at(-1)?.node, this.anchors);
    return way.length > path.length ? writtenText(node) : undefined;
  }

  /**
   * The values from the root to the path, as far as there are any. One that
   * stands for a list of one is its first item, too.
   */
  #follow(path: Path): Array<{ key?: unknown; node: unknown }> {
    const way: Array<{ key?: unknown; node: unknown }> = [
      { node: this.document.contents },
    ];
    for (const part of path) {
      const last = way.at(-1)!;
      const holder = resolved(last.node, this.anchors);
      if (typeof part === 'string' && isMap(holder)) {
        const pair = findPair(holder, part, this.anchors);
        if (!pair) {
          break;
        }
        way.push({ key: pair.key, node: pair.value });
      } else if (typeof part === 'number' && isSeq(holder)) {
        way.push({ node: holder.items[part] });
      } else if (part === 0) {
        way.push(last);
      } else {
        break;
      }
    }
    return way;
  }
}

/** Nothing was written: there is no place but that of the key. */
function isEmpty(node: unknown): boolean {
  return (
    !isAlias(node) &&
    (!node || (isScalar(node) && node.value === null && !node.source))
  );
}

/** Position of an offset in the text. */
export function positionAt(lines: LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(line, 1), column: Math.max(col, 1) };
}
