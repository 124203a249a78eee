import { DatabaseService, LoggerService } from '@backstage/backend-plugin-api';

/** Durations are in milliseconds. */
export interface QueueOptions {
  database: DatabaseService;
  logger: LoggerService;
  now(): Date;
  /**
   * The pg-boss schema. Defaults to a name derived from the plugin's schema.
   */
  schema?: string;
  /** Whether to receive notifications from other replicas through LISTEN. */
  listen: boolean;
  /** How often to poll for jobs while LISTEN is unavailable. */
  pollIntervalMs: number;
  /** How often to scan for due work, in addition to known due times. */
  scanIntervalMs: number;
}
