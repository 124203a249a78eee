import { Cursor } from '../Cursor';
import { Report } from '../Report';
import { unknownNameMessage } from '../suggest';

/**
 * Looks up the kind that `uses` names, and reports an error if it is unknown.
 */
export function resolveKind<T>(
  uses: Cursor,
  kinds: ReadonlyMap<string, T>,
  options: { what: string; report: Report },
): T | undefined {
  if (uses.text === undefined) {
    return undefined;
  }
  const kind = kinds.get(uses.text);
  if (!kind) {
    const message = unknownKind(options.what, uses.text, kinds);
    options.report.add(uses.path, message);
  }
  return kind;
}

/** Formats the error message for an unregistered kind. */
export function unknownKind(
  what: string,
  name: string,
  kinds: ReadonlyMap<string, unknown>,
): string {
  return unknownNameMessage(
    what,
    name,
    [...kinds.keys()].sort(),
    'Use another one, or ask an administrator to install the module that provides it.',
  );
}
