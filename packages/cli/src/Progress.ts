import { formatDuration } from '@promotions/backstage-plugin-promotions-common';
import { Io, print } from './io';

/** Some CI systems stop a job that prints nothing for several minutes. */
const HEARTBEAT_MS = 60_000;

const CLEAR_LINE = '\r\u001b[2K';

/**
 * Reports progress on stderr: one line for each change. A terminal also gets a
 * status line with the elapsed time, which is updated in place.
 */
export class Progress {
  readonly #io: Io;
  readonly #isInteractive: boolean;
  readonly #startedAt: number;
  #last = { text: '', at: 0 };
  #hasStatusLine = false;

  constructor(io: Io) {
    const { CI, TERM } = io.env;
    this.#io = io;
    this.#isInteractive = Boolean(io.stderr.isTTY) && !CI && TERM !== 'dumb';
    this.#startedAt = io.now();
  }

  /** Prints the text, unless it was the last one. */
  note(text: string): void {
    if (text !== this.#last.text) {
      this.#print(text, text);
    }
  }

  /** Like `note`, for a state that lasts until the next call. */
  waiting(text: string): void {
    this.note(text);
    const { stderr, now } = this.#io;
    const seconds = Math.round((now() - this.#startedAt) / 1000);
    const elapsed = formatDuration(seconds * 1000);
    if (this.#isInteractive) {
      stderr.write(`${CLEAR_LINE}Waiting ${elapsed}`);
      this.#hasStatusLine = true;
    } else if (now() - this.#last.at >= HEARTBEAT_MS) {
      this.#print(text, `${text} (${elapsed})`);
    }
  }

  /** Removes the status line, before other output. */
  clear(): void {
    if (this.#hasStatusLine) {
      this.#io.stderr.write(CLEAR_LINE);
      this.#hasStatusLine = false;
    }
  }

  #print(text: string, line: string): void {
    this.clear();
    print(this.#io.stderr, line);
    this.#last = { text, at: this.#io.now() };
  }
}
