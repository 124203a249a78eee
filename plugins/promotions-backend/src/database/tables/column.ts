import { fromJson, toIso, toJson, toMillis } from '../sql/rows';

/** What a database keeps in one place. */
export type Stored = string | number | boolean | null;

/** How one property of a thing is stored. */
export interface Column<Value> {
  name: string;
  toStored(value: Value): Stored;
  fromStored(stored: NonNullable<Stored>): Value;
  /** What stands there where the property is absent. */
  absent: Stored;
}

/** One column for each property. */
export type Columns<Item> = {
  [Property in keyof Item]-?: Column<NonNullable<Item[Property]>>;
};

/** @param absent - where the column cannot be null */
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

/** PostgreSQL gives a large number as a string. */
export function number(name: string): Column<number> {
  return { name, toStored: value => value, fromStored: Number, absent: null };
}

/** SQLite has 0 and 1. */
export function flag(name: string): Column<boolean> {
  return { name, toStored: value => value, fromStored: Boolean, absent: null };
}

/** ISO 8601 outside, milliseconds since 1970 inside. */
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
