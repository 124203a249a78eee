import { recognizeAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';
import { HostError } from './hostFailure';
import { describeProxyFailure } from './proxy';

/**
 * A connection that failed because of the proxy or TLS. The message
 * has no address or credentials, so any user may see it. It is not terminal, so
 * that an outage or a password rotation does not end the work that waits.
 */
export class ConnectionError extends HostError {
  static {
    recognizeAcrossCopies(this, 'ConnectionError');
  }

  override name = 'ConnectionError';
}

/** @param status - the proxy's HTTP status, or undefined if it did not respond */
export function proxyError(status?: number, cause?: unknown): ConnectionError {
  return new ConnectionError(describeProxyFailure(status), 'proxyFailed', {
    cause,
  });
}
