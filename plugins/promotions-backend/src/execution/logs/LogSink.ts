import { LoggerService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';
import { NewLogLine } from '../../database/Store';
import { DEFAULT_LOG_LIMITS, LogLimits } from '../../database/steps/stepLogs';
import { messageOf } from '../../lib/messageOf';

export interface LogSinkOptions {
  /** Stores lines in order. */
  append(lines: NewLogLine[]): Promise<void>;
  now(): Date;
  /** The backend's logger. */
  logger: LoggerService;
  /** Maximum delay before a line is stored. Defaults to 500. */
  flushMs?: number;
  /** The database's log limits. Anything beyond them is not sent. */
  limits?: LogLimits;
}

/** Number of buffered lines that triggers an immediate flush. */
const FLUSH_THRESHOLD = 200;
/** Maximum size of the buffer in characters. Further lines are dropped. */
const MAX_BUFFER_SIZE = 8 * 1024 * 1024;

type Level = NewLogLine['level'];

/**
 * Buffers the step logs of one promotion or task and stores them in batches.
 * Logging never blocks or fails a step: failed writes are retried while the
 * buffer has room.
 */
export class LogSink {
  #lines: NewLogLine[] = [];
  /** Size of the buffer in characters. */
  #bufferSize = 0;
  #accepted = 0;
  /** Number of dropped lines, and the last of them. */
  #dropped?: DroppedLines;
  #timer?: NodeJS.Timeout;
  #writing?: Promise<void>;
  readonly #limits: LogLimits;

  constructor(private readonly options: LogSinkOptions) {
    this.#limits = options.limits ?? DEFAULT_LOG_LIMITS;
  }

  /**
   * Returns a logger that writes to both this sink and the backend's logger.
   */
  loggerFor(
    step: { index: number; attempts: number },
    backendLogger: LoggerService,
    labels: JsonObject = {},
  ): LoggerService {
    const write =
      (level: Level): LoggerService['info'] =>
      (message, meta) => {
        // A step's problems are for the pipeline's owners to fix, not for operators.
        backendLogger[level === 'debug' ? level : 'info'](message, meta);
        this.#enqueue({
          step: step.index,
          attempt: step.attempts,
          at: this.options.now().toISOString(),
          level,
          message: formatLine(
            message,
            meta,
            labels,
            this.#limits.logLineLength,
          ),
        });
      };
    return {
      error: write('error'),
      warn: write('warn'),
      info: write('info'),
      debug: write('debug'),
      child: childLabels =>
        this.loggerFor(step, backendLogger.child(childLabels), {
          ...labels,
          ...childLabels,
        }),
    };
  }

  /** Stores all buffered lines. Never throws. */
  async flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    // The write in progress may not include the latest lines.
    await this.#writing;
    if (this.#lines.length > 0 || this.#dropped) {
      this.#writing ??= this.#write().finally(() => {
        this.#writing = undefined;
      });
      await this.#writing;
    }
  }

  #enqueue(line: NewLogLine) {
    // Accept one line over the limit, so that the database marks the log as
    // truncated.
    if (this.#accepted > this.#limits.logLines) {
      return;
    }
    if (this.#bufferSize + line.message.length > MAX_BUFFER_SIZE) {
      this.#dropped = { count: (this.#dropped?.count ?? 0) + 1, last: line };
      this.#scheduleFlush();
      return;
    }
    this.#accepted += 1;
    this.#bufferSize += line.message.length;
    this.#lines.push(line);
    if (this.#lines.length >= FLUSH_THRESHOLD && !this.#writing) {
      void this.flush();
    } else {
      this.#scheduleFlush();
    }
  }

  #scheduleFlush() {
    this.#timer ??= setTimeout(
      () => void this.flush(),
      this.options.flushMs ?? 500,
    );
  }

  async #write(): Promise<void> {
    const { append, logger } = this.options;
    const lines = [...this.#lines];
    const dropped = this.#dropped;
    try {
      await append(dropped ? [...lines, droppedLinesWarning(dropped)] : lines);
      this.#lines.splice(0, lines.length);
      this.#dropped = subtractReported(this.#dropped, dropped);
      lines.forEach(({ message }) => {
        this.#bufferSize -= message.length;
      });
    } catch (error) {
      logger.warn('Failed to store step logs; retrying', error as Error);
      this.#scheduleFlush();
    }
  }
}

interface DroppedLines {
  count: number;
  last: NewLogLine;
}

function droppedLinesWarning({ count, last }: DroppedLines): NewLogLine {
  return {
    ...last,
    level: 'warn',
    message: `${count} lines were dropped because they were logged faster than they could be stored.`,
  };
}

/** Subtracts the dropped lines that have already been reported. */
function subtractReported(
  dropped: DroppedLines | undefined,
  reported: DroppedLines | undefined,
) {
  const count = (dropped?.count ?? 0) - (reported?.count ?? 0);
  return dropped && count > 0 ? { ...dropped, count } : undefined;
}

/** Formats a log line: the message, followed by its error or metadata. */
function formatLine(
  message: string,
  meta: Error | JsonObject | undefined,
  labels: JsonObject,
  length: number,
): string {
  const fields = meta instanceof Error ? labels : { ...labels, ...meta };
  const parts = [
    message,
    ...(meta instanceof Error ? [messageOf(meta)] : []),
    ...(Object.keys(fields).length > 0 ? [JSON.stringify(fields)] : []),
  ];
  // Keep one character over the limit, so that the database marks the line as
  // truncated.
  return parts.join(' ').slice(0, length + 1);
}
