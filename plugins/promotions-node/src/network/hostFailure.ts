import { recognizeAcrossCopies } from '@promotions/backstage-plugin-promotions-common/internal';

/** A failure that affects every request to a host, whichever object it names. */
export type HostFailure =
  'noResponse' | 'unavailable' | 'credentialsRejected' | 'proxyFailed';

/** An error that states whether the whole host is affected. */
export class HostError extends Error {
  static {
    recognizeAcrossCopies(this, 'HostError');
  }

  /** Set if the host has answered with an error status. */
  readonly httpStatus?: number;

  constructor(
    message: string,
    readonly hostFailure: HostFailure | undefined,
    options?: ErrorOptions & { httpStatus?: number },
  ) {
    super(message, options);
    this.httpStatus = options?.httpStatus;
  }
}

/** Node.js codes of failed connections, DNS lookups and TLS handshakes. */
const NO_RESPONSE_CODES =
  /^(ECONN|EHOST|ENET|EPIPE|ETIMEDOUT|ENOTFOUND|EAI_|EPROTO|ERR_(SSL|TLS)_|CERT_|UNABLE_TO_|(DEPTH_ZERO_)?SELF_SIGNED_)/;
const MAX_CAUSES = 10;

/** Classifies an error by the first `hostFailure` or `code` among its causes. */
export function hostFailureOf(error: unknown): HostFailure | undefined {
  let current = error;
  for (let depth = 0; current && depth < MAX_CAUSES; depth++) {
    const { hostFailure, code, cause } = current as Partial<
      HostError & NodeJS.ErrnoException
    >;
    if (hostFailure || NO_RESPONSE_CODES.test(String(code))) {
      return hostFailure ?? 'noResponse';
    }
    current = cause;
  }
  return undefined;
}

/** @param hasCredentials - without any, a 401 is about one private resource */
export function hostFailureOfStatus(
  status: number,
  hasCredentials: boolean,
): HostFailure | undefined {
  if (status >= 500 || status === 408 || status === 429) {
    return 'unavailable';
  }
  return status === 401 && hasCredentials ? 'credentialsRejected' : undefined;
}
