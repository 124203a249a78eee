import { LoggerService } from '@backstage/backend-plugin-api';
import { messageOf } from './messageOf';

/**
 * A logger that writes the causes of an error into its message. Backstage's
 * own writes them as JSON, which an error does not have.
 */
export function withCauses(logger: LoggerService): LoggerService {
  const write =
    (level: 'error' | 'warn' | 'info' | 'debug'): LoggerService['info'] =>
    (message, meta) =>
      logger[level](message, meta instanceof Error ? explained(meta) : meta);
  return {
    error: write('error'),
    warn: write('warn'),
    info: write('info'),
    debug: write('debug'),
    child: meta => withCauses(logger.child(meta)),
  };
}

/** The error with all that it has, but for what is in its message now. */
function explained(error: Error): Error {
  const { cause: _cause, ...own } = Object.getOwnPropertyDescriptors(error);
  return Object.create(Object.getPrototypeOf(error), {
    ...own,
    message: { value: messageOf(error) },
    stack: { value: error.stack },
  });
}
