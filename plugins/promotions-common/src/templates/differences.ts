import { stringify } from 'yaml';
import { TemplateDifference } from '../api';
import { valueAt } from '../document/issues';
import { formatPath, Path } from '../document/path';

const MAX_SHOWN = 300;

/**
 * Diffs two documents. Named list items such as stages are matched by name, so
 * that an insertion does not change all later items.
 *
 * @public
 */
export function documentDifferences(
  before: unknown,
  after: unknown,
): TemplateDifference[] {
  return compare(before, after, []);
}

function compare(
  before: unknown,
  after: unknown,
  path: Path,
): TemplateDifference[] {
  const [was, is] = [membersOf(before), membersOf(after)];
  if (!was || !is) {
    return differing(before, after, path);
  }
  const shared = (a: typeof was, b: typeof was) =>
    [...a.keys()].filter(key => b.has(key));
  return [
    // Order matters, because it determines the default upstream stage.
    ...(Array.isArray(after)
      ? differing(shared(was, is), shared(is, was), path)
      : []),
    ...[...new Set([...is.keys(), ...was.keys()])].flatMap(key =>
      compare(was.get(key), is.get(key), [...path, key]),
    ),
  ];
}

function differing(before: unknown, after: unknown, path: Path) {
  return JSON.stringify(before) === JSON.stringify(after)
    ? []
    : [{ path: formatPath(path), before: shown(before), after: shown(after) }];
}

function membersOf(value: unknown): Map<string | number, unknown> | undefined {
  if (!Array.isArray(value)) {
    return value && typeof value === 'object'
      ? new Map(Object.entries(value))
      : undefined;
  }
  const members = new Map<string | number, unknown>();
  value.forEach((item, index) => {
    const name = valueAt(item, ['name']);
    members.set(
      typeof name === 'string' && !members.has(name) ? name : index,
      item,
    );
  });
  return members;
}

function shown(value: unknown): string | undefined {
  if (value === undefined) {
    return undefined;
  }
  const text = stringify(value, {
    collectionStyle: 'flow',
    lineWidth: 0,
  }).trim();
  return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text;
}
