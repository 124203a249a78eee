import { parseDuration } from '../time';
import { Cursor } from './Cursor';

/**
 * Reads a duration in milliseconds. Returns NaN if it is invalid, so that every
 * comparison is false.
 */
export function durationAt(
  { text, exists }: Cursor,
  otherwise: number,
): number {
  if (!exists) {
    return otherwise;
  }
  try {
    return text === undefined ? NaN : parseDuration(text);
  } catch {
    return NaN;
  }
}

/** Parses a validated duration into milliseconds. */
export function milliseconds(
  duration: string | undefined,
  otherwise: number,
): number {
  return duration === undefined ? otherwise : parseDuration(duration);
}
