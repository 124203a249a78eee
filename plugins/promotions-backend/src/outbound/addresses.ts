import ipaddr from 'ipaddr.js';
import { BlockList, isIP, isIPv6 } from 'node:net';

/** Categories of restricted addresses. */
type AddressKind = 'loopback' | 'link-local' | 'private' | 'special';

export interface AddressRules {
  /** Allows loopback and link-local addresses, but never special ones. */
  allowLoopback: boolean;
  /** Set when a registry redirects to a host that is not granted. */
  publicOnly?: boolean;
}

const RANGES: ReadonlyArray<[AddressKind, string, number]> = [
  ['loopback', '127.0.0.0', 8],
  ['loopback', '::1', 128],
  ['link-local', '169.254.0.0', 16],
  ['link-local', 'fe80::', 10],
  // "This host", which many systems treat as loopback.
  ['special', '0.0.0.0', 8],
  ['special', '::', 128],
  // Multicast, reserved and broadcast.
  ['special', '224.0.0.0', 3],
  ['special', 'ff00::', 8],
  // Cloud metadata endpoints outside the link-local range.
  ['special', '100.100.100.200', 32],
  ['special', '192.0.0.192', 32],
  ['special', 'fd00:ec2::254', 128],
  // Possible bypasses: site-local (deprecated), Teredo, discard and
  // documentation.
  ['special', 'fec0::', 10],
  ['special', '2001::', 32],
  ['special', '100::', 64],
  // Last, because they contain some of the ranges above.
  ['private', '10.0.0.0', 8],
  ['private', '100.64.0.0', 10],
  ['private', '172.16.0.0', 12],
  ['private', '192.168.0.0', 16],
  ['private', '198.18.0.0', 15],
  ['private', 'fc00::', 7],
];

/**
 * IPv6 ranges that embed an IPv4 address, and the 16-bit word where it starts.
 */
const EMBEDDING: ReadonlyArray<{ range: BlockList; word: number }> = [
  { range: ipv6Range('::ffff:0:0', 96), word: 6 },
  { range: ipv6Range('::ffff:0:0:0', 96), word: 6 },
  { range: ipv6Range('::', 96), word: 6 },
  { range: ipv6Range('64:ff9b::', 96), word: 6 },
  { range: ipv6Range('64:ff9b:1::', 48), word: 6 },
  { range: ipv6Range('2002::', 16), word: 1 },
];

const KINDS = new Map<AddressKind, BlockList>();
for (const [kind, network, prefix] of RANGES) {
  const list = KINDS.get(kind) ?? new BlockList();
  list.addSubnet(network, prefix, isIPv6(network) ? 'ipv6' : 'ipv4');
  KINDS.set(kind, list);
}

/**
 * Returns why the address is blocked, or undefined if it is allowed. Private
 * addresses are allowed for granted hosts, because most of them are internal.
 */
export function addressProblem(
  address: string,
  { allowLoopback, publicOnly }: AddressRules,
): string | undefined {
  const kind = kindOf(address);
  if (publicOnly && kind !== undefined && kind !== 'special') {
    return `the ${kind} address ${address}. The registry redirects there: if that is its storage, ask an administrator to add the host, with its port if it has one, to \`hosts\` of the grant${
      kind === 'private' ? '' : ', with `allowLoopback: true`'
    }`;
  }
  if (
    kind === undefined ||
    kind === 'private' ||
    (allowLoopback && kind !== 'special')
  ) {
    return undefined;
  }
  return kind === 'special'
    ? `the address ${address}, which is always blocked`
    : `the ${kind} address ${address}, which requires \`allowLoopback: true\` in the grant`;
}

function kindOf(address: string): AddressKind | undefined {
  const plain = address.split('%')[0];
  const version = isIP(plain);
  if (version === 0) {
    return 'special';
  }
  const family = version === 6 ? 'ipv6' : 'ipv4';
  for (const [kind, list] of KINDS) {
    if (list.check(plain, family)) {
      return kind;
    }
  }
  const embedded = version === 6 ? embeddedIpv4(plain) : undefined;
  return embedded === undefined ? undefined : kindOf(embedded);
}

function embeddedIpv4(address: string): string | undefined {
  const found = EMBEDDING.find(({ range }) => range.check(address, 'ipv6'));
  if (!found) {
    return undefined;
  }
  const words = ipaddr.IPv6.parse(address).parts;
  return [words[found.word], words[found.word + 1]]
    .flatMap(word => [Math.floor(word / 256), word % 256])
    .join('.');
}

function ipv6Range(network: string, prefix: number): BlockList {
  const list = new BlockList();
  list.addSubnet(network, prefix, 'ipv6');
  return list;
}
