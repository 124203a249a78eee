import { LoggerService } from '@backstage/backend-plugin-api';
import { messageOf } from './messageOf';

/**
 * Returns a logger that appends an error's causes to its message. Backstage's
 * logger serializes causes as JSON, which loses their messages.
 */
export function withCauses(logger: LoggerService): LoggerService {
  const write =
    (level: 'error' | 'warn' | 'info' | 'debug'): LoggerService['info'] =>
    (message, meta) =>
      logger[level](
        message,
        meta instanceof Error ? withCauseInMessage(meta) : meta,
      );
  return {
    error: write('error'),
    warn: write('warn'),
    info: write('info'),
    debug: write('debug'),
    child: meta => withCauses(logger.child(meta)),
  };
}

/** Copies the error, with its cause moved into the message. */
function withCauseInMessage(error: Error): Error {
  const { cause: _cause, ...own } = Object.getOwnPropertyDescriptors(error);
  return Object.create(Object.getPrototypeOf(error), {
    ...own,
    message: { value: messageOf(error) },
    stack: { value: error.stack },
  });
}
