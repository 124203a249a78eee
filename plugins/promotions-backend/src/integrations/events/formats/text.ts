import { createHash } from 'node:crypto';

const MAX_MESSAGE_LENGTH = 1000;

/** Removes control characters from a controller's message and truncates it. */
export function sanitizeMessage(text: string): string {
  return text
    .replace(/(?![\n\r\t])\p{Cc}/gu, '')
    .slice(0, MAX_MESSAGE_LENGTH)
    .replace(/[\ud800-\udbff]$/, '')
    .trim();
}

/** Returns a deterministic ID, so that a redelivered event keeps its ID. */
export function stableId(...parts: unknown[]): string {
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex');
}
