import { LoggerService } from '@backstage/backend-plugin-api';

/** Logs only warnings and errors. */
export const quietLogger: LoggerService = {
  error: (...args) => console.error(...args),
  warn: (...args) => console.error(...args),
  info: () => {},
  debug: () => {},
  child: () => quietLogger,
};
