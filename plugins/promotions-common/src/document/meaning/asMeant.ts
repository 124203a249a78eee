import { z } from 'zod';
import { Work } from '../../support/budget';
import { parseSync, valueAt } from '../issues';
import { formatPath, Path } from '../path';
import { parseInSlices } from '../schema/checkedField';
import { trimmed } from '../yaml/characters';

type Issue = z.core.$ZodIssue;

/** What is written for the number, `true` or `false` at a path. */
export type TextAt = (
  path: Path,
  value: number | boolean,
) => string | undefined;

interface Change {
  path: Path;
  value: unknown;
}

/** What is mended shows what is within it; nothing is nested more deeply. */
const MAX_ROUNDS = 12;

/** Text that is meant as `true` or `false`. */
export const YES_OR_NO =
  /^\s*(?:([Tt]rue|TRUE|[Yy]es|YES|[Oo]n|ON)|[Ff]alse|FALSE|[Nn]o|NO|[Oo]ff|OFF)\s*$/;
/** Text that is meant as a number. */
export const NUMBER = /^\s*-?\d+(?:\.\d+)?\s*$/;

class Mender {
  constructor(
    private readonly root: unknown,
    /** Paths of items that were made lists; what is no item stays as it was. */
    private readonly lists: Set<string>,
    private readonly textAt: TextAt,
  ) {}

  /** What makes it right; undefined where nothing surely does. */
  changesFor(issue: Issue, prefix: Path): Change[] | undefined {
    const path: Path = [...prefix, ...(issue.path as Path)];
    const value = valueAt(this.root, path);
    if (typeof value === 'string' && value.includes('${{')) {
      return undefined;
    }
    if (issue.code === 'invalid_union') {
      return this.#oneOf(issue.errors, path) ?? this.#unlisted(path);
    }
    if (issue.code === 'invalid_type') {
      const typed = this.#typed(issue.expected, value, path);
      return typed === undefined
        ? this.#unlisted(path)
        : [{ path, value: typed }];
    }
    return issue.code !== 'invalid_value' &&
      typeof value === 'string' &&
      value !== trimmed(value)
      ? [{ path, value: trimmed(value) }]
      : undefined;
  }

  /** The first form that can be reached. */
  #oneOf(branches: Issue[][], path: Path): Change[] | undefined {
    for (const issues of branches) {
      const changes = issues.map(issue => this.changesFor(issue, path));
      if (changes.length > 0 && changes.every(each => each !== undefined)) {
        return changes.flat();
      }
    }
    return undefined;
  }

  #typed(expected: string, value: unknown, path: Path): unknown {
    switch (expected) {
      case 'string':
        return typeof value === 'number' || typeof value === 'boolean'
          ? this.textAt(path, value)
          : undefined;
      case 'boolean': {
        const word = typeof value === 'string' && YES_OR_NO.exec(value);
        return word ? word[1] !== undefined : undefined;
      }
      case 'number':
        return typeof value === 'string' && NUMBER.test(value)
          ? Number(value)
          : undefined;
      case 'array':
        return this.#list(value, path);
      default:
        return undefined;
    }
  }

  #list(value: unknown, path: Path): unknown[] | undefined {
    const key = formatPath(path);
    if (value === undefined || value === null || this.lists.has(key)) {
      return undefined;
    }
    this.lists.add(key);
    return [value];
  }

  /** What turned out not to be an item is what it was before. */
  #unlisted(path: Path): Change[] | undefined {
    const list = path.slice(0, -1);
    return path.at(-1) === 0 && this.lists.has(formatPath(list))
      ? [{ path: list, value: valueAt(this.root, path) }]
      : undefined;
  }
}

/**
 * Reads a value as a person means it who does not think of types: where the
 * schema wants another form, and the value can only mean one thing in it, it
 * is put into that form.
 *
 * - text, where a number, `true` or `false` is written: as it is written
 * - a list of one, where its item stands alone
 * - `true` and `false`, where `yes` and `no`, or `on` and `off`, are written
 * - numbers that are written in quotes
 * - names without the blanks around them
 *
 * What is still wrong afterwards is left to whoever checks the value.
 *
 * @param value - is changed in place
 * @returns the value, or what it is replaced with as a whole, and whether
 * anything was changed
 */
export function* asMeant(
  schema: z.ZodType,
  value: unknown,
  textAt: TextAt,
): Work<{ value: unknown; isChanged: boolean }> {
  const root = { value };
  let isChanged = false;
  const lists = new Set<string>();
  for (let round = 0; round < MAX_ROUNDS; round++) {
    const { error } = yield* parseInSlices(() => parseSync(schema, root.value));
    const mender = new Mender(root.value, lists, textAt);
    const changes = (error?.issues ?? []).flatMap(
      issue => mender.changesFor(issue, []) ?? [],
    );
    if (changes.length === 0) {
      break;
    }
    isChanged = true;
    changes.forEach(change =>
      setAt(root, ['value', ...change.path], change.value),
    );
  }
  return { value: root.value, isChanged };
}

/** Replaces the value at a path, where there is a place for it. */
export function setAt(root: unknown, path: Path, value: unknown): void {
  const holder = valueAt(root, path.slice(0, -1));
  const last = path.at(-1);
  if (typeof holder === 'object' && holder !== null && last !== undefined) {
    (holder as Record<string | number, unknown>)[last] = value;
  }
}
