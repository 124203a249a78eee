import { ConflictError, InputError } from '@backstage/errors';

/** Error codes for a violated unique index or primary key. */
const UNIQUE_VIOLATIONS = new Set([
  '23505',
  'SQLITE_CONSTRAINT_UNIQUE',
  'SQLITE_CONSTRAINT_PRIMARYKEY',
]);

/** PostgreSQL codes for a deadlock and a serialization failure. */
const LOST_RACES = new Set(['40P01', '40001']);

/**
 * PostgreSQL codes for values that it cannot store: a NUL character (two
 * codes), a number out of range, and a key too long for an index.
 */
const UNSTORABLE = new Map([
  ['22021', 'Text must not contain the NUL character.'],
  ['22P05', 'Text must not contain the NUL character.'],
  ['22003', 'A number is too large to be stored.'],
  ['54000', 'A name or reference is too long to be stored.'],
]);

const FOREIGN_KEY_VIOLATIONS = new Set([
  '23503',
  'SQLITE_CONSTRAINT_FOREIGNKEY',
]);

function codeOf(error: unknown): string | undefined {
  const code = (error as { code?: unknown } | undefined)?.code;
  return typeof code === 'string' ? code : undefined;
}

export function isUniqueViolation(error: unknown): boolean {
  return UNIQUE_VIOLATIONS.has(codeOf(error) ?? '');
}

/**
 * Whether the transaction was aborted in favor of a concurrent one, so that a
 * retry may succeed.
 */
export function isLostRace(error: unknown): boolean {
  return LOST_RACES.has(codeOf(error) ?? '');
}

/**
 * Maps values that cannot be stored to `InputError`, and foreign key violations
 * to `ConflictError`.
 */
export function toStoreError(error: unknown): unknown {
  const code = codeOf(error) ?? '';
  if (FOREIGN_KEY_VIOLATIONS.has(code)) {
    return new ConflictError(
      'The change refers to a record that no longer exists, such as its version.',
      error,
    );
  }
  const message = UNSTORABLE.get(code);
  return message ? new InputError(message, error) : error;
}
