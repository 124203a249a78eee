import { InputError } from '@backstage/errors';

/** A bigint column. PostgreSQL returns it as a string. */
export type Millis = number | string;

/** Converts an ISO 8601 timestamp to epoch milliseconds. */
export function toMillis(iso: string): number {
  const millis = Date.parse(iso);
  if (Number.isNaN(millis)) {
    throw new InputError(`'${iso}' is not an ISO 8601 timestamp.`);
  }
  return millis;
}

export function toOptionalMillis(iso: string | null | undefined) {
  return iso === null || iso === undefined ? null : toMillis(iso);
}

/** Converts epoch milliseconds to an ISO 8601 timestamp. */
export function toIso(millis: Millis): string {
  return new Date(Number(millis)).toISOString();
}

export function toOptionalIso(millis: Millis | null): string | undefined {
  return millis === null ? undefined : toIso(millis);
}

export function toJson(value: unknown): string {
  return JSON.stringify(value);
}

export function toOptionalJson(value: unknown): string | null {
  return value === undefined ? null : JSON.stringify(value);
}

export function fromJson<T>(json: string): T {
  return JSON.parse(json) as T;
}

export function fromOptionalJson<T>(json: string | null): T | undefined {
  return json === null ? undefined : fromJson<T>(json);
}

/** Converts a nullable column to an optional property. */
export function optional<T>(value: T | null): T | undefined {
  return value ?? undefined;
}

/**
 * Removes undefined properties, so that a value read back strictly equals the
 * value written.
 */
export function compact<T extends object>(value: T): T {
  return Object.fromEntries(
    Object.entries(value).filter(([, property]) => property !== undefined),
  ) as T;
}

/** Lease columns of work that is not leased, including all finished work. */
export const NO_LEASE = { lease_worker: null, lease_until: null };

/** SQLite limits the number of parameters. */
const BATCH_SIZE = 100;

/** Splits rows into batches. The default size fits in one insert. */
export function inBatches<Row>(
  rows: readonly Row[],
  size = BATCH_SIZE,
): Row[][] {
  const batches: Row[][] = [];
  for (let start = 0; start < rows.length; start += size) {
    batches.push(rows.slice(start, start + size));
  }
  return batches;
}
