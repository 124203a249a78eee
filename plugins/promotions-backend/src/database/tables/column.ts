import { fromJson, toIso, toJson, toMillis } from '../sql/rows';

/** A column value. */
export type Stored = string | number | boolean | null;

/** Maps one property to a column. */
export interface Column<Value> {
  name: string;
  toStored(value: Value): Stored;
  fromStored(stored: NonNullable<Stored>): Value;
  /** The value that is stored if the property is absent. */
  absent: Stored;
}

/** One column for each property. */
export type Columns<Item> = {
  [Property in keyof Item]-?: Column<NonNullable<Item[Property]>>;
};

/**
 * @param absent - the value to store instead of null, for non-nullable columns
 */
export function text<Value extends string>(
  name: string,
  absent: string | null = null,
): Column<Value> {
  return {
    name,
    toStored: value => value,
    fromStored: stored => stored as Value,
    absent,
  };
}

/** PostgreSQL returns a bigint as a string. */
export function number(name: string): Column<number> {
  return { name, toStored: value => value, fromStored: Number, absent: null };
}

/** SQLite stores booleans as 0 and 1. */
export function flag(name: string): Column<boolean> {
  return { name, toStored: value => value, fromStored: Boolean, absent: null };
}

/** An ISO 8601 timestamp, stored as epoch milliseconds. */
export function instant(name: string): Column<string> {
  return {
    name,
    toStored: toMillis,
    fromStored: stored => toIso(Number(stored)),
    absent: null,
  };
}

export function json<Value>(name: string): Column<Value> {
  return {
    name,
    toStored: toJson,
    fromStored: stored => fromJson<Value>(String(stored)),
    absent: null,
  };
}
