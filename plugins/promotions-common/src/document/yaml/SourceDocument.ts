import { Document, isAlias, isMap, isScalar, isSeq, LineCounter } from 'yaml';
import { valueAt } from '../issues';
import { Path } from '../path';
import { Anchors, findPair, offsetOf, resolved, sourceText } from './nodes';

/** 1-based line and column. */
export interface Position {
  line: number;
  column: number;
}

/** One YAML document of a file, with its value and source positions. */
export class SourceDocument {
  /**
   * @param inexact - paths of numbers that do not round-trip to their source
   * text
   * @param toSourcePath - maps a path in `value` to the path in the text
   */
  constructor(
    readonly value: unknown,
    readonly inexact: readonly Path[],
    private readonly document: Document.Parsed,
    private readonly anchors: Anchors,
    private readonly lines: LineCounter,
    private readonly toSourcePath = (path: Path) => path,
  ) {}

  /** Returns a copy with another value and the same source positions. */
  withValue(value: unknown): SourceDocument {
    const { inexact, document, anchors, lines } = this;
    return new SourceDocument(
      value,
      inexact,
      document,
      anchors,
      lines,
      this.toSourcePath,
    );
  }

  /**
   * Removes items from a list of the value, in place. In the returned document,
   * the remaining items keep their source positions.
   */
  withoutItems(list: Path, removed: ReadonlySet<number>): SourceDocument {
    const { value, document, anchors, lines } = this;
    const items = valueAt(value, list) as unknown[];
    const kept = [...items.keys()].filter(index => !removed.has(index));
    items.splice(0, items.length, ...kept.map(index => items[index]));
    const reindex = (path: Path, map: (index: number) => number): Path =>
      list.every((part, depth) => path[depth] === part)
        ? path.map((part, depth) =>
            depth === list.length ? map(Number(part)) : part,
          )
        : path;
    const inexact = this.inexact
      .map(path => reindex(path, index => kept.indexOf(index)))
      .filter(path => !path.includes(-1));
    return new SourceDocument(value, inexact, document, anchors, lines, path =>
      this.toSourcePath(reindex(path, index => kept[index])),
    );
  }

  /**
   * Returns the position of the value or key at the path. Falls back to the
   * nearest existing ancestor.
   */
  positionOf(path: Path, at: 'key' | 'value' = 'value'): Position {
    const trail = this.#follow(path);
    const { key, node } = trail.at(-1)!;
    const isMissingKey = at === 'key' && trail.length > path.length;
    const place = isMissingKey || isEmpty(node) ? (key ?? node) : node;
    const offset = [place, ...trail.map(step => step.node).reverse()]
      .map(offsetOf)
      .find(known => known !== undefined);
    return positionAt(this.lines, offset ?? this.document.range[0]);
  }

  /** Returns the source text of the number or boolean at the path. */
  textAt(path: Path): string | undefined {
    const trail = this.#follow(path);
    const node = resolved(trail.at(-1)?.node, this.anchors);
    return trail.length > path.length ? sourceText(node) : undefined;
  }

  /**
   * Returns the nodes along the path, as far as they exist. A value that is
   * shorthand for a list of one also counts as its first item.
   */
  #follow(path: Path): Array<{ key?: unknown; node: unknown }> {
    const trail: Array<{ key?: unknown; node: unknown }> = [
      { node: this.document.contents },
    ];
    for (const part of this.toSourcePath(path)) {
      const last = trail.at(-1)!;
      const parent = resolved(last.node, this.anchors);
      if (typeof part === 'string' && isMap(parent)) {
        const pair = findPair(parent, part, this.anchors);
        if (!pair) {
          break;
        }
        trail.push({ key: pair.key, node: pair.value });
      } else if (typeof part === 'number' && isSeq(parent)) {
        trail.push({ node: parent.items[part] });
      } else if (part === 0) {
        trail.push(last);
      } else {
        break;
      }
    }
    return trail;
  }
}

/** An empty value has no position of its own. */
function isEmpty(node: unknown): boolean {
  return (
    !isAlias(node) &&
    (!node || (isScalar(node) && node.value === null && !node.source))
  );
}

export function positionAt(lines: LineCounter, offset: number): Position {
  const { line, col } = lines.linePos(offset);
  return { line: Math.max(line, 1), column: Math.max(col, 1) };
}
