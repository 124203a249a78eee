import { LoggerService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import {
  isTerminal,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import { messageOf } from '../../lib/messageOf';
import { isPlainObject } from '../../lib/plainJson';
import { formsOf } from './secretForms';

export const MASK = '***';
const MAX_DEPTH = 100;
/** Minimum length of a prefix to mask. Shorter ones match unrelated text. */
const MIN_PREFIX_LENGTH = 8;
const MIN_LONG_PREFIX_LENGTH = 20;

/**
 * Replaces secrets with `***` in the output of a step or condition source.
 * Recognizes common encodings, and secrets that are truncated in their second
 * half.
 */
export class Mask {
  readonly #values = new Set<string>();
  #forms: string[] = [];

  constructor(
    values: Iterable<string>,
    private readonly minPrefixLength = MIN_PREFIX_LENGTH,
  ) {
    for (const value of values) {
      this.add(value);
    }
  }

  /** Adds a secret. Also applies to loggers that were created earlier. */
  add(value: string): void {
    if (!this.#values.has(value)) {
      this.#values.add(value);
      this.#forms = [...new Set([...this.#forms, ...formsOf(value)])];
    }
  }

  /**
   * Returns a mask that ignores short prefixes, for values that rules evaluate:
   * the start of a secret may be a meaningful word.
   */
  ignoringShortPrefixes(): Mask {
    return new Mask(this.#values, MIN_LONG_PREFIX_LENGTH);
  }

  text(text: string): string {
    let masked = '';
    let position = 0;
    for (const [start, end] of this.#ranges(text)) {
      masked += text.slice(position, start) + MASK;
      position = end;
    }
    return masked + text.slice(position);
  }

  /** Returns a masked copy of a JSON value, including its keys. */
  json<T>(value: T): T {
    return this.#masked(value, 0) as T;
  }

  /**
   * Converts a thrown value to a masked error. A terminal error stays terminal.
   */
  error(error: unknown): Error {
    const message = this.#messageOf(error);
    return isTerminal(error) ? new TerminalError(message) : new Error(message);
  }

  /** Returns a logger that masks secrets. */
  logger(logger: LoggerService): LoggerService {
    const write =
      (level: 'error' | 'warn' | 'info' | 'debug'): LoggerService['info'] =>
      (message, meta) =>
        logger[level](
          this.text(String(message)),
          meta && (this.#masked(meta, 0) as Error | JsonObject),
        );
    return {
      error: write('error'),
      warn: write('warn'),
      info: write('info'),
      debug: write('debug'),
      child: meta => this.logger(logger.child(this.json(meta))),
    };
  }

  #messageOf(error: unknown): string {
    return messageOf(error, text => this.text(text));
  }

  #masked(value: unknown, depth: number): unknown {
    if (depth > MAX_DEPTH) {
      return MASK;
    }
    switch (typeof value) {
      case 'string':
        return this.text(value);
      case 'number':
      case 'bigint':
        return this.#ranges(String(value)).length > 0 ? MASK : value;
      case 'object':
        return value && this.#maskedObject(value, depth + 1);
      default:
        return value;
    }
  }

  #maskedObject(value: object, depth: number): unknown {
    if (Array.isArray(value)) {
      return value.map(item => this.#masked(item, depth));
    }
    if (value instanceof Error) {
      const masked = new Error(this.#messageOf(value));
      masked.name = this.text(value.name);
      masked.stack = value.stack && this.text(value.stack);
      return masked;
    }
    if (isPlainObject(value)) {
      return Object.fromEntries(
        Object.entries(value).map(([key, member]) => [
          this.text(key),
          this.#masked(member, depth),
        ]),
      );
    }
    // Mask any other object as it would be serialized.
    try {
      return this.#masked(JSON.parse(JSON.stringify(value)), depth);
    } catch {
      return MASK;
    }
  }

  /** Returns the sorted, non-overlapping ranges that contain secrets. */
  #ranges(text: string): Array<[number, number]> {
    const found = this.#forms.flatMap(form =>
      occurrences(text, form, this.minPrefixLength),
    );
    const merged: Array<[number, number]> = [];
    for (const [start, end] of found.sort(([a], [b]) => a - b)) {
      const last = merged.at(-1);
      if (last && start <= last[1]) {
        last[1] = Math.max(last[1], end);
      } else {
        merged.push([start, end]);
      }
    }
    return merged;
  }
}

function occurrences(
  text: string,
  form: string,
  minPrefixLength: number,
): Array<[number, number]> {
  const prefixLength = Math.max(minPrefixLength, Math.ceil(form.length / 2));
  const prefix = form.slice(0, prefixLength);
  const found: Array<[number, number]> = [];
  let start = text.indexOf(prefix);
  while (start >= 0) {
    let length = prefix.length;
    while (length < form.length && text[start + length] === form[length]) {
      length += 1;
    }
    found.push([start, start + length]);
    start = text.indexOf(prefix, start + 1);
  }
  return found;
}
