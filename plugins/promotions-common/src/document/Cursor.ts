import { charge } from '../lib/budget';
import { Path } from './path';
import { isRecord } from '../lib/isRecord';
import { own } from '../lib/own';

/**
 * A position in an unvalidated document. Missing values and values of the wrong
 * type read as absent, so that cross-field checks can run even if other parts
 * of the document are invalid.
 */
export class Cursor {
  constructor(
    readonly value: unknown,
    readonly path: Path = [],
  ) {
    charge(0.2);
  }

  get(key: string): Cursor {
    const value = isRecord(this.value) ? own(this.value, key) : undefined;
    return new Cursor(value, [...this.path, key]);
  }

  /** Returns the list items, or none if the value is not a list. */
  items(): Cursor[] {
    return Array.isArray(this.value)
      ? this.value.map((item, index) => new Cursor(item, [...this.path, index]))
      : [];
  }

  /** Returns the map entries, or none if the value is not a map. */
  entries(): Array<[string, Cursor]> {
    return isRecord(this.value)
      ? Object.keys(this.value).map(key => [key, this.get(key)])
      : [];
  }

  get text(): string | undefined {
    return typeof this.value === 'string' ? this.value : undefined;
  }

  get number(): number | undefined {
    return typeof this.value === 'number' ? this.value : undefined;
  }

  get exists(): boolean {
    return this.value !== undefined;
  }

  get isMap(): boolean {
    return isRecord(this.value);
  }

  get isList(): boolean {
    return Array.isArray(this.value);
  }
}
