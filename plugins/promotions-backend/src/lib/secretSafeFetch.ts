import {
  isTerminal,
  Outbound,
  TerminalError,
} from '@promotions/backstage-plugin-promotions-node';
import {
  HostError,
  hostFailureOf,
} from '@promotions/backstage-plugin-promotions-node/internal';

/**
 * Wraps `fetch` so that secrets are masked before anything can transform them:
 * expressions could split a secret that the server echoes, and errors quote the
 * host and path in normalized form.
 */
export function secretSafeFetch(
  outbound: Outbound,
  withoutSecrets: <T>(value: T) => T,
): Outbound['fetch'] {
  return async (url, request) => {
    try {
      return withoutSecrets(await outbound.fetch(url, request));
    } catch (error) {
      if (staysMasked(url, withoutSecrets)) {
        throw error;
      }
      const message =
        'The request failed. The cause is hidden because the URL contains a secret. Check that the address is granted and reachable.';
      throw isTerminal(error)
        ? new TerminalError(message)
        : new HostError(message, hostFailureOf(error));
    }
  };
}

/** Whether masking hides as much of the normalized URL as of the original. */
function staysMasked(url: string, mask: (text: string) => string): boolean {
  const masked = mask(url);
  if (masked === url) {
    return true;
  }
  if (!URL.canParse(url) || !URL.canParse(masked)) {
    return false;
  }
  const [real, expected] = [new URL(url), new URL(masked)];
  return (
    real.origin === expected.origin && mask(real.pathname) === expected.pathname
  );
}
