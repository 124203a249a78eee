import { LoggerService } from '@backstage/backend-plugin-api';
import { Outbound } from '@promotions/backstage-plugin-promotions-node';
import { Mask } from '../../execution/secrets/Mask';

/** Not all that may hold one, such as `X-Project-Key`: gates decide on the masked answer. */
const CREDENTIAL_HEADER = /(authorization|api-?key|password|secret|token)$/i;

/**
 * The outbound client and logger of a source. The mask learns the credentials
 * that the source receives from grants, and those that it sends.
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
      async repository(url) {
        const granted = await outbound.repository(url);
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

/** Servers repeat a token without its scheme, and a password decoded. */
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
