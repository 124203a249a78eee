import { stripVTControlCharacters } from 'node:util';

export interface Output {
  write(text: string): unknown;
  isTTY?: boolean;
  columns?: number;
}

/** A command's access to its process. Tests provide their own. */
export interface Io {
  stdin: AsyncIterable<string | Uint8Array> & { isTTY?: boolean };
  /** Results. With `--json`, only JSON. */
  stdout: Output;
  /** Progress and errors. */
  stderr: Output;
  env: Record<string, string | undefined>;
  /** Base of relative paths. */
  cwd: string;
  /** Aborted by Ctrl-C and SIGTERM. */
  signal: AbortSignal;
  /** Milliseconds since the epoch. */
  now(): number;
  /** Resolves after the delay, or as soon as `signal` is aborted. */
  sleep(ms: number): Promise<void>;
}

/** Controls other than tab and line feed, and marks that reorder text. */
const CONTROLS = /(?![\t\n])[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;

/** `##[…]` (GitHub), `##vso[…]` and `##teamcity[…]` work anywhere in a line. */
const INLINE_COMMAND = /#(?=#\w*\[)/g;

/** GitHub ignores white space before `::command::`. */
const LINE_COMMAND = /^([^\S\n]*):(?=:)/gm;

/** Removes terminal escapes, and breaks up the log commands of CI systems. */
export function sanitize(text: string): string {
  return stripVTControlCharacters(text)
    .replace(CONTROLS, '')
    .replace(INLINE_COMMAND, '# ')
    .replace(LINE_COMMAND, '$1: ');
}

/** Writes sanitized text and a line break. Use it for all text of users. */
export function print(output: Output, text: string): void {
  output.write(`${sanitize(text)}\n`);
}

/** Writes JSON. Unsafe characters are escaped, so the value is unchanged. */
export function printJson(output: Output, value: unknown, indent = 2): void {
  const escape = (character: string) =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const json = JSON.stringify(value, undefined, indent)
    .replace(CONTROLS, escape)
    .replace(INLINE_COMMAND, escape);
  output.write(`${json}\n`);
}
