import assert from 'node:assert/strict';
import { Locator } from 'playwright-core';
import { until } from './Demo';

export function expectEqual<T>(actual: T, expected: T, what: string): void {
  assert.deepEqual(actual, expected, what);
}

export function expectMatch(text: string | null, pattern: RegExp): void {
  assert.match(text ?? '', pattern);
}

/** Polls, for text that a later response may still complete. */
export async function untilMatch(
  element: Locator,
  pattern: RegExp,
): Promise<void> {
  await until(`${pattern} in ${element}`, async () => {
    expectMatch(await element.innerText(), pattern);
    return true;
  });
}

export function expectTrue(value: unknown, what: string): void {
  assert.ok(value, what);
}
