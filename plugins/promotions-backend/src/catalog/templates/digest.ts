import { hash } from 'node:crypto';

/** Returns a short hash of the values. */
export function digest(...values: unknown[]): string {
  return hash('sha256', JSON.stringify(values), 'base64');
}
