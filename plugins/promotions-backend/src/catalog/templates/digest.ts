import { hash } from 'node:crypto';

/** A short text that is another one if any of the values is. */
export function digest(...values: unknown[]): string {
  return hash('sha256', JSON.stringify(values), 'base64');
}
