import { RootLoggerService } from '@backstage/backend-plugin-api';
import { JsonObject } from '@backstage/types';

/** A warning or an error in a backend's log. */
export interface LogEntry {
  level: 'warn' | 'error';
  plugin: string;
  message: string;
}

/** A root logger that prints nothing, and stores warnings and errors. */
export class RecordingLogger implements RootLoggerService {
  constructor(
    readonly entries: LogEntry[] = [],
    private readonly plugin = 'backstage',
  ) {}

  error(message: string, meta?: Error | JsonObject): void {
    this.#record('error', message, meta);
  }

  warn(message: string, meta?: Error | JsonObject): void {
    this.#record('warn', message, meta);
  }

  info(): void {}

  debug(): void {}

  child({ plugin = this.plugin }: JsonObject): RecordingLogger {
    return new RecordingLogger(this.entries, String(plugin));
  }

  #record(level: LogEntry['level'], text: string, meta?: Error | JsonObject) {
    const message = meta?.message ? `${text}: ${meta.message}` : text;
    this.entries.push({ level, plugin: this.plugin, message });
  }
}
