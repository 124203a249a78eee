import {
  invalidKeyMessage,
  KeySegment,
  splitKey,
} from '@promotions/backstage-plugin-promotions-common/internal';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';

export type { KeySegment };

/** @throws TerminalError if the syntax is invalid */
export function parseKey(text: string): KeySegment[] {
  const segments = splitKey(text);
  if (!segments) {
    throw new TerminalError(invalidKeyMessage(text));
  }
  return segments;
}

/** Formats segments as a key path that `parseKey` accepts. */
export function formatKey(segments: KeySegment[]): string {
  return segments
    .map(({ key, index }, position) => {
      if (index) {
        const item = key.replace(/(?<==).*/s, value =>
          /^[^\]"'=\s]+$/.test(value) ? value : JSON.stringify(value),
        );
        return `[${item}]`;
      }
      const text = /^[^.[\]"'\s]+$/.test(key) ? key : JSON.stringify(key);
      return position === 0 ? text : `.${text}`;
    })
    .join('');
}
