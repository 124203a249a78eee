import { LoggerService } from '@backstage/backend-plugin-api';
import { ServiceUnavailableError } from '@backstage/errors';

/**
 * A request that failed during an outage of the catalog. The outage is logged
 * once, with its URL and cause, so do not log this error again.
 */
export class CatalogUnavailableError extends ServiceUnavailableError {
  constructor() {
    super('The catalog is unavailable. Try again shortly.');
  }
}

/** Returns a logger that writes a {@link CatalogUnavailableError} at debug level. */
export function withQuietCatalogOutages(logger: LoggerService): LoggerService {
  const write =
    (level: 'error' | 'warn' | 'info' | 'debug'): LoggerService['info'] =>
    (message, meta) =>
      logger[meta instanceof CatalogUnavailableError ? 'debug' : level](
        message,
        meta,
      );
  return {
    error: write('error'),
    warn: write('warn'),
    info: write('info'),
    debug: write('debug'),
    child: meta => withQuietCatalogOutages(logger.child(meta)),
  };
}
