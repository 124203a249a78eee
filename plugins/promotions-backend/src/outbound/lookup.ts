import { LoggerService } from '@backstage/backend-plugin-api';
import { TerminalError } from '@promotions/backstage-plugin-promotions-node';
import { HostError } from '@promotions/backstage-plugin-promotions-node/internal';
import dns, { LookupAddress } from 'node:dns';
import { isIP, LookupFunction } from 'node:net';
import { addressProblem, AddressRules } from './addresses';
import { hostnameOf, hostProblem } from './urls';

/** Resolves all addresses of a hostname. */
export type LookupAll = (hostname: string) => Promise<LookupAddress[]>;

export const systemLookup: LookupAll = hostname =>
  dns.promises.lookup(hostname, { all: true, verbatim: true });

/** Logs a failed lookup once per host, until the host resolves again. */
export function loggedLookup(
  logger: LoggerService,
  lookup: LookupAll = systemLookup,
): LookupAll {
  const missing = new Set<string>();
  return async hostname => {
    try {
      const found = await lookup(hostname);
      missing.delete(hostname);
      return found;
    } catch (error) {
      if (!missing.has(hostname)) {
        missing.add(hostname);
        logger.warn(`Failed to resolve host ${hostname}`, error as Error);
      }
      throw error;
    }
  };
}

/**
 * Resolves the host and checks all of its addresses.
 *
 * @throws TerminalError if any address is blocked, because the DNS server could
 * pick it
 */
export async function checkedAddresses(
  url: URL,
  rules: AddressRules,
  lookup: LookupAll,
): Promise<LookupAddress[]> {
  const name = hostnameOf(url);
  const family = isIP(name);
  const addresses = family
    ? [{ address: name, family }]
    : await lookup(name).catch(() => {
        // The hostname is logged, but not every user may see it.
        throw new HostError(
          'Host not found. Check the hostname in the URL.',
          'noResponse',
        );
      });
  for (const { address } of addresses) {
    const problem = addressProblem(address, rules);
    if (problem) {
      throw new TerminalError(
        family
          ? `The host ${name} is ${problem}.`
          : `The host ${name} resolves to ${problem}.`,
      );
    }
  }
  return addresses;
}

/**
 * The check for a host behind a proxy. The proxy resolves names, so only IP
 * addresses and `localhost` can be checked here.
 *
 * @throws TerminalError if the host is blocked
 */
export function assertAllowedHost(url: URL, rules: AddressRules): void {
  const problem = hostProblem(url, rules);
  if (problem) {
    throw new TerminalError(`The host ${hostnameOf(url)} is ${problem}.`);
  }
}

/**
 * A socket lookup that checks the addresses on connect. Use only for hostnames:
 * IP addresses skip the lookup.
 */
export function checkedLookup(
  url: URL,
  rules: AddressRules,
  lookup: LookupAll,
): LookupFunction {
  return (name, options, callback) => {
    checkedAddresses(url, rules, lookup).then(
      addresses => pinnedLookup(addresses)(name, options, callback),
      error => callback(error, ''),
    );
  };
}

/**
 * A socket lookup that returns only the checked addresses, to prevent DNS
 * rebinding.
 */
export function pinnedLookup(addresses: LookupAddress[]): LookupFunction {
  return (_, options, callback) => {
    const matching = addresses.filter(
      ({ family }) => !options.family || options.family === family,
    );
    const usable = matching.length > 0 ? matching : addresses;
    if (options.all) {
      callback(null, usable);
    } else {
      callback(null, usable[0].address, usable[0].family);
    }
  };
}
