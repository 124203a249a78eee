import { LoggerService } from '@backstage/backend-plugin-api';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import { Mask } from '../../execution/secrets/Mask';

/**
 * Deliberately excludes headers such as `X-Project-Key`, because gates evaluate
 * the masked response.
 */
const CREDENTIAL_HEADER = /(authorization|api-?key|password|secret|token)$/i;

/**
 * Wraps the outbound client and logger of a source. Adds the credentials that
 * the source receives from grants or sends in headers to the mask.
 */
export function masking(
  mask: Mask,
  outbound: Outbound,
  logger: LoggerService,
): { outbound: Outbound; logger: LoggerService } {
  return {
    logger: mask.logger(logger),
    outbound: {
      ...outbound,
      async repository(url, options) {
        const granted = await outbound.repository(url, options);
        if (granted.credentials) {
          mask.add(granted.credentials.password);
        }
        return granted;
      },
      async fetch(url, request) {
        for (const [name, value] of Object.entries(request.headers ?? {})) {
          if (CREDENTIAL_HEADER.test(name)) {
            secretsIn(String(value)).forEach(secret => mask.add(secret));
          }
        }
        return outbound.fetch(url, request);
      },
    },
  };
}

/** Servers may echo a token without its scheme, or a decoded password. */
function secretsIn(header: string): string[] {
  const token = header.replace(/^\w+ +/, '');
  return /^basic /i.test(header)
    ? [
        token,
        Buffer.from(token, 'base64')
          .toString()
          .replace(/^[^:]*:/, ''),
      ]
    : [token];
}
